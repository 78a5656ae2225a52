package invariants

import (
	"slices"
	"strings"

	"lockstep/sim/analysis/history"
	"lockstep/sim/trace"
)

// observe records the assumptions that e violates. For example, a crash that loses a lock's key
// violates keysIntact, so the lock is not to blame if a second client then acquires it.
//
// Call it before the view applies e, because it compares e with the state before.
func (g *guarantees) observe(v *view, e *trace.Event) {
	switch e.Kind {
	case trace.Start:
		g.checkClients(e)
	case trace.Exec:
		g.exec(v, e)
	case trace.Timeout:
		g.timeout(e)
	case trace.Fault:
		g.fault(v, e)
	case trace.ClockSet:
		g.checkClockJump(v, e)
		g.checkClockDrift(v, e)
	case trace.Promote:
		g.promote(v, e)
	case trace.Read:
		g.read(v, e)
	case trace.Write:
		g.write(v, e)
	case trace.Extend, trace.Lost, trace.Release, trace.Leave:
		if v.who != nil && v.overrunsLease(v.who) {
			g.violated |= workWithinLease
		}
	}
}

// checkClients records the assumptions that the clients' configuration violates.
func (g *guarantees) checkClients(start *trace.Event) {
	for i := range start.Clients {
		c := &start.Clients[i]
		if countDistinct(c.Nodes) < len(c.Nodes) {
			g.violated |= distinctNodes
		}

		mine := start.LockSetOf(c)
		for j := range start.Clients[:i] {
			other := &start.Clients[j]
			theirs := start.LockSetOf(other)
			if !overlap(mine.Resources, theirs.Resources) {
				continue
			}
			if !overlap(mine.Keys, theirs.Keys) || !sameProtocolAndNodes(c, other) {
				g.violated |= sameLock
			}
			if c.Fence != other.Fence && c.Fence != "" && other.Fence != "" {
				g.violated |= singleTokenSource
			}
		}
	}
}

// sameProtocolAndNodes reports whether two clients' locks on one key exclude each other.
func sameProtocolAndNodes(c, d *trace.ClientInfo) bool {
	return lockProtocol(c.Lock) == lockProtocol(d.Lock) && isSubset(c.Nodes, d.Nodes) && isSubset(d.Nodes, c.Nodes)
}

// lockProtocol groups the kinds of lock that exclude each other. All kinds that set one string
// on one node form a group; every other kind is its own.
func lockProtocol(kind string) string {
	switch kind {
	case trace.LockSetNX, trace.LockSetNXExpire, trace.LockSetPX, trace.LockWatchdog:
		return trace.LockToken
	}
	return kind
}

func isSubset(ids, all []trace.NodeID) bool {
	for _, id := range ids {
		if !slices.Contains(all, id) {
			return false
		}
	}
	return true
}

// exec checks a command that a node has executed.
func (g *guarantees) exec(v *view, e *trace.Event) {
	n, c := v.node, v.who
	if n == nil {
		return
	}
	if c == nil { // a console command
		if v.changesLock(e) {
			g.violated |= keysIntact
		}
		return
	}

	if v.isFormerPrimary(n) {
		g.violated |= losslessFailover
	}
	if strings.HasPrefix(e.Reply, "(error) BUSY ") { // a command that the node refused to run is as good as lost
		g.timeout(e)
	}
	if (e.Purpose == trace.ToAcquire || e.Purpose == trace.ToRelease) && c.isStale(e.Msg) {
		g.violated |= noStaleCommands
	}
	if e.Purpose == trace.ToRelease && c.tenure != noIndex && v.pastLease(c, &v.tenures[c.tenure]) {
		g.violated |= releaseWithinLease
	}
}

// isStale reports whether a message is a duplicate, or one that the client has stopped waiting for.
func (c *client) isStale(msg string) bool {
	original, copied := originalMsg(msg)
	attempt := attemptOf(original)
	fromOtherAttempt := attempt != 0 && attempt != c.attempt
	return copied || fromOtherAttempt || c.idle() || slices.Contains(c.timedOut, original)
}

