package because

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/diagnosis"
	"lockstep/internal/analysis/history"
	"lockstep/sim/trace"
)

// Violation explains a Violation event.
func (r *Review) Violation(v *trace.Event) Symptom {
	s := Symptom{Kind: SymptomViolation, Who: v.Who, Subject: v, Event: v}
	switch v.Rule {
	case trace.RuleMutualExclusion:
		s.Mistake = r.whyOverlap(v)
	case trace.RuleForeignRelease:
		s.Mistake = r.whyForeignRelease(v)
	case trace.RuleLostUpdate, trace.RuleDoubleCharge, trace.RuleOversold, trace.RuleStaleWrite:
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
	return Symptom{Kind: SymptomWrote, Who: write.Who, Subject: write, Event: write, Mistake: cmp.Or(r.whyHarmful(write), r.outlastedPause(write))}
}

// outlastedPause explains a write by a client whose key survived its pause, because of its TTL.
func (r *Review) outlastedPause(write *trace.Event) Mistake {
	pause := r.lastUpTo(write, func(e *trace.Event) bool { return isInjected(e) && e.What == trace.WhatPause && e.Who == write.Who })
	if pause == nil {
		return Mistake{}
	}
	l := r.lastLease(func(l *history.Lease) bool { return l.Owner == write.Who && l.Covers(pause) && l.Covers(write) })
	if l == nil {
		return Mistake{}
	}
	set := diagnosis.TTLSetter(l, pause)
	m := Mistake{Kind: mistakeOutlasted, Blamed: set.Event, Who: write.Who, Command: set.Event, TTL: set.PTTL}
	if set.After.Persistent() {
		m.Kind = mistakeOutlastedNoTTL
	}
	return m
}

func (r *Review) whyOverlap(v *trace.Event) Mistake {
	if m := cmp.Or(r.whyUnlocked(v.With, v), r.whyUnlocked(v.Who, v)); m.Kind != "" {
		return m
	}
	if own, theirs := r.lock.DifferentKeys(v.Who, v.With, v); own != nil {
		return Mistake{Kind: MistakeDifferentKeys, Blamed: own.Start.Event, Who: v.Who, With: v.With, Key: own.Key, OtherKey: theirs.Key}
	}
	return Mistake{}
}

// whyHarmful explains how a write that should not have been accepted came about.
func (r *Review) whyHarmful(write *trace.Event) Mistake {
	other := r.lastUpTo(write, func(e *trace.Event) bool { return e.Kind == trace.Write && e.OK && e.Who != write.Who })
	if other != nil {
		if m := cmp.Or(r.tokenOrder(write.Who, other.Who), r.tokenOrder(other.Who, write.Who)); m.Kind != "" {
			return m
		}
	}
	for _, w := range []*trace.Event{write, other} {
		if w == nil {
			continue
		}
		if l := r.lock.LostLease(w.Who, w); l != nil && l.End.Kind == trace.Expire && r.enteredWith(l, w) {
			return Mistake{Kind: MistakeStaleWrite, Blamed: w, Who: w.Who, At: l.End.T}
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
	s, entry := r.lock.StandingAt(section, e), section.Enter
	switch command := execEventOf(s.Command); s.Reason {
	case diagnosis.NoRequest:
		return Mistake{Kind: MistakeNoLock, Blamed: entry, Who: who}
	case diagnosis.Unawaited:
		return Mistake{Kind: MistakeUnawaited, Blamed: s.Command.Sent, Who: who, Command: s.Command.Sent}
	case diagnosis.NotGranted:
		return Mistake{Kind: MistakeNotGranted, Blamed: command, Who: who, Command: command}
	case diagnosis.Minority:
		return Mistake{Kind: MistakeMinority, Blamed: command, Who: who, Votes: s.Held, Nodes: r.lock.Nodes()}
	case diagnosis.Expired:
		return r.whyExpired(s.Lost, entry)
	case diagnosis.KeyLost:
		return Mistake{Kind: MistakeKeyLost, Blamed: entry, Who: who, At: s.Lost.End.T, Node: s.Lost.Node}
	case diagnosis.Released:
		return Mistake{Kind: MistakeReleasedEarly, Blamed: cmp.Or(r.releasedEarly(entry, command), command), Who: who, Command: command}
	case diagnosis.Deleted:
		return Mistake{Kind: MistakeDeleted, Blamed: command, Who: command.Who, With: who, Command: command}
	case diagnosis.Overwritten:
		m := Mistake{Kind: MistakeOverwritten, Blamed: command, Who: command.Who, With: who, Command: command, Check: execEventOf(s.Check)}
		if m.Check != nil {
			m.Kind = MistakeOverwriteRace
		}
		return m
	}
	return Mistake{}
}

// whyExpired explains why a lease expired. entry is the start of the work that relied on it.
func (r *Review) whyExpired(l *history.Lease, entry *trace.Event) Mistake {
	who, end := entry.Who, l.End.Event
	set := diagnosis.TTLSetter(l, end)
	if kind, fault := r.earlyExpiry(l); fault != nil {
		return Mistake{Kind: kind, Blamed: set.Event, Who: who, At: end.T, Node: l.Node, Fault: fault}
	}
	if end.Seq < entry.Seq {
		return Mistake{Kind: MistakeExpiredBefore, Blamed: entry, Who: who, At: end.T, Then: entry.T}
	}
	if tried := execEventOf(r.lock.FailedRenewal(l, entry)); tried != nil {
		return Mistake{Kind: MistakeRenewalFailed, Blamed: tried, Who: who, At: end.T, Command: tried}
	}
	m := Mistake{Kind: MistakeExpired, Blamed: set.Event, Who: who, At: end.T, Command: set.Event, TTL: set.PTTL}
	if late := r.lateRenewal(l, set); late != nil {
		m.Kind, m.Blamed = mistakeRenewedLate, late
	}
	return m
}

// lateRenewal returns the Send event of the owner's next renewal after set, if it came after the
// lease had expired, during the same work, and no fault can have delayed it. Otherwise it returns nil.
func (r *Review) lateRenewal(l *history.Lease, set *history.Effect) *trace.Event {
	if set.PTTL < l.Start.PTTL {
		return nil // a renewal shortened the TTL, so that is the mistake
	}
	next := first(r.events[set.Seq:], func(e *trace.Event) bool {
		renews := r.sendsCommand(e, l.Owner) && e.Purpose == trace.ToExtend
		return renews || (e.Kind == trace.Leave && e.Who == l.Owner)
	})
	if next == nil || next.Kind != trace.Send || next.T.Sub(r.Source(set.Event).T) < set.PTTL || r.lastUpTo(next, isInjected) != nil {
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

func (r *Review) whyForeignRelease(v *trace.Event) Mistake {
	victim := r.lastLease(func(l *history.Lease) bool { return l.End != nil && l.End.Command != nil && l.End.Msg == v.Msg })
	if victim == nil {
		return Mistake{}
	}
	release, in := victim.End.Event, r.lock.IntrusionOf(victim.End)
	m := Mistake{Kind: MistakeReleaseNotHeld, Blamed: release, Who: v.Who, With: victim.Owner, Command: release}
	expired := in.Own != nil && in.Own.End != nil && in.Own.End.Kind == trace.Expire
	if expired {
		m.At = in.Own.End.T
	}
	switch {
	case in.Kind == diagnosis.SharedToken:
		m.Kind, m.Blamed, m.Text = MistakeSharedToken, in.Twin.Ran, victim.End.Before.Value
	case expired && in.Kind == diagnosis.Race:
		m.Kind, m.Check = MistakeReleaseRace, in.Check.Ran
	case expired:
		m.Kind = MistakeReleaseBlind
	}
	return m
}
