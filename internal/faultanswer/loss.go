package faultanswer

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/analysis/availability"
	"lockstep/internal/analysis/diagnosis"
	"lockstep/internal/analysis/history"
	"lockstep/sim/because"
	"lockstep/sim/trace"
	"lockstep/web/verdict"
)

// howLost returns the clauses for link 2, in order of time: how a turn lost its lock, and the other faults
// that a verdict would name for the event shown, which is an overlap or the end of the turn. It returns
// none if the trace shows no cause.
func (r *run) howLost(t *turn, shown *trace.Event) []clause {
	causes := because.Causes(r.events, &because.Why{Events: []*trace.Event{shown}})
	t.blamed = faultsIn(r.events, causes, shown.T)
	causes = slices.DeleteFunc(causes, func(c because.Cause) bool { return c.Who == r.other(t.who) })
	cause := causeOfLoss(t, causes)
	loss := r.lossClause(t, shown, cause, causes)
	if loss.key == "" && loss.text == "" {
		return nil
	}
	loss.seq = t.loss.Seq
	if strings.HasPrefix(loss.key, "paused") { // it stands for its cause, even if that is a clock
		causes = slices.DeleteFunc(causes, func(c because.Cause) bool { return c.Kind == cause.Kind })
	}
	return withOtherFaults(loss, causes)
}

// lossClause words the cause of a turn's loss. It returns the zero clause if it cannot.
func (r *run) lossClause(t *turn, shown *trace.Event, cause because.Cause, causes []because.Cause) clause {
	s, free := r.states.At(t.loss), t.claim.At(t.loss).Vacant
	say := func(key string, nodes ...trace.NodeID) clause { return clause{key: key, who: t.who, nodes: nodes} }
	watchdog := func(did diagnosis.Renewal) bool {
		return slices.ContainsFunc(causes, func(c because.Cause) bool { return c.Kind == string(did) })
	}
	switch outside := r.lostOutside(t); {
	case outside != "":
		return clause{text: outside}
	case t.loss.What == trace.WhatRestart: // a verdict names the crash, which by itself loses nothing
		return say("restarted", r.restarted(free, t.hold, t.loss)...)
	case t.sent != nil && t.sent.Seq < t.loss.Seq:
		return say("in-flight")
	case t.loss.Kind == trace.Exec && t.loss.Who == trace.Operator: // after a failover, a verdict names the replica's copy
		return say("command")
	}
	switch cause.Kind {
	case "":
		return clause{}
	case because.Paused:
		if watchdog(diagnosis.WatchdogPaused) {
			return say("paused.watchdog")
		}
		return say("paused")
	case because.ElapsedIgnored, because.NoValidity, because.ExpiredBeforeEntry:
		if r.states.At(cause.Gone).Fault(trace.WhatPause, t.who) != nil {
			return say("paused")
		}
	case because.Stalled, because.WorkOverran, because.Unrenewed:
		switch {
		case watchdog(diagnosis.RenewalNotCopied):
			return say("renewal-not-copied")
		case watchdog(diagnosis.WatchdogStopped):
			return say("watchdog-stopped")
		case cause.Kind != because.Unrenewed && !watchdog(diagnosis.RenewalMissed):
			return say("outlasted")
		case len(r.nodes) > 1:
			return say("unrenewed.majority")
		}
		return say("unrenewed", r.voters(r.states.At(t.hold))...) // the primary that was out of reach, even if the key expired on its successor
	case because.NodeClock, because.NodeRate:
		if p := s.Fault(trace.WhatPause, t.who); p != nil && p.Lasts >= because.Client(r.start, t.who).TTL {
			return say("paused") // it would have expired by any clock
		}
	}
	switch key := keyLosses[cause.Kind]; {
	case key != "":
		return say(key, cause.Nodes...)
	case cause.Event == nil || cause.Event != r.states.At(shown).Election:
		return clause{}
	case cause.Event.Seq < t.hold.Seq:
		return say("split-brain", s.Former, s.Primary)
	}
	return say("not-copied", cause.Nodes...)
}

// causeOfLoss returns the cause that fits the moment of a turn's loss best, or the zero Cause.
func causeOfLoss(t *turn, causes []because.Cause) because.Cause {
	causes = slices.DeleteFunc(slices.Clone(causes), func(c because.Cause) bool {
		behindAnother := slices.Contains(diagnosis.Renewals, diagnosis.Renewal(c.Kind)) || c.Kind == availability.TooFewNodes || c.Kind == availability.TooFewReplicas
		return behindAnother || circumstances[c.Kind] != "" || c.Kind == because.LossIgnored
	})
	if len(causes) == 0 {
		return because.Cause{}
	}
	if i := slices.IndexFunc(causes, func(c because.Cause) bool { return c.Gone == t.loss }); i >= 0 {
		return causes[i]
	}
	fitting := slices.IndexFunc(causes, func(c because.Cause) bool { return c.Gone != nil && c.Gone.Kind == t.loss.Kind })
	return causes[max(fitting, 0)]
}

// restarted returns those of the nodes that restarted between two events.
func (r *run) restarted(nodes []trace.NodeID, from, to *trace.Event) []trace.NodeID {
	return slices.DeleteFunc(nodes, func(id trace.NodeID) bool {
		return r.first(from, to, func(e *trace.Event) bool { return e.What == trace.WhatRestart && e.Who == string(id) }) == nil
	})
}

