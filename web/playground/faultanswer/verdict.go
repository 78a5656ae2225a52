package faultanswer

import (
	"cmp"
	"slices"

	"lockstep/sim/causality"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
	"lockstep/web/wire"
)

// OrVerdict is like [Of], but falls back on the headline and first cause of the run's verdict. If the
// last action could not run, it says so instead of reporting that all went well.
func OrVerdict(c phrase.Catalog, events []*trace.Event, v verdict.Verdict) wire.Explanation {
	if answer, ok := Of(c, events); ok {
		return answer
	}

	harmless := v.Outcome == trace.VerdictOK || v.Outcome == trace.VerdictGuarded
	if e := skippedLast(events); e != nil && harmless {
		return wire.Explanation{Headline: c.Say("fault-answer.skipped"), Reason: whySkipped(c, e), Seq: e.Seq}
	}

	answer := wire.Explanation{Headline: v.Headline, Reason: v.FirstCause(), Seq: max(len(events)-1, 0)}
	if i := slices.IndexFunc(events, causality.IsDamage); i >= 0 {
		answer.Reason = verdict.Join(c, answer.Reason, unfenced(events, events[i]).in(c))
	} else if v.Outcome != trace.VerdictOK { // the headline of any other verdict may leave the job's fate open
		answer.Reason = verdict.Join(c, answer.Reason, cmp.Or(verdict.Undone(c, events), payments(events).in(c)))
	}
	hasStory := v.FirstCause() != "" && len(events[0].Clients) <= 2 && !events[0].HasTraffic()
	if hasStory {
		why := causality.Of(events)
		action := events[max(lastIndex(events, isAction), 0)]
		answer.Faults = listFaults(append(NamedFaults(events, &why), action))
	}
	if i := lastIndex(events, affectsVerdict); i >= 0 {
		answer.Seq = max(i, v.Seq)
	}
	return answer
}

// affectsVerdict reports whether a verdict's headline, which sums up the whole run, must wait for e.
func affectsVerdict(e *trace.Event) bool {
	progress := e.Kind == trace.Write || e.Kind == trace.Hold || e.Kind == trace.Answer
	gaveUp := (e.Kind == trace.Leave && e.Why != "") || e.Phase == trace.PhaseGaveUp
	violation := e.Rule != "" && e.Rule != trace.RuleOrphanKey
	return progress || gaveUp || violation || isAction(e)
}

// ForVerdict returns what a story needs to illustrate the verdict of a finished run, instead of its last
// fault: Faults are those that the verdict names, and Seq is their harm. If it names none, Faults is empty,
// and the rest is the result of [OrVerdict].
func ForVerdict(c phrase.Catalog, events []*trace.Event, v verdict.Verdict) wire.Explanation {
	answer := OrVerdict(c, events, v)
	why := causality.Of(events)
	faults := NamedFaults(events, &why)
	answer.Faults = listFaults(faults)
	if faults == nil {
		return answer
	}

	harm := why.DataEvent()
	if i := slices.IndexFunc(events, causality.IsDamage); i >= 0 {
		harm = events[i]
	}
	if harm != nil || answer.Class != Stopped {
		answer.Class = ""
	}
	if harm == nil {
		harm = endOfWait(events, &why.Wait, latest(faults...))
	}
	answer.Seq = latest(harm, latest(faults...)).Seq
	return answer
}

// endOfWait returns the event by which a wait has shown: its end or, for a lockout, one TTL after the first
// attempt that failed since its last fault.
func endOfWait(events []*trace.Event, wait *causality.Wait, fault *trace.Event) *trace.Event {
	rest := events[fault.Seq:]
	i := slices.IndexFunc(rest, func(e *trace.Event) bool { return isFailedAttempt(e) && e.Who == wait.Who })
	lockedOut := wait.GaveUp || wait.Open

	end := wait.To
	if lockedOut && i >= 0 {
		end = min(end, rest[i].T.Add(causality.Client(events[0], wait.Who).TTL))
	}
	return events[lastIndex(events, func(e *trace.Event) bool { return e.T <= end })]
}
