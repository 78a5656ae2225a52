package verdict

import (
	"slices"
	"strconv"

	"lockstep/sim/analysis/diagnosis"
	"lockstep/sim/causality"
	"lockstep/sim/trace"
	"lockstep/web/text/narrate"
	"lockstep/web/text/words"
)

// explainViolation explains a broken or guarded run. It tells the story in order of time: for example,
// A paused, its lock expired, and then B entered the critical section too. It then says what might have
// prevented that, and whether the lock should have.
func (x *explainer) explainViolation() {
	deciding := x.why.Events
	x.setDecidingEvent(deciding[0])

	if names := x.unlockedPrograms(); len(names) > 0 {
		x.say("verdict.unlocked", "names", words.List(x.phrases, names))
	}
	x.addDecidingEvents()

	guarded := x.verdict.Outcome == trace.VerdictGuarded && !x.undecided()
	if guarded && len(deciding) == 1 && !causality.Refusal(deciding[0]) && !x.driven() {
		x.say(x.intactPhrase(deciding[0]))
	}

	lostLock := func(c causality.Cause) bool { return c.Gone != nil }
	if !slices.ContainsFunc(x.causes, lostLock) {
		x.addExpiryDuringWork()
	}

	if gap := diagnosis.WhyUnfenced(x.events, x.first(causality.IsDamage)); gap != nil {
		x.say("verdict.unfenced."+gap.Reason, gap.Args()...)
	}
	if note := causality.DroppedSetOption(x.events, x.causes); note != nil {
		x.say("note.see", "line", words.SourceLine(note.File, note.Line))
	}

	x.setViolationGuarantee()
}

// intactPhrase returns the phrase for why the violation e did no damage.
func (x *explainer) intactPhrase(e *trace.Event) string {
	conditional := causality.Resource(x.events[0], e.Resource).Guard == trace.GuardConditionalUpdate
	if conditional && len(causality.AppliedWrites(x.events, e.Resource)) > 1 {
		return "verdict.intact.update"
	}
	return "verdict.intact"
}

// addDecidingEvents tells the deciding events in order, each after the causes that preceded it.
// All remaining causes are told before the last event.
func (x *explainer) addDecidingEvents() {
	last := len(x.why.Events) - 1
	remaining := x.causes
	for _, e := range x.why.Events[:last] {
		earlier, later := splitCauses(remaining, e)
		x.addCauses(earlier, x.why.Forever)
		x.addDecidingEvent(e)
		remaining = later
	}

	x.addCauses(remaining, x.why.Forever)

	// A release of another client's lock had no effect on the outcome if it came last.
	if e := x.why.Events[last]; e.Rule != trace.RuleForeignRelease {
		x.addDecidingEvent(e)
	}
}

// splitCauses separates the causes up to and including e from those after it. A cause without an
// event goes with the cause before it.
func splitCauses(causes []causality.Cause, e *trace.Event) (earlier, later []causality.Cause) {
	group := &earlier
	for _, c := range causes {
		if c.Event != nil {
			group = &earlier
			if c.Event.Seq > e.Seq {
				group = &later
			}
		}
		*group = append(*group, c)
	}
	return earlier, later
}

// addDecidingEvent tells one deciding event. The headline already states damage, so damage is
// repeated only if there is nothing else to say so far.
func (x *explainer) addDecidingEvent(e *trace.Event) {
	if causality.IsDamage(e) && x.verdict.Why != "" {
		x.mention(e)
		return
	}
	x.addEvent("verdict.then", e)
}

// addEvent tells a violation or a rejection, in a phrase with the placeholders {t} and {what}.
func (x *explainer) addEvent(key string, e *trace.Event) {
	if causality.Refusal(e) {
		x.say(key, "t", x.time(e.T), "what", x.describeRejection(e))
		return
	}
	x.say(key, "t", x.time(e.T), "what", x.describeViolation(e))
	x.mention(e)
}

// describeRejection returns the clause for a read or a write that a resource rejected or ignored.
func (x *explainer) describeRejection(e *trace.Event) string {
	key := x.form("verdict."+phraseName(e), "."+words.Slug(e.Why))
	if e == x.why.RejectedHolder {
		key = "verdict.refused.holder"
	}
	return x.phrases.Say(key,
		"who", e.Who,
		"resource", e.Resource,
		"fence", strconv.FormatInt(e.Fence, 10),
		"why", words.Known(x.phrases, "why", e.Why),
	)
}

// describeViolation returns the clause for a violation. A rule without a phrase for verdicts is
// worded as in the transcript.
func (w *wording) describeViolation(e *trace.Event) string {
	key := "verdict." + e.Rule
	if e.With == e.Who {
		key = w.form(key, ".tasks") // two tasks of one client conflict
	} else if e.With != "" {
		key = w.form(key, ".with")
	}

	if !w.phrases.Has(key) {
		return narrate.Rule(w.phrases, e)
	}
	return w.phrases.Say(key,
		"who", e.Who,
		"with", e.With,
		"resource", e.Resource,
		"node", string(e.Node),
		"capacity", strconv.Itoa(w.events[0].CapacityOf(e.Resource)),
	)
}

// phraseName returns the part of a phrase key that stands for a deciding event.
func phraseName(e *trace.Event) string {
	switch {
	case causality.Refusal(e) && e.OK:
		return "repeated"
	case causality.Refusal(e):
		return "refused"
	case causality.IsDamage(e):
		return "damage"
	}
	return e.Rule
}

// setViolationGuarantee sets the verdict's sentence about guarantees. A gap in the resource's guard
// takes precedence over a gap in the lock, but not over a guarantee that the lock violated.
func (x *explainer) setViolationGuarantee() {
	damage := x.why.DataEvent()
	if gap := causality.GuardGap(x.events, damage); gap != "" {
		x.verdict.Promise = x.phrases.Say("verdict.open."+gap, "resource", damage.Resource)
	}

	promised := slices.ContainsFunc(x.why.Events, func(e *trace.Event) bool { return e.Promised })
	if promised || x.verdict.Promise == "" {
		first := x.why.Events[0]
		x.setGuarantee(promised, first.With, first.Who)
	}
}
