package verdict

import (
	"slices"
	"strconv"

	"lockstep/sim/causality"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
	"lockstep/web/text/words"
)

// Headline returns one sentence that says what happened to the data in a finished run,
// such as "invoice-42 was charged twice." [Judge] also explains why.
func Headline(c phrase.Catalog, events []trace.Event) string {
	return Judge(c, causality.Pointers(events)).Headline
}

// Label returns an outcome in a few words, for a badge or a table cell. It distinguishes
// "delayed 9 s" from "blocked forever", and shows the time that an ok run lost to retries.
func Label(c phrase.Catalog, outcome string, why *causality.Why) string {
	switch {
	case outcome == trace.VerdictBroken && breaksTrafficRule(why):
		first := why.Events[0]
		return c.Say(words.Form(c, "verdict.label."+first.Rule, "."+first.Why))
	case outcome == trace.VerdictStuck:
		waited := words.Rounded(c, why.Wait.Duration())
		return c.Say("verdict.label."+stuckName(why), "for", waited, "t", words.RoundedTime(c, why.Wait.To))
	case outcome == trace.VerdictOK && why.Delay.Who != "":
		return c.Say("verdict.label.retried", "for", words.Rounded(c, why.Delay.Duration()))
	}
	return c.Say("outcome." + outcome)
}

func breaksTrafficRule(why *causality.Why) bool {
	return len(why.Events) > 0 && slices.Contains(trace.TrafficRules, why.Events[0].Rule)
}

// stuckName returns the name of the phrase for how a client's wait ended.
func stuckName(why *causality.Why) string {
	switch {
	case why.Forever:
		return "stuck.forever"
	case why.Wait.Open:
		return "stuck.open"
	case why.Wait.GaveUp:
		return "stuck.gave-up"
	case why.Inside != "": // the holder might have been working anyway, so the wait need not be a delay
		return "stuck.behind"
	}
	return "stuck"
}

// headline sets the headline and its short form for comparisons.
func (x *explainer) headline() {
	switch {
	case x.undecided():
		x.setHeadline("incomplete")
	case len(x.why.Events) > 0:
		x.eventHeadline(x.why.DataEvent())
	case x.why.Wait.Who != "":
		x.waitHeadline()
	default:
		x.okHeadline()
	}
}

// waitHeadline sets the headline of a run in which a client was kept waiting.
func (x *explainer) waitHeadline() {
	name := stuckName(x.why)
	if x.driven() {
		name = "driven." + name
	} else if len(causality.AppliedWrites(x.events, "")) == 0 {
		name += ".unwritten"
	}

	wait := x.why.Wait
	x.setHeadline(name, "who", wait.Who, "with", x.why.Inside,
		"for", words.Rounded(x.phrases, wait.Duration()), "from", x.time(wait.From), "to", x.time(wait.To))
}

// undecided reports whether the run stopped before the fate of the data was known.
func (x *explainer) undecided() bool {
	end := x.end()
	return end.Verdict == trace.VerdictIncomplete || (end.Why == trace.EndAsked && end.Verdict != trace.VerdictBroken)
}

// eventHeadline sets the headline of a violation or a rejection. Several variants of its phrase can
// apply, so the more specific ones come first.
func (x *explainer) eventHeadline(e *trace.Event) {
	if x.driven() {
		if name, subject := x.drivenHeadline(e); name != "" {
			x.setHeadline(name, "who", subject.Who, "with", subject.With)
			return
		}
	}

	name := phraseName(e)
	writes := len(causality.AppliedWrites(x.events, e.Resource))

	switch {
	case e.Rule == trace.RuleDoubleCharge && writes > 2:
		name += ".charges"
	case e.Rule == trace.RuleLostUpdate && e.With == e.Who:
		name += ".own-update"
	case name == "damage":
		name += "." + e.Rule
	case e == x.why.RejectedHolder && x.retried(e):
		name += ".retried"
	case e == x.why.RejectedHolder:
		name += ".holder"
	case e.Kind == trace.Read && e.Why != trace.WhySessionEnded:
		name += ".read"
	case causality.NoTokenSource(x.events, x.why):
		name += ".all"
	case e.Why == trace.WhyStaleNumber, e.Why == trace.WhyChanged, e.Why == trace.WhySessionEnded:
		name += ".stale"
	case e.Why == trace.WhySoldOut:
		name += ".sold-out"
	case e.Why == trace.WhyNotUnique:
		name += ".duplicate"
	}

	x.setHeadline(name, "who", e.Who, "with", e.With, "resource", e.Resource, "t", x.time(e.T),
		"n", strconv.Itoa(writes), "stock", causality.Resource(x.events[0], e.Resource).Value)
}

// retried reports whether a program wrote to a resource after that had rejected it.
func (x *explainer) retried(rejection *trace.Event) bool {
	if !causality.IsProgram(x.events[0], rejection.Who) {
		return false
	}
	later := func(e *trace.Event) bool { return e.Who == rejection.Who && e.Seq > rejection.Seq }
	return slices.ContainsFunc(causality.AppliedWrites(x.events, rejection.Resource), later)
}

func (x *explainer) okHeadline() {
	writes := causality.AppliedWrites(x.events, "")
	switch {
	case len(x.why.Stays) == 0:
		x.setHeadline("nobody")
	case x.driven() && len(x.events[0].Capacities) > 0:
		x.setHeadline("driven.within-limit")
	case x.driven():
		x.setHeadline("driven.exclusive")
	case len(writes) == 0:
		x.setHeadline("held.unwritten")
	case len(causality.AppliedWrites(x.events, writes[0].Resource)) < len(writes): // several resources were written
		x.setHeadline("held")
	default:
		r := causality.Resource(x.events[0], writes[0].Resource)
		x.setHeadline("held."+r.Kind, "resource", r.ID, "n", strconv.Itoa(len(writes)), "stock", r.Value)
	}
}
