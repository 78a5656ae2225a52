package faultanswer

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/analysis/availability"
	"lockstep/internal/analysis/diagnosis"
	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/lockloss"
	"lockstep/sim/because"
	"lockstep/sim/trace"
	"lockstep/web/verdict"
)

// howLost returns the clauses for link 2, in order of time: how a hold lost its lock, and the other faults
// that a verdict would name for the event shown, which is an overlap or the end of the hold. It returns
// none if the trace shows no cause.
func (r *run) howLost(t *lockloss.Hold, shown *trace.Event) []clause {
	causes := because.Causes(r.events, &because.Why{Events: []*trace.Event{shown}})
	r.blamed[t] = faultsIn(r.events, causes, shown.T)
	causes = slices.DeleteFunc(causes, func(c because.Cause) bool { return c.Who == r.other(t.Who) })
	cause := causeOfLoss(t, causes)
	loss := r.lossClause(t, shown, cause, causes)
	if loss.key == "" && loss.text == "" {
		return nil
	}
	loss.seq = t.Lost.Seq
	if strings.HasPrefix(loss.key, "paused") { // it stands for its cause, even if that is a clock
		causes = slices.DeleteFunc(causes, func(c because.Cause) bool { return c.Kind == cause.Kind })
	}
	if pause := r.pauseBeyondValidity(t); pause != nil && loss.key == "watchdog-stopped" {
		causes = append(causes, because.Cause{Kind: because.PausedInSection, Who: t.Who, Event: pause})
		r.blamed[t] = append(r.blamed[t], pause)
	}
	clauses := r.withOtherFaults(t, loss, causes)
	if status := t.At(shown); status.Held && status.Free && t.How != lockloss.SmallQuorum { // with a majority, the other keys would have been enough
		clauses = append(clauses, clause{key: "small-quorum"})
	}
	return clauses
}

// pauseBeyondValidity returns the pause after which a holder found that its validity had ended, or nil. Its
// watchdog then stops, although the key may have a moment left.
func (r *run) pauseBeyondValidity(t *lockloss.Hold) *trace.Event {
	if t.Dropped == nil || t.Dropped.Why != trace.WhyValidityEnded {
		return nil
	}
	timeout := because.Client(r.start, t.Who).NodeTimeout // it may find out only with the replies to a renewal
	return r.first(t.Start, t.Dropped, func(e *trace.Event) bool {
		paused := because.IsFault(e) && e.What == trace.WhatPause && e.Who == t.Who
		return paused && t.Dropped.T <= e.T.Add(e.Lasts+timeout)
	})
}

// lossClause words the cause of a hold's loss. It returns the zero clause if it cannot.
func (r *run) lossClause(t *lockloss.Hold, shown *trace.Event, cause because.Cause, causes []because.Cause) clause {
	s, free := r.states.At(t.Lost), t.At(t.Lost).Vacant
	say := func(key string, nodes ...trace.NodeID) clause { return clause{key: key, who: t.Who, nodes: nodes} }
	watchdog := func(did diagnosis.Renewal) bool {
		return slices.ContainsFunc(causes, func(c because.Cause) bool { return c.Kind == string(did) })
	}
	switch outside := r.lostOutside(t, t.Lost); {
	case outside != "":
		return clause{key: "command", text: outside, who: t.Who}
	case t.How == lockloss.SmallQuorum:
		return say("small-quorum")
	case t.How == lockloss.SplitBrain:
		return clause{text: r.say("lost.old-primary", "who", t.Who, "old", r.names(t.Granted[0]), "new", r.names(s.Primary))}
	case t.Lost.What == trace.WhatRestart: // a verdict names the crash, which by itself loses nothing
		return say("restarted", r.restarted(free, t.Start, t.Lost)...)
	case t.Sent != nil && t.Sent.Seq < t.Lost.Seq:
		return say("in-flight")
	case t.Lost.Kind == trace.Exec && t.Lost.Who == trace.Operator: // after a failover, a verdict names the replica's copy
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
		if r.states.At(cause.Gone).Fault(trace.WhatPause, t.Who) != nil {
			return say("paused")
		}
	case because.Stalled, because.WorkOverran, because.Unrenewed:
		switch {
		case watchdog(diagnosis.RenewalNotCopied):
			return say("renewal-not-copied")
		case watchdog(diagnosis.WatchdogStopped), watchdog(diagnosis.WatchdogCutOff):
			return say("watchdog-stopped")
		case cause.Kind != because.Unrenewed && !watchdog(diagnosis.RenewalMissed):
			return say("outlasted")
		case len(r.lock.Nodes) > 1:
			return say(r.quorumKey("unrenewed.majority"))
		}
		return say("unrenewed", r.voters(r.states.At(t.Start))...) // the primary that was out of reach, even if the key expired on its successor
	case because.NodeClock, because.NodeRate:
		if p := s.Fault(trace.WhatPause, t.Who); p != nil && p.Lasts >= because.Client(r.start, t.Who).TTL {
			return say("paused") // it would have expired by any clock
		}
	}
	switch key := keyLosses[cause.Kind]; {
	case key != "":
		return say(key, cause.Nodes...)
	case cause.Event == nil || cause.Event != r.states.At(shown).Election:
		return clause{}
	}
	return say("not-copied", cause.Nodes...)
}

