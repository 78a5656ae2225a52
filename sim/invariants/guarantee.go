package invariants

import "lockstep/sim/trace"

// guarantees tracks the assumptions that a run has violated, which determine the guarantees
// that still apply.
type guarantees struct{ violated assumptions }

// lockGuarantee lists, for one kind of lock, the assumptions under which it guarantees each
// rule. Zero means unconditionally. A library is checked against the kind that it claims to
// implement, so a bug such as ignoring elapsed time, or using DEL instead of
// compare-and-delete, violates a guarantee that still applies.
type lockGuarantee struct {
	kind      string
	exclusion assumptions // for the mutual-exclusion and two-believers rules
	release   assumptions // for the foreign-release rule
	cleanup   assumptions // for the orphan-key rule
	liveness  assumptions // for the deadlock rule
	votes     assumptions // for the double-vote rule
}

// leaseAssumptions are required by every lock with a TTL. "Distributed Locks with Redis"
// states those about lost keys and overrun leases; Kleppmann and antirez agree on the rest.
const leaseAssumptions = keysIntact | noNodeClockJump | noClientClockJump | workWithinLease | sameLock

// singleNodeAssumptions are required by a lock with a TTL on one node or primary. Such a lock
// has no drift allowance, and a failover loses unreplicated writes.
const singleNodeAssumptions = leaseAssumptions | losslessFailover | noClockDrift

// plainDelAssumptions keep a plain DEL from deleting another client's key: it must execute
// once, within the lease. An unanswered DEL may be sent again.
const plainDelAssumptions = noStaleCommands | releaseAnswered | releaseWithinLease

// cleanupAssumptions are required for no key to be left behind.
const cleanupAssumptions = keysIntact | losslessFailover | noClientCrash | releaseAnswered | noStaleCommands

var lockGuarantees = [...]lockGuarantee{
	{
		// A key without a TTL never expires, so clocks and pauses do not matter, and only a
		// stale DEL can delete another client's key. The key stays forever if its owner
		// crashes, or if the release or the reply to SETNX is lost.
		kind:      trace.LockSetNX,
		exclusion: keysIntact | losslessFailover | plainDelAssumptions | sameLock,
		release:   keysIntact | losslessFailover | plainDelAssumptions | sameLock,
		cleanup:   cleanupAssumptions | acquireAnswered,
		liveness:  cleanupAssumptions | acquireAnswered,
		votes:     neverGuaranteed,
	},
	{
		// The TTL is set by a second command, so a crash in between leaves a key that never
		// expires.
		kind:      trace.LockSetNXExpire,
		exclusion: singleNodeAssumptions | plainDelAssumptions,
		release:   singleNodeAssumptions | plainDelAssumptions,
		cleanup:   cleanupAssumptions | acquireAnswered,
		liveness:  cleanupAssumptions | acquireAnswered,
		votes:     neverGuaranteed,
	},
	{
		// The key expires even if its owner crashes. After an overrun lease, the plain DEL may
		// delete another client's key.
		kind:      trace.LockSetPX,
		exclusion: singleNodeAssumptions | plainDelAssumptions,
		release:   singleNodeAssumptions | plainDelAssumptions,
		// Since DEL could delete another client's key, a key whose SET timed out is left to
		// expire.
		cleanup:  cleanupAssumptions | acquireAnswered,
		liveness: keysIntact,
		votes:    neverGuaranteed,
	},
	{
		// Compare-and-delete never deletes another client's key.
		kind:      trace.LockToken,
		exclusion: singleNodeAssumptions,
		release:   0,
		cleanup:   cleanupAssumptions,
		liveness:  keysIntact,
		votes:     neverGuaranteed,
	},
	{
		// Renewal extends the lease, but guarantees nothing after it ends.
		kind:      trace.LockWatchdog,
		exclusion: singleNodeAssumptions,
		release:   0,
		cleanup:   cleanupAssumptions,
		liveness:  keysIntact,
		votes:     neverGuaranteed,
	},
	{
		// Acquisitions are counted, so a duplicated release counts twice, and an acquisition
		// whose reply is lost is never released.
		kind:      trace.LockReentrant,
		exclusion: singleNodeAssumptions | noStaleCommands,
		release:   0,
		cleanup:   cleanupAssumptions | acquireAnswered,
		liveness:  keysIntact,
		votes:     neverGuaranteed,
	},
	{
		// Redlock uses a quorum, allows for drift, subtracts elapsed time and releases on all
		// nodes. It still assumes that keys survive, that clocks do not jump, and that a
		// client stops when its validity ends.
		kind:      trace.LockRedlock,
		exclusion: leaseAssumptions | boundedClockDrift | distinctNodes,
		release:   0,
		cleanup:   cleanupAssumptions,
		liveness:  keysIntact,
		votes:     0,
	},
	{
		// Fencing tokens alone are not a lock. Any guarantee comes from the resource's guard.
		kind:      trace.LockFencing,
		exclusion: neverGuaranteed,
		release:   neverGuaranteed,
		cleanup:   neverGuaranteed,
		liveness:  neverGuaranteed,
		votes:     neverGuaranteed,
	},
	{
		// The service's time does not jump, and its state survives the loss of a minority. Its
		// leases still expire, so a client that overruns one is not excluded.
		kind:      trace.LockConsensus,
		exclusion: keysIntact | noClientClockJump | noClockDrift | workWithinLease | sameLock,
		release:   0,
		cleanup:   cleanupAssumptions,
		liveness:  keysIntact,
		votes:     neverGuaranteed,
	},
}

