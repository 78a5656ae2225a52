package pacing

import (
	"slices"

	"lockstep/sim/trace"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/walltime"
)

// A Moment is a position in a script.
type Moment struct {
	Script   *Script
	At       walltime.Span
	Happened int           // how many cues the playhead has passed
	Still    bool          // nothing moves, so every change is drawn complete
	Since    walltime.Span // where playback started
	Telling  Telling

	Overrun  walltime.Span // how far the playhead is past At, while a tap's run loads
	Expected int           // the number of such taps
}

// Settled reports whether a change that appeared at a position is drawn complete, whatever its age.
// Playback thus starts on the still that preceded it.
func (m Moment) Settled(at walltime.Span) bool {
	return m.Still || (m.Since > 0 && at <= m.Since+tolerance)
}

// Of returns a still of a state without its trace. Its messages are halfway.
func Of(st *trace.State) Moment { return Moment{Script: New(st, nil), Still: true} }

// overtaking returns the cues that have appeared although the playhead has yet to pass them.
func (m Moment) overtaking() (cues []Cue) {
	ahead := m.Script.Cues[m.Happened:]
	for _, c := range ahead {
		if c.T.Sub(ahead[0].T) > slow {
			break
		}
		if c.At < c.Position && c.At <= m.At {
			cues = append(cues, c)
		}
	}
	return append(cues, m.appeared()...)
}

// State returns the state to draw, given the state at the playhead, which it does not modify.
func (m Moment) State(st *trace.State) *trace.State {
	for i, c := range m.overtaking() {
		if i == 0 {
			st = st.Clone()
		}
		st.Apply(c.Event)
	}
	return st
}

// Recent returns the cues whose change may still be under way, latest first.
func (m Moment) Recent() []Cue {
	if m.Still {
		return nil
	}
	cues := m.overtaking()
	slices.Reverse(cues)
	for i := m.Happened - 1; i >= 0 && m.Script.Cues[i].Position > m.At-longestRest; i-- {
		cues = append(cues, m.Script.Cues[i])
	}
	return slices.DeleteFunc(cues, func(c Cue) bool { return m.Settled(c.At) })
}

// Arriving reports whether an author's caption is due, on the way from a position to its stop at time t.
func (m Moment) Arriving(from walltime.Span, t trace.Time) bool {
	if m.Telling == ByAuthorWithSteps && m.tellsStepsUntil(t) {
		return false
	}
	if subject, ok := m.Script.subject(from, t); ok {
		return m.Happened > subject
	}

	for _, c := range m.Script.Cues[m.Happened:] {
		if c.T > t {
			break
		}
		if c.Shown {
			return false
		}
	}
	return m.Script.Between(m.At, m.Script.PositionOf(t), ByAuthor) <= longestRest
}

// tellsStepsUntil reports whether one of Redlock's steps is being read, or has yet to be told before time t.
func (m Moment) tellsStepsUntil(t trace.Time) bool {
	if current := m.Caption(); current.Kind == keyevents.Step && (m.Still || m.At < current.Until) {
		return true
	}
	return slices.ContainsFunc(m.Script.Captions, func(c Caption) bool {
		return c.Kind == keyevents.Step && c.Event >= m.Happened && m.Script.Cues[c.Event].T <= t
	})
}

// StepLimit returns how long the way from one caption to the next may take. Only charts are hurried.
func (m Moment) StepLimit() walltime.Span {
	if m.Script.charted {
		return maxChartStep
	}
	return Never
}
