package lockcheck

import (
	"fmt"
	"slices"

	"lockstep/server/checker/requirements"
	"lockstep/sim/analysis/history"
	"lockstep/sim/filter"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// longWork returns three TTLs, or as much as fits within a run's time limit.
func (c *checker) longWork() trace.Duration { return min(3*c.period(), maxLease) }

// playLingering plays A alone, and watches its timers for two TTLs after its work. options are
// further options of its process, each followed by a comma and a space.
func (c *checker) playLingering(takes trace.Duration, options string, actions ...run.Action) *playedRun {
	until := c.section.enter.at.Add(takes + min(2*c.period(), maxLease) + settle)
	a := c.holder(takes)
	a.process = fmt.Sprintf("%strace_timers: true, min_uptime: %s", options, until.Sub(0))
	return c.play(plan{roles: []role{a}, actions: actions, until: until})
}

// runLong plays A with long work to find the steps of a renewal.
func (c *checker) runLong() []result {
	c.long = c.playLingering(c.longWork(), "")
	if s := c.long.section(c.subject); s != nil {
		during := c.long.commandsDuring(s)
		c.renewals = c.long.steps(during)
		c.renews = slices.ContainsFunc(during, renewed)
	}
	return nil
}

// commandsDuring returns the holder's commands on the lock during its work. It leaves out those of
// a background job that competes for the lock, whose timer is older and whose token is its own.
func (h *playedRun) commandsDuring(s *section) []*command {
	commands := h.lockCommands(s.who, s.enter, s.leave)
	jobs := filter.All(commands, func(cmd *command) bool { return h.isFromBackgroundJob(s, cmd) })
	return filter.All(commands, func(cmd *command) bool {
		return !slices.ContainsFunc(jobs, func(job *command) bool { return cmd == job || cmd.presentsTokenOf(job) })
	})
}

// isFromBackgroundJob reports whether a command acquires or releases the lock for a timer that is
// older than the section's lock, without the section's token.
func (h *playedRun) isFromBackgroundJob(s *section, cmd *command) bool {
	competes := cmd.purpose == trace.ToAcquire || cmd.purpose == trace.ToRelease
	if !competes || s.grant == nil || cmd.tick == nil || renewed(cmd) {
		return false
	}
	return !h.setAfterArrival(cmd.tick) && !cmd.presentsTokenOf(s.grant)
}

// presentsTokenOf reports whether the command's arguments include the value of a key that grant created.
func (c *command) presentsTokenOf(grant *command) bool {
	return slices.ContainsFunc(grant.effects, func(e effect) bool { return e.kind == created && c.presents(e.value) })
}

// setAfterArrival reports whether a tick's timer was set after its client first used the lock.
func (h *playedRun) setAfterArrival(t *tick) bool {
	earliest := filter.First(h.ticks, func(other *tick) bool { return other.timer == t.timer })
	return earliest.at.Add(-earliest.timer.delay) > h.arrival(t.who).sent.at
}

func renewed(c *command) bool { return c.did(extended, updated) }

// triesToRenew reports whether a command that is sent during the work is a renewal, even a failed one.
func triesToRenew(c *command) bool {
	if c.purpose == trace.ToExtend || c.purpose == trace.ToAcquire {
		return true
	}
	return c.did(extended, shortened) || (c.script != "" && rejected(c))
}

// probeRenewal judges the renewals during long work, and probes whether they stop.
func (c *checker) probeRenewal() []result {
	s := c.long.section(c.subject)
	if !s.finished() {
		return skipRenewal(text("skip.missed", "state", text("state.long")))
	}
	results := c.judgeRenewals(s)

	// A watchdog that throws before its first command would look like no watchdog at all.
	f := c.long.client(c.subject).failure
	threwEarly := f != nil && f.What == trace.FailException && f.T < s.enter.at.Add(c.period()*9/10)
	if threwEarly && !c.renews {
		reason := text("skip.dies", "line", Position{f.File, f.Line}, "error", brief(f.Detail))
		results = append(results, skipRenewal(reason)...)
	}

	if len(c.renewals) == 0 {
		return append(results, passTrivially(requirements.RenewalStops))
	}
	return append(results, c.judgeRenewalStops(c.long, "continues")...)
}

// skipRenewal leaves the requirements about renewal unchecked.
func skipRenewal(reason Text) []result {
	return []result{
		skip(requirements.TimelyRenewal, reason),
		skip(requirements.RenewalStops, reason),
		skip(requirements.OwnerOnlyRenewal, reason),
	}
}

// hasWatchdog reports whether long work ends, and A uses its lock in the meantime.
func (c *checker) hasWatchdog() bool {
	return len(c.renewals) > 0 && c.long.section(c.subject).finished()
}

func (c *checker) judgeRenewals(s *section) []result {
	if c.counts() {
		return c.judgeCountedRenewals(s)
	}
	return slices.Concat(c.judgeTimeliness(s), c.judgeShortTTL(s), c.judgeRenewedTTL(s))
}

// judgeTimeliness judges whether renewals kept the key alive during s, A's section with long work.
func (c *checker) judgeTimeliness(s *section) []result {
	h := c.long
	attempts := withoutLaterRounds(h, s, filter.All(h.commandsDuring(s), triesToRenew))
	switch {
	case c.longWork() < 3*c.period():
		return []result{confirm(requirements.TimelyRenewal, false, "long")}
	case len(attempts) == 0 && !c.renews:
		return append(c.probeDistantRenewal(), h.judgeDeadWatchdog(s)...)
	case c.ttl == 0:
		return []result{inapplicable(requirements.TimelyRenewal, text("skip.no-ttl"))}
	}

	expired := h.expiryDuring(s)
	if expired.happened() {
		if results := c.blameRenewal(s, attempts, expired); results != nil {
			return results
		}
	}
	if !c.renews {
		return append(h.judgeDeadWatchdog(s), pass(requirements.TimelyRenewal))
	}
	if only := onlyRenewal(attempts); only != nil && expired.happened() {
		return []result{warn(requirements.TimelyRenewal, "once", only.pos, h.replay(expired), "command", only.ref())}
	}
	return []result{pass(requirements.TimelyRenewal)} // even if the key expired, because renewals may be capped
}

// blameRenewal reports the attempt to renew that let the key expire during long work: one that
// shortened the TTL, had no effect or came too late. It returns nil if there is none.
func (c *checker) blameRenewal(s *section, attempts []*command, expired moment) []result {
	h := c.long
	before := filter.Last(attempts, func(cmd *command) bool { return cmd.ran.precedes(expired) })
	after := filter.First(attempts, func(cmd *command) bool { return expired.precedes(cmd.ran) })
	futile := h.futileRenewal(s, expired)
	anyEffect := slices.ContainsFunc(attempts, func(cmd *command) bool { return len(cmd.effects) > 0 })

	switch {
	case before != nil && before.did(shortened) && (after != nil || !c.renews):
		ttl := before.effect(shortened).ttl
		return []result{fail(requirements.TimelyRenewal, "shortens", before.pos, h.replay(expired), "command", before.ref(), "ttl", ttl)}
	case futile != nil && !anyEffect:
		r := fail(requirements.TimelyRenewal, "ineffective", futile.pos, h.replay(expired),
			"command", futile.ref(), "reply", shownReply(futile.reply))
		return []result{malformed(futile, r)}
	case after != nil:
		return []result{c.lateRenewal(h, after, expired)}
	}
	return nil
}

// futileRenewal returns a failed renewal of the lease that expired during s, or nil.
func (h *playedRun) futileRenewal(s *section, expired moment) *command {
	lock := h.lock()
	lease := filter.First(lock.Leases, func(l *history.Lease) bool { return l.End != nil && l.End.Seq == expired.seq })
	if lease == nil {
		return nil
	}
	return h.commandOf[lock.FailedRenewal(lease, s.fact.Enter)]
}

// onlyRenewal returns a renewal that a timer sent and never repeated, or nil.
func onlyRenewal(attempts []*command) *command {
	renewals := filter.All(attempts, renewed)
	byTimer := slices.ContainsFunc(attempts, func(cmd *command) bool { return cmd.tick != nil })
	if len(renewals) == 0 || !byTimer {
		return nil
	}

	first, last := renewals[0], renewals[len(renewals)-1]
	if last.sent.at > first.sent.at.Add(margin) {
		return nil
	}
	return first
}

// probeDistantRenewal looks for a renewal that long work does not show: one whose interval is
// in the wrong unit, or one that is skipped because the key has expired. It removes the key's
// TTL and waits for the program to set one.
func (c *checker) probeDistantRenewal() []result {
	noRenewal := []result{passTrivially(requirements.TimelyRenewal)}
	if c.ttl == 0 {
		return noRenewal
	}

	takes := c.distantWork()
	if c.cluster.sentinel {
		takes = c.longWork()
	}
	h := c.play(plan{
		roles:   []role{c.holder(takes)},
		actions: c.onKey(c.nodes, c.working(), "PERSIST"),
		until:   c.working().Add(takes),
	})
	renewal := filter.First(h.commands, func(cmd *command) bool {
		return cmd.did(repaired) && h.section(c.subject).during(cmd.ran) && cmd.ran.at > c.working()
	})
	if renewal == nil {
		return noRenewal
	}

	// Play until that renewal again, and let the key keep its TTL this time.
	h = c.play(plan{roles: []role{c.holder(renewal.ran.at.Sub(c.origin) + shortWork)}, until: renewal.ran.at})
	if len(h.expiries) == 0 {
		return noRenewal
	}
	return []result{c.lateRenewal(h, renewal, h.expiries[0].moment)}
}

// distantWork returns how long A works to show a renewal whose interval is in the wrong unit.
func (c *checker) distantWork() trace.Duration { return min(600*c.ttl, maxLease) }

func (c *checker) lateRenewal(h *playedRun, renewal *command, expired moment) result {
	return fail(requirements.TimelyRenewal, "late", renewal.pos, h.replay(expired),
		"command", renewal.ref(), "ttl", c.ttl, "late", renewal.ran.at.Sub(expired.at))
}

// judgeShortTTL warns of a TTL under a second that is never renewed.
func (c *checker) judgeShortTTL(s *section) []result {
	if c.ttl == 0 || c.ttl >= trace.Second || c.renews {
		return nil
	}
	at := s.leave
	if len(c.long.expiries) > 0 {
		at = c.long.expiries[0].moment
	}
	return []result{warn(requirements.TTLCoversWork, "short", c.ttlBy.pos, c.long.replay(at), "command", c.ttlBy.ref(), "ttl", c.ttl)}
}

// judgeRenewedTTL warns of a renewal that sets a far longer TTL.
func (c *checker) judgeRenewedTTL(s *section) []result {
	if c.ttl == 0 {
		return nil
	}
	for _, cmd := range c.long.lockCommands(c.subject, s.enter, s.leave) {
		if e := cmd.effect(extended); e != nil && e.ttl >= c.excessiveRenewal() {
			return []result{fail(requirements.TTLBounded, "renewal", cmd.pos, c.long.replay(cmd.ran),
				"command", cmd.ref(), "ttl", long(e.ttl), "first", c.ttl)}
		}
	}
	return nil
}

// excessiveRenewal returns the shortest TTL that a renewal must not set.
func (c *checker) excessiveRenewal() trace.Duration { return max(100*c.ttl, 1000*trace.Second) }
