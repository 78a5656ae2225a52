package timechart

import (
	"lockstep/sim/trace"
	"lockstep/web/picture/draw"
)

// The methods in this file serve the tests. They are not in a _test.go file, because the tests use the
// lessons, and Go would then compile every package between this one and the lessons again.

// NotesOnMarks counts the notes that cover a line or a sign in the final picture on a phone.
func (c *Chart) NotesOnMarks() (n int) {
	area := draw.At(0, 0, 360*px, 380*px)
	d := &canvas{
		Picture: new(draw.Picture),
		Chart:   c,
		now:     never - 1,
		area:    area,
		left:    gutter,
		right:   area.W - rightEdge,
		labels:  new([]draw.Box),
	}
	d.Reset(0, draw.Options{})
	d.panel(area, nil)

	for _, b := range d.taken[1+len(d.rows):] { // after the zoom's label and the rows
		b.X += notePadding
		b.W -= 2 * notePadding
		if isNote := b.H%lineHeight == 0; isNote && covered(b, d.lines)+covered(b, d.signs) > 0 {
			n++
		}
	}
	return n
}

// Fits reports whether the frame's scales have room for everything that happens in the run.
func (c *Chart) Fits() bool {
	for _, m := range c.moments {
		if !m.optional && (m.at < c.frame.From || m.at > c.frame.To) {
			return false
		}
	}
	return c.pile == nil || c.pile.height(&c.frame) <= c.frame.count
}

// Steps returns the number of steps of the cause, and the times of those that are faults.
func (c *Chart) Steps() (n int, faults []trace.Time) {
	for _, note := range c.notes {
		n = max(n, note.number)
		if note.number > 0 && note.tone != plain {
			faults = append(faults, note.from)
		}
	}
	for _, b := range c.bars {
		n = max(n, b.number)
		if b.number > 0 {
			faults = append(faults, b.from)
		}
	}
	return n, faults
}

// HeldAt reports whether the story draws a client, by its index, as the lock's holder at t, and whether it
// draws an outage, or that client's key without a hold or on an old primary.
func (s *Story) HeldAt(who int, t trace.Time) (held, blocked bool) {
	s.read()
	for _, b := range s.panels[0].bars {
		if b.row == lockRow && b.from <= t && t < b.to {
			holds := b.style == keyBar && t < b.replaced
			held = held || (holds && b.who == who)
			blocked = blocked || b.style == downBar || (!holds && b.who == who)
		}
	}
	return held, blocked
}

// LabelsOf returns the texts with which the story can label a fault.
func (s *Story) LabelsOf(f *trace.Event) (texts []string) {
	s.read()
	p := s.panels[0]
	for _, c := range p.causes {
		if c.tone == fault && c.priority == blamedFault && c.at <= f.T && f.T <= c.knownAt {
			texts = append(texts, c.texts...)
		}
	}
	for _, b := range p.bars {
		if b.style == pauseBar && b.from == f.T {
			texts = append(texts, b.texts...)
		}
	}
	return texts
}

// Period returns the ends of the story's axis.
func (s *Story) Period() (from, to trace.Time) {
	s.read()
	return s.from, s.to
}

// FaultLabels returns the longest text of each note and bar that shows a fault, its effect or its end.
func (c *Chart) FaultLabels() (texts []string) {
	for _, n := range c.notes {
		if n.tone == fault || n.causal {
			texts = append(texts, n.texts[0])
		}
	}
	for _, b := range c.bars {
		if len(b.texts) > 0 && (b.style == pauseBar || b.style == transitBar) {
			texts = append(texts, b.texts[0])
		}
	}
	return texts
}

// A Label is the longest text of a bar, a note, a cause or a write, with the place that it is about.
type Label struct {
	Lane     string // the id of its row; "" above a story's lock
	From, To trace.Time
	Text     string
	Number   int  // its place among the steps of the cause, or 0
	Good     bool // it has a check mark
}

// Labels returns the labels of the bars and the notes, including those that find no room.
func (c *Chart) Labels() (labels []Label) {
	for _, b := range c.bars {
		if len(b.texts) > 0 {
			labels = append(labels, Label{c.rows[b.row].id, b.from, b.to, b.texts[0], b.number, false})
		}
	}
	for _, n := range c.notes {
		labels = append(labels, Label{c.rows[n.row].id, n.from, n.to, n.texts[0], n.number, n.tone == good})
	}
	return labels
}

// Labels returns the labels of the first run. The last one is its outcome, at the time up to which it is drawn.
func (s *Story) Labels() []Label {
	s.read()
	p := s.panels[0]
	labels := p.Labels()
	for _, c := range p.causes {
		labels = append(labels, Label{From: c.at, To: c.knownAt, Text: c.texts[0]})
	}
	for _, w := range p.writes {
		labels = append(labels, Label{Lane: p.rows[w.row].id, From: w.at, To: w.at, Text: w.texts[0]})
	}
	return append(labels, Label{From: p.end, To: p.end, Text: p.outcome[0], Good: p.tone == good})
}

// Offset returns how far from the start of an axis of some length a time lies.
func (c *Chart) Offset(t trace.Time, length int) int { return int(c.frame.position(t, int64(length))) }
