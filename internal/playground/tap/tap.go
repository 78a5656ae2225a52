// Package tap turns a tap on a picture into a change to a run's actions.
//
// A tap toggles the one fault that suits its target: see [On]. It applies at the playhead, or just
// after the exchange that is being drawn: see [Instant]. It is stored relative to the latest
// acquisition, so that it hits the same moment of the work when a parameter shifts the times.
package tap

import (
	"slices"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/thing"
)

// Kind is what a tap does. Its value ends the key of the phrase that names it.
type Kind string

// The kinds, in pairs: the second ends the first.
const (
	Crash, Restart Kind = "crash", "restart"
	Pause, Resume  Kind = "pause", "resume"
	Slow, Hurry    Kind = "slow", "hurry"
	CutOff, Rejoin Kind = "cut-off", "rejoin"
	Cut, Mend      Kind = "cut", "mend"
)

// EveryNode is the far end of the link that stands for all of a client's links to nodes.
const EveryNode = "*"

// minSuspension is the shortest time for which a tap pauses or stalls a client.
const minSuspension = 10 * trace.Second

// A Tap is the effect of tapping a target. The zero Tap has no effect.
type Tap struct {
	Kind     Kind
	Who, Far string // the machine that it affects, and the other end of a link

	action run.Action // without a time; for Resume and Hurry, the action to end
}

// On returns the effect of tapping a target in state st.
func On(st *trace.State, target thing.Thing) Tap {
	t := toggle(st, target)
	if t.Kind != Resume && t.Kind != Hurry {
		return t
	}
	began := st.Latest(func(e *trace.Event) bool {
		return e.Kind == trace.Fault && e.Who == t.Who && e.What == t.action.Verb.String()
	})
	if began != nil && began.By == trace.ByScenario { // only an action can be shortened
		return Tap{}
	}
	return t
}

// toggle returns the tap that starts or ends the fault that suits a target.
func toggle(st *trace.State, target thing.Thing) Tap {
	switch target.Kind {
	case thing.Node:
		if n := st.Node(trace.NodeID(target.Name)); n != nil {
			return onNode(n)
		}
	case thing.Client:
		if c := st.Client(trace.ClientID(target.Name)); c != nil {
			return onClient(c)
		}
	case thing.Resource:
		return onResource(st, target.Name)
	case thing.Link:
		return onLink(st, target.Name, target.To)
	case thing.Msg:
		if m := st.Message(target.Name); m != nil && (m.Purpose == trace.ToReplicate || m.Purpose == trace.ToCopy) {
			return onLink(st, m.From, m.To)
		}
	}
	return Tap{}
}

func onNode(n *trace.NodeState) Tap {
	t := Tap{Kind: Crash, Who: string(n.ID), action: run.Action{Verb: run.Crash, Target: string(n.ID)}}
	if n.Role == trace.RoleSentinel {
		t.action.Of = run.OfSentinel
	}
	if n.Down {
		t.Kind, t.action.Verb = Restart, run.Restart
	}
	return t
}

func onClient(c *trace.ClientState) Tap {
	switch {
	case c.Down:
		return Tap{Kind: Restart, Who: string(c.ID), action: run.Action{Verb: run.Restart, Of: run.OfClient, Target: string(c.ID)}}
	case c.Paused:
		return suspension(Resume, run.Pause, c)
	}
	return suspension(Pause, run.Pause, c)
}

// onResource slows the work of the client that acquired the lock last.
func onResource(st *trace.State, name string) Tap {
	var holder *trace.ClientState
	for i := range st.Clients {
		switch c := &st.Clients[i]; {
		case c.Resource != name:
		case c.Stalled:
			return suspension(Hurry, run.Stall, c)
		case c.Belief != nil && (holder == nil || c.Belief.Since > holder.Belief.Since):
			holder = c
		}
	}
	if holder == nil {
		return Tap{}
	}
	return suspension(Slow, run.Stall, holder)
}

func suspension(kind Kind, verb run.Verb, c *trace.ClientState) Tap {
	return Tap{Kind: kind, Who: string(c.ID), action: run.Action{Verb: verb, Of: run.OfClient, Target: string(c.ID), For: fullLength(&c.ClientInfo)}}
}

// fullLength returns how long a tap suspends a client: long enough for its lock to expire.
func fullLength(c *trace.ClientInfo) trace.Duration {
	return min(max(2*c.TTL, minSuspension), run.TimeLimit)
}

func onLink(st *trace.State, from, to string) Tap {
	cut, heal, far := Cut, Mend, []string{to}
	if to == EveryNode {
		cut, heal, far = CutOff, Rejoin, nil
		for i := range st.Nodes {
			far = append(far, string(st.Nodes[i].ID))
		}
	}
	groups := [][]string{{from}, far}
	if slices.ContainsFunc(far, func(name string) bool { return st.Link(from, name).Cut || st.Link(name, from).Cut }) {
		return Tap{heal, from, to, run.Action{Verb: run.Heal, Heal: run.Healing{Cut: run.HealCut{Cut: groups}}}}
	}
	return Tap{cut, from, to, run.Action{Verb: run.Partition, Cut: groups}}
}

// Repairs reports whether t ends a fault.
func (t Tap) Repairs() bool {
	return t.Kind == Restart || t.Kind == Resume || t.Kind == Hurry || t.Kind == Rejoin || t.Kind == Mend
}

// event predicts the event that t causes at a time.
func (t Tap) event(at trace.Time) *trace.Event {
	a := &t.action
	e := &trace.Event{Kind: trace.Fault, T: at, What: a.Verb.String(), Who: a.Target, Lasts: a.For}
	groups := a.Cut
	if t.Repairs() {
		e.Kind, e.Lasts, groups = trace.Heal, 0, a.Heal.Cut.Cut
	}
	if groups != nil {
		e.What = trace.WhatPartition
		for _, far := range groups[1] {
			e.Links = append(e.Links, trace.LinkName(t.Who, far), trace.LinkName(far, t.Who))
		}
	}
	return e
}
