package lock

import (
	"slices"

	"lockstep/sim/trace"
)

// redlock is Redlock with every library quirk that Options can
// select. See redlock.go for the textbook version.
type redlock struct {
	baseLock
	key
}

// attempt runs the five steps of Redlock once.
func (r *redlock) attempt(env Env, last bool) (held *lease, result attemptResult) {
	token := r.token(env)

	// 1. Read the clock.
	env.Phase(ReadClock)
	start := r.attemptStart(env)

	// 2. Set the key on every node, each with its own timeout.
	env.Phase(AskNodes)
	replies := env.Ask(r.addressTo(r.key.set(env, token), r.Nodes...))

	// 3. Read the clock again: the elapsed time counts against the TTL.
	env.Phase(ReadClockAgain)
	now := r.now(env)

	// 4. Check the quorum and compute the validity time.
	env.Phase(Count)
	decision := r.decide(replies, r.quorum(), trace.WhyNoMajority, now.Sub(start))
	nodeFailed := r.failsOnError(decision, replies)
	if nodeFailed {
		decision.OK, decision.Why = false, trace.WhyNodeFailed
	}
	env.Report(decision)

	// 5. Start the work, or release on every node.
	held = &lease{key: r.Key, token: token, until: r.validUntil(now, decision)}
	switch {
	case decision.OK && r.obtainFence(env, held, decision, r.firstNode()):
		env.Phase(Work)
		env.Report(held.event(trace.Hold))
		return held, attemptAcquired
	case nodeFailed:
		return nil, attemptFailed
	case r.pending(decision, replies):
		return nil, attemptPending
	}
	if nodes := r.cleanUpNodes(env, replies, last); len(nodes) > 0 {
		env.Phase(LetGo)
		env.Ask(r.addressTo(r.key.release(token), nodes...))
	}
	return nil, attemptRetry
}

// quorum returns the quorum: more than half of the nodes, so that only one
// client can reach it. Some libraries allow a smaller value.
func (r *redlock) quorum() int {
	if r.Quorum > 0 {
		return r.Quorum
	}
	return len(r.Nodes)/2 + 1
}

// failsOnError reports whether a node's error is returned despite a quorum.
// Some libraries do this, and skip the cleanup.
func (r *redlock) failsOnError(decision trace.Event, replies []Reply) bool {
	return r.FailOnError && decision.OK && slices.ContainsFunc(replies, failed)
}

// pending reports whether the attempt hangs on a tied vote. Some libraries
// wait for a majority of either OKs or failures, and an even number of nodes
// may produce neither.
func (r *redlock) pending(decision trace.Event, replies []Reply) bool {
	failures := len(replies) - len(decision.Acks)
	return r.PendOnSplit && len(decision.Acks) < decision.Need && failures < decision.Need
}

// cleanUpNodes returns the nodes to release after a failed attempt. That should be
// all of them, because a lost reply may hide a key that was set.
// Some libraries release on fewer.
func (r *redlock) cleanUpNodes(env Env, replies []Reply, last bool) []trace.NodeID {
	switch {
	case !r.shouldCleanUp(env, last):
		return nil
	case r.CleanUp == CleanOK:
		return r.acks(replies)
	}
	return r.Nodes
}

// extend renews the lock on every node. It succeeds only if a quorum replies
// OK within the validity time.
func (r *redlock) extend(env Env, held *lease) renewal {
	start := r.now(env)
	replies := env.Ask(r.addressTo(r.key.extend(env, held.token), r.Nodes...))
	return r.evaluateRenewal(env, held, replies, r.quorum(), trace.WhyNoMajority, start)
}

// release deletes the key on every node.
func (r *redlock) release(env Env, held *lease) {
	env.Ask(r.addressTo(r.key.release(held.token), r.Nodes...))
}
