package timechart

import (
	"slices"

	"lockstep/internal/picture/liveview"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
)

const (
	// The axis of a live session is three pages long, and turns a page at a time.
	minPage = trace.Time(10 * trace.Second)
	maxPage = 16 * minPage
	// maxMilestones is how many of the latest faults, entries and exits the axis grows to include.
	maxMilestones = 12
	// maxRecent is the most events that a Recent keeps.
	maxRecent = 2000
)

// Recent holds the last few minutes of a session that has no end. Call Reset first.
type Recent struct {
	base   *trace.State // before the first of the events
	events []*trace.Event
	view   *View // nil if it must be read again
}

// Reset starts again from a state, which it does not keep.
func (r *Recent) Reset(s *trace.State) { *r = Recent{base: s.Clone()} }

// Add appends events, and keeps pointers to them.
func (r *Recent) Add(events []trace.Event) {
	if r.base == nil || len(events) == 0 {
		return
	}
	for i := range events {
		r.events = append(r.events, &events[i])
	}
	oldest := events[len(events)-1].T - 4*maxPage
	for ; len(r.events) > maxRecent || r.events[0].T < oldest; r.events = r.events[1:] {
		r.base.Apply(r.events[0])
	}
	liveview.Trim(r.base)
	r.view = nil
}

// frameAt returns the shortest axis that includes t and the latest milestones before it. A busy
// session gets half a minute, and a demo with long pauses between its steps gets several minutes.
func (r *Recent) frameAt(t trace.Time) Frame {
	first, milestones := t, 0
	for i := len(r.events) - 1; i >= 0 && milestones < maxMilestones; i-- {
		e := r.events[i]
		if e.T <= t && e.T > t-2*maxPage && (e.Kind == trace.Fault || e.Kind == trace.Enter || e.Kind == trace.Leave) {
			first, milestones = e.T, milestones+1
		}
	}
	page := minPage
	for (t/page-2)*page > first {
		page *= 2
	}
	from := max(t/page-2, 0) * page
	return Frame{From: from, To: from + 3*page}
}

// View returns the lanes of the machines in now, on an axis that includes t. It returns the same
// pointer until they change, and nil before Reset.
func (r *Recent) View(now *trace.State, t trace.Time, say phrase.Catalog) *View {
	frame := r.frameAt(t)
	if r.base == nil || r.view != nil && r.view.Chart.frame.From == frame.From && r.view.Chart.frame.To == frame.To && len(r.view.Chart.start.Clients) == len(now.Clients) {
		return r.view
	}
	start := &trace.Event{Kind: trace.Start}
	for i := range now.Nodes {
		start.Nodes = append(start.Nodes, r.asStarted(now.Nodes[i].NodeInfo))
	}
	for i := range now.Clients {
		start.Clients = append(start.Clients, now.Clients[i].ClientInfo)
	}
	for i := range now.Resources {
		start.Resources = append(start.Resources, now.Resources[i].ResourceInfo)
	}
	events := append([]*trace.Event{start}, restate(r.base)...)
	for i, e := range events {
		e.Seq = i - len(events)
	}
	for _, e := range r.events {
		if e.Kind != trace.Start {
			events = append(events, e)
		}
	}
	r.view = &View{Chart: New(events, say, frame)}
	r.view.Chart.dropBefore(frame.From)
	return r.view
}

// asStarted returns a node as it was before the events, so that a failover does not rename its row.
func (r *Recent) asStarted(n trace.NodeInfo) trace.NodeInfo {
	if old := r.base.Node(n.ID); old != nil {
		return old.NodeInfo
	}
	if len(r.events) > 0 {
		for _, old := range r.events[0].Nodes { // of a Start event
			if old.ID == n.ID {
				return old
			}
		}
	}
	return n
}

// dropBefore removes what ended before t, which would otherwise be drawn at the start of the axis.
func (c *Chart) dropBefore(t trace.Time) {
	c.bars = slices.DeleteFunc(c.bars, func(b bar) bool { return b.to < t })
	c.marks = slices.DeleteFunc(c.marks, func(m mark) bool { return m.at < t })
	c.arrows = slices.DeleteFunc(c.arrows, func(a arrow) bool { return a.at < t })
	c.overlaps = slices.DeleteFunc(c.overlaps, func(o overlap) bool { return o.to < t })
	c.notes = slices.DeleteFunc(c.notes, func(n note) bool { return n.to < t })
}

// restate returns events that begin the keys, critical sections and faults of a state, at its time.
func restate(s *trace.State) (events []*trace.Event) {
	add := func(kind trace.Kind, who string) *trace.Event {
		events = append(events, &trace.Event{Kind: kind, T: s.T, Who: who})
		return events[len(events)-1]
	}
	for i := range s.Nodes {
		n := &s.Nodes[i]
		for k := range n.Keys {
			key, e := &n.Keys[k], add(trace.Exec, n.Keys[k].Owner)
			if e.Node, e.Keys = n.ID, []trace.Key{{Name: key.Name, Value: key.Value, PTTL: trace.NoExpiry}}; !key.Stays {
				e.Keys[0].PTTL = max(n.Left(key, s.T), 0)
			}
		}
		if n.Down {
			add(trace.Fault, string(n.ID)).What = trace.WhatCrash
		}
	}
	for i := range s.Clients {
		c := &s.Clients[i]
		if c.Inside {
			add(trace.Enter, string(c.ID)).Resource = c.Resource
		}
		if c.Paused {
			e := add(trace.Fault, string(c.ID))
			e.What, e.Lasts = trace.WhatPause, c.Returns.Sub(s.T)
		}
		if c.Down {
			add(trace.Fault, string(c.ID)).What = trace.WhatCrash
		}
	}
	return events
}
