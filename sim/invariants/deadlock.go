package invariants

import (
	"slices"
	"strconv"

	"lockstep/sim/causality"
	"lockstep/sim/trace"
)

// deadlock checks that no client is locked out permanently. It reports a client that gave up
// or is still waiting at the end, if abandoned keys without a TTL leave it too few nodes for a
// quorum. Each key is reported once, for the first such client.
func deadlock(v *view, waiting *causality.Waiting, report reportFunc) {
	var reported []string
	for i := range v.clients {
		c := &v.clients[i]
		if c.down || (!waiting.Wants(i) && c.phase != trace.PhaseGaveUp) || slices.Contains(reported, c.info.Key) {
			continue
		}
		key, n := v.blockingOrphan(c)
		if key == nil {
			continue
		}
		reported = append(reported, key.Name)
		report(trace.Event{
			Rule: trace.RuleDeadlock, Who: v.name(i), With: v.name(key.Note.owner), Node: n.info.ID, Key: key.Name,
			Resource: c.info.Resource, Since: key.Note.abandonedAt(),
			Detail: key.Name + " stays on " + string(n.info.ID) + " for ever, and nobody will give it back",
		})
	}
}

// blockingOrphan returns the most recently abandoned of the keys that deny the client a
// quorum, and its node. It returns nil if a quorum is still possible.
func (v *view) blockingOrphan(c *client) (last *storedKey, lastNode *node) {
	if c.info.Lock == trace.LockCounter {
		return v.leakedCounter(c)
	}
	free := 0
	nodes := v.lockNodes(c)
	for i, id := range nodes {
		n := v.nodeByID(id)
		if n == nil || slices.Contains(nodes[:i], id) {
			continue
		}
		key := v.permanentOrphan(c, n)
		if key == nil {
			free++
		} else if last == nil || key.Note.abandonedAt() > last.Note.abandonedAt() {
			last, lastNode = key, n
		}
	}
	if free >= c.quorum {
		return nil, nil
	}
	return last, lastNode
}

// permanentOrphan returns one of the client's keys that will stay on n forever, or nil.
func (v *view) permanentOrphan(c *client, n *node) *storedKey {
	for _, name := range c.set.Keys {
		key := n.keys.Get(name)
		if key == nil || !key.Persistent() || !v.abandoned(key) {
			continue
		}
		// A timestamp has no TTL either, but a timestamp lock can take it over.
		if _, err := strconv.ParseInt(key.Value, 10, 64); err != nil || c.info.Lock != trace.LockGetSet {
			return key
		}
	}
	return nil
}

// lockNodes returns the nodes that the client would send an acquire to: its current primary,
// if it has one.
func (v *view) lockNodes(c *client) []trace.NodeID {
	switch {
	case c.info.UsesQuorum() || c.info.LocksOutsideRedis():
	case v.primaries != nil:
		return []trace.NodeID{v.primaryFor(c.info.Key).info.ID}
	case len(c.info.Nodes) > 0:
		return c.info.Nodes[:1]
	}
	return c.info.Nodes
}

// abandonedAt returns when the key was abandoned, or when it was set if that is later.
func (c *ownership) abandonedAt() trace.Time { return max(c.since, c.orphanedAt) }
