package keyevents

import (
	"cmp"
	"slices"

	"lockstep/sim/analysis/belief"
	"lockstep/sim/trace"
)

// exec tells what a command does to a lock's key.
func (s *story) exec(e *trace.Event) {
	if e.Who == trace.Operator {
		s.operatorCommand(e)
		return
	}

	switch e.Purpose {
	case trace.ToAcquire:
		stored := func(k trace.Key) bool { return k.PTTL != trace.Gone }
		if e.OK && len(e.Keys) > 0 && !slices.ContainsFunc(e.Keys, stored) {
			s.tellAfter(s.interrupt(e.Who), Expired, e.Who, say("arrives-expired"))
		}
	case trace.ToExtend:
		if e.OK && len(e.Keys) > 0 {
			s.foreignRenewal(e)
		}
	case trace.ToRelease:
		if e.OK {
			s.release(e.Who)
		} else {
			s.refusedRelease(e)
		}
	}
}

func (s *story) operatorCommand(e *trace.Event) {
	if owner := s.ownerOfRemoved(e.Node, e.Keys); owner != "" {
		s.tell(Fault, owner, say("operator.removes"))
	} else if e.T > 0 && !trace.InEmptyCluster(s.st) { // a command at time 0 is set-up
		s.tell(Fault, string(e.Node), operatorRuns(e))
	}
}

// foreignRenewal tells a successful renewal if the key that it extends is another client's.
func (s *story) foreignRenewal(e *trace.Event) {
	n := s.st.Node(e.Node)
	renewed := e.Keys[0]
	owner := s.owner(n, renewed.Name)
	if owner == nil || string(owner.ID) == e.Who || owner.SharesKey() {
		return
	}
	if n.Key(renewed.Name).Value == renewed.Value {
		s.tell(Renewed, e.Who, say("renews.other", "with", string(owner.ID)))
	}
}

// renew tells an Extend event, unless foreignRenewal has told it.
func (s *story) renew(who string) {
	if c := s.clientState(who); c != nil && c.Lock == trace.LockProgram && s.isDisplaced(c) {
		return
	}
	opens := cmp.Or(s.client(who).renewal, s.index)
	s.tellAfter(lead{s.about(who, say("renews")), opens}, Renewed, who, say("renewed"))
}

// isDisplaced reports whether no node has a client's lock, and some node has another client's in its place.
func (s *story) isDisplaced(c *trace.ClientState) bool {
	if belief.Count(s.st, c) != 0 {
		return false
	}
	for i := range s.st.Nodes {
		if owner := s.owner(&s.st.Nodes[i], c.Key); owner != nil && owner != c {
			return true
		}
	}
	return false
}

// release tells a release if its client is down or has yet to write, or if a client is waiting for the lock.
func (s *story) release(who string) {
	c := s.client(who)
	if !c.releasing || s.holds(who) || s.violated(who, trace.RuleForeignRelease) != nil {
		return
	}
	c.releasing = false

	info := s.clientState(who)
	if info == nil {
		return
	}
	switch {
	case info.Down:
		s.tell(Released, who, say("freed"))
	case c.unwritten:
		s.tell(Released, who, say("releases.early"))
	case s.anyWaiting():
		s.tell(Released, who, say("releases"))
	}
}

// refusedRelease tells a late release that leaves the next holder's key alone.
func (s *story) refusedRelease(e *trace.Event) {
	c := s.client(e.Who)
	info := s.clientState(e.Who)
	if info == nil || !c.releasing || s.shop != nil {
		return
	}
	if info.SharesKey() || info.UsesQuorum() {
		return
	}
	next := s.owner(s.st.Node(e.Node), info.Key)
	if next == nil || next == info {
		return
	}

	c.releasing = false
	l := lead{s.about(e.Who, say("tries-release")), max(s.sent(e.Msg), 0)}
	s.tellAfter(l, Released, e.Who, say("spares", "with", string(next.ID)))
}

// owner returns the client whose lock is stored under a key, or nil.
func (s *story) owner(n *trace.NodeState, key string) *trace.ClientState {
	if n == nil || n.Key(key) == nil {
		return nil
	}
	c := s.clientState(n.Key(key).Owner)
	if c == nil || (c.Key != key && !slices.Contains(c.HeldKeys(), key)) {
		return nil
	}
	return c
}

