package lockcheck

import (
	"slices"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// probeQuorum probes a semaphore on several independent nodes.
func (s *semaphore) probeQuorum() []result {
	if len(s.nodes) < 2 {
		return []result{passTrivially(MajorityQuorum), passTrivially(FailedAttemptCleanup)}
	}
	results := s.probeHalf()
	if slices.ContainsFunc(results, func(r result) bool { return r.id == MajorityQuorum && r.finding != nil }) {
		return results
	}
	return append(results, s.probeSplitQuorums()...)
}

// probeHalf empties ⌊N/2⌋ nodes of a full semaphore, and lets a rival try.
func (s *semaphore) probeHalf() []result {
	rival, full := clientID(s.permits), s.after(s.origin, s.permits)
	end := full.Add(min(s.minLease/2, trace.Second))
	p := plan{roles: append(s.arrivals(0, s.permits, s.origin, end.Add(margin)), role{id: rival, arrive: full.Add(latency)}), until: end}
	for _, node := range s.nodes[:len(s.nodes)/2] {
		p.actions = append(p.actions, run.Action{At: full, Verb: run.Flush, Of: run.OfNode, Target: node})
	}
	h := s.play(p)
	if x := s.excess(h, ""); x != nil {
		n := len(s.nodes)
		return []result{
			fail(MajorityQuorum, "minority", s.grant.pos, h.replay(x.enter), "who", x.who, "held", n/2, "nodes", n, "quorum", n/2+1, "work", x.pos),
			causedBy(FailedAttemptCleanup, MajorityQuorum),
		}
	}
	changes := h.changes(rival, moment{}, moment{})
	tried := h.arrival(rival) != nil && h.peak(0) == s.permits
	results := []result{confirm(MajorityQuorum, tried, "half")}
	switch {
	case len(changes) == 0 || slices.ContainsFunc(changes, shrinks):
		return append(results, confirm(FailedAttemptCleanup, tried, "half"))
	case !h.client(rival).ended.happened(): // it may clean up after its last retry
		return append(results, confirm(FailedAttemptCleanup, false, "gives-up"))
	}
	left := changes[0]
	return append(results, fail(FailedAttemptCleanup, "permits", left.pos, h.replay(left.ran), "who", rival, "command", left.ref(), "node", left.node))
}

// probeSplitQuorums lets one client too many arrive together, with a different one last on
// each node. Every node then enforces the limit, but each client may still have a majority.
func (s *semaphore) probeSplitQuorums() []result {
	n := s.permits + 1
	p := plan{roles: together(0, n, s.origin, settle), until: s.after(s.origin, n).Add(shortWork)}
	reference := s.play(p)
	for i, node := range s.nodes {
		if cmd := first(reference.commands, func(c *command) bool { return c.onLock && c.node == node && c.who == clientID(i%n) }); cmd != nil {
			p.actions = append(p.actions, delay([]*command{cmd}, s.after(cmd.sent.at, 1))...)
		}
	}
	h := s.play(p)
	if x := s.excess(h, ""); x != nil {
		r := s.overAdmitted(h, x, "permits-quorums")
		r[0].stops, r[0].isolated = false, true // each node is a working semaphore, so the other results hold
		return r
	}
	return nil
}

// outlived reports whether A entered more than a TTL after it had got its permit from at least
// half of the nodes.
func (c *checker) outlived(h *history, s *section) bool {
	fresh := filter(c.nodes, func(node string) bool {
		return slices.ContainsFunc(h.changes(clientA, moment{}, s.enter), func(cmd *command) bool {
			return cmd.node == node && s.enter.at.Sub(cmd.ran.at) <= c.ttl
		})
	})
	return 2*len(fresh) <= len(c.nodes)
}