// causeOfLoss returns the cause that fits the moment of a hold's loss best, or the zero Cause.
func causeOfLoss(t *lockloss.Hold, causes []because.Cause) because.Cause {
	causes = slices.DeleteFunc(slices.Clone(causes), func(c because.Cause) bool {
		behindAnother := slices.Contains(diagnosis.Renewals, diagnosis.Renewal(c.Kind)) || c.Kind == availability.TooFewNodes || c.Kind == availability.TooFewReplicas
		return behindAnother || circumstances[c.Kind] != "" || c.Kind == because.LossIgnored
	})
	if len(causes) == 0 {
		return because.Cause{}
	}
	if i := slices.IndexFunc(causes, func(c because.Cause) bool { return c.Gone == t.Lost }); i >= 0 {
		return causes[i]
	}
	fitting := slices.IndexFunc(causes, func(c because.Cause) bool { return c.Gone != nil && c.Gone.Kind == t.Lost.Kind })
	return causes[max(fitting, 0)]
}

// restarted returns those of the nodes that restarted between two events.
func (r *run) restarted(nodes []trace.NodeID, from, to *trace.Event) []trace.NodeID {
	return slices.DeleteFunc(nodes, func(id trace.NodeID) bool {
		return r.first(from, to, func(e *trace.Event) bool { return e.What == trace.WhatRestart && e.Who == string(id) }) == nil
	})
}

// overlap returns the text for links 2 and 3, which says how two holds came to overlap, or "". It also
// returns the number of clauses for link 2.
func (r *run) overlap(a, b *lockloss.Hold) (text string, clauses int) {
	if a.Start.Seq > b.Start.Seq {
		a, b = b, a
	}
	loser, rival := a, b
	if !a.LostBy(b.Start) { // b may have lost its lock before it learned of the grant
		loser, rival = b, a
	}
	if !loser.LostBy(b.Start) {
		return "", 0
	}
	violation := r.first(b.Start, a.End, func(e *trace.Event) bool { return e.Rule == trace.RuleMutualExclusion })
	lost := r.howLost(loser, cmp.Or(violation, loser.End))
	if lost == nil {
		return "", 0
	}
	return r.say("overlap", "lost", r.join(lost), "with", rival.Who), len(lost)
}

