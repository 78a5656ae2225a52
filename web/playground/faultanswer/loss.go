package faultanswer

import (
	"slices"

	"lockstep/sim/analysis/availability"
	"lockstep/sim/analysis/diagnosis"
	"lockstep/sim/analysis/lockloss"
	"lockstep/sim/causality"
	"lockstep/sim/trace"
)

// A loss is the account of how a hold lost its lock.
type loss struct {
	hold    *lockloss.Hold
	clauses []clause       // in order of time; none if the trace shows no cause
	faults  []*trace.Event // the faults to blame, which may be known even without clauses
}

func (l loss) isExplained() bool { return len(l.clauses) > 0 }

// explainLoss accounts for a hold's loss with one main clause for the loss itself, and others for the faults
// that a verdict would name for the event shown, which is an overlap or the end of the hold.
func explainLoss(r *run, hold *lockloss.Hold, shown *trace.Event) loss {
	causes := causality.Causes(r.events, &causality.Why{Events: []*trace.Event{shown}})
	l := loss{hold: hold, faults: faultsIn(r.events, causes, shown.T)}

	concernsRival := func(c causality.Cause) bool { return c.Who == r.rivalOf(hold.Who) }
	q := inquiry{run: r, hold: hold, shown: shown, causes: slices.DeleteFunc(causes, concernsRival)}
	main, others, ok := q.mainClause()
	if !ok {
		return l
	}
	main.seq = hold.Lost.Seq

	if pause := q.pauseBeyondValidity(); pause != nil && main.kind == watchdogStopped {
		others = append(others, causality.Cause{Kind: causality.PausedInSection, Who: hold.Who, Event: pause})
		l.faults = append(l.faults, pause)
	}
	l.clauses = q.withOtherFaults(main, others)

	// If the lock needed a majority, the holder's remaining keys would have kept the rival out.
	if status := hold.At(shown); status.Held && status.Free && hold.How != lockloss.SmallQuorum {
		l.clauses = append(l.clauses, clause{kind: smallQuorum})
	}
	return l
}

// An inquiry holds what is known about one loss, while explainLoss turns it into clauses.
type inquiry struct {
	*run
	hold   *lockloss.Hold
	shown  *trace.Event      // the event at which the loss shows
	causes []causality.Cause // a verdict's causes for shown, without the rival's
}

// mainClause returns the clause for the loss itself, and the causes that may need clauses of their own.
func (q inquiry) mainClause() (main clause, others []causality.Cause, ok bool) {
	if evident, ok := q.evidentLoss(); ok {
		return evident, q.causes, true
	}
	cause, ok := q.causeOfLoss()
	if !ok {
		return clause{}, nil, false
	}

	main, ok = q.lossClause(cause)
	others = slices.Clone(q.causes)
	if main.kind.isExpiryInPause() { // the clause stands for its cause, even if the cause is a clock
		others = slices.DeleteFunc(others, func(c causality.Cause) bool { return c.Kind == cause.Kind })
	}
	return main, others, ok
}

// aboutHolder returns a clause whose subject is the client that lost its lock.
func (q inquiry) aboutHolder(k clauseKind, nodes ...trace.NodeID) clause {
	return clause{kind: k, who: q.hold.Who, nodes: nodes}
}

// evidentLoss returns the clause for a loss that the hold's own record explains, without the verdict's causes.
func (q inquiry) evidentLoss() (clause, bool) {
	hold := q.hold
	lost := hold.Lost
	if change, ok := removedFromOutside(q.run, hold, lost); ok {
		return clause{kind: removedByCommand, who: hold.Who, change: change}, true
	}

	switch {
	case hold.How == lockloss.SmallQuorum:
		return q.aboutHolder(smallQuorum), true
	case hold.How == lockloss.SplitBrain:
		old := names(q.run, hold.Granted[0])
		current := names(q.run, q.states.At(lost).Primary)
		wording := say("lost.old-primary", "who", hold.Who, "old", old, "new", current)
		return clause{kind: splitBrain, wording: wording}, true
	case lost.What == trace.WhatRestart: // a verdict names the crash, which by itself loses nothing
		return q.aboutHolder(restartedEmpty, q.restarted(hold.At(lost).Vacant, hold.Start, lost)...), true
	case hold.Sent != nil && hold.Sent.Seq < lost.Seq:
		return q.aboutHolder(writeInFlight), true
	case lost.Kind == trace.Exec && lost.Who == trace.Operator: // after a failover, a verdict names the replica's copy
		return q.aboutHolder(removedByCommand), true
	}
	return clause{}, false
}

// causeOfLoss returns the cause that fits the moment of the loss best: the one that names the very event,
// or else an event of its kind, or else the first.
func (q inquiry) causeOfLoss() (causality.Cause, bool) {
	causes := slices.DeleteFunc(slices.Clone(q.causes), isBackground)
	if len(causes) == 0 {
		return causality.Cause{}, false
	}

	lost := q.hold.Lost
	if exact := slices.IndexFunc(causes, func(c causality.Cause) bool { return c.Gone == lost }); exact >= 0 {
		return causes[exact], true
	}
	alike := slices.IndexFunc(causes, func(c causality.Cause) bool { return c.Gone != nil && c.Gone.Kind == lost.Kind })
	return causes[max(alike, 0)], true
}

