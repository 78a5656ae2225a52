package lockcheck

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// minority reports whether a client entered without a quorum: it had the key on some nodes,
// but on at most half of those that the lock uses in this run.
func minority(h *history, s *section) bool { return s.held > 0 && 2*s.held <= len(h.nodes) }

func minorityEntry(h *history, s *section) result {
	n := len(h.nodes)
	return fail(MajorityQuorum, "minority", s.grant.pos, h.replay(s.enter), "who", s.who, "held", s.held, "nodes", n, "quorum", n/2+1, "work", s.pos)
}

// probeQuorum frees half of the nodes for a rival. A lock that takes its nodes from the
// environment is also tried with an even number of nodes.
func (c *checker) probeQuorum() []result {
	if len(c.nodes) < 2 {
		return []result{passTrivially(MajorityQuorum), passTrivially(FailedAttemptCleanup)}
	}
	if c.counts() {
		return cmp.Or(c.swapped, c).probeCountedQuorum() // the rival's quorum is under test
	}
	probes := []task{func() []result { return c.probeHalf(c.solo, c.cluster) }}
	if even := (cluster{nodes: 4}); len(c.nodes) == 5 {
		probes = append(probes, func() []result {
			if h := c.playAlone(even, c.holder(0)); h.section(c.subject).finished() && len(c.lockNodes(h)) == even.nodes {
				return c.probeHalf(h, even)
			}
			return nil
		})
	}
	return c.all(probes...)
}

// probeHalf evicts A's key until ⌊N/2⌋ nodes are free, and lets a rival try.
func (c *checker) probeHalf(solo *history, cl cluster) []result {
	nodes, s := c.lockNodes(solo), solo.section(c.subject)
	held := filter(nodes, func(node string) bool {
		return slices.ContainsFunc(solo.commands, func(cmd *command) bool { return cmd.node == node && cmd.acquired() })
	})
	evicted := held[:max(0, len(held)-(len(nodes)-len(nodes)/2))]
	rival := role{id: clientB, arrive: s.enter.at.Add(margin)}
	takes := max(shortWork, min(c.period()/2, trace.Second))
	p := plan{
		cluster: cl, roles: []role{c.holder(takes), rival}, actions: c.evict(evicted, s.enter.at.Add(margin/2)),
		until: rival.arrive.Add(takes + settle),
	}
	h := c.play(p)
	holder, entry := h.section(c.subject), h.section(clientB)
	tried := h.arrival(clientB) != nil && holder.during(h.arrival(clientB).ran) && (holder.lost || len(evicted) == 0)
	if entry != nil && minority(h, entry) && !entry.lostEarlier {
		return []result{minorityEntry(h, entry), causedBy(FailedAttemptCleanup, MajorityQuorum)}
	}
	results := append(judgeOwnership(h), confirm(MajorityQuorum, tried, "half"), confirm(FailedAttemptCleanup, tried, "half"))
	if !tried || cl != c.cluster {
		return results
	}
	left, kept := leftover(h, holder)
	if left == nil && kept && c.ttl > 0 && c.ttl < patience {
		// The rival keeps its keys between attempts. See whether they expire before it gives
		// up.
		p.roles[0].takes, p.until = c.ttl+settle, rival.arrive.Add(c.ttl+shortWork)
		p.actions = append(p.actions, c.keepAlive(held[len(evicted):], rival.arrive)...)
		h = c.play(p)
		if i := slices.IndexFunc(h.expiries, func(e expiry) bool { return e.key.owner == clientB }); i >= 0 && h.section(clientB) == nil {
			left = h.expiries[i].key.grants[clientB]
		}
	}
	if left != nil {
		results = append(results, fail(FailedAttemptCleanup, "left", left.pos, h.replay(left.ran), "command", left.ref(), "node", left.node))
	}
	return results
}

