package lockcheck

import "lockstep/sim/run"

var expiredKey = &probe{holder: (*checker).probeExpiredKey}

// probeExpiredKey pauses A until its key has expired, with no rival to take its place, and looks
// for a renewal that creates the key again. The work would then go on as if the lock had never
// been free.
func (c *checker) probeExpiredKey() []result {
	if !c.renews || c.ttl == 0 || c.longWork() < 3*c.ttl {
		return nil
	}
	resume := c.rivalAfterLease(c.long, c.working()).arrive
	h := c.play(plan{
		roles: []role{c.holder(c.longWork())}, actions: []run.Action{pause(clientA, c.working(), resume)},
		until: resume.Add(c.ttl + settle),
	})
	s := h.section(clientA)
	if s == nil || len(h.expiries) == 0 {
		return nil // the key outlived the pause; other probes decide whether the requirement passes
	}
	revival := first(h.lockCommands(clientA, h.expiries[0].moment, s.leave), func(cmd *command) bool {
		e := cmd.effect(created)
		return e != nil && e.key == c.keys[0] && s.during(cmd.ran)
	})
	if revival == nil {
		return nil
	}
	return []result{warn(OwnerOnlyRenewal, "revived", revival.pos, h.replay(revival.ran), "command", revival.ref())}
}
