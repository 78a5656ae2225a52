package trace

import "slices"

// Apply folds the next event into the state. It keeps a pointer to e, which
// must not change afterwards.
func (s *State) Apply(e *Event) {
	s.T = e.T
	s.Seq = e.Seq + 1
	s.Last = e
	if e.ListsClients() && len(s.Nodes) > 0 {
		s.setClients(e.Clients)
		return
	}

	s.updateSourcePosition(e)
	s.record(e)
	s.applyTraffic(e)
	switch e.Kind {
	case Start:
		s.applyStart(e)
	case Phase:
		s.applyPhase(e)
	case Send:
		s.applySend(e)
	case Deliver:
		s.applyDeliver(e)
	case Drop:
		s.applyDrop(e)
	case Timeout:
		s.recordVoteReply(e.Msg, NoAnswer)
	case Exec:
		s.applyExec(e)
	case Expire:
		for _, n := range s.nodesSharingKeys(e.Node) {
			s.setKeys(n, []Key{{Name: e.Key, PTTL: Gone}}, "", GhostExpired)
		}
	case Decide:
		if c := s.Client(ClientID(e.Who)); c != nil && e.Activity == "" {
			c.Count = e // the watchdog's decisions are not recorded
		}
	case Hold, Extend, Lost, Release:
		s.applyBelief(e)
	case Enter, Leave:
		if c := s.Client(ClientID(e.Who)); c != nil {
			c.applyEnterOrLeave(e)
		}
	case Read, Write:
		s.applyResourceAccess(e)
	case Replicate:
		s.applyReplication(e)
	case SDown, ODown, Promote, Demote:
		s.applyFailover(e)
	case Fault:
		s.applyFault(e)
	case Heal:
		s.applyHeal(e)
	case ClockSet:
		s.applyClockSet(e)
	case Violation:
		s.Broken = append(s.Broken, *e)
	case Failure:
		if c := s.Client(ClientID(e.Who)); c != nil {
			c.Failure = e
		}
	case End:
		s.Stopped = e
	}
}

// updateSourcePosition records the source line of the client that caused e.
func (s *State) updateSourcePosition(e *Event) {
	actor := e.Who
	if e.Kind == Send {
		actor = e.From
	}
	c := s.Client(ClientID(actor))
	if c == nil || e.Line == 0 {
		return
	}

	if e.Activity == "" {
		c.File, c.Line = e.File, e.Line
		return
	}
	a := c.activity(e.Activity)
	a.File, a.Line = e.File, e.Line
}

// activity returns the client's named background task, adding it if it is new.
func (c *ClientState) activity(name string) *ActivityState {
	for i := range c.Others {
		if c.Others[i].Name == name {
			return &c.Others[i]
		}
	}
	c.Others = append(c.Others, ActivityState{Name: name})
	return &c.Others[len(c.Others)-1]
}

func (s *State) applyStart(e *Event) {
	for _, n := range e.Nodes {
		s.Nodes = append(s.Nodes, NodeState{NodeInfo: n})
	}
	for _, c := range e.Clients {
		s.Clients = append(s.Clients, ClientState{ClientInfo: c, Votes: make([]Vote, len(e.Nodes))})
	}
	for _, r := range e.Resources {
		s.Resources = append(s.Resources, ResourceState{ResourceInfo: r})
	}
}

// ListsClients reports whether e is a Start event without nodes. A live session, whose clients
// come and go, sends such an event to replace its list of clients.
func (e *Event) ListsClients() bool { return e.Kind == Start && len(e.Nodes) == 0 }

// setClients replaces the list of clients. Those already present keep their state.
func (s *State) setClients(clients []ClientInfo) {
	states := make([]ClientState, len(clients))
	for i, info := range clients {
		if known := s.Client(info.ID); known != nil {
			states[i] = *known
		} else {
			states[i].Votes = make([]Vote, len(s.Nodes))
		}
		states[i].ClientInfo = info
	}
	s.Clients = states
}

func (s *State) applyPhase(e *Event) {
	c := s.Client(ClientID(e.Who))
	if c == nil {
		return
	}

	if e.Activity != "" {
		a := c.activity(e.Activity)
		a.Phase = e.Phase
		a.Since = e.T
		a.Waits = e.Lasts
		if e.Phase == PhaseDone {
			c.Others = slices.DeleteFunc(c.Others, func(a ActivityState) bool { return a.Name == e.Activity })
		}
		return
	}

	// A client that must find the new primary in order to release its lock is still releasing.
	if e.Phase == PhaseLocate && c.Phase == PhaseGiveBack && e.Attempt == c.Attempt {
		return
	}

	if c.Attempt != 0 && e.Attempt != c.Attempt {
		c.Failure = nil // it was restarted
	}
	c.Phase = e.Phase
	c.Since = e.T
	c.Waits = e.Lasts
	c.PhaseWhy = e.Why
	if e.Phase == PhaseDone || e.Phase == PhaseGaveUp {
		c.File, c.Line = "", 0
		c.Others = nil
	}
	if e.Attempt != c.Attempt {
		s.startAttempt(c, e.Attempt)
	}
}

