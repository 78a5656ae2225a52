package lockcheck

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// minority reports whether a client entered with the key on some nodes, but at most half of
// those that the run shows the lock to use.
func minority(h *history, s *section) bool { return s.held > 0 && 2*s.held <= len(h.nodes) }

func minorityEntry(h *history, s *section) result {
	n := len(h.nodes)
	return fail(MajorityQuorum, "minority", s.grant.pos, h.replay(s.enter), "who", s.who, "held", s.held, "nodes", n, "quorum", n/2+1, "work", s.pos)
}

// probeQuorum offers a rival half of the nodes. A lock that takes its nodes from the
// environment is also tried with an even number.
func (c *checker) probeQuorum() []result {
	if len(c.nodes) < 2 {
		return []result{passTrivially(MajorityQuorum), passTrivially(FailedAttemptCleanup)}
	}
	probes := []probe{func() []result { return c.probeHalf(c.solo, c.cluster) }}
	if even := (cluster{nodes: 4}); len(c.nodes) == 5 {
		probes = append(probes, func() []result {
			if h := c.playAlone(even, c.holder(0)); h.section(clientA).finished() && len(lockNodes(h)) == even.nodes {
				return c.probeHalf(h, even)
			}
			return nil
		})
	}
	return c.all(probes...)
}

// probeHalf evicts A's key until ⌊N/2⌋ nodes are free, and lets a rival try.
func (c *checker) probeHalf(solo *history, cl cluster) []result {
	nodes, s := lockNodes(solo), solo.section(clientA)
	held := filter(nodes, func(node string) bool {
		return slices.ContainsFunc(solo.commands, func(cmd *command) bool { return cmd.node == node && cmd.acquired() })
	})
	evicted := held[:max(0, len(held)-(len(nodes)-len(nodes)/2))]
	rival := role{id: clientB, arrive: s.enter.at.Add(margin)}
	takes := max(shortWork, min(c.period()/2, trace.Second))
	h := c.play(plan{
		cluster: cl, roles: []role{c.holder(takes), rival}, actions: c.evict(evicted, s.enter.at.Add(margin/2)),
		until: rival.arrive.Add(takes + settle),
	})
	holder, entry := h.section(clientA), h.section(clientB)
	tried := h.arrival(clientB) != nil && holder.during(h.arrival(clientB).ran)
	if entry != nil && minority(h, entry) && !entry.lostEarlier {
		return []result{minorityEntry(h, entry), causedBy(FailedAttemptCleanup, MajorityQuorum)}
	}
	results := append(judgeOwnership(h), confirm(MajorityQuorum, tried, "half"), confirm(FailedAttemptCleanup, tried, "half"))
	if tried {
		results = append(results, judgeCleanup(h, holder)...)
	}
	return results
}

// judgeCleanup looks for a key that B got during the holder's work and then neither used nor removed.
func judgeCleanup(h *history, holder *section) []result {
	commands := h.lockCommands(clientB, moment{}, moment{})
	for _, grant := range commands {
		if !grant.did(created) || !holder.during(grant.ran) {
			continue
		}
		later := filter(commands, func(c *command) bool { return c.node == grant.node && grant.ran.precedes(c.ran) })
		next := slices.IndexFunc(later, func(c *command) bool { return len(c.effects) > 0 })
		if next >= 0 {
			later = later[:next+1]
		}
		blocked := filter(later, func(c *command) bool { return c.signature() == grant.signature() && len(c.effects) == 0 })
		if next < 0 && h.end.at > grant.ran.at.Add(settle) || next < 0 && h.endedBy == trace.EndNothingLeft || next >= 0 && later[next].did(created) || len(blocked) > 1 {
			return []result{warn(FailedAttemptCleanup, "left", grant.pos, h.replay(grant.ran), "command", grant.ref(), "node", grant.node)}
		}
	}
	return nil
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
	results := c.all(
		func() []result { return c.probeReadOnly(before) },
		func() []result {
			h := c.play(plan{roles: []role{c.holder(0)}, actions: crashAll(all), until: c.origin.Add(patience)})
			return judgeFailOpen(h, "down", h.arrival(clientA) != nil && !h.arrival(clientA).ran.happened())
		},
	)
	if len(c.nodes) < 2 || failed(results) {
		return results
	}
	// A quorum must not be counted among the nodes that answer.
	h := c.play(plan{roles: []role{c.holder(0)}, actions: crashAll(c.nodes[len(c.nodes)/2:]), until: c.origin.Add(patience / 2)})
	if s := h.section(clientA); s != nil && minority(h, s) && !s.lostEarlier {
		results = append(results, minorityEntry(h, s))
	}
	return results
}

// probeReadOnly turns the lock's nodes into replicas, as a failover does. One node has to
// remain as their primary.
func (c *checker) probeReadOnly(at trace.Time) []result {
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
	return judgeFailOpen(h, "error", slices.ContainsFunc(h.commands, func(cmd *command) bool { return strings.Contains(cmd.reply, "READONLY") }))
}

func judgeFailOpen(h *history, kind string, reached bool) []result {
	s := h.section(clientA)
	if !reached || s == nil || s.lostEarlier || s.held > 0 && !minority(h, s) {
		return []result{confirm(FailClosed, reached, "failing")}
	}
	cause := cmp.Or(first(h.commands, func(c *command) bool { return c.onLock && strings.Contains(c.reply, "READONLY") }), h.arrival(clientA))
	return []result{fail(FailClosed, kind, cause.pos, h.replay(s.enter), "command", cause.ref(), "work", s.pos)}
}