// writeAssumptions are required, in addition to exclusion, for a lock to protect a resource:
// each write must arrive once, within the lease.
const writeAssumptions = writesWithinLease | noDuplicateWrites

// guardGuarantee lists the assumptions under which a resource's guard guarantees each rule,
// regardless of the lock. Zero means unconditionally.
type guardGuarantee struct {
	guard        string
	staleWrite   assumptions
	lostUpdate   assumptions
	oversold     assumptions
	doubleCharge assumptions
}

// fencingAssumptions are required by fencing tokens. The resource rejects an old token only
// after it has seen a newer one, so a read without a token is unprotected. Duplicates of a
// write carry the same token.
const fencingAssumptions = tokensIncrease | readsCarryToken | noDuplicateWrites

var guardGuarantees = [...]guardGuarantee{
	{
		guard:        guardFencing,
		staleWrite:   fencingAssumptions,
		lostUpdate:   fencingAssumptions,
		oversold:     fencingAssumptions,
		doubleCharge: fencingAssumptions,
	},
	{
		// A write applies only to the version that its writer read. Lock ownership is not
		// checked.
		guard:      guardCompareAndSet,
		staleWrite: neverGuaranteed,
	},
	{
		// An invoice is charged once and each unit is sold once. For a file, the constraint
		// only prevents duplicate lines.
		guard:      guardUnique,
		staleWrite: neverGuaranteed,
		lostUpdate: neverGuaranteed,
	},
	{
		// Each sale subtracts from the current quantity. Lock ownership is not checked.
		guard:        trace.GuardConditionalUpdate,
		staleWrite:   neverGuaranteed,
		doubleCharge: neverGuaranteed,
	},
	{
		// Each client uses its own idempotency key, so the guard rejects only duplicated
		// messages; see guarantees.covers.
		guard:        guardIdempotency,
		staleWrite:   neverGuaranteed,
		lostUpdate:   neverGuaranteed,
		oversold:     neverGuaranteed,
		doubleCharge: neverGuaranteed,
	},
}

// tokenAssumptions returns the assumptions under which a source issues fencing tokens in
// order. A Redis counter is only as durable as its node, unlike a counter in the resource or
// in a consensus service.
func tokenAssumptions(source string) assumptions {
	switch source {
	case trace.FenceConsensus, trace.FenceResource:
		return singleTokenSource
	case trace.FenceRedis, trace.FenceAtomic:
		return singleTokenSource | keysIntact | losslessFailover
	}
	return neverGuaranteed
}

// recordViolation marks the assumption that corresponds to a violated rule, if there is one.
func (g *guarantees) recordViolation(v *trace.Event) {
	if v.Rule == trace.RuleFencingOrder {
		g.violated |= tokensIncrease
	}
}

// covers reports whether the violated rule is still guaranteed, given the run's faults: by the
// resource's guard, or by the locks of all the clients involved.
func (g *guarantees) covers(v *view, found *trace.Event) bool {
	for i := range v.clients {
		if v.overrunsLease(&v.clients[i]) {
			g.violated |= workWithinLease
		}
	}

	r := v.resource(found.Resource)
	if r != nil && g.hold(guardAssumptions(r, found.Rule)) {
		return true
	}

	var required assumptions
	for _, name := range [...]string{found.Who, found.With} {
		if c := v.client(name); c != nil {
			required |= lockAssumptions(c, found.Rule)
		}
	}
	if r != nil && r.info.Guard == guardIdempotency && r.info.Kind != kindProvider {
		required &^= noDuplicateWrites
	}
	return g.hold(required)
}

// hold reports whether all the required assumptions still hold. neverGuaranteed never does.
func (g *guarantees) hold(required assumptions) bool {
	return required&(g.violated|neverGuaranteed) == 0
}

// lockAssumptions returns the assumptions under which the client's lock guarantees a rule.
func lockAssumptions(c *client, rule string) assumptions {
	if rule == trace.RuleFencingOrder && !c.isProgram() {
		return tokenAssumptions(c.info.Fence)
	}
	kind := c.claimedKind()
	for i := range lockGuarantees {
		g := &lockGuarantees[i]
		if g.kind != kind {
			continue
		}
		switch rule {
		case trace.RuleMutualExclusion, trace.RuleTwoBelievers:
			return g.exclusion
		case trace.RuleStaleWrite, trace.RuleLostUpdate, trace.RuleOversold, trace.RuleDoubleCharge:
			return g.exclusion | writeAssumptions
		case trace.RuleForeignRelease:
			return g.release
		case trace.RuleOrphanKey:
			return g.cleanup
		case trace.RuleDeadlock:
			return g.liveness
		case trace.RuleDoubleVote:
			return g.votes
		}
	}
	return neverGuaranteed
}

// guardAssumptions returns the assumptions under which the resource's guard guarantees a rule.
func guardAssumptions(r *resource, rule string) assumptions {
	if rule == trace.RuleDuplicateRun && r.info.Guard == guardUnique {
		return 0
	}
	for i := range guardGuarantees {
		g := &guardGuarantees[i]
		if g.guard != r.info.Guard {
			continue
		}
		switch rule {
		case trace.RuleStaleWrite:
			return g.staleWrite
		case trace.RuleLostUpdate:
			return g.lostUpdate
		case trace.RuleOversold:
			return g.oversold
		case trace.RuleDoubleCharge:
			return g.doubleCharge
		}
	}
	return neverGuaranteed
}
