package shop

import (
	"slices"

	"lockstep/sim/trace"
	"lockstep/web/truth"
)

// A Hint suggests what to try next.
type Hint struct {
	Key string // of its phrase; empty while a fault is playing out
	Who string
}

// aftermath is what has happened since the last fault.
type aftermath struct {
	fault               *trace.Event // or nil
	first               bool         // no other fault came before it
	overwrote, rejected bool
	acquired            bool
	served              bool // an order has been started and sold
}

func aftermathOf(st *trace.State) (a aftermath) {
	for _, e := range st.History {
		switch {
		case e.Kind == trace.Fault && e.Why == "":
			a = aftermath{fault: e, first: a.fault == nil}
		case e.Kind == trace.Hold:
			a.acquired = true
		case IsSale(e):
			a.served, a.overwrote = a.acquired, a.overwrote || Overwrites(e)
		case e.Why == trace.WhyStaleNumber:
			a.rejected = true
		}
	}
	return a
}

// HintAt returns the hint for a state of a shop.
func HintAt(st *trace.State) Hint {
	a, working := aftermathOf(st), 0
	for i := range st.Clients {
		switch c := &st.Clients[i]; {
		case c.Paused:
			return Hint{"shop.hint.resume", string(c.ID)}
		case c.Stalled:
			return Hint{"shop.hint.hurry", string(c.ID)}
		case c.Inside:
			working++
		}
	}
	switch {
	case a.overwrote:
		return Hint{Key: "shop.hint.fence"}
	case a.rejected:
		return Hint{Key: "shop.hint.fenced"}
	case st.Stopped != nil:
	case a.fault == nil && SetupOf(st.History[0]) == Sentinel:
		return Hint{"shop.hint.primary", string(st.Nodes[0].ID)}
	case a.fault == nil:
		return Hint{Key: "shop.hint.holder"}
	case working == 0 && stalled(st):
		return repairHint(st)
	case (a.served || a.first && replaced(st, a.fault.Who)) && !atRisk(st):
		return Hint{Key: "shop.hint.harmless"}
	}
	return Hint{}
}

// replaced reports whether a machine is a crashed primary whose replica has taken over.
func replaced(st *trace.State, who string) bool {
	n, primary := st.Node(trace.NodeID(who)), truth.Primary(st)
	return n != nil && n.Down && primary >= 0 && st.Nodes[primary].Promoted > 0
}

// atRisk reports whether a client is working without the lock, or another has sold during its order.
func atRisk(st *trace.State) bool {
	return slices.ContainsFunc(st.Clients, func(c trace.ClientState) bool {
		last := st.Latest(func(e *trace.Event) bool { return IsSale(e) || e.Kind == trace.Hold && e.Who == string(c.ID) })
		return c.Inside && (c.Belief == nil || !truth.Agrees(st, &c) || last != nil && last.Who != string(c.ID))
	})
}

// stalled reports whether nobody has acquired the lock for longer than its expiry explains.
func stalled(st *trace.State) bool {
	last := st.Latest(func(e *trace.Event) bool {
		return e.Kind == trace.Hold || e.Kind == trace.Heal || e.Kind == trace.Start
	})
	return st.T.Sub(last.T) > st.Clients[0].TTL+2*st.Clients[0].RetryDelay
}

func repairHint(st *trace.State) Hint {
	if slices.ContainsFunc(st.Nodes, func(n trace.NodeState) bool { return n.Down }) {
		return Hint{Key: "shop.hint.restart"}
	}
	if slices.ContainsFunc(st.Links, func(l trace.LinkState) bool { return l.Cut }) {
		return Hint{Key: "shop.hint.heal"}
	}
	return Hint{}
}
