package lock_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"lockstep/sim/lock"
	"lockstep/sim/trace"
)

// These tests cover Options.Deadline.

// timedRequest is a request's destination and timing, in comparable form.
type timedRequest struct {
	step    string
	node    trace.NodeID
	at      trace.Duration
	timeout trace.Duration
}

func (h *harness) timedRequests() []timedRequest {
	var list []timedRequest
	for _, q := range h.requests {
		list = append(list, timedRequest{q.Step, q.node, trace.Duration(q.at), q.Timeout})
	}
	return list
}

// lastPhase returns the client's final phase and when it started.
func (h *harness) lastPhase() (trace.Duration, lock.Phase) {
	all := h.eventsOf(trace.Phase)
	last := all[len(all)-1]
	return trace.Duration(last.T), lock.Phase(last.Phase)
}

// The client stops at the deadline, whether that falls in a request, in the backoff or
// exactly at the end of either. It keeps the lock if it has a quorum by then, and
// otherwise cleans up first.
func TestDeadline(t *testing.T) {
	const ok, refused, timeout = "OK", "(nil)", ""
	refusing, dead := []string{refused, refused, refused}, []string{timeout, timeout, timeout}
	for name, tc := range map[string]struct {
		replies  []string // one per node
		deadline trace.Duration
		attempts int
		end      trace.Duration // when the client gives up or acquires the lock
		held     bool
	}{
		// Acquiring and cleaning up take 2 ms each, or 50 ms on a timeout. The backoff is
		// 250 ms.
		"none":                    {refusing, 0, 3, 3*4*ms + 2*250*ms, false},
		"long":                    {refusing, trace.Minute, 3, 3*4*ms + 2*250*ms, false},
		"in the backoff":          {refusing, 100 * ms, 1, 100 * ms, false},
		"as the backoff begins":   {refusing, 4 * ms, 1, 4 * ms, false},
		"as the backoff ends":     {refusing, 254 * ms, 1, 254 * ms, false},
		"just after the backoff":  {refusing, 257 * ms, 2, 258 * ms, false},
		"in the second backoff":   {refusing, 300 * ms, 2, 300 * ms, false},
		"in the clean-up":         {refusing, 3 * ms, 1, 4 * ms, false},
		"before the timeouts":     {dead, 30 * ms, 1, 80 * ms, false},
		"exactly at the timeouts": {dead, 50 * ms, 1, 100 * ms, false},
		"in the second attempt":   {dead, 370 * ms, 2, 420 * ms, false},
		"with a majority by then": {[]string{ok, timeout, ok}, 30 * ms, 1, 30 * ms, true},
		"with a minority by then": {[]string{ok, timeout, timeout}, 30 * ms, 1, 80 * ms, false},
		"after all replies":       {[]string{ok, ok, ok}, 3 * ms, 1, 2 * ms, true},
		"before any reply":        {[]string{ok, ok, ok}, 2 * ms, 1, 4 * ms, false},
	} {
		h, o := setup(trace.LockRedlock, 3)
		o.Deadline, o.Retries = tc.deadline, 2
		for i, text := range tc.replies {
			h.servers[o.Nodes[i]] = unreachable
			if text != timeout {
				h.servers[o.Nodes[i]] = scripted(map[string][]string{"SET": {text}, "EVAL": {"(integer) 0"}})
			}
		}
		h.run(t, o, oneSecondJob)
		if d := h.eventsOf(trace.Decide); len(d) != tc.attempts || d[len(d)-1].OK != tc.held {
			t.Errorf("%s: unexpected decisions (%d):\n%s", name, len(d), h.transcript())
		}
		if tc.held {
			if h := h.onlyEvent(t, trace.Hold); h.T != trace.Time(tc.end) {
				t.Errorf("%s: acquired at the wrong time, %v", name, trace.Duration(h.T))
			}
			continue
		}
		if at, ph := h.lastPhase(); at != tc.end || ph != lock.GaveUp {
			t.Errorf("%s: ended at %v in phase %s:\n%s", name, at, ph, h.transcript())
		}
	}
}

// With CleanUpLate, cleanup ignores the deadline. Without it, cleanup gets only the
// remaining time, and is skipped if there is none.
func TestCleanUpLate(t *testing.T) {
	for name, tc := range map[string]struct {
		late     bool
		deadline trace.Duration
		want     []timedRequest
	}{
		"late":                    {true, 30 * ms, []timedRequest{{"del", "n1", 30 * ms, 50 * ms}, {"del", "n2", 30 * ms, 50 * ms}, {"del", "n3", 30 * ms, 50 * ms}}},
		"not late":                {false, 30 * ms, nil},
		"exactly at the deadline": {false, 50 * ms, nil},
		"capped by the deadline":  {false, 51 * ms, []timedRequest{{"del", "n1", 50 * ms, ms}, {"del", "n2", 50 * ms, ms}, {"del", "n3", 50 * ms, ms}}},
		"not capped":              {true, 51 * ms, []timedRequest{{"del", "n1", 50 * ms, 50 * ms}, {"del", "n2", 50 * ms, 50 * ms}, {"del", "n3", 50 * ms, 50 * ms}}},
	} {
		h, o := setup(trace.LockRedlock, 3)
		o.Deadline, o.CleanUpLate, o.Retries = tc.deadline, tc.late, 0
		h.servers["n2"], h.servers["n3"] = unreachable, unreachable
		h.run(t, o, oneSecondJob)
		var got []timedRequest
		for _, p := range h.timedRequests() {
			if p.step == "del" {
				got = append(got, p)
			}
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: unexpected releases %+v", name, got)
		}
		if cleansUp := slices.Contains(h.phases(""), lock.LetGo); cleansUp != (tc.want != nil) {
			t.Errorf("%s: entered the cleanup phase = %v", name, cleansUp)
		}
	}
}

