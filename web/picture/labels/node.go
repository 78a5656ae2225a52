package labels

import (
	"slices"

	"lockstep/sim/trace"
)

// NodeFault names the fault that affects a node, or the last one that touched its keys.
func (v *Reader) NodeFault(n *trace.NodeState) Text {
	if n.Down {
		return Say("scene.crashed")
	}
	if n.Role == trace.RoleDatabase {
		return v.sessionFault(n)
	}
	if text := v.Reported(n); text.Key != "" {
		return text
	}
	if text := v.ClockFault(n.Clock); text.Key != "" {
		return text
	}
	if e := v.lastWipe(n); e != nil {
		return Say("scene.store." + e.What)
	}

	leftKey := func(c *trace.ClientState) bool { return v.abandoned(c, n) }
	if n.Role == trace.RoleMaster && v.anyClient(leftKey) {
		return Say("scene.store.orphan")
	}
	return Text{}
}

// abandoned reports whether c no longer uses the lock but its key remains on n, as when a release is lost.
func (v *Reader) abandoned(c *trace.ClientState, n *trace.NodeState) bool {
	k := n.Key(c.Key)
	if k == nil || k.Owner != string(c.ID) || c.SharesKey() {
		return false
	}

	finished := c.Phase == trace.PhaseGaveUp || c.Phase == trace.PhaseDone
	backsOff := c.Phase == trace.PhaseWait && c.Lock != trace.LockNested // a nested lock waits with its first keys
	idle := c.Belief == nil && (finished || backsOff)
	return idle && !v.keptOnPurpose(c, k) && !v.inFlight(k.Owner, string(n.ID))
}

// keptOnPurpose reports whether c has chosen to let its key expire instead of releasing it.
func (v *Reader) keptOnPurpose(c *trace.ClientState, k *trace.HeldKey) bool {
	release := v.LastBy(c, trace.Release)
	if release != nil && release.Why == trace.WhyKept && release.Key == k.Name && release.T >= k.Set {
		return true
	}
	return v.keptForTick(c, k)
}

// sessionFault describes a problem with the session that holds a database lock: a connection
// pooler shares it or keeps it open, its client is paused but still connected, or it has
// ended.
func (v *Reader) sessionFault(n *trace.NodeState) Text {
	for i := range n.Keys {
		k := &n.Keys[i]
		owner := v.st.Client(trace.ClientID(k.Owner))
		if owner == nil {
			continue
		}
		if trace.Pooled(k.Value) {
			return v.pooledSession(k, owner)
		}
		if owner.Paused || owner.Stalled {
			return Say("scene.session.open", "client", k.Owner)
		}
	}
	return v.endedSession(n)
}

// pooledSession describes a lock whose session belongs to a connection pooler.
func (v *Reader) pooledSession(k *trace.HeldKey, owner *trace.ClientState) Text {
	if owner.Down {
		return Say("scene.session.leaked")
	}
	for i := range v.st.Clients {
		if c := &v.st.Clients[i]; c != owner && c.Belief != nil && c.Belief.Key == k.Name {
			return Say("scene.session.shared", "a", k.Owner, "b", string(c.ID))
		}
	}
	return Say("scene.session.pooled")
}

// endedSession describes a session that has timed out or been closed, if there is one.
func (v *Reader) endedSession(n *trace.NodeState) Text {
	for _, ghost := range n.Ghosts {
		if ghost.Why == trace.GhostExpired {
			return Say("scene.session.timed-out", "client", ghost.Owner)
		}
	}

	last := v.st.Latest(func(e *trace.Event) bool { return e.Kind == trace.Exec && e.Node == n.ID })
	if last != nil && last.Cmd[0] == trace.SessionClosed && len(n.Keys) == 0 {
		return Say("scene.session.closed", "client", last.Who)
	}
	return Text{}
}

// lastWipe returns the latest restart, flush or eviction on a node, or nil. It is forgotten once the
// node has released a lock again and the next one has been acquired.
func (v *Reader) lastWipe(n *trace.NodeState) *trace.Event {
	acquired := false
	for _, e := range slices.Backward(v.st.History) {
		wipes := e.What == trace.WhatRestart || e.What == trace.WhatFlush || e.What == trace.WhatEvict
		switch {
		case wipes && e.Who == string(n.ID) && e.Why == "":
			return e
		case e.Kind == trace.Hold:
			acquired = true
		case acquired && e.Kind == trace.Exec && e.OK && (e.Node == n.ID || e.Node == n.Follows):
			return nil
		}
	}
	return nil
}
