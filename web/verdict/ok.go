package verdict

import (
	"cmp"
	"slices"

	"lockstep/sim/trace"
	"lockstep/web/words"
)

// explainOK says which clients entered the critical section, for a run whose outcome is ok.
func (x *explainer) explainOK() {
	var names, gaveUp []string
	sequential := true
	var end trace.Time
	for i := range x.why.Stays {
		s := &x.why.Stays[i]
		if !slices.Contains(names, s.Who) {
			names = append(names, s.Who)
		}
		sequential = sequential && (i == 0 || end != 0 && s.From >= end)
		end = s.To
	}
	for _, e := range x.events {
		if e.Kind == trace.Phase && e.Phase == trace.PhaseGaveUp && e.Activity == "" && !slices.Contains(names, e.Who) && !slices.Contains(gaveUp, e.Who) && !x.programAcquired(e.Who) {
			gaveUp = append(gaveUp, e.Who)
		}
	}
	switch n := len(x.why.Stays); {
	case n == 0, x.addPeakHolders():
	case n == 1 && end == 0:
		x.say("verdict.held.open", "who", names[0], "from", x.time(x.why.Stays[0].From))
	case n == 1:
		x.say("verdict.held.one", "who", names[0], "from", x.time(x.why.Stays[0].From), "to", x.time(end))
	case !sequential && x.first(func(e *trace.Event) bool { return e.Shared }) != nil:
		x.say("verdict.held.shared")
	case len(names) == 1:
		x.say("verdict.held.same", "who", names[0])
	case sequential && (len(x.unlockedPrograms()) > 0 || slices.ContainsFunc(names, x.neverLocked)):
		x.say("verdict.held.unlocked", "names", words.List(x.phrases, names))
	case sequential:
		x.say("verdict.held", "names", words.List(x.phrases, names))
	default:
		x.say("verdict.held.places", "names", words.List(x.phrases, names))
	}
	x.addInterruptedWork()
	if delay := x.why.Delay; delay.Who != "" {
		x.say("verdict.retried", "who", delay.Who, "for", words.Rounded(x.phrases, delay.Duration()))
	}
	switch {
	case len(gaveUp) > 0:
		x.verdict.gaveUp = words.List(x.phrases, gaveUp)
		x.say("verdict.gave-up", "names", x.verdict.gaveUp)
	case len(names) == 0:
		x.say("verdict.nobody")
	}
	x.addHarmlessViolation()
}

// addInterruptedWork mentions the first visit to the critical section that was cut short.
func (x *explainer) addInterruptedWork() {
	for i := range x.why.Stays {
		s := &x.why.Stays[i]
		switch {
		case s.Crashed:
			x.say("verdict.held.crashed", "who", s.Who, "t", x.time(s.To))
			return
		case x.first(func(e *trace.Event) bool {
			return e.Kind == trace.Leave && e.Who == s.Who && e.Why == trace.WhyTerminated
		}) != nil:
			x.say("verdict.held.terminated", "who", s.Who, "t", x.time(s.To))
			return
		case s.Cut:
			x.say("verdict.held.cut", "who", s.Who, "t", x.time(s.To))
			return
		}
	}
}

// addHarmlessViolation mentions a release of another client's lock, or else the first
// violation.
func (x *explainer) addHarmlessViolation() {
	e := cmp.Or(x.firstViolation(trace.RuleForeignRelease), x.first(isViolation))
	if e == nil {
		return
	}
	x.verdict.At, x.verdict.Seq = e.T, e.Seq
	x.warn(e)
	if e.Promised {
		x.setGuarantee(true, e.Who)
	}
}