// overlap returns the text for links 2 and 3, which says how two turns came to overlap, or "". It also
// returns the number of clauses for link 2.
func (r *run) overlap(a, b *turn) (text string, clauses int) {
	if a.hold.Seq > b.hold.Seq {
		a, b = b, a
	}
	loser, rival := a, b
	if !a.lostBy(b.hold) { // b may have lost its lock before it learned of the grant
		loser, rival = b, a
	}
	if !loser.lostBy(b.hold) {
		return "", 0
	}
	violation := r.first(b.hold, a.end, func(e *trace.Event) bool { return e.Rule == trace.RuleMutualExclusion })
	lost := r.howLost(loser, cmp.Or(violation, loser.end))
	if lost == nil {
		return "", 0
	}
	return r.say("overlap", "lost", r.join(lost), "with", rival.who), len(lost)
}

// damage explains a violation for which all five links held.
func (r *run) damage(harm *trace.Event) finding {
	if t := r.writer(harm); t != nil {
		for _, rival := range r.rivals(t) {
			if !rival.wrote() || because.Refusal(rival.end) || rival.end.Seq > harm.Seq {
				continue
			}
			gap := unfenced(r.phrases, r.events, harm)
			switch both, clauses := r.overlap(t, rival); {
			case clauses == 1 && gap == "":
				return finding{damaged, r.say("both-wrote", "overlap", both), harm}
			case clauses > 0: // the headline says that both wrote, and a phone has no room to repeat it
				return finding{damaged, verdict.Join(r.phrases, r.say("sentence", "text", both), gap), harm}
			}
		}
	}
	return finding{}
}

// afterLoss finds which of links 3 to 5 failed for a turn that lost its lock.
func (r *run) afterLoss(t *turn) finding {
	but := func(k kind, danger, escape string, at *trace.Event) finding {
		if danger == "" || escape == "" {
			return finding{kind: k, at: at}
		}
		return finding{k, r.say("but", "danger", danger, "escape", escape), at}
	}
	// A client that was already working counts only if t had lost its lock before it began.
	rivals := slices.DeleteFunc(r.rivals(t), func(o *turn) bool { return !t.lostBy(latest(t.hold, o.hold)) })
	if len(rivals) == 0 {
		escape := r.absence(t)
		if quit := r.quit(t); quit != "" {
			escape = r.say("and", "first", escape, "second", quit)
		}
		return but(noRival, r.join(r.howLost(t, t.end)), escape, t.end)
	}
	rival := rivals[0]
	for _, o := range append([]*turn{t}, rivals...) {
		if because.Refusal(o.end) && o.end.Seq >= r.tap.Seq {
			if o != t {
				rival = o
			}
			both, _ := r.overlap(t, rival)
			return but(guarded, both, r.rejection(o), o.end)
		}
	}
	both, _ := r.overlap(t, rival)
	last := latest(t.end, rival.end)
	switch {
	case !t.wrote():
		return but(noConflict, both, r.quit(t), t.end)
	case rival.open:
		return finding{kind: noConflict, at: last}
	case because.Refusal(rival.end):
		return but(noRival, r.join(r.howLost(t, t.end)), r.absence(t), t.end)
	case !slices.ContainsFunc(rivals, (*turn).wrote):
		return but(noConflict, both, r.quit(rival), last)
	}
	return but(noConflict, both, r.say("escape.fresh-read"), last)
}

// rejection returns the clause for link 5, or "".
func (r *run) rejection(t *turn) string {
	switch t.end.Why {
	case trace.WhyStaleNumber:
		return r.say("escape.fenced", "who", t.who)
	case trace.WhyChanged:
		return r.say("escape.version", "who", t.who)
	case trace.WhyDoneAlready, trace.WhyNotUnique:
		return r.say("escape.repeat", "who", t.who)
	}
	return ""
}

// quit returns the clause for link 4, which says why a turn has no write. It returns "" if it has one.
func (r *run) quit(t *turn) string {
	key := "escape.no-write"
	switch e := t.end; {
	case t.wrote():
		return ""
	case e.Kind == trace.Fault:
		key = "escape.crashed"
	case e.Why == trace.WhyValidityEnded || e.Why == trace.WhyRenewalRefused:
		key = "escape.checked"
	case e.Kind == trace.Leave && e.Why == "":
		key = "escape.nothing-to-do"
	}
	return r.say(key, "who", t.who)
}

// absence returns the clause for link 3, which says why nobody acquired the lock that a turn lost.
func (r *run) absence(t *turn) string {
	who, s := r.other(t.who), r.states.At(t.end)
	failed := func(e *trace.Event) bool { return isFailedAttempt(e) && e.Who == who }
	refused := func(e *trace.Event) bool { return failed(e) && e.Why == trace.WhyRefused }
	refusedByTyped := func(e *trace.Event) bool {
		blocks := func(l *history.Lease) bool { return l.Covers(e) && slices.Contains(r.voters(r.states.At(e)), l.Node) }
		return refused(e) && slices.ContainsFunc(r.typed, blocks)
	}
	if restored := r.restoredOutside(t); restored != "" {
		return restored
	}
	key := "late"
	switch phase := r.phase(who, t.end); {
	case who == "":
		key = "alone"
	case !t.free:
		key = "few-vacant"
	case r.first(t.loss, t.end, refusedByTyped) != nil:
		key = "typed"
	case phase == trace.PhaseGaveUp:
		key = "gave-up"
	case r.obstacle(s, who) != "":
		key = string(r.obstacle(s, who))
	case s.Fault(trace.WhatPause, who) != nil || s.Fault(trace.WhatStall, who) != nil:
		key = "paused"
	case r.first(t.loss, t.end, refused) != nil:
		key = "refused"
	case r.first(t.loss, t.end, failed) != nil:
		key = "failed"
	}
	return r.say("absent."+key, "who", who, "nodes", r.grantors(s))
}
