package faultanswer

import (
	"slices"

	"lockstep/sim/analysis/history"
	"lockstep/sim/analysis/lockloss"
	"lockstep/sim/causality"
	"lockstep/sim/trace"
)

// explainNearMiss finds why a hold that lost its lock did no damage: no rival acquired the lock, the resource
// rejected a write, or the two did not both write what they had read.
func explainNearMiss(r *run, hold *lockloss.Hold) finding {
	// A rival that was already working counts only if the hold had lost its lock before the hold began.
	rivals := slices.DeleteFunc(r.rivals(hold), func(rival *lockloss.Hold) bool {
		return !hold.LostBy(latest(hold.Start, rival.Start))
	})
	if len(rivals) == 0 {
		escape := whyNoRival(r, hold)
		if !hold.Wrote() {
			escape = say("and", "first", escape, "second", whyNoWrite(hold))
		}
		return dangerOfLoss(r, hold).avertedBy(escape, noRival, hold.End)
	}

	rejected := func(h *lockloss.Hold) bool { return causality.Refusal(h.End) && h.End.Seq >= r.action.Seq }
	if rejected(hold) {
		return dangerOfOverlap(r, hold, rivals[0]).avertedBy(whyRejected(hold), guarded, hold.End)
	}
	if i := slices.IndexFunc(rivals, rejected); i >= 0 {
		rival := rivals[i]
		return dangerOfOverlap(r, hold, rival).avertedBy(whyRejected(rival), guarded, rival.End)
	}
	return explainNoConflict(r, hold, rivals)
}

// explainNoConflict finds why an overlap did no damage, although no write was rejected after the last action.
func explainNoConflict(r *run, hold *lockloss.Hold, rivals []*lockloss.Hold) finding {
	rival := rivals[0]
	overlap := dangerOfOverlap(r, hold, rival)
	bothEnded := latest(hold.End, rival.End)

	switch {
	case !hold.Wrote():
		return overlap.avertedBy(whyNoWrite(hold), noConflict, hold.End)
	case rival.Open: // the rival may yet write
		return overlap.avertedBy(nil, noConflict, bothEnded)
	case causality.Refusal(rival.End): // the rival's write was rejected before the last action
		f := dangerOfLoss(r, hold).avertedBy(whyNoRival(r, hold), noRival, hold.End)
		f.losses = slices.Insert(f.losses, 0, overlap.loss)
		return f
	case !slices.ContainsFunc(rivals, (*lockloss.Hold).Wrote):
		return overlap.avertedBy(whyNoWrite(rival), noConflict, bothEnded)
	}
	return overlap.avertedBy(say("escape.fresh-read"), noConflict, bothEnded)
}

// whyRejected says why the resource rejected a hold's write, if the rule knows the guard.
func whyRejected(hold *lockloss.Hold) text {
	switch hold.End.Why {
	case trace.WhyStaleNumber:
		return say("escape.fenced", "who", hold.Who)
	case trace.WhyChanged:
		return say("escape.version", "who", hold.Who)
	case trace.WhySoldOut:
		return say("escape.sold-out", "who", hold.Who)
	case trace.WhyDoneAlready, trace.WhyNotUnique:
		return say("escape.repeat", "who", hold.Who)
	}
	return nil
}

// whyNoWrite says why a hold ended without a write.
func whyNoWrite(hold *lockloss.Hold) text {
	switch end := hold.End; {
	case end.Kind == trace.Fault:
		return say("escape.crashed", "who", hold.Who)
	case end.Why == trace.WhyValidityEnded || end.Why == trace.WhyRenewalRefused:
		return say("escape.checked", "who", hold.Who)
	case end.Kind == trace.Leave && end.Why == "":
		return say("escape.nothing-to-do", "who", hold.Who)
	}
	return say("escape.no-write", "who", hold.Who)
}

// whyNoRival says why nobody acquired the lock that a hold lost. It looks at the lock first, then at the
// rival's condition when the hold ends, and last at the rival's attempts.
func whyNoRival(r *run, hold *lockloss.Hold) text {
	if change, ok := restoredFromOutside(r, hold); ok {
		return change.describe(true)
	}

	rival := r.rivalOf(hold.Who)
	s := r.states.At(hold.End)
	absent := func(key string) text {
		return say(key, "who", rival, "with", hold.Who, "nodes", grantors(r, r.voters(s)))
	}

	failed := func(e *trace.Event) bool { return isFailedAttempt(e) && e.Who == rival }
	refused := func(e *trace.Event) bool { return failed(e) && e.Why == trace.WhyRefused }
	refusedByConsoleKey := func(e *trace.Event) bool { return refused(e) && votersHaveConsoleKey(r, e) }
	outlastsHold := func(w lockloss.Wait) bool { return w.To.Seq > hold.End.Seq }

	switch {
	case rival == "":
		return absent("absent.alone")
	case !hold.At(hold.Lost).Free:
		return absent("absent.few-vacant")
	case r.occurs(hold.Lost, hold.End, refusedByConsoleKey):
		return absent("absent.typed")
	case staysOnOldPrimary(r, rival, hold):
		return say("absent.old-primary", "nodes", names(r, hold.Granted[0]))

	case r.phase(rival, hold.End) == trace.PhaseGaveUp:
		return absent("absent.gave-up")
	case r.hasObstacle(s, rival):
		return absent("absent." + string(r.obstacle(s, rival)))
	case s.Fault(trace.WhatPause, rival) != nil || s.Fault(trace.WhatStall, rival) != nil:
		return absent("absent.paused")

	case slices.ContainsFunc(hold.Waits, outlastsHold):
		return absent("absent.kept-out")
	case r.occurs(hold.Lost, hold.End, refused):
		return absent("absent.refused")
	case r.occurs(hold.Lost, hold.End, failed):
		return absent("absent.failed")
	case r.phase(rival, hold.End) == trace.PhaseDone:
		return absent("absent.done")
	}
	return absent("absent.late")
}

// votersHaveConsoleKey reports whether a voter stores, at e, a value that a console command gave the lock's key.
func votersHaveConsoleKey(r *run, e *trace.Event) bool {
	voters := r.voters(r.states.At(e))
	return slices.ContainsFunc(r.consoleKeys, func(l *history.Lease) bool {
		return l.Covers(e) && slices.Contains(voters, l.Node)
	})
}

// staysOnOldPrimary reports whether a hold's rival sent its last command, since the failover, to the old
// primary that granted the hold. That node has the key, so the failover makes no difference to the two.
func staysOnOldPrimary(r *run, rival string, hold *lockloss.Hold) bool {
	isCommand := func(e *trace.Event) bool { return e.Kind == trace.Exec && e.Who == rival && len(e.Keys) > 0 }
	i := lastIndex(r.events[:hold.End.Seq], isCommand)
	if i < 0 || !slices.Equal(hold.Granted, []trace.NodeID{r.events[i].Node}) {
		return false
	}
	return hold.IsOldPrimary(hold.Granted[0], r.events[i]) && hold.CopyOn(hold.Granted[0], hold.End) != nil
}
