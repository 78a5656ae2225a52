package because

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/lockloss"
	"lockstep/internal/analysis/plannedfailover"
	"lockstep/sim/trace"
)

// explainOrigin finds the causes of the first deciding event. Damage may only reveal an earlier failure:
// a stock is oversold long after an update was lost, and an update may be lost because the other client
// wrote without its lock. So it goes back through these, until one has a cause.
func (s *search) explainOrigin(e *trace.Event) {
	origins := []*trace.Event{e}
	if IsDamage(e) {
		if earliest := first(s.all, IsDamage); earliest.T < e.T {
			e, origins = earliest, []*trace.Event{earliest, e}
		}
		isStale := func(v *trace.Event) bool { return v.Rule == trace.RuleStaleWrite && v.Who == e.With && v.Seq < e.Seq }
		if stale := last(s.all, isStale); stale != nil {
			origins = slices.Insert(origins, 1, stale)
		}
	}
	for _, origin := range origins {
		s.past = s.all
		if s.explainViolation(origin); len(s.found) > 0 {
			return
		}
	}
}

// explainViolation finds the causes of an overlap, a foreign release, or a harmful or rejected
// write.
func (s *search) explainViolation(first *trace.Event) {
	s.past = s.past[:slices.Index(s.past, first)]
	if s.explainDuplicateRun(first) || s.findEarlyRelease(first) {
		return
	}
	if first.Kind == trace.Violation && first.With == first.Who {
		return // two tasks of one process: no lock was lost
	}
	parties := []string{first.With, first.Who}
	if first.Rule != trace.RuleMutualExclusion {
		if s.findLateCommit(first) {
			return
		}
		// A client that deletes another's key or writes late has lost its own lock.
		parties = parties[1:]
		s.findFaultsOnWrite(first)
	}
	for _, who := range parties {
		c := s.client(who)
		if c == nil {
			continue
		}
		for _, key := range s.start.LockSetOf(c).Keys {
			if len(s.found) == 0 {
				s.explainLockLoss(c, key)
			}
		}
	}
	if len(s.found) == 0 && len(parties) > 1 {
		s.findSplitBrain(parties)
	}
	if len(s.found) == 0 && len(parties) > 1 {
		s.explainLostShare(first.With, first.Who)
	}
	if len(s.found) == 0 && len(parties) > 1 {
		s.explainMissingExclusion(s.client(first.With), s.client(first.Who))
	}
}

// findFaultsOnWrite looks for a fault that affected a write on its way to the resource.
func (s *search) findFaultsOnWrite(e *trace.Event) {
	msg := e.Msg
	if e.Kind == trace.Violation {
		if w := s.last(func(w *trace.Event) bool { return w.Kind == trace.Write && w.Who == e.Who }); w != nil {
			msg = w.Msg
		}
	}
	name, ok := trace.ParseMsg(msg)
	if !ok {
		return
	}
	name.Copy = 0
	original := name.String()
	faultOnWrite := func(what string) *trace.Event {
		return s.last(func(f *trace.Event) bool {
			return f.Kind == trace.Fault && f.What == what && f.Why == "" && f.Msg == original
		})
	}
	// A delay or crash matters only if another client acquired the lock, entered the critical
	// section or used the resource while the write was held up.
	rivalActs := func(from, to trace.Time) bool {
		return s.last(func(r *trace.Event) bool {
			acts := r.Kind == trace.Hold || r.Kind == trace.Enter || r.Kind == trace.Read || r.Kind == trace.Write
			return acts && r.Who != e.Who && from <= r.T && r.T <= to
		}) != nil
	}
	sent, delay := SendOf(s.past, original), faultOnWrite(trace.WhatDelay)
	if f := faultOnWrite(trace.WhatDuplicate); f != nil && e.Rule != trace.RuleForeignRelease && s.arrivals(original, e) > 1 {
		s.add(Cause{Kind: WriteDuplicated, Who: e.Who, Event: f})
	} else if delay != nil && rivalActs(delay.Arrive.Add(-delay.Lasts), delay.Arrive) {
		s.add(Cause{Kind: WriteDelayed, Who: e.Who, Event: delay})
	} else if sent != nil {
		if f := s.fault(trace.WhatCrash, e.Who, sent.T, e.T); f != nil && rivalActs(f.T, e.T) {
			s.add(Cause{Kind: WriterCrashed, Who: e.Who, Event: f})
		}
	}
}