// The deadline covers every request of an acquisition. Sequential requests share the
// remaining time, and none is sent once it has passed.
func TestDeadlineCoversEveryStep(t *testing.T) {
	sentinels := func(o *lock.Options) { o.Sentinels = []trace.NodeID{"s1", "s2", "s3"} }
	for name, tc := range map[string]struct {
		kind    string
		change  func(*lock.Options)
		servers map[trace.NodeID]handler
		want    []timedRequest // the requests before the deadline
		reason  string
	}{
		"sequential": {
			trace.LockRedlock, func(o *lock.Options) { o.Order = lock.Sequential }, nil,
			[]timedRequest{{"set", "n1", 0, 50 * ms}, {"set", "n2", 50 * ms, 50 * ms}, {"set", "n3", 100 * ms, 20 * ms}}, trace.WhyNoMajority,
		},
		"parallel": {
			trace.LockRedlock, func(o *lock.Options) { o.NodeTimeout = trace.Second }, nil,
			[]timedRequest{{"set", "n1", 0, 120 * ms}, {"set", "n2", 0, 120 * ms}, {"set", "n3", 0, 120 * ms}, {"set", "n4", 0, 120 * ms}, {"set", "n5", 0, 120 * ms}}, trace.WhyNoMajority,
		},
		"sentinels": {
			trace.LockToken, sentinels, nil,
			[]timedRequest{{"locate", "s1", 0, 50 * ms}, {"locate", "s2", 50 * ms, 50 * ms}, {"locate", "s3", 100 * ms, 20 * ms}}, trace.WhyNoPrimary,
		},
		"sentinels, and a primary": {
			trace.LockToken, sentinels, map[trace.NodeID]handler{"s3": always(primaryN1)},
			[]timedRequest{{"locate", "s1", 0, 50 * ms}, {"locate", "s2", 50 * ms, 50 * ms}, {"locate", "s3", 100 * ms, 20 * ms}, {"set", "n1", 102 * ms, 18 * ms}}, trace.WhyNoAnswer,
		},
		"members": {
			trace.LockConsensus, func(o *lock.Options) { o.Members, o.Watchdog = []trace.NodeID{"c1", "c2", "c3"}, 0 }, nil,
			[]timedRequest{{"set", "c1", 0, 50 * ms}, {"set", "c2", 50 * ms, 50 * ms}, {"set", "c3", 100 * ms, 20 * ms}}, trace.WhyNoAnswer,
		},
		"PEXPIRE": {
			trace.LockSetNXExpire, func(o *lock.Options) { o.NodeTimeout = trace.Second },
			map[trace.NodeID]handler{"n1": scripted(map[string][]string{"SETNX": {"(integer) 1"}})},
			[]timedRequest{{"set", "n1", 0, 120 * ms}, {"expire", "n1", 2 * ms, 118 * ms}}, trace.WhyHeld, // the reply to PEXPIRE is not checked
		},
		"WAIT": {
			trace.LockToken, func(o *lock.Options) { o.Wait = lock.Copies{Replicas: 1, Timeout: trace.Second} },
			map[trace.NodeID]handler{"n1": scripted(map[string][]string{"SET": {"OK"}})},
			[]timedRequest{{"set", "n1", 0, 50 * ms}, {"wait", "n1", 2 * ms, 118 * ms}}, trace.WhyNotCopied,
		},
		"fencing token": {
			trace.LockToken, func(o *lock.Options) { o.Fence, o.NodeTimeout = lock.FromResource, trace.Second },
			map[trace.NodeID]handler{"n1": freeNode()},
			[]timedRequest{{"set", "n1", 0, 120 * ms}, {"number", "r", 2 * ms, 118 * ms}}, trace.WhyNoNumber,
		},
		"fencing token without a lock": {
			trace.LockFencing, func(o *lock.Options) { o.Fence, o.NodeTimeout = lock.FromResource, trace.Second }, nil,
			[]timedRequest{{"number", "r", 0, 120 * ms}}, trace.WhyNoNumber,
		},
	} {
		h, o := setup(tc.kind, 5)
		o.Deadline, o.CleanUpLate, o.Retries = 120*ms, false, 5
		for _, n := range o.Nodes {
			h.servers[n] = unreachable
		}
		maps.Copy(h.servers, tc.servers)
		if tc.kind != trace.LockRedlock {
			o.Nodes = o.Nodes[:1]
		}
		tc.change(&o)
		h.run(t, o, oneSecondJob)
		got := h.timedRequests()
		if got = got[:min(len(got), len(tc.want))]; !slices.Equal(got, tc.want) {
			t.Errorf("%s: unexpected requests %+v", name, got)
		}
		d := h.eventsOf(trace.Decide)
		if last := d[len(d)-1]; last.Why != tc.reason || last.T != trace.Time(120*ms) {
			t.Errorf("%s: last decision at %v with reason %s", name, trace.Duration(last.T), last.Why)
		}
		at, ph := h.lastPhase()
		if tc.reason != trace.WhyHeld && (at != 120*ms || ph != lock.GaveUp || len(h.requests) != len(tc.want)) {
			t.Errorf("%s: ended at %v in phase %s:\n%s", name, at, ph, h.transcript())
		}
	}
}