// damage explains a violation for which all five links held.
func (r *run) damage(harm *trace.Event) finding {
	if t := r.writer(harm); t != nil {
		for _, rival := range r.rivals(t) {
			if !rival.Wrote() || because.Refusal(rival.End) || rival.End.Seq > harm.Seq {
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

// afterLoss finds which of links 3 to 5 failed for a hold that lost its lock.
func (r *run) afterLoss(t *lockloss.Hold) finding {
	but := func(k kind, danger, escape string, at *trace.Event) finding {
		if danger == "" || escape == "" {
			return finding{kind: k, at: at}
		}
		return finding{k, r.say("but", "danger", danger, "escape", escape), at}
	}
	// A client that was already working counts only if t had lost its lock before it began.
	rivals := slices.DeleteFunc(r.rivals(t), func(o *lockloss.Hold) bool { return !t.LostBy(latest(t.Start, o.Start)) })
	if len(rivals) == 0 {
		escape := r.absence(t)
		if quit := r.quit(t); quit != "" {
			escape = r.say("and", "first", escape, "second", quit)
		}
		return but(noRival, r.join(r.howLost(t, t.End)), escape, t.End)
	}
	rival := rivals[0]
	for _, o := range append([]*lockloss.Hold{t}, rivals...) {
		if because.Refusal(o.End) && o.End.Seq >= r.tap.Seq {
			if o != t {
				rival = o
			}
			both, _ := r.overlap(t, rival)
			return but(guarded, both, r.rejection(o), o.End)
		}
	}
	both, _ := r.overlap(t, rival)
	last := latest(t.End, rival.End)
	switch {
	case !t.Wrote():
		return but(noConflict, both, r.quit(t), t.End)
	case rival.Open:
		return finding{kind: noConflict, at: last}
	case because.Refusal(rival.End):
		return but(noRival, r.join(r.howLost(t, t.End)), r.absence(t), t.End)
	case !slices.ContainsFunc(rivals, (*lockloss.Hold).Wrote):
		return but(noConflict, both, r.quit(rival), last)
	}
	return but(noConflict, both, r.say("escape.fresh-read"), last)
}

// rejection returns the clause for link 5, or "".
func (r *run) rejection(t *lockloss.Hold) string {
	switch t.End.Why {
	case trace.WhyStaleNumber:
		return r.say("escape.fenced", "who", t.Who)
	case trace.WhyChanged:
		return r.say("escape.version", "who", t.Who)
	case trace.WhyDoneAlready, trace.WhyNotUnique:
		return r.say("escape.repeat", "who", t.Who)
	}
	return ""
}

// quit returns the clause for link 4, which says why a hold has no write. It returns "" if it has one.
func (r *run) quit(t *lockloss.Hold) string {
	key := "escape.no-write"
	switch e := t.End; {
	case t.Wrote():
		return ""
	case e.Kind == trace.Fault:
		key = "escape.crashed"
	case e.Why == trace.WhyValidityEnded || e.Why == trace.WhyRenewalRefused:
		key = "escape.checked"
	case e.Kind == trace.Leave && e.Why == "":
		key = "escape.nothing-to-do"
	}
	return r.say(key, "who", t.Who)
}

// absence returns the clause for link 3, which says why nobody acquired the lock that a hold lost.
func (r *run) absence(t *lockloss.Hold) string {
	who, s := r.other(t.Who), r.states.At(t.End)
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
	switch phase := r.phase(who, t.End); {
	case who == "":
		key = "alone"
	case !t.At(t.Lost).Free:
		key = "few-vacant"
	case r.first(t.Lost, t.End, refusedByTyped) != nil:
		key = "typed"
	case r.staysOnOldPrimary(who, t):
		return r.say("absent.old-primary", "nodes", r.names(t.Granted[0]))
	case phase == trace.PhaseGaveUp:
		key = "gave-up"
	case r.obstacle(s, who) != "":
		key = string(r.obstacle(s, who))
	case s.Fault(trace.WhatPause, who) != nil || s.Fault(trace.WhatStall, who) != nil:
		key = "paused"
	case slices.ContainsFunc(t.Waits, func(w lockloss.Wait) bool { return w.To.Seq > t.End.Seq }):
		key = "kept-out"
	case r.first(t.Lost, t.End, refused) != nil:
		key = "refused"
	case r.first(t.Lost, t.End, failed) != nil:
		key = "failed"
	case phase == trace.PhaseDone:
		key = "done"
	}
	return r.say("absent."+key, "who", who, "with", t.Who, "nodes", r.grantors(s))
}

// staysOnOldPrimary reports whether a hold's rival sent its last command, since the failover, to the old
// primary that granted the hold. That node has the key, so the failover makes no difference to the two.
func (r *run) staysOnOldPrimary(rival string, t *lockloss.Hold) bool {
	i := lastIndex(r.events[:t.End.Seq], func(e *trace.Event) bool { return e.Kind == trace.Exec && e.Who == rival && len(e.Keys) > 0 })
	if i < 0 || !slices.Equal(t.Granted, []trace.NodeID{r.events[i].Node}) {
		return false
	}
	return t.IsOldPrimary(t.Granted[0], r.events[i]) && t.CopyOn(t.Granted[0], t.End) != nil
}
