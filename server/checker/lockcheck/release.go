package lockcheck

import (
	"cmp"
	"slices"

	"lockstep/server/checker/requirements"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// releases reports whether a command gives up the sender's key, at once or soon.
func releases(c *command) bool {
	e := c.effect(deleted, shortened)
	if e == nil && !c.did(extended) {
		e = c.effect(updated) // a tombstone, or its entry in a collection
	}
	return e != nil && e.own
}

// releaseOf returns the first command that releases the lock after a section, or nil.
func releaseOf(h *playedRun, s *section) *command {
	return filter.First(h.allLockCommands(s.who), func(c *command) bool { return s.leave.precedes(c.ran) && releases(c) })
}

// released reports whether, after a critical section, the key is deleted or its TTL shortened
// on enough nodes for another client to get a majority. Decrementing a counter is not enough.
func (c *checker) released(h *playedRun, s *section) bool {
	freedNodes := make(map[string]bool)
	for _, cmd := range h.allLockCommands(s.who) {
		if s.leave.precedes(cmd.ran) && releases(cmd) && c.freesMainKey(cmd) {
			freedNodes[cmd.node] = true
		}
	}
	stillHeld := s.held - len(freedNodes)
	return 2*stillHeld < max(len(c.nodes), 1)
}

// freesMainKey reports whether a release gives up the lock's main key. If the key is a collection
// that stays, it must have shrunk.
func (c *checker) freesMainKey(release *command) bool {
	e := release.effect(deleted, shortened, updated)
	keepsMembers := e.kind == updated && isCollection(e.value) && len(e.value) >= len(e.before.value)
	if e.key == c.keys[0] && !keepsMembers {
		return true
	}
	return slices.ContainsFunc(release.effects, func(e effect) bool { return e.kind == deleted && e.key == c.keys[0] })
}

// probeRelease judges the release after successful work. It then tries failed work.
func (c *checker) probeRelease() []result {
	h := c.solo
	if !c.released(h, c.section) && h.endedBy == trace.EndAsked { // the release may be delayed
		h = c.play(plan{roles: []role{c.holder(0)}, until: c.section.leave.at.Add(c.period() + settle)})
	}

	s := h.section(c.subject)
	switch {
	case !s.finished():
		return []result{confirm(requirements.ReleaseAfterWork, false, "long"), confirm(requirements.ReleaseOnError, false, "throws")}
	case c.released(h, s):
		return append(c.probeFailedWork(), pass(requirements.ReleaseAfterWork))
	}
	return append(c.probeReleaseOnlyOnError(), c.unreleased(h, s))
}

// probeReleaseOnlyOnError makes the work of a holder that keeps its key after a success throw. Code that
// holds a seat releases it only then, and that release must check the owner like any other.
func (c *checker) probeReleaseOnlyOnError() []result {
	h := c.playLingering(shortWork, throws+", ")
	s := h.section(c.subject)
	if !s.finished() || s.cutShort != trace.WhyThrew || !c.released(h, s) {
		return []result{causedBy(requirements.ReleaseOnError, requirements.ReleaseAfterWork)}
	}
	return append(c.probeStaleCleanup(h, s), pass(requirements.ReleaseOnError))
}

// unreleased explains why the client of s still has the key after its work.
func (c *checker) unreleased(h *playedRun, s *section) result {
	attempt := h.releaseAttempt(s)
	switch {
	case attempt != nil && h.acquiresAgain(s, attempt):
		return skip(requirements.ReleaseAfterWork, text("skip.acquires-again", "command", attempt.ref()))
	case attempt != nil:
		r := fail(requirements.ReleaseAfterWork, "ineffective", attempt.pos, h.replay(cmp.Or(attempt.ran, attempt.sent)),
			"command", attempt.ref(), "reply", shownReply(attempt.reply))
		return malformed(attempt, r)
	case c.ttl == 0 || c.keptAlive(h, s):
		return fail(requirements.ReleaseAfterWork, "forever", s.grant.pos, h.replay(s.leave), "command", s.grant.ref())
	}
	return warn(requirements.ReleaseAfterWork, "never", s.grant.pos, h.replay(s.leave), "command", s.grant.ref(), "ttl", c.ttl)
}

// releaseAttempt returns a command that tried in vain to release a key after s, or nil.
func (h *playedRun) releaseAttempt(s *section) *command {
	var attempt *command
	lock := h.lock()
	for _, lease := range lock.Leases {
		endedByCommand := lease.End != nil && lease.End.Command != nil
		if lease.Covers(s.fact.End) && !endedByCommand {
			attempt = cmp.Or(h.commandOf[lock.ReleaseAttempt(lease, s.fact.End)], attempt)
		}
	}
	return attempt
}

// acquiresAgain reports whether the line of a supposed release asks for the lock again after s,
// with another token. That is not a release, and neither is its cleanup.
func (h *playedRun) acquiresAgain(s *section, attempt *command) bool {
	if s.grant == nil {
		return false
	}
	return slices.ContainsFunc(h.lockCommands(s.who, s.leave, moment{}), func(cmd *command) bool {
		acquires := cmd.purpose == trace.ToAcquire || (cmd.name == s.grant.name && cmd.script == s.grant.script)
		return acquires && cmd.pos == attempt.pos && !cmd.presents(s.grant.effects[0].value)
	})
}

// keptAlive reports whether renewals keep A's key for more than a TTL after its work.
func (c *checker) keptAlive(h *playedRun, s *section) bool {
	held, _, _ := h.holding(c.subject)
	return held > 0 && slices.ContainsFunc(h.commands, func(cmd *command) bool {
		return renewed(cmd) && cmd.ran.at > s.leave.at.Add(c.period())
	})
}

// throws is the option of a process whose work fails.
const throws = "work_throws: true"

// failedWork holds the runs in which work() throws.
type failedWork struct {
	run       *playedRun
	lingering *playedRun // watches the renewals after the work; for a holder, it is the same run
	handover  trace.Time // when rivals arrive, for a role that is judged by counting
}

// probeFailedWork makes work() throw.
func (c *checker) probeFailedWork() []result {
	if c.counts() && !c.handsOver {
		return nil
	}

	w := failedWork{lingering: &playedRun{}}
	if !c.counts() || len(c.renewals) > 0 {
		w.lingering = c.playLingering(shortWork, throws+", ")
	}
	if c.counts() {
		w.run, w.handover = c.playHandover(throws)
	} else {
		w.run = w.lingering
	}

	s := w.run.section(c.id(c.places() - 1))
	if !s.finished() || s.cutShort != trace.WhyThrew {
		return []result{confirm(requirements.ReleaseOnError, false, "throws")}
	}
	return slices.Concat(c.judgeReleaseOnError(w, s), c.judgeRepeatedWork(w.run, s), c.probeStaleCleanup(w.run, s))
}

// judgeRepeatedWork reports work that starts again after it has failed and the lock has been
// released. That happens when a fallback for Redis errors also catches the errors of the work.
func (c *checker) judgeRepeatedWork(h *playedRun, failed *section) []result {
	again, release := h.nextSection(failed), releaseOf(h, failed)
	if c.counts() || again == nil || again.held > 0 || release == nil || !release.ran.precedes(again.enter) {
		return nil
	}

	r := fail(requirements.MutualExclusion, "repeated", again.pos, h.replay(again.enter), "who", again.who, "command", release.ref())
	r.isolated = true
	return []result{r}
}

// judgeReleaseOnError judges whether the lock became free after the work of s threw.
func (c *checker) judgeReleaseOnError(w failedWork, s *section) []result {
	h := w.run
	var freed, keptAlive bool
	var usualRelease *command
	if c.counts() {
		freed = h.admitted(w.handover, h.end.at+1) > 0
		keptAlive = c.renewsAfterWork(w.lingering)
		usualRelease = c.solo.lastChange(c.subject, c.section.leave, moment{})
	} else {
		freed = c.released(h, s)
		keptAlive = c.keptAlive(h, s)
		usualRelease = releaseOf(c.solo, c.section)
	}

	if freed && len(c.renewals) > 0 {
		return append(c.judgeRenewalStops(w.lingering, "after-error"), pass(requirements.ReleaseOnError))
	}
	failure := h.client(s.who).failure
	crashed := failure != nil && failure.What == trace.FailException
	if freed || crashed { // after a crash, the TTL frees the lock
		return []result{pass(requirements.ReleaseOnError)}
	}

	report, kind := warn, "kept"
	if c.lease == 0 || keptAlive {
		report, kind = fail, "forever"
	}
	if c.counts() {
		kind = "permits"
	}
	pos := s.pos
	if usualRelease != nil {
		pos = usualRelease.pos
	}
	return []result{report(requirements.ReleaseOnError, kind, pos, h.replay(s.leave), "who", s.who, "where", where(s.pos), "line", pos)}
}
