package lockcheck

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
)

// renewsPermit reports whether a command that is sent during the work is a renewal, even a failed one.
// A trace does not show a new score, so the command need not have an effect.
func renewsPermit(c *command) bool {
	return triesToRenew(c) || len(c.effects) > 0 || c.script != "" || c.name == "ZADD" || strings.Contains(c.name, "EXPIRE")
}

// judgeRenewals judges the renewals during A's long section.
func (s *semaphore) judgeRenewals(work *section) []result {
	attempts := filter(s.long.lockCommands(clientA, work.enter, work.leave), renewsPermit)
	switch {
	case len(attempts) == 0:
		return append(s.probeDistantRenewal(), s.judgeShortTTL(work)...)
	case s.ttl == 0:
		return []result{inapplicable(TimelyRenewal, text("skip.no-ttl"))}
	case s.longWork() < 3*s.ttl:
		return []result{confirm(TimelyRenewal, false, "long")}
	}
	return s.all(func() []result { return s.probeLapse(work, attempts) }, func() []result { return s.probeRenewedLease(attempts) })
}

// judgeFirstRenewal reports a first renewal that comes after the permit has expired, or returns nil.
func (s *semaphore) judgeFirstRenewal(h *history, renewal *command) []result {
	grant := h.grantBefore(clientA, h.section(clientA).enter)
	if grant == nil || renewal.ran.at <= grant.ran.at.Add(s.ttl) {
		return nil
	}
	return []result{fail(TimelyRenewal, "permits-late", renewal.pos, h.replay(renewal.ran),
		"command", renewal.ref(), "ttl", s.ttl, "late", renewal.ran.at.Sub(grant.ran.at)-s.ttl)}
}

// probeDistantRenewal looks for a renewal whose interval is in the wrong unit.
func (s *semaphore) probeDistantRenewal() []result {
	if s.ttl > 0 && !s.cluster.sentinel {
		takes := min(600*s.ttl, maxLease)
		h := s.play(plan{roles: []role{s.holder(takes)}, until: s.origin.Add(takes)})
		if work := h.section(clientA); work != nil {
			if renewal := first(h.lockCommands(clientA, work.enter, work.leave), renewsPermit); renewal != nil && renewal.ran.happened() {
				return append(s.judgeFirstRenewal(h, renewal), passTrivially(TimelyRenewal))
			}
		}
	}
	return []result{passTrivially(TimelyRenewal)}
}

// probeLapse tests whether A still has its permit after the first TTL, before a later renewal,
// and when a key expires.
func (s *semaphore) probeLapse(work *section, attempts []*command) []result {
	if results := s.judgeFirstRenewal(s.long, attempts[0]); results != nil {
		return results
	}
	times := []trace.Time{work.enter.at.Add(s.ttl + margin)}
	if second := first(attempts, func(c *command) bool { return c.sent.at > attempts[0].sent.at.Add(s.fillTime()+margin) }); second != nil {
		times = append(times, second.sent.at.Add(-s.fillTime()))
	}
	if i := slices.IndexFunc(s.long.expiries, func(e expiry) bool { return work.during(e.moment) }); i >= 0 {
		times = append(times, s.long.expiries[i].at)
	}
	for _, at := range times {
		h, x := s.census(at)
		if h.arrival(clientID(s.permits)) == nil {
			return []result{confirm(TimelyRenewal, false, "long")}
		}
		renewal := last(attempts, func(c *command) bool { return x != nil && c.ran.at < x.enter.at })
		// Renewals may be capped.
		if renewal != nil && (renewal != attempts[len(attempts)-1] || x.enter.at.Sub(renewal.ran.at) < s.minLease) {
			return []result{fail(TimelyRenewal, "permits", renewal.pos, h.replay(x.enter), "command", renewal.ref(), "who", x.who, "permits", s.permits)}
		}
	}
	return []result{pass(TimelyRenewal)}
}

// probeRenewedLease crashes A after its first renewal, which must not have made the permit last much longer.
func (s *semaphore) probeRenewedLease(attempts []*command) []result {
	renewal := first(attempts, func(c *command) bool { return c.ran.happened() && !strings.HasPrefix(c.reply, "(error)") })
	if renewal == nil {
		return nil
	}
	if results := s.probeCrashAfter(renewal, s.longWork(), nextDay, leaked); failed(results) {
		return results
	}
	wait := max(100*s.ttl, 1000*trace.Second)
	if wait >= nextDay {
		return nil
	}
	final := last(attempts, func(c *command) bool { return c.ran.happened() && c.ran.at < renewal.ran.at.Add(margin) })
	return s.probeCrashAfter(final, s.longWork(), wait-s.ttl, func(h *history, cmd *command) result {
		return fail(TTLBounded, "permits", cmd.pos, h.replay(cmd.ran), "command", cmd.ref(), "wait", long(wait-s.ttl), "first", s.ttl)
	})
}
