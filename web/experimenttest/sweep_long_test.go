//go:build long

package experimenttest

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/server/testing/testenv"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/picture/timechart"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/player"
	"lockstep/web/playback/stepper"
	"lockstep/web/playground/faultanswer"
	"lockstep/web/playground/shop"
	"lockstep/web/playground/tap"
	"lockstep/web/playground/taptarget"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
)

func TestStepperExperiments(t *testing.T) {
	const clock = "redlock-steps-clock"
	tabs := map[string]run.Run{
		clock + " with fencing":      {Scenario: clock, Params: []run.Param{{Name: "fencing", Value: "on"}}},
		clock + " with only a guard": {Scenario: clock, Params: []run.Param{{Name: "resources.invoice-42.guard", Value: "fencing"}}},
	}
	for _, name := range stepper.Scenarios {
		tabs[name] = run.Run{Scenario: name}
	}

	for name, tab := range tabs {
		t.Run(name, func(t *testing.T) { sweep(t, tab, 400) })
	}
}

func TestShopExperiments(t *testing.T) {
	shops := map[string]run.Run{
		"real timings": {Scenario: shop.Scenario, Params: []run.Param{{Name: shop.LagParam, Value: "1ms"}}},
	}
	for _, setup := range shop.Setups {
		for _, switches := range [][2]bool{{false, false}, {true, false}, {false, true}, {true, true}} {
			r := run.Run{Scenario: shop.Scenario}
			setup.Apply(&r)
			shop.Watchdog.Set(&r, switches[0])
			shop.Fencing.Set(&r, switches[1])
			shops[fmt.Sprintf("%s watchdog=%v fencing=%v", setup, switches[0], switches[1])] = r
		}
	}

	// Both taps and their pauses are over after 30 s, and the later orders only repeat.
	closesEarly := []run.Param{{Name: "clients.A.repeat.until", Value: "40s"}, {Name: "clients.B.repeat.until", Value: "40s"}}
	for name, r := range shops {
		r.Params = append(r.Params, closesEarly...)
		t.Run(name, func(t *testing.T) { sweep(t, r, 40) })
	}
}

// sweep checks a prepared run, each of its taps at each of its steps, and a seeded sample of second taps.
func sweep(t *testing.T, prepared run.Run, pairs int) {
	t.Parallel()
	l := &lab{T: t, engine: world.NewEngine(), phrases: coursetest.Phrases(t, "en"), failures: map[string][]string{}}
	defer l.engine.Close()

	untapped := l.check(prepared)
	things := targets(untapped.events[0])
	var singles []run.Run
	for _, at := range l.steps(untapped) {
		singles = append(singles, at.taps(things)...)
	}
	for _, single := range testenv.Sample(singles, 4) {
		l.check(single)
	}

	rng := rand.New(rand.NewPCG(1, uint64(len(singles))))
	for range testenv.SampleSize(pairs, 4) {
		if steps := l.steps(l.play(singles[rng.IntN(len(singles))])); len(steps) > 0 {
			seconds := steps[rng.IntN(len(steps))].taps(things)
			l.check(seconds[rng.IntN(len(seconds))])
		}
	}

	t.Logf("%d runs, of which %d failed", l.runs, l.failedRuns)
	for _, kind := range slices.Sorted(maps.Keys(l.failures)) {
		t.Errorf("%s: %d runs, such as\n%s", kind, len(l.failures[kind]), l.failures[kind][0])
	}
}

// A lab plays experiments, and collects what is false in them.
type lab struct {
	*testing.T
	engine  *world.Engine
	phrases phrase.Catalog

	runs, failedRuns int
	failures         map[string][]string // by kind, with one entry for each run
}

// An experiment is a run with its trace.
type experiment struct {
	run    run.Run
	events []*trace.Event
}

func (l *lab) play(r run.Run) experiment {
	events, err := coursetest.Library(l).Play(l.engine, &r, 0)
	if err != nil {
		l.Fatalf("%s: %v", r.Link(), err)
	}
	return experiment{r, causality.Pointers(events)}
}

// check plays a run, and compares what the page shows at its end with the facts.
func (l *lab) check(r run.Run) experiment {
	x := l.play(r)
	o := &oracle{events: x.events, faults: map[string]string{}}

	v := verdict.Judge(l.phrases, x.events)
	answer := faultanswer.OrVerdict(l.phrases, x.events, v)
	o.checkVerdict(v.Headline + " " + v.Why)
	if len(r.Actions) > 0 { // without a tap, the page shows the verdict
		o.checkAnswer(answer.Headline+" "+answer.Reason, answer.Class == faultanswer.Protected)
	}

	if shop.Is(x.events[0]) {
		story := &timechart.Story{Words: l.phrases, Recent: true, Runs: []timechart.Run{{Events: x.events, Answer: answer}}}
		o.checkLabels(story.Labels())
	} else {
		o.checkChart(timechart.New(x.events, l.phrases, timechart.Frame{}))
	}

	l.runs++
	l.failedRuns += min(len(o.faults), 1)
	for kind, example := range o.faults {
		l.failures[kind] = append(l.failures[kind], example+"\n"+r.Link())
	}
	return x
}

