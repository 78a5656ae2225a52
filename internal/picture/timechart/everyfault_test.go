package timechart_test

import (
	"slices"
	"testing"

	"lockstep/internal/faultanswer"
	"lockstep/internal/picture/beats"
	"lockstep/internal/picture/timechart"
	"lockstep/sim/because"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

const whileAHolds = 1000 * ms

// oneNode gives a run without faults, in which B asks for the lock while A works.
var oneNode = []run.Param{
	{Name: "clients.B.start", Value: "1800ms"}, {Name: "cluster", Value: "{independent: 1}"}, {Name: "faults", Value: "[]"}, {Name: "lock.kind", Value: "token"},
}

// Each of faultSamples shows the fault of its last action.
var faultSamples = [][]run.Action{
	{{At: whileAHolds, Verb: run.Crash, Of: run.OfClient, Target: "A"}},
	{{At: whileAHolds, Verb: run.Crash, Target: "n1"}, {At: 1500 * ms, Verb: run.Restart, Target: "n1"}},
	{{At: whileAHolds, Verb: run.Pause, Of: run.OfClient, Target: "A", For: 12 * trace.Second}},
	{{At: whileAHolds, Verb: run.Stall, Of: run.OfClient, Target: "A", For: 12 * trace.Second}},
	{{At: whileAHolds, Verb: run.Terminate, Of: run.OfClient, Target: "A", Grace: trace.Second}},
	{{At: whileAHolds, Verb: run.Partition, Cut: [][]string{{"A"}, {"n1"}}}},
	{{At: whileAHolds, Verb: run.Partition, Cut: [][]string{{"A"}, {"n1"}}}, {At: 1500 * ms, Verb: run.Heal, Heal: run.HealAll}},
	{{At: whileAHolds, Verb: run.Lose, Link: [2]string{"A", "n1"}, PPM: 1_000_000}},
	{{At: whileAHolds, Verb: run.Slow, Link: [2]string{"A", "n1"}, By: 12 * trace.Second}},
	{{Verb: run.Drop, Msg: "A/1/set<n1"}},
	{{Verb: run.Delay, Msg: "A/1/write>report", By: 12 * trace.Second}},
	{{Verb: run.Duplicate, Msg: "A/1/write>report"}},
	{{Verb: run.Reject, Msg: "A/1/set>n1"}},
	{{At: whileAHolds, Verb: run.Clock, Target: "n1", Jump: 60 * trace.Second}},
	{{At: whileAHolds, Verb: run.Flush, Target: "n1"}},
	{{At: whileAHolds, Verb: run.Evict, Target: "n1", Key: "lock:report"}},
	{{At: whileAHolds, Verb: run.Command, Target: "n1", Args: []string{"DEL", "lock:report"}}},
}

// untold lists what a fault's sample lacks, and why.
var untold = map[string]string{
	"lose mark":        onlyEffects,
	"slow mark":        onlyEffects,
	"drop mark":        onlyEffects,
	"reject mark":      onlyEffects,
	"heal mark":        "the chart marks only the start of a partition",
	"lose answer":      verdictInstead,
	"slow answer":      verdictInstead,
	"drop answer":      verdictInstead,
	"duplicate answer": verdictInstead,
	"reject answer":    verdictInstead,
}

const (
	onlyEffects    = "the chart has no row for a link, and shows only the effects"
	verdictInstead = "the fault cost nobody a lock, so the verdict explains the run"
)

func TestEveryFaultHasACaptionAMarkAndAnAnswer(t *testing.T) {
	engine := world.NewEngine()
	defer engine.Close()
	playWith := func(actions []run.Action) []*trace.Event {
		return because.Pointers(must(library().Play(engine, &run.Run{Scenario: "paused-writer", Params: oneNode, Actions: actions}, 0)))
	}
	captions := func(events []*trace.Event) int {
		return len(slices.DeleteFunc(beats.Of(nil, events), func(b beats.Beat) bool { return b.Kind != beats.Fault && b.Kind != beats.Healed }))
	}
	marks := func(events []*trace.Event) int {
		return timechart.New(events, english(), timechart.Frame{}).FaultMarks()
	}

	for _, kind := range trace.FaultKinds {
		i := slices.IndexFunc(faultSamples, func(actions []run.Action) bool { return actions[len(actions)-1].Verb.String() == kind })
		if i < 0 {
			t.Errorf("%s is missing from faultSamples", kind)
			continue
		}
		actions := faultSamples[i]
		with, without := playWith(actions), playWith(actions[:len(actions)-1])
		tookEffect := func(e *trace.Event) bool {
			return (e.What == kind || e.Kind == trace.Heal || e.Who == trace.Operator) && e.Why == ""
		}
		if !slices.ContainsFunc(with, tookEffect) {
			t.Errorf("the sample of %s has no effect", kind)
		}
		_, answered := faultanswer.Of(english(), with)
		for part, present := range map[string]bool{"caption": captions(with) > captions(without), "mark": marks(with) > marks(without), "answer": answered} {
			switch excused := untold[kind+" "+part] != ""; {
			case !present && !excused:
				t.Errorf(`%s has no %s; see "Adding a fault" in sim/README.md`, kind, part)
			case present && excused:
				t.Errorf("%s now has its %s; remove it from untold", kind, part)
			}
		}
	}
}
