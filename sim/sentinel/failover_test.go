package sentinel

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/sim/trace"
)

const seeds = 20 // runs of each scenario

// fast has timeouts that are short enough to elapse within a test.
var fast = Config{DownAfter: trace.Second, FailoverTimeout: 3 * trace.Second}

// forEachSeed runs a scenario once per seed.
func forEachSeed(t *testing.T, scenario func(t *testing.T, seed uint64)) {
	t.Helper()
	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { scenario(t, seed) })
	}
}

// primaries lists each sentinel's configured primary.
func (n *testCluster) primaries() string {
	var list []string
	for _, id := range n.processes() {
		if s := n.sentinels[id]; s != nil {
			list = append(list, string(s.Primary()))
		}
	}
	return strings.Join(list, " ")
}

// roles lists each node's primary, or * if it is a primary itself.
func (n *testCluster) roles() string {
	var list []string
	for _, id := range n.processes() {
		if node := n.nodes[trace.NodeID(id)]; node != nil {
			list = append(list, orStar(string(node.follows)))
		}
	}
	return strings.Join(list, " ")
}

func (n *testCluster) expect(t *testing.T, primaries, roles string) {
	t.Helper()
	if got := n.primaries(); got != primaries {
		t.Errorf("the sentinels name %s, want %s", got, primaries)
	}
	if got := n.roles(); got != roles {
		t.Errorf("the nodes follow %s, want %s", got, roles)
	}
	if t.Failed() {
		t.Log("\n" + n.transcript())
	}
}

// A healthy cluster exchanges pings but reports no state changes.
func TestHealthyCluster(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		n := newTestCluster(t, seed, 3, 3, fast)
		n.run(trace.Minute)
		n.expect(t, "n1 n1 n1", "* n1 n1")
		if len(n.log) > 0 || n.seq < 60*9 {
			t.Errorf("%d messages, and\n%s", n.seq, n.transcript())
		}
	})
}

// When the primary crashes, the replica with the largest offset is promoted. The old primary
// is demoted after it restarts.
func TestFailover(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		n := newTestCluster(t, seed, 3, 3, fast)
		n.nodes["n3"].offset = 20
		n.run(5 * trace.Second)
		n.crash("n1")
		n.run(12 * trace.Second)
		n.expect(t, "n3 n3 n3", "* n3 *")
		n.restart("n1")
		n.run(18 * trace.Second)
		n.expect(t, "n3 n3 n3", "* n3 *") // demotion waits four announcement periods: 8 s
		n.run(30 * trace.Second)
		n.expect(t, "n3 n3 n3", "n3 n3 *")

		var reported []What
		leader := n.facts(Elected)[0].sentinel
		for _, e := range n.log {
			if e.sentinel == leader {
				reported = append(reported, e.fact.What)
			}
		}
		want := []What{SDown, ODown, ElectionStarted, Voted, Elected, Selected, Promoted, Switched, Reconfigured, SDownEnd}
		if len(reported) < len(want) || !slices.Equal(reported[:len(want)], want) {
			t.Errorf("the leader %s reported %q", leader, reported)
		}
	})
}

// A second failover does not wait for the retry delay of the first.
func TestFailoverAgain(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		n := newTestCluster(t, seed, 3, 3, Config{DownAfter: trace.Second})
		n.crash("n1")
		n.run(10 * trace.Second)
		n.expect(t, "n2 n2 n2", "* * n2")
		n.crash("n2")
		n.run(20 * trace.Second)
		n.expect(t, "n3 n3 n3", "* * *")
	})
}

// A sentinel in a minority partition never promotes a replica. The majority fails over
// without it, and it adopts the new configuration after the partition heals.
func TestMinority(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		n := newTestCluster(t, seed, 2, 3, fast)
		n.partition([]string{"n1", "S1"}, []string{"n2", "S2", "S3"})
		n.run(trace.Minute)
		n.expect(t, "n1 n2 n2", "* *")
		if got := n.sentinels["S1"].Primary(); got != "n1" {
			t.Errorf("S1 sends clients to %s", got)
		}
		n.heal()
		n.run(2 * trace.Minute)
		n.expect(t, "n2 n2 n2", "n2 *")
	})
}