// A step is a moment of an experiment. It returns the run after a tap on a target, and the event that the tap
// causes, which is nil if it has no effect.
type step func(taptarget.Thing) (run.Run, *trace.Event)

// taps returns the run of each tap that has an effect.
func (s step) taps(things []taptarget.Thing) (runs []run.Run) {
	for _, target := range things {
		if r, effect := s(target); effect != nil {
			runs = append(runs, r)
		}
	}
	return runs
}

// steps returns the moments of an experiment from its last tap on.
func (l *lab) steps(x experiment) (steps []step) {
	if shop.Is(x.events[0]) {
		for _, at := range shopSteps(x) {
			steps = append(steps, x.stepInShop(at))
		}
		return steps
	}
	for _, happened := range l.stepperSteps(x) {
		steps = append(steps, x.stepInStepper(happened))
	}
	return steps
}

func (x experiment) stepInShop(at trace.Time) step {
	return func(target taptarget.Thing) (r run.Run, effect *trace.Event) {
		r = x.run
		r.Actions, effect = tap.Run{Actions: r.Actions, Events: x.events}.Tap(target, at)
		return r, effect
	}
}

func (x experiment) stepInStepper(happened int) step {
	current := tap.Run{Actions: x.run.Actions, Events: x.events}
	return func(target taptarget.Thing) (r run.Run, effect *trace.Event) {
		r = x.run
		actions, length, resumed := current.EndScriptedPause(target, happened)
		if resumed == nil {
			r.Actions, effect = current.TapAfter(target, happened)
			return r, effect
		}

		others := slices.DeleteFunc(slices.Clone(r.Params), func(p run.Param) bool { return p.Name == length.Name })
		r.Params = append(others, length)
		r.Actions = actions
		return r, resumed
	}
}

// lastTap returns the fault of the last tap that has one, or else the Start event.
func (x experiment) lastTap() *trace.Event {
	for _, e := range slices.Backward(x.events) {
		if strings.HasPrefix(e.By, trace.ByAction) && e.Kind == trace.Fault {
			return e
		}
	}
	return x.events[0]
}

// stepperSteps returns how many events have happened wherever Step stops, from the last tap on.
func (l *lab) stepperSteps(x experiment) (happened []int) {
	steps := player.Steps(x.events, true)
	points := stepper.Waypoints(x.events, pacing.New(nil, x.events).Captions, l.phrases)
	for _, w := range points[:len(points)-1] { // the last one shows the chart
		i := slices.IndexFunc(steps, func(s player.Step) bool { return s.End > w.Seq })
		if end := steps[i].End; end > x.lastTap().Seq && end < len(x.events) {
			happened = append(happened, end)
		}
	}
	return happened
}

// shopSteps returns the times of taps during the two orders after the last tap. A shop plays by itself, so
// they are a second apart, and directly after each acquisition and each sale.
func shopSteps(x experiment) (times []trace.Time) {
	from := x.lastTap().T
	until := from.Add(9 * trace.Second)
	for t := from.Add(750 * trace.Millisecond); t < until; t = t.Add(trace.Second) {
		times = append(times, t)
	}
	for _, e := range x.events {
		if (e.Kind == trace.Hold || e.Kind == trace.Write) && from < e.T && e.T < until {
			times = append(times, e.T+1)
		}
	}
	return times
}

// targets lists what a picture offers to tap: machines, scissors, links of replication and resources.
func targets(start *trace.Event) (things []taptarget.Thing) {
	for _, n := range start.Nodes {
		things = append(things, taptarget.Thing{Kind: taptarget.Node, Name: string(n.ID)})
		if n.Role == trace.RoleReplica {
			things = append(things, taptarget.Thing{Kind: taptarget.Link, Name: string(n.Follows), To: string(n.ID)})
		}
	}
	for _, c := range start.Clients {
		things = append(things,
			taptarget.Thing{Kind: taptarget.Client, Name: string(c.ID)},
			taptarget.Thing{Kind: taptarget.Link, Name: string(c.ID), To: tap.EveryNode},
		)
	}
	return append(things, taptarget.Thing{Kind: taptarget.Resource, Name: start.Resources[0].ID})
}