// arrivals counts the copies of a write that had reached the resource by e.
func (s *search) arrivals(msg string, e *trace.Event) int {
	return len(filter(s.all[:slices.Index(s.all, e)+1], func(w *trace.Event) bool {
		return w.Kind == trace.Write && (w.Msg == msg || strings.HasPrefix(w.Msg, msg+"+"))
	}))
}

// explainLockLoss finds how a client lost its lock. It adds nothing if the client still has it.
func (s *search) explainLockLoss(c *trace.ClientInfo, key string) {
	hold := s.last(func(e *trace.Event) bool {
		return e.Kind == trace.Hold && e.Who == string(c.ID) && (e.Key == key || c.Lock != trace.LockProgram)
	})
	if hold == nil || key == "" || c.SharesKey() {
		return
	}
	if trace.IsSessionLock(c.Lock) {
		s.explainLostSession(c, hold)
		return
	}
	copies := append(s.keyCopies(c, key, hold.Token), s.expiredOnArrival(hold)...)
	claim, now := s.claim(c, nil), s.past[len(s.past)-1]
	for _, k := range copies {
		claim.Copies = append(claim.Copies, lockloss.Copy{Node: k.node, Start: k.created, End: k.removal})
	}
	if claim.At(now).Held {
		return
	}
	p := s.last(func(e *trace.Event) bool { return s.promotes(e, c) && e.T > hold.T })
	lostOnNewPrimary := func(k keyCopy) bool {
		return k.node == p.Node && k.removal != nil && k.removal.Seq > p.Seq && lockloss.TimeOf(s.past, k.removal) >= p.T
	}
	if p != nil && slices.ContainsFunc(copies, lostOnNewPrimary) {
		s.addPromotion(PrimaryChanged, c, p)
	}
	for i, k := range s.usedByRival(rankRemovals(copies, claim.Nodes, claim.Loss(hold, now).Quorum)) {
		if i == 0 || !s.wouldHaveExpired(c, k, copies) {
			s.explainKeyRemoval(c, hold, k)
		}
	}
	if len(s.found) == 0 && p != nil {
		s.findLossBeforeFailover(c, hold, copies, p)
	}
	if len(s.found) == 0 {
		s.findGrantAfterPlannedFailover(hold)
	}
	if len(s.found) == 0 {
		s.findReelection(hold)
	}
	if len(s.found) == 0 && p != nil {
		s.addPromotion(Promoted, c, p)
	}
	lossNoticed := s.last(func(e *trace.Event) bool {
		return e.Kind == trace.Lost && e.Who == string(c.ID) && e.Key == hold.Key && e.T > hold.T
	})
	if lossNoticed != nil && s.inSection(string(c.ID), lossNoticed.T) {
		s.add(Cause{Kind: LossIgnored, Who: string(c.ID), Event: lossNoticed})
	}
}

// usedByRival returns the removed copies of a key whose nodes went on to grant it to another client, or
// all of them if there are none. A node that stays down or out of reach gives nobody its vote.
func (s *search) usedByRival(removed []*keyCopy) []*keyCopy {
	used := filter(removed, func(k *keyCopy) bool {
		return slices.ContainsFunc(s.history().Leases, func(l *history.Lease) bool {
			return l.Node == k.node && l.Key == k.key && l.Owner != k.set.Who && l.Start.Seq >= k.removal.Seq
		})
	})
	if len(used) == 0 {
		return removed
	}
	return used
}