// With a quorum of 1, a minority can reach ODOWN but cannot elect a leader.
func TestQuorumDoesNotReplaceMajority(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		one := fast
		one.Quorum = 1
		n := newTestCluster(t, seed, 2, 5, one)
		n.partition([]string{"n1", "S1", "S2", "S3"}, []string{"n2", "S4", "S5"})
		n.run(trace.Minute)
		n.expect(t, "n1 n1 n1 n1 n1", "* n1")
		if len(n.facts(ElectionStarted)) < 4 || len(n.facts(Elected)) > 0 {
			t.Errorf("\n%s", n.transcript())
		}
	})
}

// A quorum above the majority applies to both ODOWN and the election.
func TestQuorumAboveMajority(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		four := fast
		four.Quorum = 4
		n := newTestCluster(t, seed, 2, 5, four)
		n.crash("S1")
		n.crash("S2")
		n.crash("n1")
		n.run(trace.Minute)
		n.expect(t, "n1 n1 n1 n1 n1", "* n1")
		if len(n.facts(SDown)) == 0 || len(n.facts(ODown)) > 0 {
			t.Errorf("\n%s", n.transcript())
		}
		n.restart("S1")
		n.run(2 * trace.Minute)
		n.expect(t, "n2 n1 n2 n2 n2", "* *")
	})
}

// An election without enough votes is aborted after ten seconds, or one failover timeout if
// that is less. It is retried after two failover timeouts.
func TestNotElected(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		one := fast
		one.Quorum = 1
		n := newTestCluster(t, seed, 2, 3, one)
		n.crash("S2")
		n.crash("S3")
		n.crash("n1")
		n.run(30 * trace.Second)
		started, aborted := n.facts(ElectionStarted), n.facts(Aborted)
		if len(started) < 3 || len(aborted) < 3 {
			t.Fatalf("\n%s", n.transcript())
		}
		for i, e := range aborted[:2] {
			if lasted := e.at.Sub(started[i].at); lasted != 3*trace.Second || e.fact.Why != WhyNotElected {
				t.Errorf("gave up after %v: %v", lasted, e)
			}
			if wait := started[i+1].at.Sub(started[i].at); wait < 6*trace.Second || wait > 7*trace.Second+100*trace.Millisecond {
				t.Errorf("retried after %v", wait)
			}
		}
		n.restart("S3")
		n.run(2 * trace.Minute)
		n.expect(t, "n2 n1 n2", "* *")
	})
}

// A failover without an eligible replica is aborted, and succeeds once there is one.
func TestNoGoodReplica(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		c := fast
		c.Priorities = map[trace.NodeID]int{"n3": 0}
		n := newTestCluster(t, seed, 3, 3, c)
		n.crash("n2")
		n.crash("n1")
		n.run(30 * trace.Second)
		n.expect(t, "n1 n1 n1", "* n1 n1")
		if a := n.facts(Aborted); len(a) == 0 || a[0].fact.Why != WhyNoGoodReplica {
			t.Errorf("\n%s", n.transcript())
		}
		n.restart("n2")
		n.run(2 * trace.Minute)
		n.expect(t, "n2 n2 n2", "* * n2")
	})
}

// An old primary that restarts during the promotion is not reconfigured with the replicas.
// It is demoted after the usual grace period.
func TestOldPrimaryBackEarly(t *testing.T) {
	earlyRestarts := 0
	forEachSeed(t, func(t *testing.T, seed uint64) {
		n := newTestCluster(t, seed, 3, 3, fast)
		n.crash("n1")
		n.runUntil(t, Selected, trace.Millisecond)
		n.restart("n1")
		n.runUntil(t, Promoted, trace.Millisecond)
		if leader := n.facts(Promoted)[0].sentinel; !n.sentinels[leader].node("n1").down {
			earlyRestarts++
		}
		n.run(trace.Duration(n.now) + 7*trace.Second)
		n.expect(t, "n2 n2 n2", "* * n2")
		n.run(trace.Duration(n.now) + 5*trace.Second)
		n.expect(t, "n2 n2 n2", "n2 * n2")
	})
	if earlyRestarts == 0 {
		t.Error("the old primary never restarted before the promotion")
	}
}