// startAttempt clears the votes and the lost messages of a client's earlier attempts.
func (s *State) startAttempt(c *ClientState, attempt int) {
	c.Attempt = attempt
	c.Count = nil
	c.OKs = 0
	clear(c.Votes)
	c.pendingVotes = nil

	s.Messages = slices.DeleteFunc(s.Messages, func(m Message) bool {
		if !m.Lost {
			return false
		}
		name, _ := ParseMsg(m.Name)
		return name.Client == c.ID
	})
}

// recordVoteRequest marks an acquire request as pending. It ignores duplicates made by
// the network, which the client does not know about.
func (s *State) recordVoteRequest(msg string) {
	name, ok := ParseMsg(msg)
	c := s.Client(name.Client)
	if !ok || c == nil || name.Attempt != c.Attempt || name.Copy > 0 {
		return
	}
	c.pendingVotes = append(c.pendingVotes, name)
	s.setVote(c, name.Node, Asked)
}

// recordVoteReply records the outcome of a pending request. msg names either the request
// or its reply.
func (s *State) recordVoteReply(msg string, v Vote) {
	name, ok := ParseMsg(msg)
	c := s.Client(name.Client)
	if !ok || c == nil {
		return
	}

	name.Reply = false
	if i := slices.Index(c.pendingVotes, name); i >= 0 {
		c.pendingVotes = slices.Delete(c.pendingVotes, i, i+1)
		if v == Granted {
			c.OKs++
		}
		s.setVote(c, name.Node, v)
	}
}

func (s *State) setVote(c *ClientState, node NodeID, v Vote) {
	for i := range s.Nodes {
		// A granted vote stands even if the node is sent a second request.
		if s.Nodes[i].ID == node && c.Votes[i] != Granted {
			c.Votes[i] = v
		}
	}
}

func (s *State) applySend(e *Event) {
	s.Messages = append(s.Messages, Message{
		Name: e.Msg, From: e.From, To: e.To, Purpose: e.Purpose, Cmd: e.Cmd, Reply: e.Reply, OK: e.OK,
		Sent: e.T, Arrive: e.Arrive,
	})
	if len(e.Cmd) > 0 && e.Purpose == ToAcquire {
		s.recordVoteRequest(e.Msg)
	}
	if token := e.IssuedFence(); token > 0 {
		if r := s.Resource(e.From); r != nil {
			r.Fence = max(r.Fence, token)
		}
	}
}

func (s *State) applyDeliver(e *Event) {
	i := s.messageIndex(e.Msg)
	if i < 0 {
		return
	}
	if m := &s.Messages[i]; m.IsReply() && m.Purpose == ToAcquire {
		if m.OK {
			s.recordVoteReply(e.Msg, Granted)
		} else {
			s.recordVoteReply(e.Msg, Refused)
		}
	}
	s.applyReelection(&s.Messages[i])
	s.Messages = slices.Delete(s.Messages, i, i+1)
}

func (s *State) applyDrop(e *Event) {
	m := s.Message(e.Msg)
	if m == nil {
		return
	}
	m.Lost = true
	m.LostAt = e.T
	m.Why = e.Why
	m.By = e.By

	// Keep only the latest lost message per link and purpose.
	lost := *m
	s.Messages = slices.DeleteFunc(s.Messages, func(x Message) bool {
		return x.Lost && x.Name != lost.Name && x.From == lost.From && x.To == lost.To && x.Purpose == lost.Purpose
	})
}

func (s *State) applyExec(e *Event) {
	for _, n := range s.nodesSharingKeys(e.Node) {
		s.setKeys(n, e.Keys, e.Who, GhostDeleted)
	}
}

// nodesSharingKeys returns the nodes that store the same keys as id: all members of the
// consensus service if it is one, and otherwise only that node.
func (s *State) nodesSharingKeys(id NodeID) []*NodeState {
	n := s.Node(id)
	if n == nil {
		return nil
	}
	if n.Role != RoleConsensus {
		return []*NodeState{n}
	}
	var all []*NodeState
	for i := range s.Nodes {
		if s.Nodes[i].Role == RoleConsensus {
			all = append(all, &s.Nodes[i])
		}
	}
	return all
}

func (s *State) applyBelief(e *Event) {
	c := s.Client(ClientID(e.Who))
	if c == nil {
		return
	}
	if c.Lock == LockProgram {
		c.selectBelief(e.Key)
		defer c.showBelief()
	}
	if e.Kind != Hold && e.Kind != Extend {
		s.clearBelief(c)
		return
	}

	since := e.T
	if e.Kind == Extend && c.Belief != nil {
		since = c.Belief.Since
	}
	from := e.At.Local
	if !e.At.Read {
		from = c.Clock.At(e.T)
	}
	c.Belief = &Belief{Key: e.Key, Token: e.Token, From: from, Until: e.Until, Since: since, Fence: e.Fence}
}

// clearBelief records that a client no longer believes it holds its current lock, and removes that
// lock's [Ghost] entries.
func (s *State) clearBelief(c *ClientState) {
	c.Belief = nil
	for i := range s.Nodes {
		n := &s.Nodes[i]
		n.Ghosts = slices.DeleteFunc(n.Ghosts, func(g Ghost) bool {
			sameKey := func(b Belief) bool { return b.Key == g.Name }
			return g.Owner == string(c.ID) && !slices.ContainsFunc(c.otherBeliefs, sameKey)
		})
	}
}
