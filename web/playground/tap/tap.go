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
	"lockstep/web/playground/taptarget"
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
func On(st *trace.State, target taptarget.Thing) Tap {
	t := toggle(st, target)
	if t.Kind != Resume && t.Kind != Hurry {
		return t
	}

	began := st.Latest(func(e *trace.Event) bool {
		return e.Kind == trace.Fault && e.Who == t.Who && e.What == t.action.Verb.String()
	})
	if began != nil && began.By == trace.ByScenario { // only the stepper ends it: see Run.EndScriptedPause
		return Tap{}
	}
	return t
}

// toggle returns the tap that starts or ends the fault that suits a target.
func toggle(st *trace.State, target taptarget.Thing) Tap {
	switch target.Kind {
	case taptarget.Node:
		if n := st.Node(trace.NodeID(target.Name)); n != nil {
			return onNode(n)
		}
	case taptarget.Client:
		if c := st.Client(trace.ClientID(target.Name)); c != nil {
			return onClient(c)
		}
	case taptarget.Resource:
		return onResource(st, target.Name)
	case taptarget.Link:
		return onLink(st, target.Name, target.To)
	case taptarget.Msg:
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
		t.Kind = Restart
		t.action.Verb = run.Restart
	}
	return t
}

func onClient(c *trace.ClientState) Tap {
	switch {
	case c.Down:
		return clientTap(Restart, run.Restart, string(c.ID))
	case c.Paused:
		return suspension(Resume, run.Pause, c)
	}
	return suspension(Pause, run.Pause, c)
}

// onResource ends the stall of a client that works on a resource, or else slows the work of the one that
// acquired the lock last.
func onResource(st *trace.State, name string) Tap {
	var holder *trace.ClientState
	for i := range st.Clients {
		c := &st.Clients[i]
		if c.Resource != name {
			continue
		}
		if c.Stalled {
			return suspension(Hurry, run.Stall, c)
		}
		if c.Belief != nil && (holder == nil || c.Belief.Since > holder.Belief.Since) {
			holder = c
		}
	}

	if holder == nil {
		return Tap{}
	}
	return suspension(Slow, run.Stall, holder)
}

// clientTap returns a tap whose action applies a verb to a client.
func clientTap(kind Kind, verb run.Verb, client string) Tap {
	return Tap{Kind: kind, Who: client, action: run.Action{Verb: verb, Of: run.OfClient, Target: client}}
}

// suspension returns a tap that begins or ends a pause or stall of a client.
func suspension(kind Kind, verb run.Verb, c *trace.ClientState) Tap {
	t := clientTap(kind, verb, string(c.ID))
	t.action.For = fullLength(&c.ClientInfo)
	return t
}

// fullLength returns how long a tap suspends a client: long enough for its lock to expire.
func fullLength(c *trace.ClientInfo) trace.Duration {
	return min(max(2*c.TTL, minSuspension), run.TimeLimit)
}

// onLink heals a link that is cut in either direction, and cuts any other. to may be [EveryNode].
func onLink(st *trace.State, from, to string) Tap {
	cut, heal := Cut, Mend
	far := []string{to}
	if to == EveryNode {
		cut, heal = CutOff, Rejoin
		far = nil
		for i := range st.Nodes {
			far = append(far, string(st.Nodes[i].ID))
		}
	}

	groups := [][]string{{from}, far}
	isCut := func(name string) bool { return st.Link(from, name).Cut || st.Link(name, from).Cut }
	if slices.ContainsFunc(far, isCut) {
		healing := run.Healing{Cut: run.HealCut{Cut: groups}}
		return Tap{Kind: heal, Who: from, Far: to, action: run.Action{Verb: run.Heal, Heal: healing}}
	}
	return Tap{Kind: cut, Who: from, Far: to, action: run.Action{Verb: run.Partition, Cut: groups}}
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
		e.Kind = trace.Heal
		e.Lasts = 0
		groups = a.Heal.Cut.Cut
	}

	if groups != nil {
		e.What = trace.WhatPartition
		for _, far := range groups[1] {
			e.Links = append(e.Links, trace.LinkName(t.Who, far), trace.LinkName(far, t.Who))
		}
	}
	return e
}
