package sentinel

import "lockstep/sim/trace"

// A Sentinel is one sentinel process. All times are readings of its own monotonic clock.
type Sentinel struct {
	config Config
	disk   persistentState

	// The remaining fields are lost in a crash.
	now   trace.Local
	out   []Out
	nodes []*node
	peers []*peer
	odown bool

	pingAt          trace.Local
	announceAt      trace.Local
	electionPending bool // an election starts at electionAt unless it is canceled
	electionAt      trace.Local
	retryAt         trace.Local // no election starts before this time
	failover        failover
}

// persistentState is the state that a sentinel writes to its configuration file before
// replying.
type persistentState struct {
	epoch       int64 // the highest epoch seen
	primary     trace.NodeID
	configEpoch int64  // the epoch in which primary was promoted
	planned     bool   // an operator requested that promotion
	vote        string // the candidate that it last voted for
	voteEpoch   int64  // the epoch of that vote
}

// A peer is the known state of another sentinel.
type peer struct {
	id    string
	askAt trace.Local

	down       bool // it last reported the primary as down
	reportedAt trace.Local
	leader     string // the candidate that it voted for
	epoch      int64  // the epoch of that vote
}

// New starts a sentinel. Its errors are worded for the author of a scenario.
func New(c Config, now trace.Local) (*Sentinel, error) {
	c, err := c.withDefaults()
	if err != nil {
		return nil, err
	}
	s := &Sentinel{config: c, disk: persistentState{primary: c.Nodes[0]}}
	s.Restart(now)
	return s, nil
}

// Restart restarts the sentinel after a crash. It keeps its configuration, epoch and vote,
// and loses what it knew about the nodes and other sentinels.
func (s *Sentinel) Restart(now trace.Local) {
	*s = Sentinel{config: s.config, disk: s.disk, now: now}
	for _, id := range s.config.Nodes {
		s.nodes = append(s.nodes, &node{id: id, repliedAt: now, infoAt: now})
	}
	for _, id := range s.config.Sentinels {
		s.peers = append(s.peers, &peer{id: id})
	}
	s.pingAt = now.Add(s.random("first ping", s.config.PingEvery))
	s.announceAt = now
}

// Primary returns the node that this sentinel's configuration names.
func (s *Sentinel) Primary() trace.NodeID { return s.disk.primary }

// Tick runs the timers that are due. The result is valid until the next call.
func (s *Sentinel) Tick(now trace.Local) []Out {
	s.begin(now)
	s.ping()
	s.advance()
	return s.out
}

// Receive handles a message from a node or a sentinel, and ignores unexpected ones. The
// result is valid until the next call.
//
// The simulator also passes it the messages of package sentinel, to skip a quiet time.
func (s *Sentinel) Receive(now trace.Local, from string, m Message) []Out {
	s.begin(now)
	switch m := m.(type) {
	case HeartbeatQuery:
		if r, ok := s.routine(); ok {
			s.out = append(s.out, Out{Msg: r}) // for the caller, and not for the network
		}
		return s.out
	case HeartbeatSkip:
		s.skipHeartbeats(m.By)
		return nil
	case Pong:
		if n := s.node(trace.NodeID(from)); n != nil {
			s.handlePong(n, m)
		}
	case Down:
		if p := s.peer(from); p != nil {
			s.handleDown(p, m)
		}
	case Opinion:
		if p := s.peer(from); p != nil {
			s.handleOpinion(p, m)
		}
	case Announcement:
		if p := s.peer(from); p != nil {
			s.handleAnnouncement(m, false)
		}
	case plannedAnnouncement:
		if p := s.peer(from); p != nil {
			s.handleAnnouncement(m.Announcement, true)
		}
	}
	s.advance()
	return s.out
}

func (s *Sentinel) begin(now trace.Local) {
	s.now = now
	s.out = s.out[:0]
}

// advance runs the state machine after a tick or a message.
func (s *Sentinel) advance() {
	for _, n := range s.nodes {
		s.updateSDown(n)
	}
	s.updateODown()
	for s.stepFailover() {
	}
	s.pollPeers()
	s.announce()
}

// Next returns when Tick is due next. Every call of Tick, Receive or Restart may
// change it.
func (s *Sentinel) Next() trace.Local {
	next := s.pingAt
	for _, n := range s.nodes {
		if !n.down {
			next = min(next, s.downAt(n))
		}
	}
	if s.primary().down {
		for _, p := range s.peers {
			next = min(next, p.askAt)
			if s.agrees(p) {
				next = min(next, s.reportExpiry(p))
			}
		}
	}
	if s.announces() {
		next = min(next, s.announceAt)
	}
	switch {
	case s.failover.state != idle:
		next = min(next, s.failover.deadline)
	case s.electionPending:
		next = min(next, s.electionAt)
	case s.odown:
		next = min(next, s.retryAt)
	}
	return next
}

func (s *Sentinel) node(id trace.NodeID) *node {
	for _, n := range s.nodes {
		if n.id == id {
			return n
		}
	}
	return nil
}

// primary returns the watched node that the configuration names.
func (s *Sentinel) primary() *node { return s.node(s.disk.primary) }

func (s *Sentinel) peer(id string) *peer {
	for _, p := range s.peers {
		if p.id == id {
			return p
		}
	}
	return nil
}

func (s *Sentinel) send(to string, m Message) { s.out = append(s.out, Out{To: to, Msg: m}) }

func (s *Sentinel) emit(f Fact) { s.out = append(s.out, Out{Fact: f}) }

// random returns a duration of up to max, keyed by this sentinel's ID and key.
func (s *Sentinel) random(key string, max trace.Duration) trace.Duration {
	return s.config.Random(s.config.ID+" "+key, max)
}
