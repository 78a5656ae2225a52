package causality

import (
	"cmp"
	"slices"

	"lockstep/sim/analysis/diagnosis"
	"lockstep/sim/analysis/history"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// Why holds the facts that decide a run's outcome.
type Why struct {
	// Events are the deciding events, in order. For a broken run they are the first overlap, the
	// first foreign release and the first damage to the resource. For a guarded run they are the
	// first overlap and the first rejection. For a run with traffic they are the result of
	// [FirstViolations].
	Events []*trace.Event

	Stays []Stay // the visits to critical sections, in order of entry
	Wait  Wait   // the wait that makes a run stuck

	// Forever reports that the waiting client can never acquire the lock.
	Forever bool

	// Delay is the longest wait of an ok run in which a client had to retry, if any.
	Delay Wait

	// Failed is the waiting client's first failed attempt after all causes of the wait have
	// occurred, or nil.
	Failed *trace.Event

	Inside string // the client that is paused in the critical section throughout the wait, if any

	// Denials are set if a run is stuck only because every program found the lock taken and
	// gave up. Wait is then the first of them.
	Denials []Denial

	// RejectedHolder is the deciding event, if any, in which a fencing guard rejected a client that
	// did hold the lock.
	RejectedHolder *trace.Event

	selfWait *diagnosis.SelfWait // set if Wait is a program's wait for its own key
	causedAt trace.Time          // the time of the wait's first cause, if the wait begins at the start of the run
}

// Detach replaces w's events with copies, so that keeping w does not keep its whole trace in memory.
func (w *Why) Detach() {
	copies := map[*trace.Event]*trace.Event{nil: nil}
	detach := func(e **trace.Event) {
		if _, ok := copies[*e]; !ok {
			copies[*e] = new(**e)
		}
		*e = copies[*e]
	}
	for i := range w.Events {
		detach(&w.Events[i])
	}
	for i := range w.Denials {
		detach(&w.Denials[i].Request)
	}
	detach(&w.Failed)
	detach(&w.RejectedHolder)
}

// Stay is one visit of a client to the critical section.
type Stay struct {
	Who     string
	From    trace.Time
	To      trace.Time // 0 if it never left
	Crashed bool       // the visit ended in a crash
	Cut     bool       // the client aborted its work because it had lost the lock
	Task    int        // see [trace.Event.Task]
}

// damageRules are the rules whose violation leaves wrong data, the most concrete first.
var damageRules = []string{
	trace.RuleDoubleCharge, trace.RuleDuplicateRun, trace.RuleOversold, trace.RuleDoubleSale, trace.RuleLostUpdate,
}

// Of finds the facts that decide the outcome of a finished run.
func Of(events []*trace.Event) Why {
	if events[0].HasTraffic() {
		return Why{Events: FirstViolations(events)}
	}
	w := Why{Stays: staysOf(history.ReadWork(events))}
	switch events[len(events)-1].Verdict {
	case trace.VerdictBroken:
		w.add(firstViolation(events, trace.RuleMutualExclusion, trace.RuleReaderWrites))
		w.add(firstViolation(events, trace.RuleForeignRelease))
		w.add(cmp.Or(firstViolation(events, damageRules...), firstViolation(events, trace.RuleOverCapacity)))
	case trace.VerdictGuarded:
		w.add(firstViolation(events, trace.RuleMutualExclusion, trace.RuleReaderWrites))
		w.add(filter.First(events, Refusal))
		w.RejectedHolder = filter.First(w.Events, func(e *trace.Event) bool { return rejectsHolder(events, e) })
		if w.Events == nil { // a stale write was accepted but did no harm
			w.add(firstViolation(events, trace.RuleStaleWrite))
		}
	case trace.VerdictIncomplete:
		w.add(firstViolation(events, trace.RuleMutualExclusion))
	case trace.VerdictOK:
		w.Delay = waitsOf(events).retried
	case trace.VerdictStuck:
		w.explainWait(events, waitsOf(events))
	}
	return w
}

// OfWait is like [Of], but describes the wait that would make the run stuck, even if the run has a
// worse outcome. It reports false if there is no such wait.
func OfWait(events []*trace.Event) (Why, bool) {
	waits := waitsOf(events)
	if !waits.TooLong() && firstViolation(events, trace.RuleDeadlock) == nil && diagnosis.WaitedForOwnKey(events) == nil {
		return Why{}, false
	}
	w := Why{Stays: staysOf(history.ReadWork(events))}
	w.explainWait(events, waits)
	return w, true
}

// explainWait fills in the wait of a stuck run. That is a program's wait for its own key, or the first
// denial if no program did any work, or else the deciding wait.
func (w *Why) explainWait(events []*trace.Event, waits *Waiting) {
	if own := diagnosis.WaitedForOwnKey(events); own != nil && firstViolation(events, trace.RuleDeadlock) == nil {
		w.selfWait = own
		w.Failed = own.First.Event
		w.Wait = Wait{Who: own.First.Who, From: own.First.T, To: own.Acquired.T}
		return
	}

	if !waits.TooLong() && len(w.Stays) == 0 && firstViolation(events, trace.RuleDeadlock, trace.RuleCircularWait) == nil {
		w.Denials = LastDenials(events)
	}
	if len(w.Denials) > 0 {
		w.Failed = w.Denials[0].Request
		w.Wait = waitAfterDenial(events, w.Failed)
		return
	}

	w.Wait, w.Forever = decidingWait(events, waits)
	w.Inside = w.haltedHolder()
	causes := Causes(events, w)
	w.Failed = w.failedAttempt(events, causes)
	if w.Wait.From == 0 && len(causes) > 0 && causes[0].Event != nil {
		w.causedAt = causes[0].Event.T
	}
}

// waitAfterDenial returns the wait of a program that gave up, from its refused request to its last phase.
func waitAfterDenial(events []*trace.Event, request *trace.Event) Wait {
	wait := Wait{Who: request.Who, From: request.T, To: request.T, GaveUp: true}
	for _, e := range events[request.Seq:] {
		if e.Kind == trace.Phase && e.Who == wait.Who {
			wait.To = e.T
		}
	}
	return wait
}

// decidingWait returns the wait that makes a run stuck, and whether it can never end.
func decidingWait(events []*trace.Event, waits *Waiting) (wait Wait, forever bool) {
	if deadlock := firstViolation(events, trace.RuleDeadlock); deadlock != nil {
		// The client may have given up while the holder was still working.
		return cmp.Or(waits.client(deadlock.Who).last, Wait{Who: deadlock.Who, From: deadlock.Since, To: deadlock.T}), true
	}
	if v := firstViolation(events, trace.RuleCircularWait); v != nil && waits.stuck.Who == "" {
		return Wait{Who: v.Who, From: v.Since, To: v.T}, false
	}
	wait = waits.withLockouts(cmp.Or(waits.stuck, waits.longest))
	return wait, wait.Open && events[len(events)-1].Why == trace.EndNothingLeft
}

// haltedHolder returns the client that is in the critical section throughout the wait, or "". It
// must be paused, or the time would not count as a wait. A stuck run has at most one.
func (w *Why) haltedHolder() string {
	for _, s := range w.Stays {
		if s.From <= w.Wait.From && (s.To == 0 || s.To >= w.Wait.To) {
			return s.Who
		}
	}
	return ""
}

// failedAttempt returns the waiting client's first failed attempt after the last cause of the
// wait, or nil. Earlier attempts may not show the cause yet.
func (w *Why) failedAttempt(events []*trace.Event, causes []Cause) *trace.Event {
	from := w.Wait.From
	for _, c := range causes {
		if c.Event != nil {
			from = max(from, c.Event.T)
		}
	}
	isProgram := IsProgram(events[0], w.Wait.Who)
	return filter.First(events, func(e *trace.Event) bool {
		// A program has no Decide events, so use the node's refusal.
		attempt := e.Kind == trace.Decide || (isProgram && e.Kind == trace.Exec && e.Purpose == trace.ToAcquire)
		return attempt && !e.OK && e.Activity == "" && e.Who == w.Wait.Who && from <= e.T && e.T <= w.Wait.To
	})
}

// Deciding returns the time at which the outcome is decided or, for a stuck run, at which the
// wait becomes visible. It reports false if no single instant decides the outcome.
func (w *Why) Deciding() (t trace.Time, ok bool) {
	switch {
	case len(w.Events) > 0:
		return w.Events[0].T, true
	case w.Failed != nil:
		return w.Failed.T, true
	case w.Wait != Wait{}:
		return max(w.Wait.From, w.causedAt), true
	}
	return 0, false
}

// DataEvent returns the deciding event that damaged or protected the data, or else the first.
// It returns nil if there is no deciding event.
func (w *Why) DataEvent() *trace.Event {
	if len(w.Events) == 0 {
		return nil
	}
	return cmp.Or(filter.First(w.Events, func(e *trace.Event) bool { return Refusal(e) || IsDamage(e) }), w.Events[0])
}

// add inserts e into w.Events in trace order. It ignores nil.
func (w *Why) add(e *trace.Event) {
	if e == nil {
		return
	}
	i := len(w.Events)
	for i > 0 && w.Events[i-1].Seq > e.Seq {
		i--
	}
	w.Events = slices.Insert(w.Events, i, e)
}

// firstViolation returns the first violation of the first listed rule that has one, or nil.
func firstViolation(events []*trace.Event, rules ...string) *trace.Event {
	for _, rule := range rules {
		for _, e := range events {
			if e.Kind == trace.Violation && e.Rule == rule {
				return e
			}
		}
	}
	return nil
}

// staysOf returns the visits to critical sections, in order of entry.
func staysOf(h *history.History) (all []Stay) {
	for _, s := range h.Sections {
		stay := Stay{Who: s.Enter.Who, From: s.Enter.T, Task: s.Enter.Task}
		if end := s.End; end != nil {
			stay.To = end.T
			stay.Crashed = trace.IsCrash(end)
			stay.Cut = end.Why == trace.WhyValidityEnded || end.Why == trace.WhyRenewalRefused
		}
		all = append(all, stay)
	}
	return all
}
