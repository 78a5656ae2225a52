package verdict

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/analysis/availability"
	"lockstep/internal/analysis/history"
	"lockstep/sim/because"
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
		sequential = sequential && (i == 0 || (end != 0 && s.From >= end))
		end = s.To
	}
	for _, e := range x.events {
		if e.Kind == trace.Phase && e.Phase == trace.PhaseGaveUp && e.Activity == "" && !slices.Contains(names, e.Who) && !slices.Contains(gaveUp, e.Who) && !x.programAcquired(e.Who) {
			gaveUp = append(gaveUp, e.Who)
		}
	}
	earlier, later := x.overlappingHolds()
	exclusive := later == nil && x.firstViolation(trace.RuleTwoBelievers) == nil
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
	case sequential && (!exclusive || len(x.unlockedPrograms()) > 0 || slices.ContainsFunc(names, x.neverLocked)):
		x.say("verdict.held.unlocked", "names", words.List(x.phrases, names))
	case sequential:
		x.say("verdict.held", "names", words.List(x.phrases, names))
	default:
		x.say("verdict.held.places", "names", words.List(x.phrases, names))
	}
	if later != nil && earlier.Key == later.Key {
		x.say("verdict.held.overlap", "who", later.Who, "with", earlier.Who, "key", quoted(later.Key), "t", x.time(later.T))
	}
	x.addCauses(slices.DeleteFunc(because.NearMisses(x.events), x.stoppedAtExpiry), false)
	x.addInterruptedWork()
	switch {
	case len(gaveUp) > 0:
		x.verdict.gaveUp = words.List(x.phrases, gaveUp)
		x.say("verdict.gave-up", "names", x.verdict.gaveUp)
	case len(names) == 0:
		x.say("verdict.nobody")
	}
	x.addMissedQuorums()
	x.addHarmlessViolation()
}

// addMissedQuorums says how far the best attempt was from its quorum, in a run in which nobody
// worked and no cause counts the nodes.
func (x *explainer) addMissedQuorums() {
	if len(x.why.Stays) > 0 || slices.ContainsFunc(x.causes, func(c because.Cause) bool { return c.Kind == availability.TooFewNodes }) {
		return
	}
	var best *trace.Event
	for _, e := range x.events {
		if e.Kind == trace.Decide && (best == nil || len(e.Acks)-e.Need > len(best.Acks)-best.Need) {
			best = e
		}
	}
	if best != nil && 0 < len(best.Acks) && len(best.Acks) < best.Need {
		x.addCause(x.phrases.Say("verdict.missed-quorum", "n", strconv.Itoa(len(best.Acks)), "need", strconv.Itoa(best.Need)))
	}
}

// overlappingHolds returns the first Hold events of two clients that overlap, if one client is a
// program. The two-believers rule covers only built-in locks.
func (x *explainer) overlappingHolds() (earlier, later *trace.Event) {
	start, holds := x.events[0], history.ReadWork(x.events).Holds
	for i, b := range holds {
		for _, a := range holds[:i] {
			overlap := a.Start.Who != b.Start.Who && (a.End == nil || a.End.Seq > b.Start.Seq)
			if overlap && (because.IsProgram(start, a.Start.Who) || because.IsProgram(start, b.Start.Who)) && competes(start, a.Start, b.Start) {
				return a.Start, b.Start
			}
		}
	}
	return nil, nil
}

// competes reports whether two Hold events concern one key, or the main lock of each client.
func competes(start, a, b *trace.Event) bool {
	return a.Key == b.Key || a.Key == because.Client(start, a.Who).Key && b.Key == because.Client(start, b.Who).Key
}

// stoppedAtExpiry reports whether a cause is an expiry after which its client stopped without
// writing. addInterruptedWork says so.
func (x *explainer) stoppedAtExpiry(c because.Cause) bool {
	return c.Event == nil && slices.ContainsFunc(x.why.Stays, func(s because.Stay) bool { return s.Who == c.Who && s.Cut })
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