// changesLock reports whether e creates, changes or deletes a client's key on the current node.
func (v *view) changesLock(e *trace.Event) bool {
	return slices.ContainsFunc(e.Keys, func(after trace.Key) bool {
		before := v.node.keys.Get(after.Name)
		owned := before != nil && before.Note.owner != noIndex
		if !owned && !v.isLockKey(after.Name) {
			return false
		}
		change := v.keys.Preview(e, after)
		return change.Changed() || change.TTLChange() != history.TTLKept
	})
}

// isLockKey reports whether any client uses key as a lock.
func (v *view) isLockKey(key string) bool {
	for i := range v.clients {
		if slices.Contains(v.clients[i].set.Keys, key) {
			return true
		}
	}
	return false
}

func (g *guarantees) timeout(e *trace.Event) {
	switch e.Purpose {
	case trace.ToRelease, trace.ToLocate: // a failed lookup of the primary blocks both acquiring and releasing
		g.violated |= releaseAnswered | acquireAnswered
	case trace.ToAcquire, trace.ToExtend:
		g.violated |= acquireAnswered
	}
}

// fault checks for a client's crash, and for a node's fault that costs a client its key.
func (g *guarantees) fault(v *view, e *trace.Event) {
	if !tookEffect(e) {
		return
	}

	crash := e.What == trace.WhatCrash
	switch {
	case v.who != nil && crash:
		g.violated |= noClientCrash
	case v.node != nil:
		losesData := crash && e.Data == trace.DataLose
		if v.changesLock(e) || (losesData && v.hasClientKeys(v.node)) {
			g.violated |= keysIntact
		}
	}
}

// hasClientKeys reports whether n has a key that a client set, or that a client uses as a lock.
func (v *view) hasClientKeys(n *node) bool {
	for i := range n.keys.Entries {
		if key := &n.keys.Entries[i]; key.Note.owner != noIndex || v.isLockKey(key.Name) {
			return true
		}
	}
	return false
}

// promote compares the keys of the new primary with those of the old one.
func (g *guarantees) promote(v *view, e *trace.Event) {
	old := v.nodeByID(trace.NodeID(e.From))
	if old == nil {
		old = v.primaryOf(v.node)
	}
	if old == nil || v.node == nil || old == v.node {
		return
	}
	if v.lacksKeyOf(v.node, old) || v.lacksKeyOf(old, v.node) {
		g.violated |= losslessFailover
	}
}

// lacksKeyOf reports whether n lacks an unexpired client key that other has.
func (v *view) lacksKeyOf(n, other *node) bool {
	for i := range other.keys.Entries {
		key := &other.keys.Entries[i]
		if key.Note.owner == noIndex || v.expired(other, key) {
			continue
		}
		if replicated := n.keys.Get(key.Name); replicated == nil || replicated.Value != key.Value {
			return true
		}
	}
	return false
}

// read checks that a client with fencing tokens sends one when it reads a fenced resource.
func (g *guarantees) read(v *view, e *trace.Event) {
	r := v.resource(e.Resource)
	if r == nil || v.who == nil {
		return
	}
	usesFencing := r.info.Guard == guardFencing && v.who.info.Fence != ""
	// A built-in client reads after it gets its token, so a resource that issued the token has already seen it.
	tokenIsKnown := v.who.info.Fence == trace.FenceResource && !v.who.isProgram()
	if usesFencing && e.OK && e.Fence == 0 && !tokenIsKnown {
		g.violated |= readsCarryToken
	}
}

// write checks that a write arrives once, and within the lease under which it was sent.
func (g *guarantees) write(v *view, e *trace.Event) {
	if v.who == nil {
		return
	}
	if _, copied := originalMsg(e.Msg); copied {
		g.violated |= noDuplicateWrites
	}

	sentIn := v.tenureOf(e)
	if sentIn == noIndex {
		return
	}
	if t := &v.tenures[sentIn]; t.ended || v.pastLease(v.who, t) {
		g.violated |= writesWithinLease
	}
}
