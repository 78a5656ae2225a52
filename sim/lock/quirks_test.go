package lock_test

import (
	"maps"
	"slices"
	"testing"

	"lockstep/sim/lock"
	"lockstep/sim/trace"
)

// These tests cover how libraries depart from the Redis documentation: custom quorums,
// exhausted validity, token reuse, errors and tied votes.

// scriptSETReplies gives each node its reply to SET. Scripts always return 1.
func scriptSETReplies(h *harness, o *lock.Options, texts []string) {
	for i, text := range texts {
		h.servers[o.Nodes[i]] = scripted(map[string][]string{"SET": {text}, "EVAL": {"(integer) 1"}})
	}
}

// Quorum replaces the majority, and may be any number.
func TestQuorum(t *testing.T) {
	const ok, refused = "OK", "(nil)"
	for name, tc := range map[string]struct {
		quorum  int
		replies []string
		need    int
		held    bool
	}{
		"a majority":               {0, []string{ok, ok, ok, refused, refused}, 3, true},
		"a minority":               {0, []string{ok, ok, refused, refused, refused}, 3, false},
		"one is enough":            {1, []string{refused, refused, refused, refused, ok}, 1, true},
		"quorum of one, no votes":  {1, []string{refused, refused, refused, refused, ""}, 1, false},
		"half of four":             {2, []string{ok, refused, ok, refused}, 2, true},
		"all, and one is dead":     {5, []string{ok, ok, ok, ok, ""}, 5, false},
		"all":                      {5, []string{ok, ok, ok, ok, ok}, 5, true},
		"more than the node count": {6, []string{ok, ok, ok, ok, ok}, 6, false},
		"a single node":            {0, []string{ok}, 1, true},
	} {
		h, o := setup(trace.LockRedlock, len(tc.replies))
		o.Quorum, o.Retries = tc.quorum, 0
		scriptSETReplies(h, &o, tc.replies)
		h.run(t, o, oneSecondJob)
		if d := h.onlyEvent(t, trace.Decide); d.Need != tc.need || d.OK != tc.held || (len(h.eventsOf(trace.Hold)) == 1) != tc.held {
			t.Errorf("%s: quorum = %d, held = %v", name, d.Need, d.OK)
		}
		if released := h.recipients("del"); len(released) != len(o.Nodes) {
			t.Errorf("%s: released on %q, want all nodes", name, released)
		}
	}
}

// A node that is listed twice also gets one vote with a custom quorum.
func TestQuorumCountsNodesOnce(t *testing.T) {
	for quorum, held := range map[int]bool{1: true, 2: false} {
		h, o := setup(trace.LockRedlock, 2)
		o.Nodes, o.Quorum, o.Retries = []trace.NodeID{"n1", "n1", "n2"}, quorum, 0
		h.servers["n1"], h.servers["n2"] = always("OK"), always("(nil)")
		h.run(t, o, oneSecondJob)
		if d := h.onlyEvent(t, trace.Decide); d.OK != held || len(d.Acks) != 1 {
			t.Errorf("with a quorum of %d: %+v", quorum, d)
		}
	}
}

// A renewal needs the same quorum. The lock is lost once refusals make that impossible.
func TestRenewalByQuorum(t *testing.T) {
	const ok, refused = "(integer) 1", "(integer) 0"
	for name, tc := range map[string]struct {
		quorum         int
		replies        []string
		extended, lost bool
	}{
		"one of five":                {1, []string{refused, refused, refused, refused, ok}, true, false},
		"four refuse, one times out": {1, []string{refused, refused, refused, refused, ""}, false, false},
		"all refuse":                 {1, []string{refused, refused, refused, refused, refused}, false, true},
		"all needed, one refuses":    {5, []string{ok, ok, ok, ok, refused}, false, true},
		"all needed, one times out":  {5, []string{ok, ok, ok, ok, ""}, false, false},
	} {
		h, o, job := setupWatchdog(trace.LockRedlock, 5, 1500*ms)
		o.Quorum = tc.quorum
		for i, n := range o.Nodes {
			h.servers[n] = scripted(map[string][]string{"SET": {"OK"}, "EVAL": {tc.replies[i], ok}})
		}
		h.run(t, o, job)
		if extended, lost := len(h.eventsOf(trace.Extend)) == 1, len(h.eventsOf(trace.Lost)) == 1; extended != tc.extended || lost != tc.lost {
			t.Errorf("%s: extended %v, lost %v:\n%s", name, extended, lost, h.transcript())
		}
	}
}