// wouldHaveExpired reports whether a copy of a key was removed early, but its TTL would have ended before
// the lock was taken, even with the renewals that the other copies got.
func (s *search) wouldHaveExpired(c *trace.ClientInfo, k *keyCopy, copies []keyCopy) bool {
	renewed := k.set.T
	for _, other := range copies {
		if other.set.Purpose == trace.ToExtend {
			renewed = max(renewed, other.set.T)
		}
	}
	early := k.removal.T.Add(k.ttl()/100) < k.set.T.Add(k.ttl())
	return k.ttl() > 0 && early && renewed.Add(k.ttl()) <= s.expiryPeriodOf(c, k.set, k.removal).taken
}

// rankRemovals returns the copies of a key that were removed from the given nodes, the most
// relevant first. The removal at which the quorum was lost comes first, then the earlier
// ones from latest to earliest, then the later ones. If five copies were removed in the order 1 to
// 5 and the quorum is three, the result is 3, 2, 1, 4, 5.
func rankRemovals(copies []keyCopy, nodes []trace.NodeID, lost *trace.Event) []*keyCopy {
	var removed []*keyCopy
	for i := range copies {
		if k := &copies[i]; k.removal != nil && slices.Contains(nodes, k.node) {
			removed = append(removed, k)
		}
	}
	slices.SortStableFunc(removed, func(a, b *keyCopy) int { return cmp.Compare(a.removal.Seq, b.removal.Seq) })
	slices.Reverse(removed[:len(filter(removed, func(k *keyCopy) bool { return k.removal.Seq <= lost.Seq }))])
	return removed
}

// claim returns a client's claim to its lock, which rests on the given leases.
func (s *search) claim(c *trace.ClientInfo, leases []*history.Lease) *lockloss.Claim {
	nodes, need := s.lockNodes(c)
	return &lockloss.Claim{States: s.timeline(), Nodes: nodes, Need: need, Copies: lockloss.CopiesOf(leases...)}
}

// lockNodes returns the distinct nodes that currently store a client's lock, and how many must
// hold its key. The members of a consensus service count as one node.
func (s *search) lockNodes(c *trace.ClientInfo) (nodes []trace.NodeID, need int) {
	for _, id := range c.Nodes {
		if !slices.Contains(nodes, id) {
			nodes = append(nodes, id)
		}
	}
	if c.UsesQuorum() {
		return nodes, len(nodes)/2 + 1
	}
	if trace.IsSessionLock(c.Lock) {
		return nodes, 1
	}
	if p := s.last(func(e *trace.Event) bool { return s.promotes(e, c) }); p != nil {
		return []trace.NodeID{cmp.Or(s.servers().Primary, p.Node)}, 1
	}
	for i := range s.start.Nodes {
		switch n := &s.start.Nodes[i]; n.Role {
		case trace.RolePrimary:
			if s.inShardOfKey(n.ID, c) {
				return []trace.NodeID{n.ID}, 1
			}
		case trace.RoleConsensus:
			if c.Lock == trace.LockConsensus {
				return []trace.NodeID{n.ID}, 1
			}
		}
	}
	return nodes[:min(len(nodes), 1)], 1
}

// heldLock returns a client's latest Hold event that has not ended, and its leases on that key. It
// returns nil, nil unless enough nodes still have the client's key.
func (s *search) heldLock(who string) (hold *trace.Event, leases []*history.Lease) {
	holds := s.history().Holding(who)
	if len(holds) == 0 {
		return nil, nil
	}
	hold = holds[len(holds)-1].Start
	nodes, _ := s.lockNodes(s.client(who))
	leases = filter(s.history().Leases, func(l *history.Lease) bool {
		return l.End == nil && l.Owner == who && l.Key == hold.Key && slices.Contains(nodes, l.Node)
	})
	if !s.claim(s.client(who), leases).At(s.past[len(s.past)-1]).Held {
		return nil, nil
	}
	return hold, leases
}

