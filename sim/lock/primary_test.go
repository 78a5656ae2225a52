package lock_test

import (
	"maps"
	"slices"
	"testing"

	"lockstep/sim/lock"
	"lockstep/sim/trace"
)

// These tests cover Sentinel lookups and the consensus lock service.

const primaryN1, primaryN2 = "1) \"n1\"\n2) \"6379\"", "1) \"n2\"\n2) \"6379\""

const readOnly = "(error) READONLY You can't write against a read only replica."

// The client tries sentinels in order until one replies, and repeats the lookup after a
// timeout or a READONLY error.
func TestLocate(t *testing.T) {
	for name, tc := range map[string]struct {
		sentinels map[trace.NodeID]handler
		n1        map[string][]string
		located   []trace.NodeID // recipients of lookups
		set       []trace.NodeID // recipients of SET
		released  []trace.NodeID // recipients of releases
	}{
		"the first sentinel replies": {
			map[trace.NodeID]handler{"s1": always(primaryN1)}, nil,
			[]trace.NodeID{"s1"}, nodes(1), nodes(1),
		},
		"just the name": {
			map[trace.NodeID]handler{"s1": always("n1")}, nil,
			[]trace.NodeID{"s1"}, nodes(1), nodes(1),
		},
		"the first sentinel times out": {
			map[trace.NodeID]handler{"s2": always(primaryN1)}, nil,
			[]trace.NodeID{"s1", "s2"}, nodes(1), nodes(1),
		},
		"the first sentinel returns an error": {
			map[trace.NodeID]handler{"s1": always("(error) ERR loading"), "s2": always(primaryN1)}, nil,
			[]trace.NodeID{"s1", "s2"}, nodes(1), nodes(1),
		},
		"a refusal keeps the cached primary": {
			map[trace.NodeID]handler{"s1": always(primaryN1)}, map[string][]string{"SET": {"(nil)", "OK"}, "EVAL": {"(integer) 1"}},
			[]trace.NodeID{"s1"}, []trace.NodeID{"n1", "n1"}, nodes(1),
		},
		"a timeout repeats the lookup": {
			map[trace.NodeID]handler{"s1": scripted(map[string][]string{"SENTINEL": {primaryN1, primaryN2}})}, map[string][]string{},
			[]trace.NodeID{"s1", "s1"}, []trace.NodeID{"n1", "n2"}, []trace.NodeID{"n1", "n2"},
		},
		"READONLY repeats the lookup": {
			map[trace.NodeID]handler{"s1": scripted(map[string][]string{"SENTINEL": {primaryN1, primaryN2}})}, map[string][]string{"SET": {readOnly}},
			[]trace.NodeID{"s1", "s1"}, []trace.NodeID{"n1", "n2"}, []trace.NodeID{"n2"},
		},
		"failover before the release": {
			map[trace.NodeID]handler{"s1": scripted(map[string][]string{"SENTINEL": {primaryN1, primaryN2}})}, map[string][]string{"SET": {"OK"}, "EVAL": {readOnly}},
			[]trace.NodeID{"s1", "s1"}, nodes(1), []trace.NodeID{"n1", "n2"},
		},
	} {
		h, o := setup(trace.LockToken, 2)
		o.Sentinels = []trace.NodeID{"s1", "s2", "s3"}
		maps.Copy(h.servers, tc.sentinels)
		if tc.n1 != nil {
			h.servers["n1"] = scripted(tc.n1)
		}
		h.run(t, o, oneSecondJob)
		for step, want := range map[string][]trace.NodeID{"locate": tc.located, "set": tc.set, "del": tc.released} {
			if got := h.recipients(step); !slices.Equal(got, want) {
				t.Errorf("%s: %s sent to %q, want %q", name, step, got, want)
			}
		}
		if len(h.eventsOf(trace.Hold)) != 1 {
			t.Errorf("%s: the lock was not acquired:\n%s", name, h.transcript())
		}
	}
}

// Without a primary, an attempt sends no SET, reports the reason and is retried.
func TestNoPrimary(t *testing.T) {
	for name, serve := range map[string]handler{"timeout": unreachable, "unknown primary": always("(nil)")} {
		h, o := setup(trace.LockToken, 1)
		o.Sentinels, o.Retries = []trace.NodeID{"s1", "s2"}, 1
		h.servers["s1"], h.servers["s2"] = unreachable, serve
		h.run(t, o, oneSecondJob)
		d := h.eventsOf(trace.Decide)
		if len(d) != 2 || d[0].OK || d[0].Why != trace.WhyNoPrimary || len(h.sent("set")) != 0 {
			t.Errorf("%s: %+v", name, d)
		}
	}
}

