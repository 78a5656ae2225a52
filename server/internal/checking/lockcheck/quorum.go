package lockcheck

import (
	"cmp"
	"slices"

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
