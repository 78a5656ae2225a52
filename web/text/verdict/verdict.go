package verdict

import (
	"lockstep/sim/analysis/history"
	"lockstep/sim/causality"
	"lockstep/sim/trace"
	"lockstep/web/text/narrate"
	"lockstep/web/text/phrase"
	"lockstep/web/text/words"
)

// Verdict is the explanation of a run's outcome.
type Verdict struct {
	Outcome  string // the End event's Verdict; empty if the run has not ended
	Headline string // what happened to the data, such as "invoice-42 was charged twice."
	Why      string // the causes and the deciding events
	Promise  string // whether the lock should have prevented the outcome, or what it does not guarantee
	At       trace.Time
	Seq      int // the event that decided the outcome, at time At; -1 if there is none

	clause        string // the outcome in a few words, for a comparison
	presentClause string // the same clause in the present tense, for the second half of a comparison
	gaveUp        string // the clients of an ok run that never acquired the lock
	firstCause    string // see FirstCause
}

// FirstCause returns the sentence of Why that states the most direct cause, or "" if there is none.
func (v Verdict) FirstCause() string { return v.firstCause }

// Judge explains a run's outcome, with the causes that its trace shows. events must begin with
// the Start event. If they do not end with the End event, the verdict says only that the run is
// pending.
func Judge(c phrase.Catalog, events []*trace.Event) Verdict {
	return JudgeWithClock(c, events, nil)
}

// JudgeWithClock is Judge with a different format for the times of events.
func JudgeWithClock(c phrase.Catalog, events []*trace.Event, clock func(trace.Time) string) Verdict {
	if len(events) == 0 || events[len(events)-1].Kind != trace.End {
		return Verdict{Headline: c.Say("verdict.pending"), Seq: -1}
	}

	c = words.ForRun(c, events[0])
	outcome := events[len(events)-1].Verdict
	if trace.IsEmptyCluster(events[0]) {
		return Verdict{Outcome: outcome, Headline: c.Say("verdict.head.empty"), Seq: -1}
	}

	why := causality.Of(events)
	x := explainer{
		wording: wording{phrases: c, events: events, clock: clock},
		why:     &why,
		causes:  causality.Causes(events, &why),
		verdict: Verdict{Outcome: outcome, Seq: -1},
	}
	if events[0].HasTraffic() {
		x.explainTraffic()
	} else {
		x.explainLocks()
	}
	return x.verdict
}

// explainLocks explains a run without traffic: first what decided its outcome, then what else went
// wrong, and last why it stopped.
func (x *explainer) explainLocks() {
	outcome := x.verdict.Outcome
	failure := causality.FirstFailure(x.events)

	x.headline()
	switch { // several may apply, and only the first is explained in full
	case outcome == trace.VerdictError && failure != nil:
		x.explainFailure(failure)
	case causality.NoTokenSource(x.events, x.why):
		x.explainMissingToken()
	case len(x.why.Events) > 0:
		x.explainViolation()
		x.addSentence(Undone(x.phrases, x.events)) // the other cases say so in their headlines
	case x.why.Wait != causality.Wait{}:
		x.explainWait()
	default:
		x.explainOK()
	}

	if outcome == trace.VerdictBroken && failure != nil {
		x.addSentence(narrate.Failure(x.phrases, failure))
	}
	if outcome == trace.VerdictGuarded || outcome == trace.VerdictIncomplete {
		x.addLongWait()
	}
	x.addFurtherHarm()
	x.addErrorOnDenial()

	if names := x.periodicPrograms(); len(names) > 0 {
		x.say("verdict.periodic", "names", words.List(x.phrases, names), "t", x.time(x.end().T))
	} else {
		x.addEarlyEnd()
	}
}

// Undone returns the sentence that says that a run's job must run again, or "" if it need not.
func Undone(c phrase.Catalog, events []*trace.Event) string {
	switch {
	case !history.Undone(events):
		return ""
	case events[0].Resources[0].Kind == "stock":
		return c.Say("verdict.undone.stock")
	}
	return c.Say("verdict.undone.ledger")
}

// explainMissingToken explains a run whose resource requires a fencing token that nothing issues.
func (x *explainer) explainMissingToken() {
	rejection := x.why.DataEvent()
	x.setDecidingEvent(rejection)

	key := "verdict.no-token"
	if causality.IsProgram(x.events[0], rejection.Who) {
		key += ".program"
	}
	x.say(key, "resource", rejection.Resource)
}

// addEarlyEnd says why the run stopped, unless it had nothing left to do.
func (x *explainer) addEarlyEnd() {
	if reason := x.end().Why; reason != trace.EndNothingLeft {
		x.say("verdict.limit", "why", words.Known(x.phrases, "end", reason))
	}
}
