package faultanswer

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/lockloss"
	"lockstep/sim/because"
	"lockstep/sim/trace"
)

// A turn is one client's work, from its acquisition until its write arrives or it stops.
type turn struct {
	who       string
	hold, end *trace.Event
	open      bool             // the trace ends first
	sent      *trace.Event     // the sending of its write, or nil
	leases    []*history.Lease // the copies of its key
	claim     lockloss.Claim

	// loss is the event that the answer blames: the one that made the lock free or, if a running node cost
	// the holder its quorum but the lock never became free, that one. It is nil if there is neither.
	loss *trace.Event
	free bool

	blamed []*trace.Event // the faults behind the loss, once [run.howLost] has explained it
}

// readTurns finds the turns, and reports whether each has its own key and includes its write.
func (r *run) readTurns(h *history.History) bool {
	leases := make(map[string][]*history.Lease)
	for _, l := range h.Leases {
		if l.Key == r.start.Clients[0].Key {
			leases[l.Start.After.Value] = append(leases[l.Start.After.Value], l)
			if l.Owner == trace.Operator {
				r.typed = append(r.typed, l)
			}
		}
	}
	for _, hold := range h.Holds {
		t := &turn{who: hold.Start.Who, hold: hold.Start, leases: leases[hold.Start.Token]}
		if t.leases == nil {
			return false
		}
		delete(leases, t.hold.Token)
		r.findEnd(t)
		t.claim = lockloss.Claim{States: r.states, Nodes: r.nodes, Need: r.need, Copies: lockloss.CopiesOf(t.leases...)}
		lost := t.claim.Loss(t.hold, t.end)
		if t.loss, t.free = lost.Free, lost.Free != nil; !t.free && lost.Quorum != nil && lost.Quorum.What != trace.WhatCrash {
			t.loss = latest(lost.Quorum, t.hold)
		}
		r.turns = append(r.turns, t)
	}
	return !slices.ContainsFunc(r.turns, r.commitsLater)
}

// commitsLater reports whether a client sends its write only after its turn has ended.
func (r *run) commitsLater(t *turn) bool {
	if t.sent != nil {
		return false
	}
	next := r.first(t.end, r.end, func(e *trace.Event) bool {
		return e.Who == t.who && (e.Kind == trace.Write || e.Kind == trace.Hold)
	})
	return next != nil && next.Kind == trace.Write && !t.wrote()
}

func (r *run) findEnd(t *turn) {
	t.end = r.first(t.hold, r.end, func(e *trace.Event) bool {
		switch e.Kind {
		case trace.Send:
			if e.Purpose == trace.ToWrite && e.From == t.who {
				t.sent = e
			}
		case trace.Write, trace.Leave, trace.Release:
			return e.Who == t.who
		case trace.Read:
			return e.Who == t.who && because.Refusal(e)
		case trace.Fault:
			return e.Who == t.who && e.What == trace.WhatCrash && e.Why == ""
		}
		return false
	})
	if t.sent != nil { // the write may arrive after its sender has given up
		t.end = cmp.Or(r.first(t.sent, r.end, func(e *trace.Event) bool { return e.Kind == trace.Write && e.Msg == t.sent.Msg }), t.end)
	}
	if t.end == nil {
		t.end, t.open = r.end, true
	}
}

func (t *turn) covers(e *trace.Event) bool { return t.hold.Seq <= e.Seq && e.Seq <= t.end.Seq }

func (t *turn) lostBy(e *trace.Event) bool { return t.loss != nil && t.loss.Seq <= e.Seq }

func (t *turn) wrote() bool { return t.end.Kind == trace.Write && t.end.Who == t.who }

// turnAt returns a client's turn that is under way at e, or nil. For "" it returns anyone's latest.
func (r *run) turnAt(e *trace.Event, who string) *turn {
	for _, t := range slices.Backward(r.turns) {
		if t.covers(e) && (who == "" || who == t.who) {
			return t
		}
	}
	return nil
}

// rivals returns the other client's turns that overlap t.
func (r *run) rivals(t *turn) (rivals []*turn) {
	for _, o := range r.turns {
		if o.who != t.who && (t.covers(o.hold) || o.covers(t.hold)) {
			rivals = append(rivals, o)
		}
	}
	return rivals
}

// writer returns the turn whose write caused a violation, or nil.
func (r *run) writer(harm *trace.Event) *turn {
	for _, t := range r.turns {
		if t.wrote() && t.who == harm.Who && t.end.T == harm.T {
			return t
		}
	}
	return nil
}

// spoiled reports whether a turn had a part in any damage.
func (r *run) spoiled(t *turn) bool {
	involved := append(r.rivals(t), t)
	return slices.ContainsFunc(r.harms, func(harm *trace.Event) bool { return slices.Contains(involved, r.writer(harm)) })
}
