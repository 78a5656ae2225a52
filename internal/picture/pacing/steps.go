package pacing

import (
	"slices"

	"lockstep/internal/picture/beats"
	"lockstep/sim/trace"
	"lockstep/web/wall"
)

// LastStep is the number of Redlock's steps.
const LastStep = 5

// A Step is one of the steps of a run's first Redlock attempt. Step 0 is the moment before it.
// Several steps share one simulated time, so only their positions tell them apart.
type Step struct {
	*trace.Event // with which it begins
	Words        beats.Sentence
	Rest         wall.Span // where it is complete
}

// showSteps gives each of Redlock's steps a moment of its own, although most take no simulated time.
// The release that ends a failed attempt flies to every node, even where it has no effect.
func showSteps(told []beats.Beat, items []*item) {
	for _, b := range told {
		step := items[b.Event]
		if b.Kind == beats.Step && !step.shown {
			step.shown, step.brief = true, true
		}
		if b.Kind != beats.Step || step.Phase != trace.PhaseLetGo {
			continue
		}
		for _, later := range items[b.Event:] {
			if f := later.flight; f != nil && f.sentWith(step.Event) && later.Kind != trace.Timeout {
				later.shown, f.flies = true, true
			}
		}
	}
}

// sentWith reports whether f is a request that a client sends as it enters a phase.
func (f *Flight) sentWith(phase *trace.Event) bool {
	return f.From == phase.Who && f.T == phase.T && f.Seq > phase.Seq
}

// findSteps sets Steps if the captions tell a whole attempt. They tell its second step as a lead.
func (s *Script) findSteps(start *trace.State) {
	told := slices.DeleteFunc(slices.Clone(s.Captions), func(c Caption) bool { return c.Kind != beats.Step })
	if len(told) != LastStep-1 || told[1].Lead.Empty() {
		return
	}
	before := func(c Caption) wall.Span { return max(s.Cues[c.Event].Position-wall.Microsecond, 0) }
	step := func(c Caption) Step { return Step{s.Cues[c.Event].Event, c.Result, c.Rest} }
	clock, again, count, last := told[0], told[1], step(told[2]), step(told[3])
	for _, f := range s.Flights {
		if last.Phase == trace.PhaseLetGo && f.sentWith(last.Event) && f.End != Never {
			last.Rest = max(last.Rest, f.End+restLanding-tolerance)
		}
	}
	goal := beats.Goal(clock.Who, count.Need, len(start.Client(trace.ClientID(clock.Who)).Nodes))
	s.Steps = []Step{
		{s.Cues[0].Event, goal, before(clock)}, step(clock), {s.Cues[again.Opens].Event, again.Lead, before(again)}, step(again), count, last,
	}
}

// Step returns the step that is playing or has been played. It reports false if the run is not told by
// steps, or has gone on after the last one.
func (m Moment) Step() (n int, ok bool) {
	if m.Telling != BySteps || len(m.Script.Steps) == 0 || m.At > m.Script.Steps[LastStep].Rest {
		return 0, false
	}
	for n < LastStep && m.Script.Steps[n+1].Seq < m.Happened {
		n++
	}
	return n, true
}
