package sentinel

import (
	"slices"
	"strings"
	"testing"

	"lockstep/sim/trace"
)

func noJitter(string, trace.Duration) trace.Duration { return 0 }

// newSentinel returns S1, which monitors n1 to n4 together with S2 and S3.
func newSentinel(t *testing.T, c Config) *Sentinel {
	t.Helper()
	c.ID, c.Random = "S1", noJitter
	c.Nodes, c.Sentinels = []trace.NodeID{"n1", "n2", "n3", "n4"}, []string{"S1", "S2", "S3"}
	s, err := New(c, 0)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// firstMessageTo returns the first message for the given recipient, or nil.
func firstMessageTo(outs []Out, to string) Message {
	for _, o := range outs {
		if o.Msg != nil && o.To == to {
			return o.Msg
		}
	}
	return nil
}

// A sentinel votes once per epoch, for the first candidate, and never in a past epoch.
func TestVotes(t *testing.T) {
	s := newSentinel(t, fast)
	for _, tt := range []struct {
		name, from string
		ask        Down
		want       Opinion
		epoch      int64
	}{
		{"no vote is requested", "S2", Down{"n1", 0, ""}, Opinion{Primary: "n1"}, 0},
		{"the first candidate", "S2", Down{"n1", 1, "S2"}, Opinion{"n1", false, "S2", 1}, 1},
		{"a second candidate", "S3", Down{"n1", 1, "S3"}, Opinion{"n1", false, "S2", 1}, 1},
		{"a repeated request", "S2", Down{"n1", 1, "S2"}, Opinion{"n1", false, "S2", 1}, 1},
		{"a new epoch", "S3", Down{"n1", 3, "S3"}, Opinion{"n1", false, "S3", 3}, 3},
		{"a skipped epoch is stale", "S2", Down{"n1", 2, "S2"}, Opinion{"n1", false, "S3", 3}, 3},
		{"an epoch advances without a vote", "S2", Down{"n1", 5, ""}, Opinion{Primary: "n1"}, 5},
		{"the epoch before it is stale", "S2", Down{"n1", 4, "S2"}, Opinion{"n1", false, "S3", 3}, 5},
		{"about another primary", "S2", Down{"n2", 6, "S2"}, Opinion{Primary: "n2"}, 6},
	} {
		got := firstMessageTo(s.Receive(0, tt.from, tt.ask), tt.from)
		if got != tt.want || s.disk.epoch != tt.epoch {
			t.Errorf("%s: %+v in epoch %d", tt.name, got, s.disk.epoch)
		}
	}
}

// A sentinel cannot vote twice in one epoch by restarting.
func TestVoteOutlivesCrash(t *testing.T) {
	s := newSentinel(t, fast)
	s.Receive(0, "S2", Down{"n1", 1, "S2"})
	s.Restart(trace.Local(trace.Second))
	got := firstMessageTo(s.Receive(trace.Local(trace.Second), "S3", Down{"n1", 1, "S3"}), "S3")
	if got != (Opinion{"n1", false, "S2", 1}) {
		t.Errorf("%+v", got)
	}
}

// makeCandidate makes s a candidate in epoch 1: n1 does not reply, and S2 agrees that it is
// down.
func makeCandidate(t *testing.T, s *Sentinel) trace.Local {
	t.Helper()
	var now trace.Local
	for now = 0; !s.primary().down; now = s.Next() {
		outs := slices.Clone(s.Tick(now))
		for _, o := range outs {
			if ping, ok := o.Msg.(Ping); ok && o.To != "n1" {
				s.Receive(now, o.To, Pong{Number: ping.Number, Follows: "n1", Offset: 7})
			}
		}
	}
	s.Receive(s.now, "S2", Opinion{Primary: "n1", Down: true})
	if s.failover.state != electing || s.failover.epoch != 1 {
		t.Fatalf("want a candidate in epoch 1: %+v", s.failover)
	}
	return s.now
}

// Only a valid vote elects a candidate, and only a later epoch ends its candidacy.
func TestElection(t *testing.T) {
	for _, tt := range []struct {
		name          string
		from          string
		m             Message
		wantLeader    bool
		wantCandidate bool
	}{
		{"a vote for it", "S2", Opinion{"n1", true, "S1", 1}, true, false},
		{"a vote for another", "S2", Opinion{"n1", true, "S3", 1}, false, true},
		{"a vote of an earlier epoch", "S2", Opinion{"n1", true, "S1", 0}, false, true},
		{"about another primary", "S2", Opinion{"n2", true, "S1", 1}, false, true},
		{"from an unknown sentinel", "S9", Opinion{"n1", true, "S1", 1}, false, true},
		{"its own vote comes back", "S1", Opinion{"n1", true, "S1", 1}, false, true},
		{"a later epoch ends it", "S2", Down{"n1", 2, "S2"}, false, false},
		{"a newer configuration ends it", "S2", Announcement{2, "n2", 2}, false, false},
		{"an old configuration does not", "S2", Announcement{0, "n2", 0}, false, true},
	} {
		s := newSentinel(t, fast)
		now := makeCandidate(t, s)
		s.Receive(now, tt.from, tt.m)
		if isLeader, isCandidate := s.failover.state == promoting, s.failover.state == electing; isLeader != tt.wantLeader || isCandidate != tt.wantCandidate {
			t.Errorf("%s: %+v", tt.name, s.failover)
		}
	}
}

// A duplicated vote counts once.
func TestVoteCountsOnce(t *testing.T) {
	c := fast
	c.Quorum = 3
	s := newSentinel(t, c)
	s.disk.epoch, s.disk.vote, s.disk.voteEpoch = 1, "S1", 1
	s.failover = failover{state: electing, epoch: 1, old: "n1", deadline: trace.Local(trace.Minute)}
	for range 2 {
		s.Receive(0, "S2", Opinion{"n1", true, "S1", 1})
	}
	if got := s.votes(); !slices.Equal(got, []string{"S1", "S2"}) || s.failover.state != electing {
		t.Errorf("%q, %+v", got, s.failover)
	}
}

// After voting for another, a sentinel starts no election for two failover timeouts.
func TestVoterDefersElection(t *testing.T) {
	s := newSentinel(t, fast)
	s.Receive(0, "S2", Down{"n1", 1, "S2"})
	if want := trace.Local(2 * fast.FailoverTimeout); s.retryAt != want {
		t.Errorf("retryAt = %d, want %d", s.retryAt, want)
	}
}

// A peer's report that the primary is down expires after five seconds.
func TestDownReportsExpire(t *testing.T) {
	s := newSentinel(t, fast)
	now := makeCandidate(t, s)
	if !s.odown {
		t.Fatal("the primary is not in ODOWN at the start")
	}
	s.Tick(now.Add(4999 * trace.Millisecond))
	if !s.odown {
		t.Error("the report expired before 5 s")
	}
	if s.Tick(now.Add(5 * trace.Second)); s.odown {
		t.Error("the report is still valid after 5 s")
	}
}

// The leader picks among eligible replicas by priority, then offset, then ID.
func TestSelection(t *testing.T) {
	healthy := node{known: true, follows: "n1", repliedAt: 0}
	for _, tt := range []struct {
		name       string
		change     func(n2, n3, n4 *node)
		priorities map[trace.NodeID]int
		want       trace.NodeID
	}{
		{"all equal: the smallest run id", func(n2, n3, n4 *node) {}, nil, "n2"},
		{"the largest offset", func(n2, n3, n4 *node) { n4.offset = 1 }, nil, "n4"},
		{"a lower priority before a larger offset", func(n2, n3, n4 *node) { n4.offset = 9 }, map[trace.NodeID]int{"n3": 10}, "n3"},
		{"never priority 0", func(n2, n3, n4 *node) {}, map[trace.NodeID]int{"n2": 0}, "n3"},
		{"not one that is down", func(n2, n3, n4 *node) { n2.down = true }, nil, "n3"},
		{"not one that never answered", func(n2, n3, n4 *node) { n2.known = false }, nil, "n3"},
		{"not one that has been silent for more than five pings", func(n2, n3, n4 *node) { n2.repliedAt, n3.repliedAt = -1, 0 }, nil, "n3"},
		{"none", func(n2, n3, n4 *node) { n2.down, n3.down, n4.down = true, true, true }, nil, ""},
	} {
		s := newSentinel(t, Config{DownAfter: trace.Second, Priorities: tt.priorities})
		s.now = trace.Local(5 * trace.Second)
		for _, n := range s.nodes {
			id := n.id
			*n = healthy
			n.id = id
		}
		tt.change(s.nodes[1], s.nodes[2], s.nodes[3])
		var got trace.NodeID
		if best := s.selectReplica(); best != nil {
			got = best.id
		}
		if got != tt.want {
			t.Errorf("%s: %s", tt.name, got)
		}
	}
}

// Only the reply to a ping sent after REPLICAOF NO ONE can confirm a promotion.
func TestStalePongDoesNotConfirmPromotion(t *testing.T) {
	s := newSentinel(t, fast)
	now := makeCandidate(t, s)
	if got := firstMessageTo(s.Receive(now, "S2", Opinion{"n1", true, "S1", 1}), "n2"); got != (ReplicaOf{}) {
		t.Fatalf("n2 is sent %+v", got)
	}
	lastPing := s.node("n2").lastPing
	s.Receive(now, "n2", Pong{Number: lastPing})
	if s.Primary() != "n1" {
		t.Error("a reply to an earlier ping confirmed the promotion")
	}
	s.Receive(now, "n3", Pong{Number: lastPing, Follows: "n1"})
	now = s.pingAt
	s.Tick(now)
	s.Receive(now, "n3", Pong{Number: lastPing + 1, Follows: "n1"})
	if got := firstMessageTo(s.Receive(now, "n2", Pong{Number: lastPing + 1, Follows: "n1"}), "n2"); got != (ReplicaOf{}) {
		t.Errorf("got %+v, want REPLICAOF NO ONE to be resent", got)
	}
	now = s.pingAt
	s.Tick(now)
	outs := s.Receive(now, "n2", Pong{Number: lastPing + 2})
	if s.Primary() != "n2" || firstMessageTo(outs, "n3") != (ReplicaOf{"n2"}) || firstMessageTo(outs, "n1") != nil || firstMessageTo(outs, "S3") != (Announcement{1, "n2", 1}) {
		t.Errorf("%s: %+v", s.Primary(), outs)
	}
}

// Replies to pings from before a restart, out of order or from unknown nodes change no role.
func TestUnexpectedPongs(t *testing.T) {
	s := newSentinel(t, fast)
	s.Tick(0)
	s.Tick(s.Next())
	s.Receive(s.now, "n2", Pong{Number: 9, Follows: "n4"})
	if n := s.node("n2"); n.known || !n.waiting {
		t.Errorf("a reply to a ping that was never sent: %+v", n)
	}
	s.Receive(s.now, "n2", Pong{Number: 2, Follows: "n3"})
	s.Receive(s.now, "n2", Pong{Number: 1, Follows: "n1"})
	if n := s.node("n2"); n.follows != "n3" {
		t.Errorf("an out-of-order reply: %+v", n)
	}
	if outs := s.Receive(s.now, "n9", Pong{Number: 1}); len(outs) > 0 {
		t.Errorf("an unknown node: %+v", outs)
	}
}

func TestConfig(t *testing.T) {
	good := Config{ID: "S1", Nodes: []trace.NodeID{"n1"}, Sentinels: []string{"S1", "S2", "S3"}, Random: noJitter}
	s, err := New(good, 0)
	if err != nil {
		t.Fatal(err)
	}
	if c := s.config; c.Quorum != 2 || c.votesNeeded() != 2 || c.DownAfter != 30*trace.Second || c.PingEvery != trace.Second || c.FailoverTimeout != 3*trace.Minute || s.config.ID != "S1" {
		t.Errorf("%+v", c)
	}
	quick := good
	quick.DownAfter = 200 * trace.Millisecond
	if s, err = New(quick, 0); err != nil || s.config.PingEvery != 200*trace.Millisecond {
		t.Errorf("%v, %+v", err, s.config)
	}
	for want, invalidate := range map[string]func(c *Config){
		"a sentinel needs an id":                                             func(c *Config) { c.ID = "" },
		"sentinel S1 needs a primary to monitor":                             func(c *Config) { c.Nodes = nil },
		"sentinel S1 has quorum 4; with 3 sentinels it must be from 1 to 3":  func(c *Config) { c.Quorum = 4 },
		"sentinel S1 has quorum -1; with 3 sentinels it must be from 1 to 3": func(c *Config) { c.Quorum = -1 },
		"sentinel S1 requires Config.Random":                                 func(c *Config) { c.Random = nil },
		"sentinel S1 has a down after of -1s; it must be above 0":            func(c *Config) { c.DownAfter = -trace.Second },
		"sentinel S1 has a failover timeout of -1us; it must be above 0":     func(c *Config) { c.FailoverTimeout = -1 },
	} {
		bad := good
		invalidate(&bad)
		if _, err := New(bad, 0); err == nil || err.Error() != want {
			t.Errorf("%v, want %s", err, want)
		}
	}
}

func TestText(t *testing.T) {
	for _, tt := range []struct {
		m     Message
		step  string
		cmd   string
		reply string
	}{
		{Ping{3}, "ping", "PING", ""},
		{Pong{Number: 3, Offset: 120}, "ping", "", "PONG primary at 120"},
		{Pong{Number: 3, Follows: "n1", Offset: 40}, "ping", "", "PONG replica of n1 at 40"},
		{Down{"n1", 2, ""}, "down?", "SENTINEL IS-MASTER-DOWN-BY-ADDR n1 2 *", ""},
		{Down{"n1", 3, "S1"}, "vote", "SENTINEL IS-MASTER-DOWN-BY-ADDR n1 3 S1", ""},
		{Opinion{"n1", true, "", 0}, "down?", "", `[(integer) 1, "*", (integer) 0]`},
		{Opinion{"n1", false, "S1", 3}, "vote", "", `[(integer) 0, "S1", (integer) 3]`},
		{ReplicaOf{}, "replicaof", "REPLICAOF NO ONE", ""},
		{ReplicaOf{"n2"}, "replicaof", "REPLICAOF n2", ""},
		{Announcement{3, "n2", 2}, "config", "PUBLISH __sentinel__:hello 3,n2,2", ""},
	} {
		cmd, reply := tt.m.Text()
		if tt.m.Step() != tt.step || strings.Join(cmd, " ") != tt.cmd || reply != tt.reply {
			t.Errorf("%#v: %s, %q, %q", tt.m, tt.m.Step(), cmd, reply)
		}
	}
}
