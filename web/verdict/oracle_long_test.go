//go:build long

package verdict_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/playground/shop"
	"lockstep/sim/because"
	"lockstep/sim/run"
	"lockstep/sim/run/runjson"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/verdict"
)

var oracleSeed = flag.Uint64("oracle-seed", 0, "the first seed of TestCausesNameTheDecidingFaults")

// A faultSet has one bit for each action of a run.
type faultSet uint

// TestCausesNameTheDecidingFaults replays every subset of the faults of failing runs. The causes should
// name a minimal subset that does the same harm, and no fault that belongs to none. A trace does not show
// a fault that only shifted the timing so that another one landed, so a few misses remain.
func TestCausesNameTheDecidingFaults(t *testing.T) {
	const runs = 300
	engine := world.NewEngine()
	defer engine.Close()
	replay := func(r run.Run, set faultSet) []*trace.Event {
		all := r.Actions
		r.Actions = nil
		for i, a := range all {
			if set&(1<<i) != 0 {
				r.Actions = append(r.Actions, a)
			}
		}
		return because.Pointers(must(library().Play(engine, &r, 0)))
	}
	failing, complete, padded := 0, 0, 0
	for seed := *oracleSeed; failing < runs; seed++ {
		r := randomShop(seed)
		all := faultSet(1)<<len(r.Actions) - 1
		events := replay(r, all)
		sameHarm := harmOf(events)
		if sameHarm == nil {
			continue
		}
		failing++
		var minimal []faultSet
		var deciding faultSet
		for set := faultSet(1); set <= all; set++ { // every subset comes before its supersets
			if !slices.ContainsFunc(minimal, set.contains) && (set == all || sameHarm(replay(r, set))) {
				minimal, deciding = append(minimal, set), deciding|set
			}
		}
		named := namedFaults(events)
		isComplete, isPadded := slices.ContainsFunc(minimal, named.contains), !deciding.contains(named)
		if isComplete {
			complete++
		}
		if isPadded {
			padded++
		}
		if !isComplete || isPadded {
			v := verdict.Judge(catalog("en"), events)
			t.Logf("seed %d: complete %t, names %v of %v: %v%s\n%s %s", seed, isComplete, named, minimal, r.Params, listActions(r.Actions), v.Headline, v.Why)
		}
	}
	t.Logf("of %d failing runs, %d name a deciding set, and %d name a fault that decided nothing", runs, complete, padded)
	if 100*complete < 95*runs || 100*padded >= 10*runs {
		t.Error("want at least 95% and under 10%")
	}
}

func (s faultSet) contains(other faultSet) bool { return s&other == other }

func (s faultSet) String() (numbers string) {
	for i := 0; s>>i != 0; i++ {
		if s&(1<<i) != 0 {
			numbers += strconv.Itoa(i + 1)
		}
	}
	return "{" + numbers + "}"
}

func listActions(actions []run.Action) (list string) {
	for i, a := range actions {
		list += fmt.Sprintf("\n%d %s", i+1, runjson.Append(nil, a))
	}
	return list
}

// harmOf returns a test of whether another run does the same harm, or nil if a run is neither broken nor stuck.
func harmOf(events []*trace.Event) func([]*trace.Event) bool {
	switch events[len(events)-1].Verdict {
	case trace.VerdictBroken:
		limit := events[slices.IndexFunc(events, because.IsDamage)].T.Add(trace.Second)
		return func(other []*trace.Event) bool {
			return slices.ContainsFunc(other, func(e *trace.Event) bool { return because.IsDamage(e) && e.T <= limit })
		}
	case trace.VerdictStuck:
		want := because.Of(events).Wait
		return func(other []*trace.Event) bool {
			w, stuck := because.OfWait(other)
			got := w.Wait
			return stuck && got.Who == want.Who && (locksOut(events, want) && locksOut(other, got) || 10*got.Duration() >= 9*want.Duration())
		}
	}
	return nil
}

// locksOut reports whether a client never acquires the lock after a wait.
func locksOut(events []*trace.Event, w because.Wait) bool {
	return !slices.ContainsFunc(events, func(e *trace.Event) bool { return e.Kind == trace.Hold && e.Who == w.Who && e.T >= w.From })
}

// namedFaults returns the actions that the causes of a run name.
func namedFaults(events []*trace.Event) (named faultSet) {
	why := because.Of(events)
	causes := because.Causes(events, &why)
	for _, f := range events {
		number, isAction := strings.CutPrefix(f.By, trace.ByAction)
		if isAction && because.IsFault(f) && slices.ContainsFunc(causes, func(c because.Cause) bool { return names(c, f) }) {
			named |= 1 << (must(strconv.Atoi(number)) - 1)
		}
	}
	return named
}

