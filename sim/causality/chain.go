package causality

import (
	"cmp"
	"maps"
	"slices"

	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// MaxChain is the length limit of a chain, including the event that it explains.
const MaxChain = 10

// Chain returns the events that led to target, in order, followed by target itself. Some causes are
// not events, such as two clients using different keys; Chain returns such a cause as condition. It
// reads no event after target, so it cannot reveal how the run continues.
func Chain(events []*trace.Event, target *trace.Event) (steps []*trace.Event, condition Cause) {
	c := chain{events: events[:target.Seq+1], cited: map[*trace.Event]bool{}}
	c.explain(target)
	delete(c.cited, target)
	causes := slices.SortedFunc(maps.Keys(c.cited), func(a, b *trace.Event) int {
		return cmp.Or(keepPriority(b)-keepPriority(a), a.Seq-b.Seq)
	})
	causes = causes[:min(len(causes), MaxChain-1)]
	slices.SortFunc(causes, func(a, b *trace.Event) int { return a.Seq - b.Seq })
	return append(causes, target), c.condition
}

// keepPriority decides which events stay when a chain is longer than [MaxChain]. Events with the
// lowest priority, which are messages and reads, are dropped first.
func keepPriority(e *trace.Event) int {
	switch e.Kind {
	case trace.Send, trace.Deliver, trace.Read, trace.Drop:
		return 0
	case trace.Lost, trace.Timeout, trace.Violation:
		return 1
	}
	return 2
}

// chain collects the events that caused one event. To cite an event is to add it to the chain. To
// explain an event is to cite it together with its own causes.
type chain struct {
	events    []*trace.Event
	cited     map[*trace.Event]bool
	condition Cause
}

func (c *chain) cite(events ...*trace.Event) {
	for _, e := range events {
		if e != nil {
			c.cited[e] = true
		}
	}
}

// before returns the latest matching event before e, or nil.
func (c *chain) before(e *trace.Event, match func(*trace.Event) bool) *trace.Event {
	if e == nil {
		return nil
	}
	return filter.Last(c.events[:e.Seq], match)
}

// previous returns the client's latest event of one of the kinds before e, or nil.
func (c *chain) previous(e *trace.Event, who string, kinds ...trace.Kind) *trace.Event {
	return c.before(e, func(p *trace.Event) bool { return p.Who == who && slices.Contains(kinds, p.Kind) })
}

// explain adds e and its causes to the chain.
func (c *chain) explain(e *trace.Event) {
	if e == nil {
		return
	}
	c.cite(e)
	if c.events[0].HasTraffic() && c.explainTrafficEvent(e) {
		return
	}

	switch e.Kind {
	case trace.Violation:
		c.explainViolation(e)
	case trace.Read, trace.Write:
		c.explainAccess(e)
	case trace.Hold, trace.Enter, trace.Extend:
		c.explainAcquisition(e)
	case trace.Decide:
		if e.OK {
			c.explainAcquisition(e)
		} else {
			c.explainFailedAttempt(e)
		}
	case trace.Lost:
		c.citeLockLoss(e, e.Who)
	case trace.Leave, trace.Release:
		c.citeLockLoss(e, e.Who)
		if write := c.previous(e, e.Who, trace.Write, trace.Enter); write != nil && write.Kind == trace.Write {
			c.cite(write)
		}
	case trace.Expire:
		c.explainExpiry(e)
	case trace.Exec:
		c.explainCommand(e)
	case trace.Send:
		c.explainMessage(e)
	case trace.Deliver, trace.Replicate:
		c.explainMessage(e)
		c.citeMessageFaults(e, e.Msg)
	case trace.Drop, trace.Timeout:
		c.explainDropOrTimeout(e)
	case trace.SDown, trace.ODown, trace.Promote, trace.Demote:
		c.explainFailover(e)
	case trace.Heal, trace.ClockSet:
		c.cite(c.faultBehind(e))
	case trace.Phase, trace.Log, trace.Failure:
		c.explainNextAction(e, e.Who)
	}
}

// faultBehind returns the fault that a Heal event ends or a ClockSet event applies, or nil.
func (c *chain) faultBehind(e *trace.Event) *trace.Event {
	return c.before(e, func(p *trace.Event) bool {
		switch {
		case p.Kind != trace.Fault:
			return false
		case len(e.Links) > 0:
			return slices.Contains(p.Links, e.Links[0])
		case e.Kind == trace.ClockSet:
			return p.Who == e.Who && p.What == trace.WhatClock
		}
		return p.Who == e.Who && p.What != trace.WhatClock
	})
}

// explainNextAction explains a client's action by the last result that the client received.
func (c *chain) explainNextAction(e *trace.Event, who string) {
	last := c.previous(e, who, trace.Decide, trace.Hold, trace.Enter, trace.Release, trace.Lost, trace.Heal)
	if last == nil {
		c.cite(c.previous(e, who, trace.Exec))
	}
	c.explain(last)
}

func (c *chain) explainViolation(e *trace.Event) {
	switch e.Rule {
	case trace.RuleMutualExclusion, trace.RuleTwoBelievers:
		c.explainOverlap(e)
	case trace.RuleForeignRelease:
		c.citeLockLoss(e, e.Who)
		c.cite(c.entry(e, e.With), c.previous(e, e.Who, trace.Exec))
	case trace.RuleOrphanKey:
		c.citeKeyOwner(e, e.Node, e.Key)
	case trace.RuleDeadlock, trace.RuleDoubleVote:
		c.explain(c.previous(e, e.Who, trace.Decide))
	case trace.RuleCircularWait:
		c.citeKeyOwner(e, e.Node, e.Key)
		c.cite(c.previous(e, e.Who, trace.Exec), c.previous(e, e.With, trace.Exec))
	case trace.RuleOverCapacity:
		c.cite(c.previous(e, e.With, trace.Enter), c.previous(e, e.Who, trace.Enter))
	case trace.RuleReaderWrites:
		c.cite(c.previous(e, e.Who, trace.Enter))
	case trace.RuleFencingOrder:
		c.cite(c.entry(e, e.With), c.entry(e, e.Who))
		c.explain(c.before(e, func(p *trace.Event) bool { return p.Kind == trace.Promote || wipesNode(p) }))
	default: // the resource accepted a harmful write
		write := c.previous(e, e.Who, trace.Write)
		c.cite(write, c.previous(e, e.Who, trace.Read))
		c.explainConflict(write, c.before(write, func(p *trace.Event) bool {
			return p.Kind == trace.Write && p.Resource == e.Resource && !Refusal(p)
		}), e.With)
	}
}

// explainAccess explains a read or write. If the resource refused it because of an earlier access or token, the
// chain includes that one.
func (c *chain) explainAccess(e *trace.Event) {
	if !Refusal(e) || e.Why == trace.WhyNoFence {
		c.citeLockLoss(e, e.Who)
		if e.Kind == trace.Write {
			c.cite(c.previous(e, e.Who, trace.Read))
		}
		return
	}

	fenced := e.Why == trace.WhyStaleNumber || e.Why == trace.WhyAnothers
	issuesHigher := func(p *trace.Event) bool {
		return fenced && p.From == e.Resource && p.To != e.Who && p.IssuedFence() > e.Fence
	}
	earlier := c.before(e, func(p *trace.Event) bool {
		fencingRead := fenced && p.Kind == trace.Read && p.Fence >= e.Fence && p.Who != e.Who
		conflicts := p.Resource == e.Resource && !Refusal(p) && (p.Kind == trace.Write || fencingRead)
		return conflicts || issuesHigher(p)
	})

	other := ""
	if earlier != nil && issuesHigher(earlier) {
		other = earlier.To
	}
	c.explainConflict(e, earlier, other)
}

// explainConflict cites the reasons why a read or write reached the resource after a conflicting
// earlier one, which usually came from another client. If other is empty, that client is taken from
// earlier. Either event may be nil.
func (c *chain) explainConflict(access, earlier *trace.Event, other string) {
	if access == nil {
		return
	}
	if earlier != nil {
		other = cmp.Or(other, earlier.Who)
	}
	c.cite(earlier, c.entry(access, other), c.entry(access, access.Who))

	overlap := c.before(access, func(p *trace.Event) bool {
		sameClients := (p.Who == access.Who && p.With == other) || (p.Who == other && p.With == access.Who)
		return p.Rule == trace.RuleMutualExclusion && sameClients
	})
	if overlap != nil {
		c.explainOverlap(overlap)
		c.citeMessageFaults(access, access.Msg)
		return
	}

	c.citeCauses(access, *access)
	if earlier != nil {
		c.citeCauses(earlier, *earlier)
	}
}

// explainOverlap explains how two clients came to hold the lock at once.
func (c *chain) explainOverlap(e *trace.Event) {
	c.cite(c.entry(e, e.With), c.entry(e, e.Who))
	c.citeCauses(e, trace.Event{Rule: trace.RuleMutualExclusion, Who: e.Who, With: e.With})
}

// entry returns the client's latest acquisition or, if it uses no lock, its entry to the critical
// section.
func (c *chain) entry(e *trace.Event, who string) *trace.Event {
	return cmp.Or(c.previous(e, who, trace.Hold), c.previous(e, who, trace.Enter))
}

// citeLockLoss cites the event in which a client acquired its lock. If the client no longer has the
// lock after e, it also cites the events that took the lock away.
func (c *chain) citeLockLoss(e *trace.Event, who string) {
	c.cite(c.entry(e, who))
	c.citeCauses(e, trace.Event{Who: who, Msg: e.Msg, T: e.T})
}

// citeCauses reuses [Causes] for an event in the middle of a run. It pretends that the run ended
// right after e with the made-up event probe, such as an overlap of A and B, and cites the causes
// that are found for that ending.
func (c *chain) citeCauses(e *trace.Event, probe trace.Event) {
	past := append(slices.Clip(c.events[:e.Seq+1]), &probe)
	for _, cause := range Causes(past, &Why{Events: []*trace.Event{&probe}}) {
		c.cite(cause.Event, cause.Gone, cause.Away)
		switch cause.Kind {
		case DifferentLocks, NoLock:
			c.condition = cause
		case WorkOverran:
			if last := c.previous(cause.Gone, cause.Who, trace.Enter, trace.Leave); last != nil && last.Kind == trace.Enter {
				c.condition = cause
			}
		case Promoted:
			c.condition = cause
			c.citeLostReplication(cause.Event)
		case Unrenewed:
			c.citeMessageFaults(cause.Event, cause.Event.Msg)
		case ForeignDelete:
			if cause.Event.Seq < e.Seq && len(c.cited) < MaxChain {
				c.citeLockLoss(cause.Event, cause.With)
			}
		}
	}
}