// isBackground reports whether a cause only accompanies a loss, as a partition does.
func isBackground(c causality.Cause) bool {
	switch c.Kind {
	case availability.TooFewNodes, availability.TooFewReplicas, causality.LossIgnored:
		return true
	}
	_, isCircumstance := circumstances[c.Kind]
	return isCircumstance || slices.Contains(diagnosis.Renewals, diagnosis.Renewal(c.Kind))
}

// lossClause returns the clause for the cause of the loss, if the rule has one.
func (q inquiry) lossClause(cause causality.Cause) (clause, bool) {
	keyLoss, isKeyLoss := keyLosses[cause.Kind]
	switch {
	case cause.Kind == causality.Paused && q.watchdogDid(diagnosis.WatchdogPaused):
		return q.aboutHolder(expiredWithWatchdogPaused), true
	case q.isExpiryInPause(cause):
		return q.aboutHolder(expiredInPause), true
	case cause.Kind == causality.Stalled, cause.Kind == causality.WorkOverran, cause.Kind == causality.Unrenewed:
		return q.expiryInWork(cause), true
	case isKeyLoss:
		return q.aboutHolder(keyLoss, cause.Nodes...), true
	case cause.Event != nil && cause.Event == q.states.At(q.shown).Election:
		return q.lostCopy(cause), true
	}
	return clause{}, false
}

// lostCopy returns the clause for a key that a new primary lacks. If the old primary has crashed or was cut off,
// that is what stopped the copy, and the takeover only came later.
func (q inquiry) lostCopy(cause causality.Cause) clause {
	c := q.aboutHolder(keyNotCopied, cause.Nodes...)
	election := cause.Event
	old := q.states.At(election).Former

	crashes := func(e *trace.Event) bool { return trace.IsCrash(e) && e.Who == string(old) }
	switch {
	case q.occurs(q.hold.Start, election, crashes), q.stateBefore(election).IsDown(old):
		c.kind = crashedBeforeCopy
	case cause.Away != nil && cause.Away.What == trace.WhatPartition:
		c.kind = isolatedBeforeCopy
	default:
		return c
	}

	c.nodes = []trace.NodeID{old}
	c.wording = say("lost."+string(c.kind), "who", c.who, "old", names(q.run, old), "new", names(q.run, cause.Nodes...))
	return c
}

// isExpiryInPause reports whether a cause comes down to a key that expired while its holder was paused.
func (q inquiry) isExpiryInPause(cause causality.Cause) bool {
	who := q.hold.Who
	switch cause.Kind {
	case causality.ElapsedIgnored, causality.NoValidity, causality.ExpiredBeforeEntry:
		return q.states.At(cause.Gone).Fault(trace.WhatPause, who) != nil
	case causality.NodeClock, causality.NodeRate: // in a pause of a whole TTL, the key would have expired by any clock
		pause := q.states.At(q.hold.Lost).Fault(trace.WhatPause, who)
		return pause != nil && pause.Lasts >= causality.Client(q.start, who).TTL
	}
	return cause.Kind == causality.Paused
}

// expiryInWork returns the clause for a key that expired while its holder was working. It says what became of
// the renewals, if there were to be any.
func (q inquiry) expiryInWork(cause causality.Cause) clause {
	missedRenewal := cause.Kind == causality.Unrenewed || q.watchdogDid(diagnosis.RenewalMissed)
	switch {
	case q.watchdogDid(diagnosis.RenewalNotCopied):
		return q.aboutHolder(renewalNotCopied)
	case q.watchdogDid(diagnosis.WatchdogStopped), q.watchdogDid(diagnosis.WatchdogCutOff):
		return q.aboutHolder(watchdogStopped)
	case !missedRenewal:
		return q.aboutHolder(outlastedTTL)
	case !q.isRedlock(): // name the primary that was out of reach, even if the key expired on its successor
		return q.aboutHolder(unrenewedOnVoter, q.voters(q.states.At(q.hold.Start))...)
	case q.lock.Need == q.lock.Majority():
		return q.aboutHolder(unrenewedByMajority)
	}
	return q.aboutHolder(unrenewedByQuorum)
}

func (q inquiry) watchdogDid(what diagnosis.Renewal) bool {
	return slices.ContainsFunc(q.causes, func(c causality.Cause) bool { return c.Kind == string(what) })
}

// pauseBeyondValidity returns the pause after which the holder found that its validity had ended, or nil. Its
// watchdog then stops, although the key may have a moment left.
func (q inquiry) pauseBeyondValidity() *trace.Event {
	hold := q.hold
	if hold.Dropped == nil || hold.Dropped.Why != trace.WhyValidityEnded {
		return nil
	}
	timeout := causality.Client(q.start, hold.Who).NodeTimeout // the holder may find out only with the replies to a renewal
	return q.first(hold.Start, hold.Dropped, func(e *trace.Event) bool {
		paused := causality.IsFault(e) && e.What == trace.WhatPause && e.Who == hold.Who
		return paused && hold.Dropped.T <= e.T.Add(e.Lasts+timeout)
	})
}
