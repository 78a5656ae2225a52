package timechart

import (
	"slices"
	"strconv"

	"lockstep/sim/analysis/history"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// A wait is a period in which a client tries to acquire a lock.
type wait struct {
	began  *trace.Event // the first request
	failed *trace.Event // the last failed attempt, or nil
	end    *trace.Event // nil if the client is still trying when the run ends
}

// readAttempts draws a client's waits for the lock, with a tick for each failed attempt.
func (l *lockLanes) readAttempts(who int) {
	id := string(l.start.Clients[who].ID)
	row := l.clientRow(id)

	var w wait
	finish := func(end *trace.Event) {
		if w.began != nil {
			w.end = end
			l.readWait(row, w)
		}
		w = wait{}
	}

	var granted *trace.Event // the latest successful decision
	for _, e := range l.events {
		if e.Kind == trace.Send && e.From == id && e.Purpose == trace.ToAcquire && w.began == nil {
			w.began = e
			l.addMoment("start", row, e.T)
			continue
		}
		if e.Who != id {
			continue
		}
		if l.worksOnAfterFailedRenewal(e) {
			l.addNote(row, e.T, fault, l.say("renewal-fails")).failedRenewal = true
			continue
		}
		if e.Activity != "" { // a background task, such as the watchdog
			continue
		}

		switch {
		case l.isFailedAttempt(e):
			w.failed = e
			l.addMark(row, who, e.T, tickMark, "")
		case e.Kind == trace.Decide:
			granted = e
		case e.Kind == trace.Hold:
			if l.quorum > 0 && granted != nil && granted.Validity > 0 && e == l.history.Holds[0].Start {
				l.addValidity(row, who, e, granted)
			}
			finish(e)
		case e.Kind == trace.Enter, e.Kind == trace.Failure, trace.IsCrash(e),
			e.Phase == trace.PhaseGaveUp, e.Phase == trace.PhaseDone:
			finish(e)
		}
	}
	finish(nil)
}

func (l *lockLanes) worksOnAfterFailedRenewal(e *trace.Event) bool {
	const grace = 50 * trace.Millisecond
	return e.Kind == trace.Lost && e.Why == trace.WhyRenewalRefused && l.working(e.Who, e.T.Add(grace))
}

// isFailedAttempt reports whether e ends an attempt without the lock. With a quorum, one node's refusal does not.
func (l *lockLanes) isFailedAttempt(e *trace.Event) bool {
	endsAttempt := e.Kind == trace.Decide || (e.Kind == trace.Exec && e.Purpose == trace.ToAcquire && l.quorum == 0)
	return endsAttempt && !e.OK
}

// addValidity outlines the time for which a Redlock client may rely on its lock. If a clock of the run
// drifts, the label also gives the margin for that.
func (l *lockLanes) addValidity(row, who int, hold, decision *trace.Event) {
	from, left := hold.T, decision.Validity
	if hold.At.Read { // the client may have paused since it computed the validity
		left = hold.Until.Sub(hold.At.Local)
	}
	if left <= 0 {
		return
	}
	l.addBar(row, who, from, from.Add(left), validBar)

	validity := l.duration(left)
	texts := []string{l.say("valid", "time", validity)}
	drifts := func(e *trace.Event) bool { return e.Kind == trace.Fault && e.Rate != 0 }
	if decision.Drift > 0 && slices.ContainsFunc(l.events, drifts) {
		texts = slices.Insert(texts, 0, l.say("valid.margin", "time", validity, "margin", l.duration(decision.Drift)))
	}
	l.addNote(row, from, plain, texts...).below = true
}

// readWait draws one wait. It may get a label if the client acquires the lock or gives up.
func (l *lockLanes) readWait(row int, w wait) {
	who, to := l.rows[row].who, timeOf(w.end)
	l.addBar(row, who, w.began.T, to, waitBar)

	if w.end != nil && (w.end.Kind == trace.Hold || w.end.Kind == trace.Enter) {
		l.labelSuccessfulWait(row, w)
		return
	}
	if w.failed == nil {
		return
	}
	if w.end == nil || w.end.Kind != trace.Phase { // the client has not given up
		l.addMoment("attempt", row, w.failed.T)
		return
	}
	l.addMark(row, who, to, stopMark, "")
	l.addMoment("attempt", row, to)
	l.addWaitNote(row, w.began.T, to, l.giveUpTexts(w)...)
}

// labelSuccessfulWait says why the first attempt failed if some nodes granted it, or else how long the wait was.
func (l *lockLanes) labelSuccessfulWait(row int, w wait) {
	from, to := w.began.T, w.end.T
	waited := to.Sub(from)
	if w.failed == nil {
		if waited >= trace.Second {
			l.addWaitNote(row, from, to, l.say("acquiring", "time", l.duration(waited)))
		}
		return
	}

	first := l.next(w.began, func(e *trace.Event) bool { return e.Kind == trace.Decide && e.Who == w.began.From })
	if first != nil && len(first.Acks) > 0 {
		if why := l.whyFailed(first); why != nil {
			l.addWaitNote(row, from, first.T, why...)
			return
		}
	}
	if l.violation(trace.RuleMutualExclusion) == nil { // beside an overlap, an ordinary wait is only clutter
		l.addWaitNote(row, from, to, l.say("waits", "time", l.duration(waited)))
	}
}

// giveUpTexts returns the labels of a wait that the client gave up, longest first.
func (l *lockLanes) giveUpTexts(w wait) []string {
	refusals := filter.All(l.history.Effects, func(f *history.Effect) bool {
		return f.Who == w.began.From && f.Purpose == trace.ToAcquire && !f.OK && f.T >= w.began.T
	})
	foundKey := func(f *history.Effect) bool { return f.T <= w.end.T && f.After.Exists }

	var texts []string
	if rowPerKey := len(l.keyRows) > 1 && l.keyRows[0].key != ""; rowPerKey && len(refusals) > 0 {
		texts = append(texts, l.say("gives-up.on", "key", refusals[0].After.Name))
	}

	why := l.whyFailed(w.failed)
	switch waited := w.end.T.Sub(w.began.T); {
	case why != nil:
		texts = append(texts, why...)
	case waited >= trace.Second:
		texts = append(texts, l.say("gives-up.after", "time", l.duration(waited)))
	case w.failed.Attempt <= 1:
		return append(texts, l.say("turned-away"))
	case slices.ContainsFunc(refusals, foundKey):
		texts = append(texts, l.say("gives-up.locked"))
	}
	return append(texts, l.say("gives-up"))
}

func (l *lockLanes) addWaitNote(row int, from, to trace.Time, texts ...string) {
	n := l.addNote(row, from, fault, texts...)
	n.to = to
	n.knownAt = to
	n.centered = true
	n.aside = true
}

// whyFailed returns the labels of an attempt that missed its quorum or took too long, or else nil.
func (l *lockLanes) whyFailed(e *trace.Event) []string {
	count := []string{"n", strconv.Itoa(len(e.Acks)), "of", strconv.Itoa(len(l.keyRows))}
	switch {
	case trace.ExpiredAfterGrant(e):
		return l.expiredAfterGrantTexts(e)
	case e.Why == trace.WhyTooLate:
		ttl := l.start.Clients[l.client(e.Who)].TTL
		text := l.say("too-late", "time", l.duration(e.Elapsed), "ttl", l.duration(ttl))
		return []string{text, l.words.Say("scene.too-late", count...)}
	case e.Why == trace.WhyNoMajority && l.quorum > 0:
		return []string{l.words.Say("scene.too-few", count...)}
	}
	return nil
}

// expiredAfterGrantTexts returns the labels of a lock that was granted in time, and had expired by the decision e.
func (l *lockLanes) expiredAfterGrantTexts(e *trace.Event) []string {
	pausedAtExpiry := slices.ContainsFunc(l.leases, func(lease *history.Lease) bool {
		return lease.Owner == e.Who && expires(lease) && lease.End.T <= e.T && l.suffers(e.Who, trace.WhatPause, lease.End.T)
	})
	if pausedAtExpiry {
		return []string{l.say("expired.paused"), l.say("expired")}
	}
	return []string{l.say("expired")}
}

// readWork draws the holds and the critical sections.
func (l *lockLanes) readWork() {
	for _, hold := range l.history.Holds {
		if row := l.clientRow(hold.Start.Who); row >= 0 {
			l.addBar(row, l.rows[row].who, hold.Start.T, timeOf(hold.End), heldBar)
			l.addMoment("hold", row, hold.Start.T)
		}
	}

	for _, s := range l.history.Sections {
		row := l.clientRow(s.Enter.Who)
		if row < 0 || s.Nested {
			continue
		}
		if stopsEarly(s) {
			l.labelEarlyStop(row, s)
		}

		text := l.say("works")
		if s.Enter.Op == trace.OpShared {
			text = l.say("reads")
		}
		l.addBar(row, l.rows[row].who, s.Enter.T, timeOf(s.End), workBar, text)
		l.addMoment("enter", row, s.Enter.T)
		l.addMoment("leave", row, timeOf(s.End))
	}
}

// stopsEarly reports whether a client left the critical section because it could no longer rely on its lock.
func stopsEarly(s *history.Section) bool {
	return s.End != nil && (s.End.Why == trace.WhyValidityEnded || s.End.Why == trace.WhyRenewalRefused)
}

// writesAgain reports whether the client of a section writes at any time after entering it.
func (c *Chart) writesAgain(s *history.Section) bool {
	return c.next(s.Enter, func(e *trace.Event) bool { return e.Kind == trace.Write && e.Who == s.Enter.Who }) != nil
}

// wroteIn reports whether the client of a section has written before it next enters one.
func (c *Chart) wroteIn(s *history.Section) bool {
	next := c.next(s.Enter, func(e *trace.Event) bool {
		return e.Who == s.Enter.Who && (e.Kind == trace.Write || e.Kind == trace.Enter)
	})
	return next != nil && next.Kind == trace.Write && applied(next)
}

// labelEarlyStop says that a client stopped its work, unless it violates more than mutual exclusion.
func (l *lockLanes) labelEarlyStop(row int, s *history.Section) {
	doesHarm := func(e *trace.Event) bool { return e.Who == s.Enter.Who && e.Rule != trace.RuleMutualExclusion }
	if slices.ContainsFunc(l.violations, doesHarm) {
		return
	}

	short := l.say("stops.short")
	switch {
	case l.wroteIn(s):
		l.addNote(row, s.End.T, plain, l.say("stops.written"))
	case l.undone:
		l.addNote(row, s.End.T, fault, l.say("stops.unwritten", "who", s.Enter.Who), short).outcome = true
	case l.onlyOverlaps() && !l.writesAgain(s):
		l.addNote(row, s.End.T, good, l.say("stops.unwritten", "who", s.Enter.Who), short)
	case s.End.Why == trace.WhyRenewalRefused:
		l.addNote(row, s.End.T, plain, short)
	default:
		l.addNote(row, s.End.T, plain, l.say("stops"), short)
	}
}

// working reports whether a client is in the critical section at t.
func (c *Chart) working(who string, t trace.Time) bool {
	for _, s := range c.history.Sections {
		if s.Enter.Who == who && s.Enter.T <= t && t < timeOf(s.End) {
			return true
		}
	}
	return false
}
