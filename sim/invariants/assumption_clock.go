package invariants

import (
	"slices"

	"lockstep/sim/trace"
)

// This file detects violations of the assumptions about time: that clocks neither jump nor drift,
// and that a client finishes within its lease.

// driftPercent is the clock drift allowance of "Distributed Locks with Redis".
const driftPercent = 1

// clockTolerance is the error allowed when comparing clock readings, which are truncated to
// microseconds.
const clockTolerance = 10 * trace.Microsecond

// checkClockJump checks whether a ClockSet event steps a wall clock on which a lock depends.
func (g *guarantees) checkClockJump(v *view, e *trace.Event) {
	n, c := v.node, v.who
	switch {
	case n != nil && v.storesLocks(n) && jumps(n.wall, e):
		g.violated |= noNodeClockJump
	case c != nil && (c.info.Wall || c.info.Absolute) && jumps(c.clocks.Wall, e):
		g.violated |= noClientClockJump
	}
}

// jumps reports whether a ClockSet event gives a clock a reading that differs from the one just before.
func jumps(clock trace.Clock, e *trace.Event) bool {
	reading := trace.Local(e.T).Add(e.Offset)
	step := reading.Sub(clock.At(e.T))
	return step < -clockTolerance || step > clockTolerance
}

// checkClockDrift compares the fastest clock of a node with the slowest clock of a client, over the
// run so far, including the ClockSet event e. A faster node expires keys before their owners expect.
func (g *guarantees) checkClockDrift(v *view, e *trace.Event) {
	fastest := int64(trace.Million)
	for i := range v.nodes {
		if v.storesLocks(&v.nodes[i]) {
			fastest = max(fastest, v.nodes[i].rate)
		}
	}
	if v.node != nil && v.storesLocks(v.node) {
		fastest = max(fastest, e.Rate)
	}

	slowest := int64(trace.Million)
	for i := range v.clients {
		slowest = min(slowest, v.clients[i].rate)
	}
	if v.who != nil {
		slowest = min(slowest, e.Rate)
	}

	if fastest > slowest {
		g.violated |= noClockDrift
	}
	if fastest*(100-driftPercent) > slowest*100 {
		g.violated |= boundedClockDrift
	}
}

// overrunsLease reports whether the client is still working, or still believes it holds the
// lock, after its lease has ended.
func (v *view) overrunsLease(c *client) bool {
	if c.tenure == noIndex {
		return false
	}
	t := &v.tenures[c.tenure]
	active := !t.ended || v.inside.Has(c.info.ID, nil)
	return active && v.pastLease(c, t)
}

// pastLease reports whether the client's clock has passed the end of a holding period's lease.
func (v *view) pastLease(c *client, t *tenure) bool {
	return v.now(c).Sub(v.leaseEnd(t)) > clockTolerance
}

// leaseEnd returns the time on the client's clock after which a holding period violates
// workWithinLease. That is normally when its keys may expire.
func (v *view) leaseEnd(t *tenure) trace.Local {
	if v.clients[t.client].claimedKind() != trace.LockRedlock {
		return t.lease
	}

	// A Redlock that returns a lock with no validity left has a bug. Its client cannot overrun a
	// lease that never began, so it is allowed a whole TTL.
	if t.expiredGrantEnd > 0 && t.until != trace.Forever {
		return t.expiredGrantEnd
	}

	// Redlock must compute the validity time itself, so its own result is used. If it ignores the
	// time spent acquiring, the failure is its bug too.
	return t.until
}

// storesLocks reports whether n stores a client's lock, or could after a failover.
func (v *view) storesLocks(n *node) bool {
	switch n.role {
	case trace.RolePrimary, trace.RoleReplica:
		return true
	case trace.RoleMaster:
		for i := range v.clients {
			if slices.Contains(v.clients[i].info.Nodes, n.info.ID) {
				return true
			}
		}
	}
	return false
}

// claimedKind returns the kind of lock whose guarantees the client is checked against.
func (c *client) claimedKind() string {
	if c.info.Claims != "" {
		return c.info.Claims
	}
	return c.info.Lock
}
