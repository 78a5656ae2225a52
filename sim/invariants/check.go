// Package invariants tests a run's events against the invariants. It reports which event
// violated which rule, whether the lock guaranteed that rule under the run's faults, and
// the run's outcome.
//
// It reads only the trace, so the simulator cannot influence its verdict in any other way.
//
// A rule is a function of an event and of the state before or after it (view.go), in a
// file named for the rule. Some rules also record what they have checked or reported.
// guarantee.go lists what each kind of lock and guard guarantees, assumption.go lists the
// conditions on which those guarantees depend, and outcome.go decides the result.
// A run with traffic has its own rules; see traffic.go.
package invariants

import "lockstep/sim/trace"

// Checker checks the events of one run.
type Checker struct {
	view       view
	guarantees guarantees
	outcome    outcome
	traffic    *traffic // replaces view, guarantees and outcome in a run with traffic
	found      []trace.Event
	report     reportFunc // recordViolation, bound once to avoid an allocation per event
}

// New returns a Checker for all rules.
func New() *Checker {
	c := &Checker{}
	c.report = c.recordViolation
	return c
}

// A reportFunc receives a violation from a rule.
type reportFunc func(trace.Event)

// A rule is an invariant. check is called for events of the given kinds, and reports each
// violation that the event causes.
type rule struct {
	kinds kindSet
	check func(v *view, e *trace.Event, report reportFunc)
}

// rulesBefore see the view before an event is applied, and rulesAfter see it afterwards. The
// deadlock rule runs only in Finish.
var (
	rulesBefore = []rule{
		{kindsOf(trace.Enter), mutualExclusion},
		{kindsOf(trace.Enter), overCapacity},
		{kindsOf(trace.Send), readerWrites},
		{kindsOf(trace.Hold), fencingOrder},
		{kindsOf(trace.Enter, trace.Send), programFencingOrder},
		{kindsOf(trace.Decide), doubleVote},
		{kindsOf(trace.Exec), foreignRelease},
		{kindsOf(trace.Write), staleWrite},
		{kindsOf(trace.Write), lostUpdate},
		{kindsOf(trace.Write), doubleCharge},
		{kindsOf(trace.Write), oversold},
		{kindsOf(trace.Write), doubleSale},
		{kindsOf(trace.Write), duplicateRun},
	}
	rulesAfter = []rule{
		{kindsOf(trace.Hold, trace.Extend, trace.ClockSet), twoBelievers},
		{kindsOf(trace.Exec, trace.Phase, trace.Fault, trace.Promote), orphanKey},
		{kindsOf(trace.Exec), circularWait},
	}
)

// Feed checks the next event and returns the violations that it causes. They have no Seq or T,
// and are valid until the next call.
//
// The Start event must come first; events about clients that it does not list are ignored. So
// are Violation and End events, which allows a trace to be checked again.
func (c *Checker) Feed(e *trace.Event) []trace.Event {
	c.found = c.found[:0]
	if ignoredKinds.has(e.Kind) {
		return c.found
	}
	if e.HasTraffic() {
		c.traffic = newTraffic(*e, func(v trace.Event) { c.found = append(c.found, v) })
	}
	if c.traffic != nil {
		c.traffic.feed(e)
		return c.found
	}
	c.view.setEvent(e)
	c.guarantees.observe(&c.view, e)
	c.runRules(rulesBefore, e)
	c.view.apply(e)
	c.outcome.observe(&c.view, e) // before any orphan-key violations, as in the trace
	c.runRules(rulesAfter, e)
	return c.found
}

// ignoredKinds are the events that no rule needs. Skipping them speeds up searches.
var ignoredKinds = kindsOf(trace.Deliver, trace.Drop, trace.SDown, trace.ODown, trace.Violation, trace.End)

func (c *Checker) runRules(rules []rule, e *trace.Event) {
	for i := range rules {
		if rules[i].kinds.has(e.Kind) {
			rules[i].check(&c.view, e, c.report)
		}
	}
}

func (c *Checker) recordViolation(v trace.Event) {
	v.Kind = trace.Violation
	v.Promised = c.guarantees.covers(&c.view, &v)
	c.guarantees.recordViolation(&v)
	c.outcome.recordViolation(&v)
	c.found = append(c.found, v)
}

// Finish ends the run at the time last, and returns the violations that only the end reveals,
// in the same form as Feed. Feed must not be called afterwards.
func (c *Checker) Finish(last trace.Time) []trace.Event {
	c.found = c.found[:0]
	if c.traffic != nil {
		c.traffic.finish(last)
		return c.found
	}
	c.view.t = max(c.view.t, last)
	deadlock(&c.view, &c.outcome.waiting, c.report)
	c.outcome.waiting.Finish(c.view.t)
	return c.found
}

// Outcome returns the run's outcome so far, as a trace.Verdict constant. It is final after
// Finish.
func (c *Checker) Outcome() string {
	if c.traffic != nil {
		return c.traffic.outcome()
	}
	return c.outcome.verdict()
}

// OutcomeAtLimit is [Checker.Outcome] for a run that a limit cut off with work pending. The
// outcome stands if a resource was damaged, or if the lock blocks clients while the critical
// section is empty. Any other run is incomplete.
func (c *Checker) OutcomeAtLimit() string {
	outcome := c.Outcome()
	occupied := len(c.view.inside.Open) > 0
	blocked := outcome == trace.VerdictStuck && !occupied && (c.outcome.deadlocked || c.outcome.waiting.Blocked())
	if outcome == trace.VerdictBroken || blocked {
		return outcome
	}
	return trace.VerdictIncomplete
}

// Run checks a complete trace. Each violation has the time of the event that caused it.
func Run(events []trace.Event) (violations []trace.Event, outcome string) {
	c := New()
	var last trace.Time
	collect := func(found []trace.Event) {
		for _, v := range found {
			v.T = last
			violations = append(violations, v)
		}
	}
	for i := range events {
		last = events[i].T
		collect(c.Feed(&events[i]))
	}
	collect(c.Finish(last))
	return violations, c.Outcome()
}

// kindSet is a bit set of event kinds.
type kindSet uint64

func kindsOf(list ...trace.Kind) (set kindSet) {
	for _, k := range list {
		set |= 1 << k
	}
	return set
}

func (s kindSet) has(k trace.Kind) bool { return s>>k&1 == 1 }
