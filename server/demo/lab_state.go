package demo

import (
	"slices"

	"lockstep/sim/trace"
)

// record adds an event to the feed and to the lab's state.
func (l *Lab) record(e *trace.Event) {
	l.feed.Append(e)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.state.Apply(e)
	switch e.Kind {
	case trace.Hold:
		l.holder = e.Who
	case trace.Exec, trace.Replicate, trace.Promote, trace.Demote:
		l.revisions[string(e.Node)]++
	case trace.Fault, trace.Heal:
		l.revisions[e.Who]++
		l.paused[e.Who] = e.Kind == trace.Fault && e.What == trace.WhatPause
	}
	if e.Rule == trace.RuleMutualExclusion || e.Phase == trace.PhaseGaveUp && slices.ContainsFunc(l.state.Nodes, l.hasOutsideKey) {
		l.settled = true
	}
	if l.answer < 0 {
		l.offScript = l.offScript || l.prediction.departs(&l.state, e) || e.Who == trace.Operator
		l.answer = l.prediction.answer(&l.state, e)
	}
}

func (l *Lab) hasOutsideKey(n trace.NodeState) bool {
	k := n.Key(l.key)
	return k != nil && k.Owner == trace.Operator && (k.Stays || n.Left(k, l.state.T) > 0)
}

// node returns a copy of what the events say about a node.
func (l *Lab) node(id string) trace.NodeState {
	l.mu.Lock()
	defer l.mu.Unlock()
	n := *l.state.Node(trace.NodeID(id))
	n.Keys = slices.Clone(n.Keys)
	return n
}

func (l *Lab) isPaused(id string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.paused[id]
}

func (l *Lab) revision(id string) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.revisions[id]
}

// awaitsReply reports whether a client's command to a node is missing its Exec event.
func (l *Lab) awaitsReply(id string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	delivered := l.state.Last.Kind == trace.Deliver && l.state.Last.Who == id
	return delivered || slices.ContainsFunc(l.state.Messages, func(m trace.Message) bool { return m.To == id && !m.Lost })
}
