package faultanswer

import (
	"lockstep/sim/analysis/availability"
	"lockstep/sim/analysis/lockloss"
	"lockstep/sim/causality"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// whyUndone says, for each client, why it has not done the job. How the lock kept the clients apart is then
// beside the point.
func whyUndone(r *run) (reason text) {
	for _, who := range r.clients {
		hold := filter.Last(r.holds, func(h *lockloss.Hold) bool { return h.Who == who })
		if hold == nil {
			reason = sentences(reason, whyNeverHeld(r, who))
		} else {
			reason = sentences(reason, whyHoldWroteNothing(r, hold))
		}
	}
	return reason
}

func whyNeverHeld(r *run, who string) text {
	attempt := filter.Last(r.events, func(e *trace.Event) bool { return isFailedAttempt(e) && e.Who == who })
	if attempt == nil {
		return say("undone.no-lock", "who", who)
	}

	s := r.states.At(attempt)
	switch {
	case attempt.Why == trace.WhyTooLate:
		return say("idle.too-late", "who", who)
	case r.obstacle(s, who) == availability.CutOff:
		return say("sentence", "text", say("absent.cut-off", "who", who, "nodes", grantors(r, r.voters(s))))
	}
	return say("undone.no-lock", "who", who)
}

func whyHoldWroteNothing(r *run, hold *lockloss.Hold) text {
	switch end := hold.End; {
	case end.Why == trace.WhyNoFence:
		return say("undone.no-token", "who", hold.Who)
	case end.Why == trace.WhyStaleNumber:
		return say("undone.fenced", "who", hold.Who)
	case causality.Refusal(end):
		return say("undone.rejected", "who", hold.Who)
	case hold.Lost != nil && end.Why == trace.WhyValidityEnded:
		// A key that a node has lost early is not why its holder stops: only the holder's own clock is.
		if d := dangerOfLoss(r, hold); d.loss.isExplained() && d.loss.clauses[0].kind.isExpiryInPause() {
			return say("undone.stopped", "lost", d.text, "who", hold.Who)
		}
	}
	return say("sentence", "text", whyNoWrite(hold))
}

// payments says how often a finished run charges its invoice, if it does. An answer may come before the charge.
func payments(events []*trace.Event) text {
	if !endsWithInvoice(events) {
		return nil
	}

	switch charges := len(causality.AppliedWrites(events, "")); charges {
	case 0:
		return nil
	case 1:
		return say("invoice.pays")
	case 2:
		return say("damaged.double-charge")
	default:
		return say("invoice.pays.often", "n", charges)
	}
}

// endsWithInvoice reports whether a trace is complete, and its clients work on an invoice.
func endsWithInvoice(events []*trace.Event) bool {
	start, end := events[0], events[len(events)-1]
	hasInvoice := len(start.Resources) == 1 && start.Resources[0].Kind == "ledger" && !start.Driven
	return end.Kind == trace.End && hasInvoice
}
