package because

import (
	"cmp"

	"lockstep/internal/analysis/diagnosis"
	"lockstep/internal/analysis/history"
	"lockstep/sim/trace"
)

// NoLock explains why a client had not acquired the lock before a time.
func (r *Review) NoLock(who string, before trace.Time) Symptom {
	deadline := cmp.Or(last(r.events, func(e *trace.Event) bool { return e.T < before }), r.events[0])
	s := Symptom{Kind: SymptomNeverHeld, Who: who}
	if hold := r.first(ofKind(trace.Hold, who)); hold != nil {
		s.Kind, s.Subject = SymptomHeldLate, hold
	}
	if entry := r.lastUpTo(deadline, ofKind(trace.Enter, who)); entry != nil {
		s.Event, s.Mistake = entry, r.whyUnlocked(who, entry)
	} else {
		s.Event, s.Mistake = r.whyBlocked(who, deadline)
	}
	return s
}

// NoWrite explains why the resource accepted no write from a client.
func (r *Review) NoWrite(who string) Symptom {
	if e := r.first(func(e *trace.Event) bool { return Refusal(e) && !e.OK && e.Who == who }); e != nil {
		return r.Rejection(e)
	}
	if entry := r.first(ofKind(trace.Enter, who)); entry != nil {
		stop := cmp.Or(r.first(ofKind(trace.Leave, who)), r.first(crashOf(who)), r.end())
		s := Symptom{Kind: SymptomNoWrite, Who: who, Event: stop, Mistake: r.lastError(who)}
		if other := r.lastUpTo(stop, func(e *trace.Event) bool { return e.Kind == trace.Write && e.OK }); other != nil {
			s.Mistake = cmp.Or(r.whyUnlocked(other.Who, other), Mistake{Kind: MistakeOtherWrote, Blamed: entry, Who: other.Who, At: other.T})
		}
		return s
	}
	s := Symptom{Kind: SymptomNeverEntered, Who: who}
	hold := r.first(ofKind(trace.Hold, who))
	if hold == nil {
		s.Event, s.Mistake = r.whyBlocked(who, r.end())
		return s
	}
	s.Event, s.Mistake = hold, Mistake{Kind: MistakeUnused, Blamed: hold, Who: who}
	if grant := r.lock.LeaseOf(who, hold); grant != nil && r.lock.Nodes() > 1 {
		s.Mistake = Mistake{Kind: MistakeUnusedQuorum, Blamed: hold, Who: who, Votes: r.grants(grant.Start.Event), Nodes: r.lock.Nodes()}
	}
	return s
}

// Unfinished explains why a program never exited. It reports false if no line of it ran.
func (r *Review) Unfinished() (Symptom, bool) {
	latest := last(r.events, func(e *trace.Event) bool { return e.Line > 0 && e.Kind != trace.Failure })
	if latest == nil {
		return Symptom{}, false
	}
	who := actor(latest)
	s := Symptom{Kind: SymptomUnfinished, Who: who, Event: latest, Mistake: Mistake{Kind: MistakeEndlessLoop}}
	if left := r.first(ofKind(trace.Leave, who)); left != nil {
		// A timer probably kept the program alive. Blame a command or a printed line from long after
		// the work, because its source line is inside that timer's callback.
		halfway := left.T + (latest.T-left.T)/2
		repeated := cmp.Or(last(r.events, func(e *trace.Event) bool {
			return e.T > halfway && (r.sendsCommand(e, who) || (e.Kind == trace.Log && e.Who == who))
		}), latest)
		s.Event = cmp.Or(r.first(func(e *trace.Event) bool { return e.Seq > left.Seq && actor(e) == who && e.Line == repeated.Line }), repeated)
		s.Mistake.Kind = MistakeEndlessTimer
	}
	return s, true
}

// grants counts the nodes that granted the attempt to which a command belongs.
func (r *Review) grants(command *trace.Event) (n int) {
	attempt, _ := trace.ParseMsg(command.Msg)
	for _, l := range r.lock.Leases {
		if name, _ := trace.ParseMsg(l.Start.Msg); name.Client == attempt.Client && name.Attempt == attempt.Attempt {
			n++
		}
	}
	return n
}

// lastError returns the last error that Redis sent to a client or that the client printed.
func (r *Review) lastError(who string) Mistake {
	if e := r.lastUpTo(r.end(), errorReplyTo(who)); e != nil {
		return r.redisError(e)
	}
	if e := r.lastUpTo(r.end(), func(e *trace.Event) bool {
		return e.Kind == trace.Log && e.Who == who && (e.What == "error" || e.What == "warn")
	}); e != nil {
		return Mistake{Kind: MistakePrinted, Who: who, Text: e.Detail}
	}
	return Mistake{}
}