// names reports whether a cause names a fault. Faults of one kind on several servers share a cause.
func names(c because.Cause, f *trace.Event) bool {
	onTarget := slices.ContainsFunc(c.Nodes, func(id trace.NodeID) bool {
		return f.Who == string(id) || slices.Contains(f.Links, trace.LinkName(c.Who, string(id))) || slices.Contains(f.Links, trace.LinkName(string(id), c.Who))
	})
	switch {
	case c.Event == f || c.Away == f:
		return true
	case c.Kind == because.OrphanedByCrash:
		return f.What == trace.WhatCrash && f.Who == c.Who
	case c.Kind == because.MessageLost:
		return f.What == trace.WhatLose && onTarget || f.What == trace.WhatDrop && f.Msg == c.Event.Msg
	case strings.HasPrefix(c.Kind, "no-failover."):
		return f.What == trace.WhatCrash && onTarget
	case c.Kind == because.PrimaryChanged, c.Kind == because.Promoted:
		return false
	}
	return c.Event != nil && len(c.Nodes) > 1 && c.Event.What == f.What && onTarget
}

// randomShop returns a short run of the shop with one to four faults.
func randomShop(seed uint64) run.Run {
	random := rand.New(rand.NewPCG(seed, 0))
	pick := func(names ...string) string { return names[random.IntN(len(names))] }
	between := func(low, high int) trace.Duration {
		return trace.Duration(low+random.IntN(high-low)) * trace.Millisecond
	}
	r := run.Run{Scenario: shop.Scenario}
	setup := shop.Setups[random.IntN(len(shop.Setups))]
	setup.Apply(&r)
	shop.Watchdog.Set(&r, random.IntN(2) == 0)
	r.Params = append(r.Params,
		run.Param{Name: "lock.deadline", Value: "12s"},
		run.Param{Name: "clients.A.repeat.until", Value: "12s"}, run.Param{Name: "clients.B.repeat.until", Value: "12s"})
	servers := setup.Servers()
	nodes := slices.DeleteFunc(slices.Clone(servers), func(name string) bool { return name[0] != 'n' })
	for range 1 + random.IntN(4) {
		client, node := pick("A", "A", "B"), pick(nodes...)
		a := run.Action{At: trace.Time(between(0, 7000))}
		switch random.IntN(12) {
		case 0:
			a.Verb, a.Of, a.Target, a.For = run.Pause, run.OfClient, client, between(500, 9000)
		case 1, 2:
			a.Verb, a.Of, a.Target, a.For = run.Stall, run.OfClient, client, between(500, 9000)
		case 3:
			a.Verb, a.Target, a.Restart, a.Data = run.Crash, node, between(100, 3000), run.DataLose
		case 4:
			if a.Verb, a.Target = run.Crash, pick(append(servers, "n1", client)...); a.Target[0] == 's' {
				a.Of = run.OfSentinel
			} else if a.Target == client {
				a.Of = run.OfClient
			}
		case 5, 6:
			cut := slices.Clone(servers)
			random.Shuffle(len(cut), func(i, j int) { cut[i], cut[j] = cut[j], cut[i] })
			a.Verb, a.Cut = run.Partition, [][]string{{client}, cut[:1+random.IntN(len(cut))]}
			if random.IntN(3) == 0 {
				a.At = 0
			}
		case 7:
			if a.Verb, a.Target = run.Flush, node; setup == shop.Sentinel {
				a.Verb, a.Target, a.Cut = run.Partition, "", [][]string{{"n1"}, {"n2"}}
			}
		case 8:
			a.Verb, a.Link, a.By = run.Slow, [2]string{client, pick(node, node, "stock")}, between(20, 7000)
		case 9:
			a.Verb, a.Link, a.PPM = run.Lose, [2]string{client, node}, int64(500_000+random.IntN(500_000))
		case 10:
			a.At, a.Verb, a.Msg, a.By = 0, run.Delay, pick("A/1/write>stock", "A/1/set<"+node, "A.watchdog/1/extend>"+node, "A/1/release>"+node), between(500, 7000)
			if random.IntN(3) == 0 {
				a.Verb, a.By = run.Drop, 0
			}
		case 11:
			a.Verb, a.Target, a.Jump = run.Clock, node, between(1000, 9000)
		}
		r.Actions = append(r.Actions, a)
	}
	return r
}
