package timechart_test

import (
	"flag"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/sim/analysis/belief"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/picture/timechart"
	"lockstep/web/playground/faultanswer"
	"lockstep/web/playground/shop/shoptest"
	"lockstep/web/text/verdict"
)

var (
	holdsSeed = flag.Uint64("holds-seed", 0, "the first seed of TestEveryHoldIsAccountedFor")
	holdsRuns = flag.Uint64("holds-runs", 60, "its number of runs of each kind")
)

// The runs have what a majority on the current primary does not explain: old primaries that go on
// granting locks, and every quorum.
func TestEveryHoldIsAccountedFor(t *testing.T) {
	for kind, generate := range map[string]func(uint64) run.Run{"failover": shoptest.Failover, "quorum": shoptest.Quorum} {
		applied, violated := map[string]int{}, map[string]int{}
		for seed := *holdsSeed; seed < *holdsSeed+*holdsRuns; seed++ {
			r := generate(seed)
			checkAccountsOfHolds(causality.Pointers(must(playUntil(&r, 0))), func(property string, holds bool, account string) {
				if applied[property]++; !holds {
					violated[property]++
					t.Errorf("%s %d violates: %s\n%v\n%s", kind, seed, property, r.Params, account)
				}
			})
		}
		for property, n := range applied {
			t.Logf("%s: %d of %d: %s", kind, n-violated[property], n, property)
		}
		if len(applied) < 5 {
			t.Errorf("%s: a property applied to no run", kind)
		}
	}
}

// In these runs, a node that has one of a bare quorum's keys on disk is down.
func TestAChartAgreesWithTheMachinesWhileANodeIsDown(t *testing.T) {
	for _, seed := range []uint64{800013, 800147} {
		r := shoptest.Run(seed)
		checkAccountsOfHolds(causality.Pointers(must(playUntil(&r, 0))), func(property string, holds bool, account string) {
			if !holds {
				t.Errorf("seed %d violates: %s\n%s", seed, property, account)
			}
		})
	}
}

func checkAccountsOfHolds(events []*trace.Event, report func(property string, holds bool, account string)) {
	v := verdict.Judge(english(), events)
	x := faultanswer.OrVerdict(english(), events, v)
	whole := timechart.Run{Events: events}
	whole.Answer.Seq = len(events) - 1
	story := &timechart.Story{Words: english(), Runs: []timechart.Run{whole}}
	account := fmt.Sprintf("verdict: %s\n answer: %s\n  story: %s", v.Why, x.Reason, story.Describe(end))
	check := func(property string, holds bool) { report(property, holds, account) }

	if v.Outcome == trace.VerdictBroken {
		check("the verdict on damage names a cause", v.FirstCause() != "")
		check("the answer to damage names a cause", x.Class == faultanswer.Damaged)
	}
	if v.Outcome == trace.VerdictBroken && !grantorsDiffer(events) {
		blamed := strings.Contains(v.Why+x.Reason, "split brain") || strings.Contains(v.Why, "without A’s key") || strings.Contains(x.Reason, "key was copied")
		check("a failover is not blamed if one node granted both locks", !blamed)
	}
	var st trace.State
	keyed, agreed := true, true
	for i, e := range events[:len(events)-1] {
		st.Apply(e)
		const settled = 30 * ms // a command reaches the nodes one after another
		if events[i+1].T-e.T < settled {
			continue
		}
		for who := range st.Clients {
			c := &st.Clients[who]
			if c.Belief == nil || !c.Inside {
				continue
			}
			held, blocked := story.HeldAt(who, e.T+settled/2)
			if e.T-c.Belief.Since < settled && !c.Paused {
				keyed = keyed && (held || blocked)
			}
			// A hold's bar continues behind that of an outage.
			agreed = agreed && (held == belief.Agrees(&st, c) || held && blocked)
		}
	}
	check("every holder has a key on the chart", keyed)
	check("the chart draws a hold exactly while the machines confirm it", agreed)
}

// grantorsDiffer reports whether the clients' last locks came from different nodes.
func grantorsDiffer(events []*trace.Event) bool {
	acks := map[string][]trace.NodeID{}
	for _, e := range events {
		if e.Kind == trace.Decide && e.OK && e.Activity == "" {
			acks[e.Who] = e.Acks
		}
	}
	return !slices.Equal(acks["A"], acks["B"])
}