func (r *Review) redisError(e *trace.Event) Mistake {
	return Mistake{Kind: MistakeRedisError, Blamed: e, Command: e}
}

// whyBlocked explains why a client has not acquired the lock by the deadline, and returns
// the event that shows it.
func (r *Review) whyBlocked(who string, deadline *trace.Event) (*trace.Event, Mistake) {
	request, l := r.lock.LastRefusal(who, deadline)
	refusal := execEventOf(request)
	if refusal == nil {
		if e := r.first(errorReplyTo(who)); e != nil {
			return e, r.redisError(e)
		}
		last := cmp.Or(r.lastUpTo(deadline, func(e *trace.Event) bool { return actor(e) == who }), deadline)
		return last, r.lastError(who)
	}
	if m := r.whyStillHeld(l, refusal); m.Kind != "" && (l.End == nil || l.End.Seq >= deadline.Seq || r.isOverdue(l, refusal) || r.lastUpTo(l.End.Event, crashOf(who)) != nil) {
		return refusal, m
	}
	if l.End != nil && l.End.Seq <= deadline.Seq {
		next := cmp.Or(r.first(func(e *trace.Event) bool { return e.Seq > refusal.Seq && e.Kind == trace.Phase && e.Who == who }), refusal)
		return l.End.Event, Mistake{Kind: MistakeNoRetry, Blamed: next, Who: who, At: l.End.T, Then: refusal.T}
	}
	return refusal, Mistake{Kind: MistakeBusy, Blamed: refusal, Who: who, With: l.Owner, Command: refusal}
}

// isOverdue reports whether a program is to blame for a lease that still exists at the given event.
// That is so if its owner has not crashed, or if another client set its current TTL.
func (r *Review) isOverdue(l *history.Lease, at *trace.Event) bool {
	return r.lastUpTo(at, crashOf(l.Owner)) == nil || diagnosis.TTLSetter(l, at).Who != l.Owner
}

// whyStillHeld explains why a lease that is not in use still exists at an event. It returns the
// zero Mistake if its owner is still working.
func (r *Review) whyStillHeld(l *history.Lease, at *trace.Event) Mistake {
	owner, crash := l.Owner, r.lastUpTo(at, crashOf(l.Owner))
	remains := r.lock.WhyRemains(l, at, crash != nil)
	switch set, release := remains.TTL, execEventOf(remains.Release); {
	case remains.Why == diagnosis.RenewedByAnother && r.lock.IntrusionOf(set).Kind == diagnosis.NeverHeld:
		return Mistake{Kind: mistakeAttemptRenews, Blamed: set.Event, Who: set.Who, With: owner, Command: set.Event}
	case remains.Why == diagnosis.RenewedByAnother:
		return Mistake{Kind: MistakeForeignRenewal, Blamed: set.Event, Who: set.Who, With: owner, Command: set.Event}
	case remains.Why == diagnosis.Replacement:
		return Mistake{Kind: MistakeOverwritten, Blamed: l.Start.Event, Who: owner, With: l.Start.Prior.Owner, Command: l.Start.Event}
	case remains.Why == diagnosis.ReleasedLate:
		return Mistake{Kind: MistakeReleasedLate, Blamed: set.Event, With: owner, Command: set.Event, At: l.End.T, TTL: set.PTTL}
	case release != nil:
		return Mistake{Kind: MistakeReleaseFailed, Blamed: release, With: owner, Command: release}
	case remains.Left != nil && remains.Left.Why == trace.WhyThrew:
		return Mistake{Kind: mistakeThrew, Blamed: remains.Left, With: owner}
	case remains.Left != nil:
		return Mistake{Kind: MistakeUnreleased, Blamed: remains.Left, With: owner}
	case remains.Why == diagnosis.NotCleanedUp:
		return Mistake{Kind: MistakeNoCleanup, Blamed: l.Start.Event, With: owner, Command: set.Event, Node: l.Node}
	case remains.Why == diagnosis.CrashedWithoutTTL:
		return Mistake{Kind: MistakeCrashedNoTTL, Blamed: set.Event, With: owner, Command: set.Event, At: crash.T}
	case remains.Why == diagnosis.CrashedWithTTL:
		return Mistake{Kind: MistakeCrashedTTL, Blamed: set.Event, With: owner, Command: set.Event, At: crash.T, TTL: set.PTTL}
	}
	return Mistake{}
}
