package lock

import "lockstep/sim/trace"

// single is a lock on one node, standalone or a primary, with every variation
// that Options can select. See single.go for the textbook version.
type single struct {
	baseLock
	key
	primary      trace.NodeID // cached from the last Sentinel lookup
	disconnected func() bool  // reports whether the connection to primary has closed
	replicas     replicaCount
	listener     releaseListener
}

// attempt tries once to acquire the lock.
func (s *single) attempt(env Env, last bool) (held *lease, result attemptResult) {
	token := s.token(env)

	// 1. Find the primary.
	node, known := s.locate(env)
	if !known {
		env.Phase(Count)
		env.Report(trace.Event{Kind: trace.Decide, Need: 1, Why: trace.WhyNoPrimary})
		return nil, s.resultAfterFailure(Reply{})
	}
	if reply, ok := s.countReplicas(env, node); !ok {
		env.Phase(Count)
		env.Report(trace.Event{Kind: trace.Decide, Need: 1, Why: failureReason(reply)})
		return nil, s.resultAfterFailure(reply)
	}

	// 2. Read the clock.
	env.Phase(ReadClock)
	start := s.attemptStart(env)

	// 3. Set the key if it does not exist.
	env.Phase(AskNodes)
	replies := env.Ask(s.addressTo(s.key.set(env, token), node))
	reply := replies[0]
	s.invalidatePrimary(reply)
	s.listener.observe(reply)

	// 4. SETNX sets no TTL. After a crash here, the key never expires.
	if s.Kind == trace.LockSetNXExpire && reply.OK {
		env.Phase(Expire)
		env.Ask(s.addressTo(stringKey{s.Options}.expire(env), node))
	}

	// 5. Wait for the replicas, if configured.
	replicated := !reply.OK || s.confirm(env, node)

	// 6. Read the clock again, and decide.
	env.Phase(ReadClockAgain)
	now := s.now(env)
	env.Phase(Count)
	decision := s.decide(replies, 1, failureReason(reply), now.Sub(start))
	if decision.OK && !replicated {
		decision.OK, decision.Why = false, trace.WhyNotCopied
	}
	env.Report(decision)

	// 7. Start the work, or clean up.
	held = &lease{key: s.Key, token: token, until: s.validUntil(now, decision)}
	if s.Fence == FromScript && reply.OK {
		held.fence = parseInteger(reply.Text)
	}
	if decision.OK && s.obtainFence(env, held, decision, node) {
		env.Phase(Work)
		env.Report(held.event(trace.Hold))
		return held, attemptAcquired
	}
	return nil, s.fail(env, node, token, reply, last)
}

// fail releases any key that a failed attempt may have set, unless the
// attempt returns an error to the caller.
func (s *single) fail(env Env, node trace.NodeID, token string, reply Reply, last bool) attemptResult {
	result := s.resultAfterFailure(reply)
	if result == attemptRetry && s.shouldRelease(reply) && s.shouldCleanUp(env, last) {
		env.Phase(LetGo)
		env.Ask(s.addressTo(s.key.release(token), node))
	}
	return result
}

// shouldRelease reports whether a failed attempt should send a release.
func (s *single) shouldRelease(reply Reply) bool {
	switch {
	case reply.OK:
		return true
	case reply.Answered:
		return false // the key is not ours, and DEL does not check the owner
	}
	// The reply may have been lost after the key was set. Releasing is safe
	// only with a token check.
	return s.CleanUp != CleanOK && s.ReleaseBy != ByDel
}

// extend renews the lock.
func (s *single) extend(env Env, held *lease) renewal {
	node, known := s.locate(env)
	if !known {
		return renewal{}
	}
	if _, ok := s.countReplicas(env, node); !ok {
		return renewal{}
	}
	start := s.now(env)
	replies := env.Ask(s.addressTo(s.key.extend(env, held.token), node))
	s.invalidatePrimary(replies[0])
	if !s.confirmRenewal(env, replies[0], start) {
		return renewal{}
	}
	return s.evaluateRenewal(env, held, replies, 1, failureReason(replies[0]), start)
}

// release deletes the key, retrying once if the primary may have changed.
func (s *single) release(env Env, held *lease) {
	for range 2 {
		node, known := s.locate(env)
		if !known {
			return
		}
		replies := env.Ask(s.addressTo(s.key.release(held.token), node))
		if !s.invalidatePrimary(replies[0]) {
			return
		}
	}
}
