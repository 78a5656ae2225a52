package invariants

import (
	"lockstep/sim/causality"
	"lockstep/sim/trace"
)

// outcome tracks the facts that decide a run's result. docs/verdicts.md defines the outcomes.
//
// A write is part of the critical section that sent it. If it is applied after another client
// has entered, the two overlap, even if the writer has since left or crashed.
type outcome struct {
	overlapped bool // two critical sections overlapped
	refused    bool // a guard rejected a write, or the fencing token of a read
	damaged    bool // an invariant of the resource was violated
	deadlocked bool
	circular   bool // clients waited for each other
	waiting    causality.Waiting
}

func (o *outcome) verdict() string {
	switch {
	case o.damaged:
		return trace.VerdictBroken
	case o.overlapped || o.refused:
		return trace.VerdictGuarded
	case o.deadlocked || o.circular || o.waiting.TooLong():
		return trace.VerdictStuck
	}
	return trace.VerdictOK
}

// recordViolation updates the outcome. A stale write counts as damage only if it also loses or
// repeats an update.
func (o *outcome) recordViolation(v *trace.Event) {
	o.waiting.Feed(v)
	switch v.Rule {
	case trace.RuleDeadlock:
		o.deadlocked = true
	case trace.RuleCircularWait:
		o.circular = true
	case trace.RuleMutualExclusion, trace.RuleReaderWrites:
		o.overlapped = true
	case trace.RuleLostUpdate, trace.RuleOversold, trace.RuleDoubleSale, trace.RuleDoubleCharge, trace.RuleDuplicateRun,
		trace.RuleOverCapacity:
		o.damaged = true
	}
}

// observe records e. Call it after the view has applied e.
func (o *outcome) observe(v *view, e *trace.Event) {
	o.waiting.Feed(e)
	switch e.Kind {
	case trace.Write:
		o.write(v, e)
	case trace.Read:
		o.refused = o.refused || e.Why == trace.WhyStaleNumber || e.Why == trace.WhyAnothers
	}
}

// write records a write that reached a resource.
func (o *outcome) write(v *view, e *trace.Event) {
	if v.who == nil || v.resource(e.Resource) == nil {
		return
	}
	if !e.OK {
		o.refused = true
		return
	}
	if v.capacity(e.Resource) == 0 && v.enteredByOtherSince(v.tenureOf(e)) {
		if applied(e) {
			o.overlapped = true
		} else if _, copied := originalMsg(e.Msg); !copied {
			o.refused = true
		}
	}
}

// enteredByOtherSince reports whether another client has entered the critical section of the
// same resource since the client of the given holding period entered it.
func (v *view) enteredByOtherSince(tenure int) bool {
	if tenure == noIndex {
		return false
	}
	mine := &v.tenures[tenure]
	since := mine.enterSeq
	if since == 0 {
		since = mine.startSeq // the client never entered the critical section
	}
	for i := range v.tenures {
		if t := &v.tenures[i]; t.enterSeq > since && t.client != mine.client &&
			overlap(v.clients[t.client].set.Resources, v.clients[mine.client].set.Resources) {
			return true
		}
	}
	return false
}