// A client that pauses past its deadline sends no further acquire request and does not
// retry.
func TestPausedPastTheDeadline(t *testing.T) {
	h, o := setup(trace.LockRedlock, 3)
	o.Deadline = 500 * ms
	h.onPhase = func(_ *task, ph lock.Phase) {
		if ph == lock.AskNodes {
			h.pause(trace.Second)
		}
	}
	h.run(t, o, oneSecondJob)
	if d := h.onlyEvent(t, trace.Decide); d.OK || len(d.Acks) != 0 || len(h.sent("set")) != 0 || len(h.sent("del")) != 3 {
		t.Errorf("paused before the request: want only a cleanup:\n%s", h.transcript())
	}

	h, o = setup(trace.LockRedlock, 3)
	o.Deadline = 500 * ms
	scriptSETReplies(h, &o, []string{"(nil)", "(nil)", "(nil)"})
	h.onReport = func(_ *task, e trace.Event) {
		if e.Kind == trace.Decide {
			h.pause(trace.Second)
		}
	}
	h.run(t, o, oneSecondJob)
	if len(h.eventsOf(trace.Decide)) != 1 || slices.Contains(h.phases(""), lock.Wait) {
		t.Errorf("paused before the backoff: want no retry:\n%s", h.transcript())
	}
}

// The deadline does not affect the work, renewals or the release.
func TestDeadlineOnlyAppliesToAcquisition(t *testing.T) {
	for _, kind := range []string{trace.LockWatchdog, trace.LockReentrant, trace.LockRedlock, trace.LockConsensus} {
		h, o, job := setupWatchdog(kind, 1, 2500*ms)
		o.Deadline, o.CleanUpLate = 30*ms, false
		o.Members = []trace.NodeID{"c1"}
		h.servers["c1"] = always("(integer) 1")
		h.run(t, o, job)
		if leave := h.onlyEvent(t, trace.Leave); leave.T != trace.Time(2502*ms) || leave.Why != "" || len(h.eventsOf(trace.Extend)) != 2 {
			t.Errorf("%s: left at %v with reason %q", kind, trace.Duration(leave.T), leave.Why)
		}
		for _, p := range h.timedRequests() {
			if want := map[bool]trace.Duration{true: 30 * ms, false: 50 * ms}[p.step == "set"]; p.timeout != want {
				t.Errorf("%s: %s has the wrong timeout, %v", kind, p.step, p.timeout)
			}
		}
		if len(h.sent("del")) != 1 {
			t.Errorf("%s: the lock was not released", kind)
		}
	}
}

// An attempt that hangs on a tied vote ends at the deadline, without releasing its keys.
func TestDeadlineEndsSplitVote(t *testing.T) {
	h, o := setup(trace.LockRedlock, 4)
	o.PendOnSplit, o.Deadline = true, 300*ms
	scriptSETReplies(h, &o, []string{"OK", "(nil)", "OK", "(nil)"})
	h.run(t, o, oneSecondJob)
	if at, ph := h.lastPhase(); at != 300*ms || ph != lock.GaveUp || !slices.Contains(h.phases(""), lock.Undecided) {
		t.Errorf("ended at %v in phase %s, want to give up at 300ms", at, ph)
	}
	if len(h.eventsOf(trace.Decide)) != 1 || len(h.sent("del")) != 0 {
		t.Errorf("want no retry and no release:\n%s", h.transcript())
	}
}

// A deadline must not change the source lines that a lesson highlights.
func TestDeadlinePreservesSourceLines(t *testing.T) {
	sourceLines := func(deadline trace.Duration) (list []string) {
		c := newWorld(trace.LockRedlock, 0, "A", "B")
		for i := range c.Clients {
			c.Clients[i].Lock.Deadline = deadline
		}
		for _, e := range runWorld(t, c) {
			if e.Line > 0 && e.Kind != trace.Send {
				list = append(list, fmt.Sprintf("%s %v %s %s:%d", e.Who, e.Kind, e.Phase, e.File, e.Line))
			}
		}
		return list
	}
	with, without := sourceLines(trace.Minute), sourceLines(0)
	if len(without) < 20 || !slices.Equal(with, without) {
		t.Errorf("lines with a deadline:\n%s\nwithout:\n%s", strings.Join(with, "\n"), strings.Join(without, "\n"))
	}
}
