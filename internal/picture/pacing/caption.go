package pacing

import (
	"sort"

	"lockstep/internal/picture/beats"
	"lockstep/sim/trace"
	"lockstep/web/wall"
)

// A Caption is a beat with its wall times. It stays until the next one appears.
type Caption struct {
	beats.Beat
	From  wall.Span // when its lead appears
	At    wall.Span // when its result appears
	Rest  wall.Span // where a step to this beat stops
	Until wall.Span // when it has been read
}

// Telling says which words accompany a run.
type Telling uint8

// The ways to tell a run.
const (
	ByEvents          Telling = iota // the narration of every event
	ByBeats                          // the beats
	ByAuthor                         // an author's captions, with a lead on the way to each
	ByAuthorWithSteps                // the same, with Redlock's five steps
)

// Authored reports whether an author's captions replace the beats.
func (t Telling) Authored() bool { return t >= ByAuthor }

// skips reports whether a wait is for a caption that is not shown.
func (t Telling) skips(w wait) bool { return t == ByAuthor || t == ByAuthorWithSteps && !w.step }

// Advance returns the position d after another, not counting the waits that t skips.
func (s *Script) Advance(at, d wall.Span, t Telling) wall.Span {
	to := at + d
	for _, w := range s.waits {
		if t.skips(w) && w.to > at && w.from < to {
			to += w.to - max(w.from, at)
		}
	}
	return to
}

// Between returns the time from one position to another, without the waits that t skips.
func (s *Script) Between(from, to wall.Span, t Telling) wall.Span {
	d := to - from
	for _, w := range s.waits {
		if t.skips(w) {
			d -= max(min(w.to, to)-max(w.from, from), 0)
		}
	}
	return d
}

// Landed reports whether a caption's result has appeared.
func (m Moment) Landed(c *Caption) bool { return m.Happened > c.Event && m.At+tolerance >= c.At }

// Caption returns the current caption, without its result until that appears. Before the first, it
// returns one without words.
func (m Moment) Caption() Caption {
	all := m.Script.Captions
	n := sort.Search(len(all), func(i int) bool {
		c := &all[i]
		return !m.Landed(c) && (c.From > m.At || c.Lead.Empty())
	})
	if n == 0 {
		return Caption{}
	}
	c := all[n-1]
	if !m.Landed(&c) || m.outdated(&c) {
		c.Result = beats.Sentence{}
	}
	return c
}

// Underway returns what to say on the way to an author's caption at time t: the lead of the last
// beat before it, or one of Redlock's steps.
func (m Moment) Underway(t trace.Time) beats.Sentence {
	c, end := m.Caption(), m.Script.PositionOf(t)
	if m.Telling == ByAuthorWithSteps && c.Kind == beats.Step && !c.Result.Empty() && !m.Settled(c.At) {
		return c.Result
	}
	if !c.Result.Empty() && (m.At > c.Rest || m.Settled(c.At)) {
		return beats.Sentence{}
	}
	for i := range m.Script.Captions {
		if later := &m.Script.Captions[i]; later.From > c.From && later.From < end && !later.Lead.Empty() {
			return beats.Sentence{}
		}
	}
	if c.Kind == beats.Step && m.Telling != ByAuthorWithSteps {
		return c.Lead.Unnumbered()
	}
	return c.Lead
}

// RestsAt reports whether a step to a beat stops at a position.
func (s *Script) RestsAt(at wall.Span) bool {
	i := sort.Search(len(s.Captions), func(i int) bool { return s.Captions[i].Rest >= at })
	return i < len(s.Captions) && s.Captions[i].Rest == at
}

// Told reports whether every beat has been read, or beats are not shown.
func (m Moment) Told() bool {
	all := m.Script.Captions
	return m.Telling != ByBeats || len(all) == 0 || m.At >= all[len(all)-1].Until
}
