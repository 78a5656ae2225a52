package causality

import (
	"cmp"
	"slices"

	"lockstep/sim/analysis/diagnosis"
	"lockstep/sim/analysis/history"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// Violation explains a Violation event. If A and B are in the critical section at once, for example, the
// mistake may be a TTL that was shorter than A's work, and the blamed command is then A's SET.
func (r *Review) Violation(v *trace.Event) Symptom {
	s := Symptom{Kind: SymptomViolation, Who: v.Who, Subject: v, Event: v}
	switch v.Rule {
	case trace.RuleMutualExclusion:
		s.Mistake = r.whyOverlap(v)
	case trace.RuleForeignRelease:
		s.Mistake = r.whyForeignRelease(v)
	case trace.RuleLostUpdate, trace.RuleDoubleCharge, trace.RuleOversold, trace.RuleDoubleSale, trace.RuleStaleWrite:
		if write := r.lastUpTo(v, ofKind(trace.Write, v.Who)); write != nil {
			s.Mistake = r.whyHarmful(write)
		}
	case trace.RuleFencingOrder:
		s.Mistake = r.tokenOrder(v.With, v.Who)
	}
	return s
}

// UnwantedWrite explains a write that the resource should not have accepted.
func (r *Review) UnwantedWrite(write *trace.Event) Symptom {
	m := cmp.Or(r.whyHarmful(write), r.outlastedPause(write))
	return Symptom{Kind: SymptomWrote, Who: write.Who, Subject: write, Event: write, Mistake: m}
}

// outlastedPause explains a write by a client whose key survived its pause, because of its TTL.
func (r *Review) outlastedPause(write *trace.Event) Mistake {
	who := write.Who
	pause := r.lastUpTo(write, func(e *trace.Event) bool { return isInjected(e) && e.What == trace.WhatPause && e.Who == who })
	if pause == nil {
		return Mistake{}
	}
	lease := r.lastLease(func(l *history.Lease) bool { return l.Owner == who && l.Covers(pause) && l.Covers(write) })
	if lease == nil {
		return Mistake{}
	}

	set := diagnosis.TTLSetter(lease, pause)
	m := Mistake{Kind: mistakeOutlasted, Blamed: set.Event, Who: who, Command: set.Event, TTL: set.PTTL}
	if set.After.Persistent() {
		m.Kind = mistakeOutlastedNoTTL
	}
	return m
}

// whyOverlap explains two clients in the critical section: one did not own the lock, or their keys differed.
func (r *Review) whyOverlap(v *trace.Event) Mistake {
	if m := cmp.Or(r.whyUnlocked(v.With, v), r.whyUnlocked(v.Who, v)); m.Kind != "" {
		return m
	}

	own, theirs := r.lock.DifferentKeys(v.Who, v.With, v)
	if own == nil {
		return Mistake{}
	}
	return Mistake{
		Kind:     MistakeDifferentKeys,
		Blamed:   own.Start.Event,
		Who:      v.Who,
		With:     v.With,
		Key:      own.Key,
		OtherKey: theirs.Key,
	}
}

// whyHarmful explains how a write that should not have been accepted came about. The mistake may be that
// of another client, whose write preceded this one.
func (r *Review) whyHarmful(write *trace.Event) Mistake {
	writes := []*trace.Event{write}
	other := r.lastUpTo(write, func(e *trace.Event) bool { return e.Kind == trace.Write && e.OK && e.Who != write.Who })
	if other != nil {
		if m := cmp.Or(r.tokenOrder(write.Who, other.Who), r.tokenOrder(other.Who, write.Who)); m.Kind != "" {
			return m
		}
		writes = append(writes, other)
	}

	for _, w := range writes {
		lost := r.lock.LostLease(w.Who, w)
		if lost != nil && lost.End.Kind == trace.Expire && r.enteredWith(lost, w) {
			return Mistake{Kind: MistakeStaleWrite, Blamed: w, Who: w.Who, At: lost.End.T}
		}
		if m := r.whyUnlocked(w.Who, w); m.Kind != "" {
			return m
		}
	}

	if v := r.lastUpTo(write, func(e *trace.Event) bool { return e.Rule == trace.RuleMutualExclusion }); v != nil {
		return r.whyOverlap(v)
	}
	return Mistake{}
}

// enteredWith reports whether e's client began its last work under a lease.
func (r *Review) enteredWith(l *history.Lease, e *trace.Event) bool {
	section := r.sectionAt(e.Who, e)
	return section != nil && l.Covers(section.Enter)
}

// whyUnlocked explains why a client that is working at event e does not own the lock. It returns
// the zero Mistake if the client does own it.
func (r *Review) whyUnlocked(who string, e *trace.Event) Mistake {
	section := r.sectionAt(who, e)
	if section == nil {
		return Mistake{}
	}
	entry := section.Enter
	standing := r.lock.StandingAt(section, e)
	command := execEventOf(standing.Command)

	switch standing.Reason {
	// The client never acquired the lock.
	case diagnosis.NoRequest:
		return Mistake{Kind: MistakeNoLock, Blamed: entry, Who: who}
	case diagnosis.Unawaited:
		sent := standing.Command.Sent
		return Mistake{Kind: MistakeUnawaited, Blamed: sent, Who: who, Command: sent}
	case diagnosis.NotGranted:
		return Mistake{Kind: MistakeNotGranted, Blamed: command, Who: who, Command: command}
	case diagnosis.Minority:
		return Mistake{Kind: MistakeMinority, Blamed: command, Who: who, Votes: standing.Held, Nodes: r.lock.Nodes()}

	// The client acquired the lock and then lost it.
	case diagnosis.Expired:
		return r.whyExpired(standing.Lost, entry)
	case diagnosis.KeyLost:
		return Mistake{Kind: MistakeKeyLost, Blamed: entry, Who: who, At: standing.Lost.End.T, Node: standing.Lost.Node}
	case diagnosis.Released:
		blamed := cmp.Or(r.releasedEarly(entry, command), command)
		return Mistake{Kind: MistakeReleasedEarly, Blamed: blamed, Who: who, Command: command}
	case diagnosis.Deleted:
		return Mistake{Kind: MistakeDeleted, Blamed: command, Who: command.Who, With: who, Command: command}
	case diagnosis.Overwritten:
		m := Mistake{Kind: MistakeOverwritten, Blamed: command, Who: command.Who, With: who, Command: command}
		if check := execEventOf(standing.Check); check != nil {
			m.Kind = MistakeOverwriteRace
			m.Check = check
		}
		return m
	}
	return Mistake{}
}

// whyExpired explains why a lease expired. entry is the start of the work that relied on it.
func (r *Review) whyExpired(lease *history.Lease, entry *trace.Event) Mistake {
	who := entry.Who
	expiry := lease.End.Event
	set := diagnosis.TTLSetter(lease, expiry)

	if kind, fault := r.earlyExpiry(lease); fault != nil {
		return Mistake{Kind: kind, Blamed: set.Event, Who: who, At: expiry.T, Node: lease.Node, Fault: fault}
	}
	if expiry.Seq < entry.Seq {
		return Mistake{Kind: MistakeExpiredBefore, Blamed: entry, Who: who, At: expiry.T, Then: entry.T}
	}
	if renewal := execEventOf(r.lock.FailedRenewal(lease, entry)); renewal != nil {
		return Mistake{Kind: MistakeRenewalFailed, Blamed: renewal, Who: who, At: expiry.T, Command: renewal}
	}

	m := Mistake{Kind: MistakeExpired, Blamed: set.Event, Who: who, At: expiry.T, Command: set.Event, TTL: set.PTTL}
	if late := r.lateRenewal(lease, set); late != nil {
		m.Kind = mistakeRenewedLate
		m.Blamed = late
	}
	return m
}

// lateRenewal returns the Send event of the owner's next renewal after set, if it came after the
// lease had expired, during the same work, and no fault can have delayed it. Otherwise it returns nil.
func (r *Review) lateRenewal(lease *history.Lease, set *history.Effect) *trace.Event {
	if set.PTTL < lease.Start.PTTL {
		return nil // a renewal shortened the TTL, so that is the mistake
	}

	next := filter.First(r.events[set.Seq:], func(e *trace.Event) bool {
		renews := r.sendsCommand(e, lease.Owner) && e.Purpose == trace.ToExtend
		return renews || (e.Kind == trace.Leave && e.Who == lease.Owner)
	})
	if next == nil || next.Kind != trace.Send {
		return nil
	}

	interval := next.T.Sub(r.Source(set.Event).T)
	if interval < set.PTTL || r.lastUpTo(next, isInjected) != nil {
		return nil
	}
	return next
}

// earlyExpiry returns the fault of a node's clock that made a lease expire before its TTL had
// passed in true time, and its kind of Mistake. The fault is nil if the lease lasted that long.
func (r *Review) earlyExpiry(l *history.Lease) (kind string, fault *trace.Event) {
	set := l.TTLAt(l.End.Event)
	if l.End.T.Sub(set.T) >= set.PTTL {
		return "", nil
	}
	for _, e := range slices.Backward(r.events[:l.End.Seq]) {
		if !isInjected(e) || e.What != trace.WhatClock || e.Who != string(l.Node) {
			continue
		}
		switch afterSet := e.Seq > set.Seq; {
		case afterSet && e.Offset > 0:
			return MistakeNodeClock, e
		case e.Rate > trace.Million:
			return MistakeNodeRate, e
		case !afterSet && e.Rate != 0: // this rate change replaced any earlier one
			return "", nil
		}
	}
	return "", nil
}

// releasedEarly returns the Enter event if the release was sent at the same instant, as happens
// when the program does not await its work. Otherwise it returns nil.
func (r *Review) releasedEarly(entry, release *trace.Event) *trace.Event {
	if r.Source(release).T == entry.T {
		return entry
	}
	return nil
}

// whyForeignRelease explains why a client deleted another's key. Typically its own key had expired, and it
// released the lock without checking the token, or checked it in a separate command.
func (r *Review) whyForeignRelease(v *trace.Event) Mistake {
	victim := r.lastLease(func(l *history.Lease) bool { return l.End != nil && l.End.Command != nil && l.End.Msg == v.Msg })
	if victim == nil {
		return Mistake{}
	}
	release := victim.End.Event
	m := Mistake{Kind: MistakeReleaseNotHeld, Blamed: release, Who: v.Who, With: victim.Owner, Command: release}

	intrusion := r.lock.IntrusionOf(victim.End)
	own := intrusion.Own
	expired := own != nil && own.End != nil && own.End.Kind == trace.Expire
	if expired {
		m.At = own.End.T
	}

	switch {
	case intrusion.Kind == diagnosis.SharedToken:
		m.Kind = MistakeSharedToken
		m.Blamed = intrusion.Twin.Ran
		m.Text = victim.End.Before.Value
	case expired && intrusion.Kind == diagnosis.Race:
		m.Kind = MistakeReleaseRace
		m.Check = intrusion.Check.Ran
	case expired:
		m.Kind = MistakeReleaseBlind
	}
	return m
}
