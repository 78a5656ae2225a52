package sentinel

import (
	"math"
	"slices"

	"lockstep/sim/trace"
)

// A node is the known state of a monitored Redis node.
type node struct {
	id trace.NodeID

	lastPing     int  // number of the last ping sent
	lastPong     int  // highest ping number that was answered
	waiting      bool // a ping is unanswered
	waitingSince trace.Local

	known     bool // it has replied since the primary last changed
	repliedAt trace.Local
	follows   trace.NodeID
	roleSince trace.Local // when it first reported its current role and primary
	infoAt    trace.Local // its role has no consequences before this time: see infoPeriod
	offset    int64
	linkDown  trace.Duration // how long it had been disconnected from its primary, as last reported

	down          bool // it is subjectively down (SDOWN)
	downSince     trace.Local
	reconfiguring bool // it was sent REPLICAOF and has not confirmed yet
}

// ping pings every node when that is due.
func (s *Sentinel) ping() {
	if s.now < s.pingAt {
		return
	}
	s.pingAt = s.now.Add(s.config.PingEvery)
	for _, n := range s.nodes {
		if !n.waiting {
			n.waiting, n.waitingSince = true, s.now
		}
		n.lastPing++
		s.send(string(n.id), Ping{n.lastPing})
	}
}

// handlePong handles a node's reply. Any reply proves that the node is alive, but one that
// arrives out of order does not update its role or offset.
func (s *Sentinel) handlePong(n *node, m Pong) {
	if m.Number > n.lastPing {
		return // a reply to a ping from before this sentinel restarted
	}
	n.waiting = false
	if m.Number < n.lastPong {
		return
	}
	n.lastPong = m.Number
	if !n.known || n.follows != m.Follows {
		n.roleSince = s.now
	}
	n.known, n.repliedAt, n.follows, n.offset = true, s.now, m.Follows, m.Offset
	n.linkDown = m.LinkDown
	if s.now >= n.infoAt {
		s.checkPromotion(n)
		s.repair(n)
	}
}

// updateSDown moves a node into or out of SDOWN.
func (s *Sentinel) updateSDown(n *node) {
	down := s.now >= s.downAt(n)
	switch {
	case down && !n.down:
		n.downSince = s.now
		s.emit(Fact{What: SDown, Node: n.id})
	case !down && n.down:
		n.roleSince = s.now
		s.emit(Fact{What: SDownEnd, Node: n.id})
	}
	n.down = down
}

// downAt returns when a node enters SDOWN if no further reply arrives.
func (s *Sentinel) downAt(n *node) trace.Local {
	at := trace.Local(math.MaxInt64)
	if n.waiting {
		at = n.waitingSince.Add(s.config.DownAfter)
	}
	if n.id == s.disk.primary && n.known && n.follows != "" {
		at = min(at, n.roleSince.Add(s.config.DownAfter+2*s.config.PingEvery))
	}
	return at
}

// agrees reports whether a peer has an unexpired report that the primary is down.
func (s *Sentinel) agrees(p *peer) bool { return p.down && s.now < s.reportExpiry(p) }

// reportExpiry returns when a peer's last report expires.
func (s *Sentinel) reportExpiry(p *peer) trace.Local { return p.reportedAt.Add(5 * s.config.AskEvery) }

// updateODown moves the primary into or out of ODOWN.
func (s *Sentinel) updateODown() {
	primary := s.primary()
	var agree []string
	if primary.down {
		agree = append(agree, s.config.ID)
		for _, p := range s.peers {
			if s.agrees(p) {
				agree = append(agree, p.id)
			}
		}
		slices.Sort(agree)
	}
	odown := len(agree) >= s.config.Quorum
	switch {
	case odown && !s.odown:
		s.emit(Fact{What: ODown, Node: primary.id, Votes: agree})
	case !odown && s.odown:
		s.emit(Fact{What: ODownEnd, Node: primary.id})
	}
	s.odown = odown
}

// repair sends REPLICAOF to a node that has had the wrong role or primary for too long.
func (s *Sentinel) repair(n *node) {
	f := &s.failover
	switch {
	case n.id == s.disk.primary, f.state == promoting && n.id == f.selected:
		return
	case n.follows == s.disk.primary:
		if n.reconfiguring {
			n.reconfiguring = false
			s.emit(Fact{What: Reconfigured, Node: n.id, From: s.disk.primary})
		}
		return
	}
	grace := s.config.FailoverTimeout
	switch {
	case f.state == reconfiguring && n.id != f.old:
		grace = reconfigureWait
	case n.follows == "":
		grace = 4 * s.config.TellEvery
	}
	if s.now.Sub(n.roleSince) >= grace && s.primaryIsHealthy() {
		n.roleSince = s.now // wait a full grace period before resending
		s.sendReplicaOf(n)
	}
}

func (s *Sentinel) sendReplicaOf(n *node) {
	n.reconfiguring = true
	s.send(string(n.id), ReplicaOf{s.disk.primary})
}

// primaryIsHealthy reports whether the configured primary has replied recently, as a
// primary.
func (s *Sentinel) primaryIsHealthy() bool {
	p := s.primary()
	return p.known && p.follows == "" && !p.down && s.now.Sub(p.repliedAt) <= 2*s.config.PingEvery
}

// Down reports whether the sentinel considers a watched node subjectively down (SDOWN).
func (s *Sentinel) Down(id trace.NodeID) bool { return s.node(id).down }
