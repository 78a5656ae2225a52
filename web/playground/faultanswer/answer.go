package faultanswer

import (
	"cmp"
	"slices"

	"lockstep/sim/analysis/availability"
	"lockstep/sim/analysis/history"
	"lockstep/sim/analysis/lockloss"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
	"lockstep/web/text/words"
	"lockstep/web/wire"
)

// The classes of answers.
const (
	Damaged   = "damaged"
	Stopped   = "stopped"
	Protected = "protected"
	Lucky     = "lucky"
)

// Of answers the last action of a run, or all its faults together if none is an action. The trace
// may be unfinished. It reports false if the rule has no answer.
func Of(c phrase.Catalog, events []*trace.Event) (wire.Explanation, bool) {
	if len(events) > 0 && trace.IsEmptyCluster(events[0]) {
		return wire.Explanation{}, false
	}
	a := newAnswerer(c, events)
	if a == nil {
		return wire.Explanation{}, false
	}

	f := a.decide()
	untested := f.kind.isHarmless() && skippedLast(events) != nil // the last action did not run
	if !f.isExplained() || untested {
		return wire.Explanation{}, false
	}
	return a.answer(f), true
}

// Text returns an answer's headline, followed by its reason.
func Text(c phrase.Catalog, answer wire.Explanation) string {
	return verdict.Join(c, answer.Headline, answer.Reason)
}

// An answerer answers one run in one language.
type answerer struct {
	run     *run
	phrases phrase.Catalog
}

// newAnswerer returns nil if the rule does not cover the run.
func newAnswerer(c phrase.Catalog, events []*trace.Event) *answerer {
	r, ok := readRun(events)
	if !ok {
		return nil
	}
	return &answerer{run: r, phrases: words.ForRun(c, r.start)}
}

// answer words the finding that the rule has chosen.
func (a *answerer) answer(f finding) wire.Explanation {
	r := a.run
	faults := slices.Concat([]*trace.Event{r.action}, a.blamedFor(f.evidence), outagesAt(r, f.at))
	answer := wire.Explanation{
		Class:  classOf(r, f.kind),
		Seq:    f.at.Seq,
		Rests:  f.kind == damaged || f.kind == guarded,
		Faults: listFaults(faults),
	}
	answer.Hint, answer.HintWho = hint(r, f)

	if f.kind.isHarmless() && history.Undone(r.events) {
		answer.Class = Lucky
		answer.Headline = verdict.Undone(a.phrases, r.events)
		answer.Reason = whyUndone(r).in(a.phrases)
		answer.Seq = max(answer.Seq, lastIndex(r.events, affectsVerdict))
		return answer
	}

	if out, ok := findLockout(r, f); ok {
		answer.Headline = say("locked-out", "who", out.who).in(a.phrases)
		answer.Reason = a.lockoutReason(out, f)
	} else {
		answer.Headline = headline(r, f).in(a.phrases)
		answer.Reason = sentences(f.reason, note(r, f)).in(a.phrases)
		if wait, ok := waitBehind(r, f); ok && wait.Cause == lockloss.LostRelease { // the wait begins after the work
			answer.Seq = max(answer.Seq, wait.Shown.Seq)
		}
	}

	if charge := soleCharge(r); f.kind == stopped && charge != nil { // the holder may charge during the outage
		answer.Seq = max(answer.Seq, charge.Seq)
	} else if f.kind != damaged {
		answer.Reason = verdict.Join(a.phrases, answer.Reason, payments(r.events).in(a.phrases))
	}
	return answer
}

// lockoutReason words why a client is locked out. If the lock was kept, the finding does not say why a client
// is stuck. The verdict's cause then follows a remedy, and replaces any other reason.
func (a *answerer) lockoutReason(out lockout, f finding) string {
	reason := f.reason.in(a.phrases)
	if !out.stuck || !f.kind.keptLock() {
		return reason
	}

	cause := verdict.Judge(a.phrases, a.run.events).FirstCause()
	if f.kind == remedied {
		return verdict.Join(a.phrases, reason, cause)
	}
	return cmp.Or(cause, reason)
}

func classOf(r *run, k kind) string {
	exclusive := r.lock.Need >= r.lock.Majority() // a smaller quorum can be granted twice
	switch {
	case k == damaged:
		return Damaged
	case k == stopped:
		return Stopped
	case k == guarded, k.keptByDesign() && exclusive:
		return Protected
	}
	return Lucky
}

func headline(r *run, f finding) text {
	_, rivalWaits := waitBehind(r, f)
	switch {
	case f.kind == damaged && r.start.Resources[0].Kind == "stock" && f.at.Rule != trace.RuleDoubleSale:
		return say("damaged.oversold")
	case f.kind == damaged:
		return say("damaged." + f.at.Rule)
	case f.kind == stopped:
		if who, ok := acquiredDuringOutage(r); ok {
			return say("stopped-since", "who", who)
		}
		if charge := soleCharge(r); charge != nil {
			return say("stopped-since", "who", charge.Who)
		}
		return say("stopped")
	case endsOutage(r, f) && !rivalWaits: // a key that stays behind prolongs the outage
		return say("works-again")
	case r.isDamaged():
		return say("earlier-damage")
	case classOf(r, f.kind) == Protected:
		return say("protected")
	}
	return say("lucky")
}

// note returns the sentence that follows a reason, if anything else still matters: a rival's wait, earlier
// damage that the headline may not mention, what a stop means for an invoice, or the redundancy that has been lost.
func note(r *run, f finding) text {
	if wait, ok := waitBehind(r, f); ok {
		return wait.describe(r)
	}

	switch {
	case r.isDamaged() && (f.kind == stopped || endsOutage(r, f)):
		return say("earlier-damage")
	case f.kind == stopped:
		return invoiceAfterStop(r)
	case !f.kind.keptLock():
		return nil
	case r.live: // a live session shows its answer beside the latest readings
		return lostRedundancy(r, r.states.At(r.end))
	}
	return lostRedundancy(r, r.states.At(f.at))
}

// endsOutage reports whether a finding answers a repair that makes the lock available again.
func endsOutage(r *run, f finding) bool {
	if r.action.Kind != trace.Heal || !f.kind.keptLock() {
		return false
	}
	wasBlocked := r.blocksAll(r.stateBefore(r.action))
	gotReplicas := isGrant(f.at) && r.lackedReplicas(r.action) != nil
	return (wasBlocked || gotReplicas) && !r.blocksAll(r.states.At(f.at))
}

// lostRedundancy says what the faults that remain in a state have cost, if anything: "No failover can happen now."
func lostRedundancy(r *run, s *availability.State) text {
	if who, ok := r.firstCutOff(s); ok {
		return say("margin.cut-off", "who", who)
	}

	switch {
	case s.Election != nil && s.Blocker() != "":
		return say("margin.no-further-failover")
	case len(s.Sentinels) > 0 && s.Blocker() != "":
		return say("margin.no-failover")
	case len(s.Replicas()) > 0 && len(s.Reachable(string(s.Primary), s.Replicas())) == 0:
		return say("margin.no-copies")
	case len(r.lock.Nodes) > r.lock.Need && len(s.Up(r.lock.Nodes)) == r.lock.Need:
		return say("margin.last-majority")
	}
	return nil
}
