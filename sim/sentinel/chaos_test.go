package sentinel

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"lockstep/sim/trace"
	"pgregory.net/rapid"
)

// injectFault applies one random fault or repair.
func injectFault(t *rapid.T, n *testCluster) {
	all := n.processes()
	switch rapid.SampledFrom([]string{"crash", "crash the primary", "restart", "split", "heal", "lose", "slow"}).Draw(t, "what") {
	case "crash":
		n.crash(rapid.SampledFrom(all).Draw(t, "who"))
	case "crash the primary":
		n.crash(string(n.sentinels["S1"].Primary()))
	case "restart":
		if id := rapid.SampledFrom(all).Draw(t, "who"); n.down[id] {
			n.restart(id)
		}
	case "split":
		n.heal()
		var left, right []string
		for _, id := range all {
			if rapid.Bool().Draw(t, id+" left") {
				left = append(left, id)
			} else {
				right = append(right, id)
			}
		}
		n.partition(left, right)
	case "heal":
		n.heal()
	case "lose":
		n.loss = rapid.Uint64Range(0, 300).Draw(t, "loss")
	case "slow":
		n.latency = trace.Duration(rapid.Int64Range(1, 1500).Draw(t, "latency")) * trace.Millisecond
	}
}

// checkSafety checks the invariants that must hold under any faults.
func checkSafety(t *rapid.T, n *testCluster) {
	type ballot struct {
		voter string
		epoch int64
	}
	votes := map[ballot]string{}
	leaders := map[int64]string{}
	primaries := map[int64]trace.NodeID{}
	configEpoch := map[string]int64{}
	agreed := map[string]int{} // by sentinel: the size of its last ODOWN quorum
	for _, e := range n.log {
		f := e.fact
		c, _ := n.configs[e.sentinel].withDefaults()
		switch f.What {
		case ODown:
			agreed[e.sentinel] = len(f.Votes)
		case Voted:
			b := ballot{e.sentinel, f.Epoch}
			if other, twice := votes[b]; twice {
				t.Fatalf("%v, after a vote for %s", e, other)
			}
			votes[b] = f.Votes[0]
		case ElectionStarted:
			if agreed[e.sentinel] < c.Quorum {
				t.Fatalf("%v with %d that agree, quorum %d", e, agreed[e.sentinel], c.Quorum)
			}
		case Elected:
			if other, twice := leaders[f.Epoch]; twice {
				t.Fatalf("%v, but %s was also elected", e, other)
			}
			leaders[f.Epoch] = e.sentinel
			if len(f.Votes) < c.Quorum || len(f.Votes) <= len(n.sentinels)/2 {
				t.Fatalf("%v: of %d sentinels, quorum %d", e, len(n.sentinels), c.Quorum)
			}
			for i, voter := range f.Votes {
				if votes[ballot{voter, f.Epoch}] != e.sentinel || slices.Contains(f.Votes[:i], voter) {
					t.Fatalf("%v: %s did not cast this vote", e, voter)
				}
			}
		case Promoted:
			if leaders[f.Epoch] != e.sentinel {
				t.Fatalf("%v, but it was not elected", e)
			}
		case Switched:
			if f.Epoch <= configEpoch[e.sentinel] {
				t.Fatalf("%v, after epoch %d", e, configEpoch[e.sentinel])
			}
			configEpoch[e.sentinel] = f.Epoch
			if other, ok := primaries[f.Epoch]; ok && other != f.Node {
				t.Fatalf("%v, and elsewhere it is %s", e, other)
			}
			primaries[f.Epoch] = f.Node
		}
	}
}

// convergenceError describes how the cluster has failed to converge on a live primary, or
// returns "".
func convergenceError(n *testCluster) string {
	primary := n.sentinels["S1"].Primary()
	for _, id := range n.processes() {
		if s := n.sentinels[id]; s != nil && !n.down[id] && s.Primary() != n.sentinels["S1"].Primary() {
			return fmt.Sprintf("%s names %s, S1 %s", id, s.Primary(), primary)
		}
	}
	if n.down[string(primary)] {
		return fmt.Sprintf("%s is down and still the primary", primary)
	}
	for _, id := range slices.Sorted(maps.Keys(n.nodes)) {
		want := primary
		if id == primary {
			want = ""
		}
		if got := n.nodes[id].follows; !n.down[string(id)] && got != want {
			return fmt.Sprintf("%s follows %q, want %q", id, got, want)
		}
	}
	return ""
}

// runChaos generates a cluster and a sequence of faults, and checks safety and convergence.
func runChaos(t *rapid.T) *testCluster {
	sentinels := rapid.IntRange(1, 5).Draw(t, "sentinels")
	c := fast
	c.Quorum = rapid.IntRange(1, sentinels).Draw(t, "quorum")
	n := newTestCluster(t, rapid.Uint64().Draw(t, "seed"), rapid.IntRange(2, 4).Draw(t, "nodes"), sentinels, c)
	for range rapid.IntRange(0, 15).Draw(t, "faults") {
		injectFault(t, n)
		n.run(trace.Duration(n.now) + trace.Duration(rapid.Int64Range(1, 12_000).Draw(t, "then"))*trace.Millisecond)
		checkSafety(t, n)
	}

	// Repair all faults. Then crash as many sentinels as an election tolerates, and possibly
	// the primary.
	n.heal()
	n.loss, n.latency = 0, 5*trace.Millisecond
	for _, id := range n.processes() {
		if n.down[id] {
			n.restart(id)
		}
	}
	for i := range sentinels - max(sentinels/2+1, c.Quorum) {
		n.crash(fmt.Sprintf("S%d", sentinels-i))
	}
	if rapid.Bool().Draw(t, "the primary is gone") {
		n.crash(string(n.sentinels["S1"].Primary()))
	}
	n.run(trace.Duration(n.now) + 2*trace.Minute)
	checkSafety(t, n)
	if problem := convergenceError(n); problem != "" {
		t.Fatalf("%s\n%s", problem, n.transcript())
	}
	return n
}

// Under any faults, each epoch has at most one vote per sentinel and one leader, and a
// promotion needs both a quorum and a majority. Once a majority of sentinels is connected
// and a node is up, they converge on a live primary.
func TestChaos(t *testing.T) {
	const worlds = 6 // clusters per check, so that the default number of checks reaches every outcome
	reached := map[string]int{}
	rapid.Check(t, func(t *rapid.T) {
		for range worlds {
			for _, e := range runChaos(t).log {
				reached[strings.TrimSpace(string(e.fact.What)+" "+e.fact.Why)]++
			}
		}
	})
	for _, want := range []string{
		"sdown", "-sdown", "odown", "-odown", "stood", "voted", "elected", "selected", "promoted", "reconfigured", "switched",
		"aborted " + WhyNotElected, "aborted " + WhyOvertaken, "aborted " + WhyNoGoodReplica, "aborted " + WhyNotPromoted,
	} {
		if reached[want] == 0 {
			t.Errorf("no run reached %q", want)
		}
	}
	t.Log(reached)
}

// The same seed gives the same transcript.
func TestDeterminism(t *testing.T) {
	transcript := func() string {
		n := newTestCluster(t, 7, 3, 5, fast)
		n.loss = 200
		n.crash("n1")
		n.run(trace.Minute)
		n.restart("n1")
		n.run(2 * trace.Minute)
		return n.transcript()
	}
	if a, b := transcript(), transcript(); a != b || a == "" {
		t.Errorf("first run:\n%s\nsecond run:\n%s", a, b)
	}
}