// Spent decides whether a lock is accepted with a validity just above, at or below zero.
// An accepted lease keeps that validity.
func TestExhaustedValidity(t *testing.T) {
	const zeroValidityDelay = 10*trace.Second - 102*ms - 2*latency
	for _, tc := range []struct {
		spent  lock.Spent
		takes  trace.Duration
		held   bool
		enters bool // with StopAtValidity
	}{
		{lock.RefuseSpent, zeroValidityDelay - us, true, true},
		{lock.RefuseSpent, zeroValidityDelay, false, false},
		{lock.RefuseSpent, zeroValidityDelay + us, false, false},
		{lock.AcceptZero, zeroValidityDelay - us, true, true},
		{lock.AcceptZero, zeroValidityDelay, true, false},
		{lock.AcceptZero, zeroValidityDelay + us, false, false},
		{lock.AcceptSpent, zeroValidityDelay, true, false},
		{lock.AcceptSpent, zeroValidityDelay + us, true, false},
		{lock.AcceptSpent, 2 * zeroValidityDelay, true, false},
	} {
		h, o := setup(trace.LockRedlock, 5)
		o.Spent, o.NodeTimeout, o.Retries = tc.spent, trace.Minute, 0
		for _, n := range o.Nodes {
			h.servers[n] = slowOK(tc.takes)
		}
		h.run(t, o, oneSecondJob)
		d := h.onlyEvent(t, trace.Decide)
		if d.Validity != zeroValidityDelay-tc.takes || d.OK != tc.held {
			t.Errorf("Spent %v, delay %v: validity = %v, held = %v", tc.spent, tc.takes, d.Validity, d.OK)
		}
		if reason := d.Why; tc.held != (reason == trace.WhyHeld) || !tc.held && reason != trace.WhyTooLate {
			t.Errorf("Spent %v, delay %v: reason = %q", tc.spent, tc.takes, reason)
		}
		if enters := len(h.eventsOf(trace.Enter)) == 1; enters != tc.enters {
			t.Errorf("Spent %v, delay %v: entered = %v", tc.spent, tc.takes, enters)
		}
		if !tc.held {
			continue
		}
		if h := h.onlyEvent(t, trace.Hold); h.Until != trace.Local(h.T).Add(d.Validity) {
			t.Errorf("Spent %v, delay %v: lease ends at %v, acquired at %v", tc.spent, tc.takes, h.Until, h.T)
		}
	}
}

// Spent also applies to the validity that remains after requesting a fencing token.
func TestValidityExhaustedByFencingRequest(t *testing.T) {
	const zeroValidityDelay = 10*trace.Second - 102*ms - 4*latency
	for _, tc := range []struct {
		spent lock.Spent
		takes trace.Duration
		held  bool
	}{
		{lock.RefuseSpent, zeroValidityDelay, false},
		{lock.AcceptZero, zeroValidityDelay, true},
		{lock.AcceptZero, zeroValidityDelay + us, false},
		{lock.AcceptSpent, zeroValidityDelay + us, true},
	} {
		h, o := setup(trace.LockRedlock, 5)
		o.Spent, o.Fence, o.NodeTimeout, o.Retries = tc.spent, lock.FromResource, trace.Minute, 0
		h.servers["r"] = func(trace.Local, []string) response { return response{text: "(integer) 7", delay: tc.takes} }
		h.run(t, o, oneSecondJob)
		if held := len(h.eventsOf(trace.Hold)) == 1; held != tc.held {
			t.Errorf("Spent %v, delay %v: held = %v", tc.spent, tc.takes, held)
		}
	}
}

