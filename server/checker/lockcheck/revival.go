package lockcheck

import (
	"slices"

	"lockstep/server/checker/requirements"
	"lockstep/sim/filter"
	"lockstep/sim/run"
)

// probeExpiredKey pauses A until its key has expired, with no rival to take its place, and looks
// for a renewal that creates the key again. The work would then go on as if the lock had never
// been free.
func (c *checker) probeExpiredKey() []result {
	if !c.renews || c.ttl == 0 || c.longWork() < 3*c.ttl {
		return nil
	}
	resume := c.rivalAfterLease(c.long, c.working()).arrive
	h := c.play(plan{
		roles: []role{c.holder(c.longWork())}, actions: []run.Action{pause(c.subject, c.working(), resume)},
		until: resume.Add(c.ttl + settle),
	})
	// If the key outlived the pause, other probes decide whether the requirement passes.
	s, resumed := h.section(c.subject), h.client(c.subject).resumed
	if s == nil || (len(h.expiries) == 0 && !c.counts()) || !resumed.happened() {
		return nil
	}
	return c.judgeRevival(h, s, resumed)
}

// judgeRevival looks for a command that creates the key again during a section, after a moment.
func (c *checker) judgeRevival(h *playedRun, s *section, since moment) []result {
	revival := filter.First(h.lockCommands(c.subject, since, s.leave), func(cmd *command) bool {
		return s.during(cmd.ran) && slices.ContainsFunc(cmd.effects, func(e effect) bool { return e.kind == created && e.key == c.ownKey() })
	})
	if revival == nil {
		return nil
	}
	replay := h.replay(revival.ran)
	return []result{warn(requirements.OwnerOnlyRenewal, "revived", revival.pos, replay, "who", c.subject, "command", revival.ref())}
}

// ownKey returns the key that records A as a holder.
func (c *checker) ownKey() string {
	if c.counts() && c.grant.did(created) {
		return c.grant.effect(created).key
	}
	return c.keys[0]
}
