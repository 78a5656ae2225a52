package pacing

import (
	"slices"
	"sort"

	"lockstep/sim/trace"
	"lockstep/web/wall"
)

// A tap changes a run while it plays. Until the new run has loaded, the old script draws the tap's
// event, and rests where the two runs part, just as the new one will rest after that event.

// maxOverrun is the most of that rest that the wait for the new run may use up.
const maxOverrun = 600 * ms

// Expect makes the script show e from this moment on, and nothing that follows e's time.
func (m Moment) Expect(e *trace.Event) {
	s, now := m.Script, m.At+m.Overrun
	if len(s.expected) == 0 {
		s.parting = max(s.PositionOf(e.T-1), m.At)
	}
	if e.T.Sub(s.TimeAt(m.At)) > slow { // it waits for an acquisition
		now = max(now, s.parting)
	}
	s.expected = append(s.expected, Cue{Event: e, Position: Never, At: now, Shown: true})
}

// Expected returns the events that were passed to Expect.
func (s *Script) Expected() (events []*trace.Event) {
	for _, c := range s.expected {
		events = append(events, c.Event)
	}
	return events
}

// ForgetExpected undoes all calls of Expect.
func (s *Script) ForgetExpected() { s.expected = nil }

// Drawn returns the position to draw for a playhead, which may have passed an expected event.
func (s *Script) Drawn(at wall.Span) wall.Span {
	if len(s.expected) > 0 {
		return min(at, s.parting)
	}
	return at
}

// appeared returns the expected cues that have appeared. They age while the picture rests.
func (m Moment) appeared() (cues []Cue) {
	for _, c := range m.Script.expected {
		c.At -= m.Overrun
		if c.At <= m.At {
			cues = append(cues, c)
		}
	}
	return cues
}

// taps returns the faults and repairs that are drawn or expected ahead of the playhead.
func (m Moment) taps() []Cue {
	cues := slices.DeleteFunc(m.overtaking(), func(c Cue) bool { return c.Kind != trace.Fault && c.Kind != trace.Heal })
	return append(cues, m.Script.expected[len(m.appeared()):]...)
}

// LastTap returns the time of the last tap that the playhead has yet to reach, or 0.
func (m Moment) LastTap() (t trace.Time) {
	for _, c := range m.taps() {
		t = max(t, c.T)
	}
	return t
}

// ContinueIn returns the position of this moment in the script of a run that has the same events
// up to the taps. The taps that have appeared stay in the picture.
func (m Moment) ContinueIn(next *Script) wall.Span {
	last := min(m.Happened, len(next.Cues)) - 1
	at := next.Cues[last].Position + m.At - m.Script.Cues[last].Position
	at = min(at, next.PositionOf(max(m.LastTap(), m.Script.TimeAt(m.At))))
	if expected := m.Script.expected; len(expected) > 0 && m.At >= m.Script.parting {
		at = max(at, next.PositionOf(expected[0].T-1)) + min(m.Overrun, maxOverrun)
	}
	for _, tap := range m.taps() {
		i := sort.Search(len(next.Cues), func(i int) bool { return next.Cues[i].T >= tap.T })
		for ; i < len(next.Cues) && next.Cues[i].T == tap.T; i++ {
			if c := &next.Cues[i]; c.Kind == tap.Kind {
				c.At = min(c.At, at-(m.At-tap.At))
			}
		}
	}
	return at
}