// A holder that cannot find the primary neither renews nor releases, and repeats the
// lookup each time.
func TestPrimaryLostWhileHolding(t *testing.T) {
	for _, kind := range []string{trace.LockWatchdog, trace.LockReentrant} {
		h, o, _ := setupResource(t, invoiceJob, "")
		o.Kind, o.Sentinels, o.Watchdog = kind, []trace.NodeID{"s1"}, 700*ms
		h.servers["s1"] = scripted(map[string][]string{"SENTINEL": {primaryN1, ""}})
		h.servers["n1"] = scripted(map[string][]string{"SET": {"OK"}, "EVAL": {map[string]string{trace.LockReentrant: "(integer) 1"}[kind], ""}})
		h.run(t, o, invoiceJob)
		if got := len(h.recipients("extend")); got != 1 {
			t.Errorf("%s: %d renewal requests, want 1:\n%s", kind, got, h.transcript())
		}
		if len(h.recipients("locate")) < 4 || len(h.recipients("del")) != 0 || len(h.eventsOf(trace.Release)) != 1 {
			t.Errorf("%s: want repeated lookups and no release request:\n%s", kind, h.transcript())
		}
		reason := map[string]string{trace.LockReentrant: trace.WhyNoPrimary}[kind]
		if leave := h.onlyEvent(t, trace.Leave); leave.Why != reason {
			t.Errorf("%s: left with reason %q", kind, leave.Why)
		}
	}
}

// The watchdog looks up the primary again after a renewal times out.
func TestWatchdogFollowsThePrimary(t *testing.T) {
	h, o := setup(trace.LockWatchdog, 2)
	o.Sentinels, o.Watchdog = []trace.NodeID{"s1"}, trace.Second
	h.servers["s1"] = scripted(map[string][]string{"SENTINEL": {primaryN1, primaryN2}})
	h.servers["n1"] = scripted(map[string][]string{"SET": {"OK"}})
	h.run(t, o, lock.Job{Resource: "r", Takes: 3 * trace.Second})
	if got := h.recipients("extend"); !slices.Equal(got, nodes(2)) {
		t.Errorf("renewed on %q, want n1 and then n2:\n%s", got, h.transcript())
	}
	if got := h.recipients("del"); !slices.Equal(got, []trace.NodeID{"n2"}) {
		t.Errorf("released on %q, want n2", got)
	}
}

// The client tries members in order until one replies. With FromConsensus, the lease's
// revision is its fencing token.
func TestConsensus(t *testing.T) {
	for fence, want := range map[lock.Fence]int64{lock.NoFence: 0, lock.FromConsensus: 41} {
		h, o := setup(trace.LockConsensus, 0)
		o.Members, o.Fence, o.Watchdog = []trace.NodeID{"c1", "c2", "c3"}, fence, 400*ms
		h.servers["c2"] = scripted(map[string][]string{"ACQUIRE": {"(integer) 41"}, "KEEPALIVE": {"(integer) 1"}, "RELEASE": {"(integer) 1"}})
		h.run(t, o, oneSecondJob)
		for step, cmd := range map[string]string{
			"set": "ACQUIRE lock t1 10000", "extend": "KEEPALIVE lock t1 10000", "del": "RELEASE lock t1",
		} {
			q := h.sent(step)
			if len(q) < 2 || formatCommand(q[0].Cmd) != cmd || q[0].node != "c1" || q[1].node != "c2" {
				t.Errorf("%s: %+v", step, q)
			}
		}
		if hold := h.onlyEvent(t, trace.Hold); hold.Fence != want {
			t.Errorf("Fence %q: fencing token = %d", fence, hold.Fence)
		}
		if d := h.eventsOf(trace.Decide)[0]; !slices.Equal(d.Acks, []trace.NodeID{"c2"}) || d.Need != 1 {
			t.Errorf("votes = %q with a quorum of %d, want c2 and 1", d.Acks, d.Need)
		}
		if len(h.sent("number")) != 0 {
			t.Error("sent a separate request for the fencing token")
		}
	}
}

// A failed attempt revokes its lease after a timeout, but not after a refusal.
func TestConsensusCleansUp(t *testing.T) {
	for name, tc := range map[string]struct {
		acquire  string
		reason   string
		released int
	}{
		"refusal": {"(nil)", trace.WhyRefused, 0},
		"timeout": {"", trace.WhyNoAnswer, 1},
	} {
		h, o := setup(trace.LockConsensus, 0)
		o.Members, o.Retries = []trace.NodeID{"c1"}, 0
		h.servers["c1"] = scripted(map[string][]string{"ACQUIRE": {tc.acquire}})
		h.run(t, o, oneSecondJob)
		if d := h.onlyEvent(t, trace.Decide); d.Why != tc.reason || len(h.sent("del")) != tc.released {
			t.Errorf("%s: reason %q with %d releases", name, d.Why, len(h.sent("del")))
		}
	}
}
