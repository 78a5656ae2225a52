package sentinel

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/sim/trace"
)

// failover is the progress of the failover that this sentinel leads, or is a candidate for.
type failover struct {
	state      failoverState
	epoch      int64
	deadline   trace.Local // when the current state times out
	old        trace.NodeID
	selected   trace.NodeID // the replica being promoted
	pingBefore int          // number of the last ping sent before REPLICAOF NO ONE
	votes      []string     // the sentinels that elected this one
	planned    bool         // an operator requested it
}

type failoverState uint8

const (
	idle          failoverState = iota
	electing                    // waiting for votes
	promoting                   // waiting for the selected replica to become a primary
	reconfiguring               // waiting for the other replicas to follow the new primary
)

// stepFailover makes one state transition if it can, and reports whether it did.
func (s *Sentinel) stepFailover() bool {
	f := &s.failover
	switch f.state {
	case idle:
		return s.stepIdle()
	case electing:
		if votes := s.votes(); len(votes) >= s.config.votesNeeded() {
			f.votes = votes
			s.lead(s.selectReplica())
			return true
		}
		if s.now >= f.deadline {
			s.abort(WhyNotElected)
			return true
		}
	case promoting:
		if s.now >= f.deadline {
			s.abort(WhyNotPromoted)
			return true
		}
	case reconfiguring:
		if s.now >= f.deadline || s.allFollow() {
			s.failover = failover{}
			return true
		}
	}
	return false
}

// stepIdle starts an election after a random delay, if the primary is in ODOWN and retryAt
// has passed.
func (s *Sentinel) stepIdle() bool {
	if !s.odown || s.now < s.retryAt {
		s.electionPending = false
		return false
	}
	if !s.electionPending {
		s.electionPending = true
		s.electionAt = s.now.Add(s.random("stand in epoch "+strconv.FormatInt(s.disk.epoch+1, 10), maxElectionDelay))
	}
	if s.now < s.electionAt {
		return false
	}
	s.startElection()
	return true
}

// lead starts to promote the selected replica, or aborts the failover if there is none.
func (s *Sentinel) lead(selected *node) {
	f := &s.failover
	s.emit(Fact{What: Elected, Node: f.old, Epoch: f.epoch, Votes: f.votes})
	if selected == nil {
		s.abort(WhyNoGoodReplica)
		return
	}
	f.state, f.selected, f.deadline = promoting, selected.id, s.now.Add(s.config.FailoverTimeout)
	selected.infoAt = s.now
	s.emit(Fact{What: Selected, Node: selected.id, From: f.old, Epoch: f.epoch})
	s.promote(selected)
}

func (s *Sentinel) promote(n *node) {
	s.failover.pingBefore = n.lastPing
	s.send(string(n.id), ReplicaOf{})
}

// selectReplica chooses among the nodes that have replied since the primary last changed.
func (s *Sentinel) selectReplica() *node {
	var known []node
	for _, n := range s.nodes {
		if n.known {
			known = append(known, *n)
		}
	}
	return s.bestReplica(known)
}

// bestReplica returns the replica to promote, or nil if no candidate is eligible.
func (s *Sentinel) bestReplica(candidates []node) *node {
	var eligible []node
	for _, n := range candidates {
		recent := s.now.Sub(n.repliedAt) <= 5*s.config.PingEvery
		if n.id != s.disk.primary && !n.down && recent && n.linkDown <= s.maxLinkDown() && s.config.priority(n.id) > 0 {
			eligible = append(eligible, n)
		}
	}
	if len(eligible) == 0 {
		return nil
	}
	best := slices.MinFunc(eligible, func(a, b node) int {
		return cmp.Or(
			cmp.Compare(s.config.priority(a.id), s.config.priority(b.id)),
			cmp.Compare(b.offset, a.offset),
			cmp.Compare(a.id, b.id),
		)
	})
	return s.node(best.id)
}

// maxLinkDown is the longest a replica may have been disconnected and still be
// promoted. Time that the primary has spent in SDOWN does not count against it.
func (s *Sentinel) maxLinkDown() trace.Duration {
	limit := 10 * s.config.DownAfter
	if p := s.primary(); p.down {
		limit += s.now.Sub(p.downSince)
	}
	return limit
}

// checkPromotion completes the promotion if the selected replica reports that it is a
// primary, and otherwise resends the command. Only replies to pings sent after the command
// count.
func (s *Sentinel) checkPromotion(n *node) {
	f := &s.failover
	if f.state != promoting || n.id != f.selected || n.lastPong <= f.pingBefore {
		return
	}
	if n.follows != "" {
		s.promote(n)
		return
	}
	s.emit(Fact{What: Promoted, Node: n.id, From: f.old, Epoch: f.epoch, Votes: f.votes})
	done := *f
	s.switchTo(n.id, done.epoch, done.planned)
	done.state, done.deadline = reconfiguring, s.now.Add(s.config.FailoverTimeout)
	s.failover = done
	for _, other := range s.nodes {
		if s.mustFollow(other) {
			s.sendReplicaOf(other)
		}
	}
	s.announceAt = s.now
}

// mustFollow reports whether the failover waits for this node to be reconfigured. The old
// primary is exempt: Sentinel.repair demotes it when it returns.
func (s *Sentinel) mustFollow(n *node) bool {
	return n.id != s.failover.selected && n.id != s.failover.old && !n.down
}

func (s *Sentinel) allFollow() bool {
	for _, n := range s.nodes {
		if s.mustFollow(n) && (!n.known || n.follows != s.disk.primary) {
			return false
		}
	}
	return true
}

func (s *Sentinel) abort(reason string) {
	s.emit(Fact{What: Aborted, Node: s.failover.old, Epoch: s.failover.epoch, Why: reason})
	s.failover = failover{}
}