// ownerOfRemoved returns the client whose lock these changes remove from a node, or "".
func (s *story) ownerOfRemoved(node trace.NodeID, changes []trace.Key) string {
	if len(s.st.Clients) == 0 { // at a console, FLUSHALL can remove thousands of keys
		return ""
	}

	for _, k := range changes {
		if c := s.owner(s.st.Node(node), k.Name); c != nil && k.PTTL == trace.Gone {
			return string(c.ID)
		}
	}
	return ""
}

// expire tells the expiry that ends a lock, if that matters to its owner or to a client that waits.
func (s *story) expire(e *trace.Event) {
	n := s.st.Node(e.Node)
	c := s.owner(n, e.Key)
	if c == nil || n.Role == trace.RoleReplica || belief.Replaced(s.st, n) || !s.anyActive() {
		return
	}

	who := string(c.ID)
	relies := c.Belief != nil || c.Inside
	mattersToOwner := relies || c.Down || c.Paused || s.client(who).unwritten
	if !mattersToOwner && !s.anyWaiting() {
		return
	}

	if s.joinClockJump(e, who) {
		return
	}
	if c.UsesQuorum() {
		if clockIsOff := n.Clock.At(e.T) != trace.Local(e.T); relies && clockIsOff {
			s.tell(Expired, who, say("expires.on", "node", string(n.ID)))
			return
		}
		if losesQuorum := belief.Count(s.st, c) == belief.Need(s.st, c); !losesQuorum {
			return
		}
	}

	switch {
	case c.SharesKey(): // the key's last writer need not be its last holder
		s.tell(Expired, who, say("expires.shared"))
	case relies && c.UsesQuorum() && s.expiresEverywhere(c, e):
		s.tell(Expired, who, say("expires.all", "n", itoa(len(c.Nodes))))
	case relies || c.Down:
		s.tell(Expired, who, say("expires"))
	default:
		s.tell(Expired, who, say("expires.key"))
	}
}

// joinClockJump adds the expiry of a client's key to the last beat, if that tells the jump of the node's
// clock that has caused it. It reports whether it did.
func (s *story) joinClockJump(expiry *trace.Event, owner string) bool {
	last := s.lastBeat()
	if last == nil || last.Result.key != "fault.clock.ahead" || !ExpiresByJump(s.events[last.Event], expiry) {
		return false
	}

	s.noteTopic(Expired, owner, "")
	last.Result.key += ".expires"
	last.Result.args = append(last.Result.args, "with", owner)
	return true
}

// ExpiresByJump reports whether one event is a fault of a node's clock, and the other a key's expiry on that
// node in the same instant.
func ExpiresByJump(fault, expiry *trace.Event) bool {
	isJump := fault.Kind == trace.Fault && fault.What == trace.WhatClock
	return isJump && expiry.Kind == trace.Expire && expiry.T == fault.T && string(expiry.Node) == fault.Who
}

// expiresEverywhere reports whether a client's key expires on all of its nodes at about the time of e.
func (s *story) expiresEverywhere(c *trace.ClientState, e *trace.Event) bool {
	const spread = 20 * trace.Millisecond
	count := 0 // the nodes on which the key has just expired, or is about to
	for i := s.index - 1; i >= 0 && e.T.Sub(s.events[i].T) <= spread; i-- {
		if s.events[i].Kind == trace.Expire && s.events[i].Key == e.Key {
			count++
		}
	}
	for j := range s.st.Nodes {
		n := &s.st.Nodes[j]
		if !n.Down && s.owner(n, e.Key) == c && n.Left(n.Key(e.Key), e.T) <= spread {
			count++
		}
	}
	return count > 1 && count == len(c.Nodes)
}

// anyActive reports whether a client may still do something.
func (s *story) anyActive() bool {
	unfinished := func(c trace.ClientState) bool { return c.Phase != trace.PhaseDone && c.Phase != trace.PhaseGaveUp }
	return s.live || trace.InEmptyCluster(s.st) || slices.ContainsFunc(s.st.Clients, unfinished)
}