func TestExhaustedValidityNeedsElapsedCheck(t *testing.T) {
	h, o := setup(trace.LockRedlock, 5)
	o.ElapsedCheck, o.Spent, o.NodeTimeout = false, lock.RefuseSpent, trace.Minute
	for _, n := range o.Nodes {
		h.servers[n] = slowOK(12 * trace.Second)
	}
	h.run(t, o, oneSecondJob)
	if d := h.onlyEvent(t, trace.Decide); !d.OK {
		t.Errorf("the lock was rejected with reason %q", d.Why)
	}
}

// lossyNode stores one key and drops selected requests or replies.
type lossyNode struct {
	value      string
	calls      map[string]int
	deliveries map[string][]delivery // by command name, in order; later commands are delivered
}

type delivery uint8

const (
	delivered   delivery = iota
	requestLost          // the command does not run
	replyLost            // the command runs
)

func (node *lossyNode) serve(_ trace.Local, cmd []string) response {
	if node.calls == nil {
		node.calls = make(map[string]int)
	}
	n := node.calls[cmd[0]]
	node.calls[cmd[0]]++
	outcome := delivered
	if n < len(node.deliveries[cmd[0]]) {
		outcome = node.deliveries[cmd[0]][n]
	}
	if outcome == requestLost {
		return noResponse
	}
	text := node.exec(cmd)
	if outcome == replyLost {
		return noResponse
	}
	return respond(text)
}

func (node *lossyNode) exec(cmd []string) string {
	switch {
	case cmd[0] == "SET" && node.value == "":
		node.value = cmd[2]
		return "OK"
	case cmd[0] == "EVAL" && cmd[1] == lock.CompareAndDelete && node.value == cmd[4]:
		node.value = ""
		return "(integer) 1"
	case cmd[0] == "EVAL":
		return "(integer) 0"
	}
	return "(nil)"
}

// n1 sets the key, but its reply and the cleanup are lost. If attempts share a token, the
// next cleanup deletes the key. With a new token, the key looks like another client's.
func TestTokenReuseAcrossAttempts(t *testing.T) {
	for tokens, tc := range map[lock.Tokens]struct {
		sets     []string // the tokens sent to n1
		attempts int
		held     bool
	}{
		lock.TokenPerLock:    {[]string{"t1", "t1", "t1"}, 3, true},
		lock.TokenPerAttempt: {[]string{"t1", "t2", "t3"}, 3, false},
	} {
		h, o := setup(trace.LockRedlock, 3)
		o.Tokens, o.Retries = tokens, 2
		n1 := &lossyNode{deliveries: map[string][]delivery{"SET": {replyLost}, "EVAL": {requestLost}}}
		h.servers["n1"], h.servers["n2"], h.servers["n3"] = n1.serve, (&lossyNode{}).serve, unreachable
		h.run(t, o, oneSecondJob)
		var sets []string
		for _, q := range h.sent("set") {
			if q.node == "n1" {
				sets = append(sets, q.Cmd[2])
			}
		}
		if !slices.Equal(sets, tc.sets) {
			t.Errorf("%v: sent tokens %q to n1", tokens, sets)
		}
		if d := h.eventsOf(trace.Decide); len(d) != tc.attempts || d[len(d)-1].OK != tc.held {
			t.Errorf("%v: unexpected decisions %+v", tokens, d)
		}
		if left := n1.value != ""; left == tc.held {
			t.Errorf("%v: n1 has %q at the end", tokens, n1.value)
		}
	}
}

