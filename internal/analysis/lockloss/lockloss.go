// Package lockloss decides whether and when a client lost its lock. Verdicts, answers and stories all
// ask it, so that they agree. It produces no text, and follows the simulator's determinism rules.
//
// A loss has two moments. The holder loses its quorum when too few nodes store its key. The lock becomes
// free when a quorum of running nodes lacks the key. The two differ while nodes are down: with one of five
// down, a key on two nodes is no lock, but it still keeps every rival out.
package lockloss

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/availability"
	"lockstep/internal/analysis/history"
	"lockstep/sim/trace"
)

// A Claim is the key that one acquisition has set, with its copies on all nodes.
type Claim struct {
	States availability.Timeline
	Nodes  []trace.NodeID // grant the lock; a single node with replicas stands for the current primary
	Need   int            // the quorum among them
	Copies []Copy
}

// A Copy is the time for which one node stores a key.
type Copy struct {
	Node       trace.NodeID
	Start, End *trace.Event // End is nil while it lasts
}

// CopiesOf returns a copy for each lease.
func CopiesOf(leases ...*history.Lease) []Copy {
	copies := make([]Copy, len(leases))
	for i, l := range leases {
		if copies[i] = (Copy{Node: l.Node, Start: l.Start.Event}); l.End != nil {
			copies[i].End = l.End.Event
		}
	}
	return copies
}

// A Status is the state of a claim at one moment.
type Status struct {
	Held bool // a quorum stores the key, if only on disk
	Free bool // a quorum could grant the lock to a rival

	Serving int            // how many running nodes have the key
	Vacant  []trace.NodeID // the running nodes that lack it
}

// At returns the status just after e.
func (c *Claim) At(e *trace.Event) (s Status) {
	state, voters, stored := c.States.At(e), c.Nodes, 0
	if len(voters) == 1 && slices.Contains(state.Nodes, voters[0]) {
		voters = state.Voters(voters)
	}
	for _, id := range voters {
		has := slices.ContainsFunc(c.Copies, func(k Copy) bool {
			return k.Node == id && k.Start.Seq <= e.Seq && (k.End == nil || e.Seq < k.End.Seq)
		})
		switch up := !state.IsDown(id); {
		case has && up:
			s.Serving++
			stored++
		case has:
			stored++
		case up:
			s.Vacant = append(s.Vacant, id)
		}
	}
	s.Held, s.Free = stored >= c.Need, len(s.Vacant) >= c.Need
	return s
}

// A Loss holds the two moments at which a lock was lost. Each is nil if it did not come.
type Loss struct {
	// Quorum is the event that cost the holder its quorum. It does not count if the quorum returned before
	// the lock became free, as when a replica takes over with the key.
	Quorum *trace.Event
	Free   *trace.Event // never precedes Quorum, or the event at which the client began to rely on the lock
}

// Loss returns the loss of a lock on which a client relied from one event up to and including another.
func (c *Claim) Loss(from, to *trace.Event) (loss Loss) {
	moments := []*trace.Event{from}
	for _, k := range c.Copies {
		moments = append(moments, k.Start, cmp.Or(k.End, from))
	}
	for _, s := range c.States {
		moments = append(moments, s.Since)
	}
	moments = slices.DeleteFunc(moments, func(e *trace.Event) bool { return e.Seq > to.Seq })
	slices.SortStableFunc(moments, func(a, b *trace.Event) int { return cmp.Compare(a.Seq, b.Seq) })
	granted := false
	for _, e := range moments {
		switch s := c.At(e); {
		case s.Held:
			granted, loss.Quorum = true, nil
		case s.Free && e.Seq >= from.Seq:
			return Loss{Quorum: cmp.Or(loss.Quorum, e), Free: e}
		case granted || e == from:
			loss.Quorum = cmp.Or(loss.Quorum, e)
		}
	}
	return loss
}

// TimeOf returns when the key that e removes ceased to be valid. That is e's time, unless the TTL ended
// on a crashed node or a replica, which reports the expiry only when it restarts or is promoted.
func TimeOf(events []*trace.Event, e *trace.Event) trace.Time {
	if e.Kind != trace.Expire {
		return e.T
	}
	var setOn trace.NodeID // the node that ran the key's commands, if the expiry was reported late
	var due trace.Time
	for _, past := range slices.Backward(events[:max(slices.Index(events, e), 0)]) {
		who := trace.NodeID(past.Who)
		switch {
		case setOn == "" && past.T < e.T, past.Kind == trace.ClockSet && who == setOn:
			return e.T
		case setOn == "" && past.What == trace.WhatRestart && who == e.Node:
			setOn = e.Node
		case setOn == "" && past.Kind == trace.Promote && past.Node == e.Node:
			setOn = trace.NodeID(past.From)
		case due == 0 && past.Kind == trace.Exec && past.Node == setOn:
			if i := slices.IndexFunc(past.Keys, func(k trace.Key) bool { return k.Name == e.Key && k.PTTL > 0 }); i >= 0 {
				due = past.T.Add(past.Keys[i].PTTL)
			}
		}
	}
	return min(cmp.Or(due, e.T), e.T)
}