// leftover returns the command by which B got a key during the holder's work that it never
// removed, or nil. It also reports whether B kept such a key until the holder had left.
func leftover(h *history, holder *section) (left *command, kept bool) {
	lock, commands := h.lock(), h.lockCommands(clientB, moment{}, moment{})
	for _, lease := range lock.Leases {
		grant := h.commandOf[lease.Start.Command]
		if lease.Owner != clientB || !lease.Start.Created() || !holder.during(grant.ran) || !lock.FromFailedAttempt(lease, cmp.Or(holder.fact.End, lease.Start.Event)) {
			continue
		}
		next := first(commands, func(c *command) bool { return c.node == grant.node && grant.ran.precedes(c.ran) && len(c.effects) > 0 })
		settled := h.client(clientB).ended.happened() || h.section(clientB).finished()
		if next == nil && settled || next != nil && next.did(created) {
			return grant, true
		}
		kept = kept || next == nil || holder.leave.precedes(next.ran) && next.ran.at > grant.ran.at.Add(margin)
	}
	return nil, kept
}

// probeFailedNodes lets acquisition fail with errors and with lost connections.
func (c *checker) probeFailedNodes() []result {
	before := c.origin.Add(latency / 2) // while the first request is under way
	crashAll := func(nodes []string) (actions []run.Action) {
		for _, node := range nodes {
			actions = append(actions, run.Action{At: before, Verb: run.Crash, Of: run.OfNode, Target: node})
		}
		return actions
	}
	all := c.nodes
	if c.cluster.sentinel {
		all = c.cluster.names()
	}
	h := c.play(plan{roles: []role{c.holder(0)}, actions: crashAll(all), until: c.origin.Add(patience)})
	results := c.judgeFailOpen(h, "down", h.arrival(c.subject) != nil && !h.arrival(c.subject).ran.happened())
	if len(c.nodes) > 1 && !failed(results) {
		// The quorum must be a majority of all nodes, not only of those that reply.
		h = c.play(plan{roles: []role{c.holder(0)}, actions: crashAll(c.nodes[len(c.nodes)/2:]), until: c.origin.Add(patience / 2)})
		if s := h.section(c.subject); s != nil && minority(h, s) && !s.lostEarlier {
			return []result{minorityEntry(h, s), causedBy(FailClosed, MajorityQuorum)}
		}
	}
	return append(c.probeReadOnly(before), results...)
}

// probeReadOnly turns the lock's nodes into replicas, as a failover does. One node has to
// remain as their primary.
func (c *checker) probeReadOnly(at trace.Time) []result {
	if c.cluster.shards > 0 {
		return c.probeClusterDown(at)
	}
	p := plan{cluster: c.cluster, roles: []role{c.holder(0)}, until: c.origin.Add(patience / 4)}
	if len(c.nodes) == c.cluster.nodes && len(c.nodes) < 3 {
		p.cluster.nodes++
	}
	names := p.cluster.names()
	primary := names[len(names)-1]
	if spare := filter(names, func(node string) bool { return !slices.Contains(c.nodes, node) }); len(spare) > 0 {
		primary = spare[0]
	}
	if c.cluster.sentinel {
		p.actions = append(p.actions, operate(primary, at, "REPLICAOF", "NO", "ONE"))
	}
	for _, node := range c.nodes {
		if node != primary {
			p.actions = append(p.actions, operate(node, at, "REPLICAOF", primary, "6379"))
		}
	}
	h := c.play(p)
	return c.judgeFailOpen(h, "error", slices.ContainsFunc(h.commands, func(cmd *command) bool { return strings.Contains(cmd.reply, "READONLY") }))
}

func (c *checker) judgeFailOpen(h *history, kind string, reached bool) []result {
	s := h.section(c.subject)
	if !reached || s == nil || s.lostEarlier || s.held > 0 && !minority(h, s) {
		return []result{confirm(FailClosed, reached, "failing")}
	}
	cause := cmp.Or(first(h.commands, func(cmd *command) bool { return cmd.onLock && strings.Contains(cmd.reply, "READONLY") }), h.arrival(c.subject))
	return []result{fail(FailClosed, kind, cause.pos, h.replay(s.enter), "who", s.who, "command", cause.ref(), "work", s.pos)}
}