// With FailOnError, one error or timeout aborts an attempt that has a quorum, with no
// cleanup and no retry. An attempt without a quorum fails in the usual way.
func TestFailOnError(t *testing.T) {
	const ok, refused, errorReply = "OK", "(nil)", "(error) ERR out of order"
	for name, tc := range map[string]struct {
		failOnError bool
		replies     []string
		attempts    int
		reason      string
		released    int // cleanup requests, excluding the final release
	}{
		"no failures":                 {true, []string{ok, ok, ok, ok, ok}, 1, trace.WhyHeld, 0},
		"one timeout, and a majority": {true, []string{ok, ok, "", ok, ok}, 1, trace.WhyNodeFailed, 0},
		"one error, and a majority":   {true, []string{errorReply, ok, ok, ok, ok}, 1, trace.WhyNodeFailed, 0},
		"one refusal, and a majority": {true, []string{ok, refused, ok, ok, ok}, 1, trace.WhyHeld, 0},
		"both, and a majority":        {true, []string{ok, refused, ok, errorReply, ok}, 1, trace.WhyNodeFailed, 0},
		"errors, and no majority":     {true, []string{ok, ok, "", errorReply, ""}, 2, trace.WhyNoMajority, 10},
		"option off, one timeout":     {false, []string{ok, ok, "", ok, ok}, 1, trace.WhyHeld, 0},
		"option off, no majority":     {false, []string{ok, ok, "", errorReply, ""}, 2, trace.WhyNoMajority, 10},
	} {
		h, o := setup(trace.LockRedlock, 5)
		o.FailOnError, o.Retries = tc.failOnError, 1
		scriptSETReplies(h, &o, tc.replies)
		h.run(t, o, oneSecondJob)
		d := h.eventsOf(trace.Decide)
		if last := d[len(d)-1]; len(d) != tc.attempts || last.Why != tc.reason || last.OK != (tc.reason == trace.WhyHeld) {
			t.Errorf("%s: unexpected decisions %+v", name, d)
		}
		held := len(h.eventsOf(trace.Hold)) == 1
		released := len(h.sent("del"))
		if held {
			released -= 5
		}
		if held != (tc.reason == trace.WhyHeld) || released != tc.released {
			t.Errorf("%s: held = %v with %d cleanup requests", name, held, released)
		}
		if gaveUp := slices.Contains(h.phases(""), lock.GaveUp); gaveUp == held {
			t.Errorf("%s: gave up = %v", name, gaveUp)
		}
	}
}

// When a single reply decides the attempt, an error or timeout aborts it immediately.
func TestFailOnErrorWithSingleReply(t *testing.T) {
	for name, tc := range map[string]struct {
		kind     string
		servers  map[trace.NodeID]handler
		change   func(*lock.Options)
		attempts int
		released int
	}{
		"timeout":    {trace.LockToken, map[trace.NodeID]handler{"n1": unreachable}, nil, 1, 0},
		"an error":   {trace.LockToken, map[trace.NodeID]handler{"n1": always("(error) ERR no")}, nil, 1, 0},
		"a refusal":  {trace.LockToken, map[trace.NodeID]handler{"n1": always("(nil)")}, nil, 2, 0},
		"no primary": {trace.LockToken, nil, func(o *lock.Options) { o.Sentinels = []trace.NodeID{"s1"} }, 1, 0},
		"too few replicas": {trace.LockToken, map[trace.NodeID]handler{"n1": freeNode()},
			func(o *lock.Options) { o.Wait = lock.Copies{Replicas: 2, Timeout: 30 * ms} }, 2, 2},
		"no member replies": {trace.LockConsensus, nil, func(o *lock.Options) { o.Members = []trace.NodeID{"c1", "c2"} }, 1, 0},
		"a member refuses": {trace.LockConsensus, map[trace.NodeID]handler{"c1": always("(integer) 0")},
			func(o *lock.Options) { o.Members = []trace.NodeID{"c1", "c2"} }, 2, 0},
	} {
		h, o := setup(tc.kind, 1)
		o.FailOnError, o.Retries = true, 1
		maps.Copy(h.servers, tc.servers)
		if tc.change != nil {
			tc.change(&o)
		}
		h.run(t, o, oneSecondJob)
		if d := h.eventsOf(trace.Decide); len(d) != tc.attempts || len(h.eventsOf(trace.Hold)) != 0 {
			t.Errorf("%s: unexpected decisions %+v", name, d)
		}
		if got := len(h.sent("del")); got != tc.released {
			t.Errorf("%s: got %d releases", name, got)
		}
	}
}