// explainKeyRemoval adds the cause of the removal of one copy of a key.
func (s *search) explainKeyRemoval(c *trace.ClientInfo, hold *trace.Event, k *keyCopy) {
	who := string(c.ID)
	addCause := func(kind string, e *trace.Event) {
		cause := Cause{Kind: kind, Who: who, Nodes: []trace.NodeID{k.node}, Event: e, Gone: k.removal}
		if kind == NodeClock { // it may be the clock of the primary that set the key
			cause.Nodes[0] = trace.NodeID(e.Who)
		}
		// A lock expires once, although its copies may expire at different times and for different reasons.
		if expiry := slices.IndexFunc(s.found, Cause.isExpiry); expiry < 0 || !cause.isExpiry() || s.found[expiry].sameExceptNodes(&cause) {
			s.add(cause)
		}
	}
	switch g := k.removal; g.Kind {
	case trace.Fault:
		switch g.What {
		case trace.WhatFlush, trace.WhatEvict:
			addCause(g.What, g)
		default:
			addCause(DataLost, g)
		}
	case trace.Demote, trace.Replicate:
		addCause(Resynced, g)
	case trace.Exec:
		switch {
		case g == k.set:
			s.explainKeyExpiry(c, hold, k, addCause)
		case g.Who == trace.Operator:
			addCause(ConsoleDelete, g)
		case g.Who != who && len(g.Cmd) > 0 && g.Cmd[0] == "GETSET":
			s.explainTakeover(who, g)
		case g.Who == who:
			addCause(OwnDelete, g)
		case s.isProgram(g.Who) && leavesKey(g, c.Key):
			s.findOverwrite(who, g)
		default:
			s.add(Cause{Kind: ForeignDelete, Who: who, With: g.Who, Nodes: []trace.NodeID{k.node}, Event: g, Gone: g})
		}
	case trace.Expire:
		s.explainKeyExpiry(c, hold, k, addCause)
	}
}

// explainTakeover explains how a holder lost a lock that stores its expiry time, when another client
// replaced it with GETSET. A clock fault is also a cause if it made the lock look expired too
// early: that is, if the other client's clock is ahead or the holder's is behind.
func (s *search) explainTakeover(holder string, getset *trace.Event) {
	for _, who := range []string{getset.Who, holder} {
		if f := s.fault(trace.WhatClock, who, 0, getset.T); f != nil && f.Offset != 0 && (f.Offset < 0) == (who == holder) {
			s.add(Cause{Kind: Skew, Who: who, Event: f})
			break
		}
	}
	s.add(Cause{Kind: Takeover, Who: holder, With: getset.Who, Event: getset, Gone: getset})
}

// inSection reports whether a client was in the critical section at t.
func (s *search) inSection(who string, t trace.Time) bool {
	return slices.ContainsFunc(sectionVisits(s.history()), func(stay Stay) bool {
		return stay.Who == who && stay.From <= t && (stay.To == 0 || stay.To > t)
	})
}

// addPromotion adds the failover p as a cause, with the fault that disabled the old primary.
func (s *search) addPromotion(kind string, c *trace.ClientInfo, p *trace.Event) {
	s.add(Cause{Kind: kind, Who: string(c.ID), Nodes: []trace.NodeID{p.Node}, Event: p, Away: s.faultBehindPromotion(p)})
}

// faultBehindPromotion returns the request for the failover p, the fault that disabled its old primary, or nil.
func (s *search) faultBehindPromotion(p *trace.Event) *trace.Event {
	if request := plannedfailover.Behind(s.all, p); request != nil {
		return request
	}
	detected := p.T
	if e := s.last(func(e *trace.Event) bool { return e.Kind == trace.ODown && string(e.Node) == p.From && e.T <= p.T }); e != nil {
		detected = e.T
	}
	// The fault must have been in effect when the servers gave up on the primary. A reply from a
	// restarted primary takes a moment to reach them.
	current := func(f *trace.Event) bool {
		return isInjected(f) && f.T <= detected && !s.healed(f, detected.Add(-trace.Second))
	}
	monitors := s.servers().Sentinels
	return cmp.Or(
		s.last(func(f *trace.Event) bool { return isHalt(f) && f.Who == p.From && current(f) }),
		s.last(func(f *trace.Event) bool {
			return f.What == trace.WhatPartition && current(f) && slices.ContainsFunc(s.start.Nodes, func(n trace.NodeInfo) bool {
				// Sentinels do not notice a cut that only stops replication.
				return (monitors == nil || n.Role == trace.RoleSentinel) && joins(f.Links, p.From, string(n.ID))
			})
		}),
	)
}

