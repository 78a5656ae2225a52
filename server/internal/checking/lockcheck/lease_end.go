package lockcheck

import (
	"slices"

	"lockstep/internal/diagnosis"
	"lockstep/sim/trace"
)

// probeLeaseEnd lets A work for almost its whole TTL, and starts a rival shortly before the end.
// It finds a holder that releases on a timeout, and a rival that takes a key because it is old.
func (c *checker) probeLeaseEnd() []result {
	if c.keyNamesTick() { // the rival would rightly run a later tick
		return nil
	}
	if c.renews || c.ttl < trace.Second || c.ttl > maxLease || c.cluster.sentinel && c.ttl > 5*trace.Minute {
		return nil
	}
	rival := role{id: clientB, arrive: c.origin.Add(c.ttl * 97 / 100)}
	end := c.origin.Add(c.ttl * 99 / 100)
	h := c.play(plan{roles: []role{c.holder(c.ttl), rival}, until: end})
	holder := h.section(c.subject)
	if holder == nil {
		return nil
	}
	for _, lease := range h.lock().LostTooSoon(holder.fact, diagnosis.Released) {
		// A timeout close to the TTL gives up little more than the expiry would.
		if release := h.commandOf[lease.End.Command]; lease.Key == c.keys[0] && release.who == c.subject && release.ran.at < c.origin.Add(c.ttl*9/10) {
			return []result{fail(HoldUntilDone, "timeout", release.pos, h.replay(release.ran),
				"command", release.ref(), "work", holder.pos, "after", release.ran.at.Sub(holder.enter.at))}
		}
	}
	// A rival that has read the key's value may have rightly found a deadline in it.
	if s := h.section(clientB); s != nil && s.overlaps != nil && !s.excused && (s.held == 0 || tookByAge(h, s)) {
		return c.judgeEntries(h)
	}
	return nil
}

// tookByAge reports whether a client entered knowing at most the TTL that the key had left.
func tookByAge(h *history, s *section) bool {
	return !slices.ContainsFunc(h.lockCommands(s.who, moment{}, s.enter), func(c *command) bool {
		return !c.isBlind() && c.name != "PTTL" && c.name != "TTL"
	})
}