// With PendOnSplit, an attempt with no quorum of either OKs or failures hangs and keeps
// its keys.
func TestPendOnSplit(t *testing.T) {
	const ok, refused = "OK", "(nil)"
	for name, tc := range map[string]struct {
		pendOnSplit bool
		replies     []string
		quorum      int
		want        lock.Phase // the final phase
	}{
		"two to two":                 {true, []string{ok, refused, ok, refused}, 0, lock.Undecided},
		"one to one":                 {true, []string{ok, refused}, 0, lock.Undecided},
		"three refuse":               {true, []string{ok, refused, refused, refused}, 0, lock.GaveUp},
		"three say OK":               {true, []string{ok, ok, ok, refused}, 0, lock.Done},
		"odd":                        {true, []string{ok, ok, refused, refused, refused}, 0, lock.GaveUp},
		"odd, with all nodes needed": {true, []string{ok, ok, ok, ok, refused}, 5, lock.Undecided},
		"a split vote fails":         {false, []string{ok, refused, ok, refused}, 0, lock.GaveUp},
	} {
		h, o := setup(trace.LockRedlock, len(tc.replies))
		o.PendOnSplit, o.Quorum, o.Retries = tc.pendOnSplit, tc.quorum, 1
		scriptSETReplies(h, &o, tc.replies)
		h.run(t, o, oneSecondJob)
		ph := h.phases("")
		if last := ph[len(ph)-1]; last != tc.want {
			t.Errorf("%s: last phase = %s", name, last)
		}
		if released := len(h.sent("del")) > 0; released == (tc.want == lock.Undecided) {
			t.Errorf("%s: released = %v", name, released)
		}
		if d := h.eventsOf(trace.Decide); tc.want == lock.Undecided && len(d) != 1 {
			t.Errorf("%s: %d decisions, want 1", name, len(d))
		}
	}
}

// With CleanLast, a client's own keys block its retries until the final cleanup. A
// successful attempt only needs the usual release.
func TestCleanUpAfterTheLastAttempt(t *testing.T) {
	for name, tc := range map[string]struct {
		tokens   lock.Tokens
		retries  int
		n2       []string // n2's replies to SET
		acks     []int
		released []trace.NodeID
		leftOnN1 bool
	}{
		"one token":                 {lock.TokenPerLock, 2, []string{"(nil)"}, []int{1, 0, 0}, nodes(3), false},
		"a token each":              {lock.TokenPerAttempt, 2, []string{"(nil)"}, []int{1, 0, 0}, nodes(3), true},
		"the last attempt succeeds": {lock.TokenPerLock, 0, []string{"OK"}, []int{2}, nodes(3), false},
	} {
		h, o := setup(trace.LockRedlock, 3)
		o.CleanUp, o.Tokens, o.Retries = lock.CleanLast, tc.tokens, tc.retries
		n1 := &lossyNode{}
		h.servers["n1"], h.servers["n2"], h.servers["n3"] = n1.serve, scripted(map[string][]string{"SET": tc.n2}), unreachable
		h.run(t, o, oneSecondJob)
		var acks []int
		for _, d := range h.eventsOf(trace.Decide) {
			acks = append(acks, len(d.Acks))
		}
		if !slices.Equal(acks, tc.acks) || !slices.Equal(h.recipients("del"), tc.released) {
			t.Errorf("%s: vote counts %v, released on %q", name, acks, h.recipients("del"))
		}
		if left := n1.value != ""; left != tc.leftOnN1 {
			t.Errorf("%s: n1 has %q at the end", name, n1.value)
		}
	}
}