func TestAccountsOfOldPrimariesQuorumsAndWaits(t *testing.T) {
	const (
		sentinel = "cluster={replicated: {replicas: 2, sentinels: 3, lag: 10ms, down_after: 5s, persistence: always}}; lock.ttl=30s; "
		redlock  = "cluster={independent: 5}; lock.kind=redlock; "

		soldTwice = "An item is sold twice. "
		lucky     = "No damage this time. "
		both      = "so B acquired the lock too, and both wrote."
		requested = soldTwice + "An operator requested a failover while n1 was running, and n2 took over before A’s key was copied, so B acquired the lock too."
	)
	failover := func(at string) string {
		return "{at: " + at + ", command: {node: s1, args: [SENTINEL, FAILOVER, mymaster]}}"
	}
	orders := func(a, b, takes string) string {
		return fmt.Sprintf("clients=[{id: A, start: %s, work: {on: stock, takes: %s}}, {id: B, start: %s, work: {on: stock, takes: %[2]s}}]; ", a, takes, b)
	}
	for _, c := range []struct{ name, settings, faults, verdict, answer, story string }{
		{
			"an old primary grants the lock, and is demoted before the rival arrives",
			sentinel + "lock.ttl=60s; " + orders("6.16s", "25s", "20s"), "{at: 0s, crash: {node: n1, restart: 5.26s}}",
			"n1 crashed at 0 s, and n2 was promoted at 5.3 s. n1 came back as a primary, so each granted the lock (split brain). At ",
			soldTwice + "n1 granted A the lock after n2 had stopped replicating (split brain), " + both,
			"From 6.2 s to 15.1 s: A holds the lock, on n1.*old primary n1 grants A the lock.*At 15.1 s: n1 is demoted",
		},
		{
			"a pause after a planned failover", orders("0s", "500ms", "4s"), failover("1s") + ", {at: 3s, pause: {client: A, for: 7s}}",
			"A paused for 7 s at 3 s, and its lock expired at 5 s. At 5 s, A and B",
			soldTwice + "A’s lock expired during its pause, " + both,
			"to 5 s: A holds the lock, on n1.*At 5 s: A’s lock expires. From 5 s to 9 s: B holds the lock, on n1",
		},
		{
			"both clients stay on the old primary", sentinel + orders("1s", "2s", "4s"), failover("3s"),
			"A and B held the lock one at a time.",
			lucky + "An operator started a failover, and n1 granted B the lock after n2 had stopped replicating (split brain), but both clients kept using n1.",
			"A’s key, no holder, on n2.*B holds the lock, on n1",
		},
		{
			"a release on the old primary", sentinel + orders("1s", "8s", "4s"), failover("3s"),
			"SENTINEL FAILOVER replaced n1 with n2 at 3 s. A released the lock on n1 at 5 s, but the release never reached n2.",
			lucky + "n2 took over with A’s key, which had been copied in time. A’s release never reached n2, so B must wait for the TTL.",
			"B: waits. At 31 s: the key expires",
		},
		{
			"two primaries with two keys", sentinel + orders("0s", "3s", "4s") + "cluster.replicated.lag=2.5s; ", failover("1s"),
			"SENTINEL FAILOVER promoted n2 at 1 s without A’s key.", requested, "to 4 s: A holds the lock, on n1.*From 3 s: B holds the lock",
		},
		{
			"a replica's crash behind a partition", orders("1s", "8s", "10s") + "lock.ttl=30s; ",
			"{at: 0s, partition: {cut: [[n1], [n2]]}}, {at: 2s, crash: {node: n2, restart: 500ms}}, " + failover("5s"),
			"SENTINEL FAILOVER promoted n2 at 5 s without A’s key. At 8 s", requested, "A holds the lock, on n1",
		},
		{
			"a holder that is cut off", redlock + orders("0s", "3s", "4s"), "{at: 1s, partition: {cut: [[A], [n1, n2, n3, n4, n5]]}}",
			"A network partition separated A", lucky + "A finished before its lock expired. A cannot release its lock, so B must wait.",
			"B: waits.*From 4 s to 5 s: A’s key, no holder",
		},
		{
			"a quorum of two", redlock + "lock.quorum=2; " + orders("0s", "1s", "4s"), "{at: 0s, partition: {cut: [[A], [n3, n4, n5]]}}",
			"A locked only 2 of", soldTwice + "A quorum of 2 is not a majority of 5 nodes, " + both,
			"A holds the lock, 2 of 5 nodes.*B holds the lock, 3 of 5 nodes",
		},
		{
			"a quorum of four", redlock + "lock.quorum=4; lock.retries=20; " + orders("0s", "1s", "4s"), "{at: 1s, crash: {node: n1}}, {at: 1.5s, crash: {node: n2}}",
			"n1 and n2 had crashed. That left B with 3 of 5 nodes, and the lock needs a quorum of 4.",
			"Nobody can acquire the lock. 2 of 5 nodes are down, and the lock needs 4 that are up.",
			"to 1.5 s: A holds the lock, 5, then 4 of 5 nodes.*From 1.5 s: no quorum",
		},
	} {
		r := run.Run{Scenario: "shop"}
		for setting := range strings.SplitSeq(c.settings+"faults=["+c.faults+"]", "; ") {
			name, value, _ := strings.Cut(setting, "=")
			r.Params = append(slices.DeleteFunc(r.Params, func(p run.Param) bool { return p.Name == name }), run.Param{Name: name, Value: value})
		}
		events := causality.Pointers(must(playUntil(&r, 0)))
		v := verdict.Judge(english(), events)
		x := faultanswer.OrVerdict(english(), events, v)
		s := timechart.Story{Words: english(), Runs: []timechart.Run{{Events: events, Answer: x}}}
		checkLabels(t, c.name, s, 260)
		answer, story := faultanswer.Text(english(), x), s.Describe(end)
		if !strings.HasPrefix(v.Why, c.verdict) || answer != c.answer || !regexp.MustCompile(c.story).MatchString(story) {
			t.Errorf("%s\nverdict: %s\n answer: %s\n  story: %s", c.name, v.Why, answer, story)
		}
	}
}