// If the leader crashes during the promotion, a later leader completes the failover.
func TestLeaderDies(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		n := newTestCluster(t, seed, 3, 3, fast)
		n.crash("n1")
		n.runUntil(t, Selected, trace.Millisecond)
		first := n.facts(Selected)[0]
		n.crash(first.sentinel)
		n.run(trace.Minute)
		promoted := n.facts(Promoted)
		if len(promoted) == 0 || promoted[0].sentinel == first.sentinel || promoted[0].fact.Epoch <= first.fact.Epoch {
			t.Fatalf("\n%s", n.transcript())
		}
		n.restart(first.sentinel)
		n.restart("n1")
		n.run(3 * trace.Minute)
		n.expect(t, "n2 n2 n2", "n2 * n2")
	})
}

// If the selected replica becomes unreachable, the failover is aborted and another is
// promoted.
func TestSelectedReplicaDies(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		n := newTestCluster(t, seed, 3, 3, fast)
		n.crash("n1")
		n.runUntil(t, Selected, 100*trace.Microsecond)
		n.crash("n2")
		n.run(trace.Minute)
		if !slices.ContainsFunc(n.facts(Aborted), func(e entry) bool { return e.fact.Why == WhyNotPromoted }) {
			// REPLICAOF NO ONE may have arrived, but the replica never confirmed it.
			t.Errorf("\n%s", n.transcript())
		}
		if got := n.primaries(); got != "n3 n3 n3" {
			t.Errorf("%s\n%s", got, n.transcript())
		}
	})
}

// A primary that reports itself as a replica counts as down.
func TestPrimaryTurnedReplica(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		n := newTestCluster(t, seed, 3, 3, fast)
		n.run(5 * trace.Second)
		n.nodes["n1"].follows = "n3"
		n.run(30 * trace.Second)
		n.expect(t, "n2 n2 n2", "n2 * n2")
	})
}

// Sentinels reconfigure a replica of the wrong node, and one that was promoted manually.
func TestRepair(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		n := newTestCluster(t, seed, 3, 3, fast)
		n.nodes["n2"].follows = "n3"
		n.nodes["n3"].follows = ""
		n.run(20 * trace.Second)
		n.expect(t, "n1 n1 n1", "* n1 n1")
	})
}

// No node is reconfigured while the configured primary is unhealthy.
func TestRepairNeedsAPrimary(t *testing.T) {
	forEachSeed(t, func(t *testing.T, seed uint64) {
		n := newTestCluster(t, seed, 2, 3, fast)
		n.crash("n1")
		n.crash("S2")
		n.crash("S3")
		n.nodes["n2"].follows = ""
		n.run(trace.Minute)
		n.expect(t, "n1 n1 n1", "* *")
	})
}

// A restart keeps the epoch, the vote and the primary, and forgets the nodes' state.
func TestRestart(t *testing.T) {
	n := newTestCluster(t, 1, 2, 3, fast)
	n.crash("n1")
	n.run(20 * trace.Second)
	n.expect(t, "n2 n2 n2", "* *")
	for _, id := range []string{"S1", "S2", "S3"} {
		before := n.sentinels[id].disk
		n.crash(id)
		n.restart(id)
		if after := n.sentinels[id].disk; after != before || after.configEpoch == 0 {
			t.Errorf("%s had %+v and now has %+v", id, before, after)
		}
		for _, node := range n.sentinels[id].nodes {
			if node.down || node.known {
				t.Errorf("%s remembers %+v", id, node)
			}
		}
	}
}
