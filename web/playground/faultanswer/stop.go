package faultanswer

import (
	"cmp"

	"lockstep/sim/causality"
	"lockstep/sim/trace"
)

// explainStop finds why no client can acquire the lock again: an outage lasts to the end, a key without
// a TTL is never released, or no sentinel can name the primary.
func explainStop(r *run) (finding, bool) {
	since := r.action // a stop can show only after the last action and the last acquisition
	if len(r.holds) > 0 {
		since = latest(since, r.holds[len(r.holds)-1].Start)
	}

	if f, ok := stoppedByOutage(r, since, r.end); ok {
		return f, true
	}
	// A repair that comes after the last attempt helps nobody.
	if i := lastIndex(r.events, isFailedAttempt); i >= since.Seq && r.end.Why == trace.EndNothingLeft {
		if f, ok := stoppedByOutage(r, since, r.events[i]); ok {
			return f, true
		}
	}

	deadlock := r.first(r.start, r.end, func(e *trace.Event) bool { return e.Rule == trace.RuleDeadlock })
	if deadlock != nil {
		return found(stopped, latest(since, deadlock), say("stopped.no-ttl")), true
	}
	return stoppedByLookup(r, since)
}

// stoppedByOutage finds the outage that is in effect at the event until. It shows at its first failed attempt,
// or else at its beginning, but not before since.
func stoppedByOutage(r *run, since, until *trace.Event) (finding, bool) {
	current, ok := outageIn(r, r.states.At(until))
	if !ok {
		return finding{}, false
	}

	began := r.states.At(until).Since
	for began.Seq > since.Seq {
		before := r.stateBefore(began)
		earlier, ok := outageIn(r, before)
		if !ok || !earlier.equal(current) {
			break
		}
		began = before.Since
	}
	began = latest(since, began)

	shown := cmp.Or(r.first(began, until, isFailedAttempt), began)
	return found(stopped, shown, current.describe(r)), true
}

// stoppedByLookup finds a stop if the run ends with all sentinels down, and each client either has an
// obstacle or has failed to look up the primary from the event since on. If all clients have an obstacle,
// the lookup is not to blame, and it finds none.
func stoppedByLookup(r *run, since *trace.Event) (finding, bool) {
	final := r.states.At(r.end)
	sentinelsDown := len(final.Sentinels) > 0 && len(final.Up(final.Sentinels)) == 0
	if !sentinelsDown || r.blocksAll(final) {
		return finding{}, false
	}

	shown := since
	for _, who := range r.clients {
		failsLookup := func(e *trace.Event) bool { return e.Who == who && e.Why == trace.WhyNoPrimary }
		if lookup := r.first(since, r.end, failsLookup); lookup != nil {
			shown = latest(shown, lookup)
		} else if !r.hasObstacle(final, who) {
			return finding{}, false // the client is still connected
		}
	}
	return found(stopped, shown, say("stopped.no-lookup")), true
}

// acquiredDuringOutage returns the last holder if it acquired the lock when no new attempt could succeed,
// as with votes from nodes that had crashed since.
func acquiredDuringOutage(r *run) (who string, ok bool) {
	if len(r.holds) == 0 {
		return "", false
	}
	last := r.holds[len(r.holds)-1]
	if !r.blocksAll(r.states.At(last.Start)) {
		return "", false
	}
	return last.Who, true
}

// soleCharge returns the write that has paid the run's invoice, or nil unless there is exactly one.
func soleCharge(r *run) *trace.Event {
	if !endsWithInvoice(r.events) {
		return nil
	}
	if charges := causality.AppliedWrites(r.events, ""); len(charges) == 1 {
		return charges[0]
	}
	return nil
}

// invoiceAfterStop says whether the invoice has been paid, and whose last attempt has failed. A stop says
// neither by itself: a holder needs no node to finish its work.
func invoiceAfterStop(r *run) text {
	if !endsWithInvoice(r.events) {
		return nil
	}

	var summary text
	if soleCharge(r) != nil {
		summary = say("invoice.paid")
	} else if len(causality.AppliedWrites(r.events, "")) == 0 && r.start.Resources[0].Value != "paid" {
		summary = say("invoice.unpaid")
	}

	var gaveUp, waiting []string
	for _, who := range r.clients {
		last := lastIndex(r.events, func(e *trace.Event) bool { return e.Kind == trace.Decide && e.Who == who })
		if last < 0 || !isFailedAttempt(r.events[last]) {
			continue
		}
		if r.phase(who, r.events[len(r.events)-1]) == trace.PhaseGaveUp {
			gaveUp = append(gaveUp, who)
		} else {
			waiting = append(waiting, who)
		}
	}

	if len(gaveUp) > 0 {
		summary = sentences(summary, say("stopped-trying", "who", list(gaveUp)))
	}
	switch len(waiting) {
	case 0:
		return summary
	case 1:
		return sentences(summary, say("left-waiting", "who", waiting[0]))
	}
	return sentences(summary, say("left-waiting.both", "who", list(waiting)))
}