// touches reports whether one of the links begins or ends at the given machine.
func touches(links []string, who string) bool {
	return slices.ContainsFunc(links, func(link string) bool {
		from, to, _ := trace.ParseLink(link)
		return from == who || to == who
	})
}

// explainMissingExclusion finds why the locks of two clients did not exclude each other, although neither
// was lost.
func (s *search) explainMissingExclusion(a, b *trace.ClientInfo) {
	for _, c := range [...]*trace.ClientInfo{a, b} {
		if c == nil {
			continue
		}
		decision := s.last(func(e *trace.Event) bool { return e.Kind == trace.Decide && e.Who == string(c.ID) && e.Activity == "" })
		nodes, need := s.lockNodes(c)
		switch {
		case c.Lock == trace.LockFencing:
			s.add(Cause{Kind: NoLock, Who: string(c.ID)})
			return
		case decision == nil || c.Lock != trace.LockRedlock:
		case countDistinct(decision.Acks) < need && len(decision.Acks) >= need:
			s.add(Cause{Kind: DoubleVote, Who: string(c.ID), Nodes: duplicates(decision.Acks), Event: decision})
			return
		case countDistinct(decision.Acks) < need:
			s.add(Cause{Kind: QuorumTooSmall, Who: string(c.ID), Nodes: nodes, Event: decision})
			return
		}
	}
	switch {
	case a == nil || b == nil:
	case s.differentLocks(a, b):
		s.add(Cause{Kind: DifferentLocks, Who: string(b.ID), With: string(a.ID)})
	default:
		s.findSameValue(a, b)
	}
}

// differentLocks reports whether two clients use different keys or nodes. A program's key and
// nodes are inferred from its commands and can be incomplete, so they count only while it holds
// a lock.
func (s *search) differentLocks(a, b *trace.ClientInfo) bool {
	if a.Lock != trace.LockProgram && b.Lock != trace.LockProgram {
		return a.Key != b.Key || !slices.Equal(a.Nodes, b.Nodes) || a.UsesQuorum() != b.UsesQuorum()
	}
	keysA, keysB := s.lockKeys(a), s.lockKeys(b)
	if len(keysA) == 0 || len(keysB) == 0 {
		return false
	}
	if !slices.ContainsFunc(keysA, func(key string) bool { return slices.Contains(keysB, key) }) {
		return a.Key != b.Key
	}
	nodesA, _ := s.lockNodes(a)
	nodesB, _ := s.lockNodes(b)
	return !slices.Equal(s.sortNodes(nodesA), s.sortNodes(nodesB))
}

// lockKeys returns the keys of a built-in lock, or the keys that a program holds or that
// admitted it to the critical section.
func (s *search) lockKeys(c *trace.ClientInfo) (keys []string) {
	if c.Lock != trace.LockProgram {
		return s.start.LockSetOf(c).Keys
	}
	for _, hold := range s.history().Holds {
		// The write of a client that has crashed may still arrive.
		if hold.Start.Who == string(c.ID) && (hold.End == nil || isCrash(hold.End)) {
			keys = append(keys, hold.Start.Key)
		}
	}
	if enter := s.lastEnter(string(c.ID)); enter != nil && enter.Key != "" {
		keys = append(keys, enter.Key)
	}
	return keys
}

func countDistinct(nodes []trace.NodeID) int { return len(nodes) - len(duplicates(nodes)) }

// duplicates returns every occurrence of a node after its first.
func duplicates(nodes []trace.NodeID) (extra []trace.NodeID) {
	for i, id := range nodes {
		if slices.Contains(nodes[:i], id) {
			extra = append(extra, id)
		}
	}
	return extra
}
