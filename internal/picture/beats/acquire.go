package beats

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/truth"
)

// A client holds the facts about one client that its trace state lacks.
type client struct {
	attempt
	waiting   bool // it has been refused, and has not given up
	unwritten bool // it has read the resource, and has yet to write
	releasing bool // it has held the lock since its last release reached a node
	overlaps  bool // its acquisition was told as an overlap
	renewal   int  // index of its latest request to renew, or 0
	reader    bool // its critical section only reads

	spelled bool        // each step of its attempt gets a beat
	began   trace.Local // when that attempt read the clock
}

// An attempt is one try to acquire a lock.
type attempt struct {
	open        bool
	opens       int  // index of its first request
	interrupted bool // another beat has used its lead
	granted     int
	refused     int
	silent      int
	failed      bool   // a reply was an error
	refuser     string // the latest node to refuse
}

func (s *story) client(who string) *client {
	c := s.clients[who]
	if c == nil {
		c = &client{releasing: s.holds(who)}
		s.clients[who] = c
	}
	return c
}

func (s *story) holds(who string) bool {
	c := s.st.Client(trace.ClientID(who))
	return c != nil && c.Belief != nil
}

func (s *story) anyWaiting() bool {
	return slices.ContainsFunc(s.st.Clients, func(c trace.ClientState) bool { return !c.Down && s.client(string(c.ID)).waiting })
}

// asks returns the lead of the beat that ends a client's attempt.
func (s *story) asks(who string) lead {
	c, text := s.client(who), say("asks")
	switch {
	case !c.open:
		return lead{s.about(who, text), s.index}
	case c.interrupted:
		text = say("awaits")
	case c.spelled:
		text = say("step.ask")
	case c.waiting:
		text = say("asks-again")
	case s.holds(who):
		text = say("asks-another")
	}
	return lead{s.about(who, text), c.opens}
}

// interrupt returns the lead of a client's attempt, if it is making one whose lead is unused.
func (s *story) interrupt(who string) (l lead) {
	if c := s.client(who); c.open && !c.interrupted {
		l = s.asks(who)
		c.interrupted = true
	}
	return l
}

func (s *story) send(e *trace.Event) {
	switch request := len(e.Cmd) > 0; {
	case e.Purpose == trace.ToAcquire && request:
		if c := s.client(e.From); !c.open {
			c.attempt = attempt{open: true, opens: s.index}
		}
	case e.Purpose == trace.ToAcquire, e.Purpose == trace.ToConfigure && slices.Equal(e.Cmd, []string{"REPLICAOF", "NO", "ONE"}):
		s.awaited[e.Msg] = e
	case e.Purpose == trace.ToExtend && request:
		s.client(e.From).renewal = s.index
	case e.Purpose == trace.ToVote && request:
		if s.election < 0 || e.T.Sub(s.events[s.election].T) > trace.Second {
			s.election = s.index
		}
	}
}

func (s *story) deliver(e *trace.Event) {
	m := s.awaited[e.Msg]
	if m == nil {
		return
	}
	delete(s.awaited, e.Msg)
	if m.Purpose == trace.ToConfigure {
		// A former primary that has yet to be demoted takes over without a Promote event.
		if n := s.st.Node(trace.NodeID(m.To)); n != nil && n.Role == trace.RolePrimary && s.election >= 0 {
			s.promote(n.ID)
		}
		return
	}
	c := s.client(m.To)
	if m.OK {
		c.granted++
		return
	}
	c.refused++
	c.refuser, c.failed = m.From, c.failed || strings.HasPrefix(m.Reply, "(error)")
	s.inferRefusal(m.To)
}

func (s *story) timeout(e *trace.Event) {
	if e.Purpose == trace.ToAcquire {
		s.client(e.Who).silent++
		s.inferRefusal(e.Who)
	}
}

// inferRefusal ends a program's attempt once it cannot succeed. Programs have no Decide events.
func (s *story) inferRefusal(who string) {
	c, info := s.client(who), s.st.Client(trace.ClientID(who))
	if info == nil || info.Lock != trace.LockProgram || !c.open {
		return
	}
	switch nodes := len(info.Nodes); {
	case !info.UsesQuorum():
		s.refuse(who, s.refusal(&c.attempt, c.granted, 1))
	case nodes-c.refused-c.silent <= nodes/2:
		s.refuse(who, say("no-quorum"))
	}
}

func (s *story) phase(e *trace.Event) {
	if e.Activity != "" {
		return
	}
	c := s.client(e.Who)
	s.step(c, e)
	switch e.Phase {
	case trace.PhaseReadClock, trace.PhaseWait:
		c.open = false
	case trace.PhaseDone:
		if c.waiting && !c.open { // a program gives up by exiting
			s.tell(GaveUp, e.Who, lead{}, say("gives-up"))
		}
		c.open, c.waiting = false, false
	case trace.PhaseUndecided:
		s.tell(Stopped, e.Who, s.interrupt(e.Who), say("tied"))
	case trace.PhaseGaveUp:
		s.tell(GaveUp, e.Who, lead{}, say("gives-up"))
		c.open, c.waiting = false, false
	}
}

func (s *story) decide(e *trace.Event) {
	if e.Activity != "" || s.holds(e.Who) && !s.client(e.Who).open { // a renewal
		return
	}
	c := s.client(e.Who)
	switch {
	case c.spelled:
		s.countStep(c, e)
	case e.OK:
	case e.Why == trace.WhyTooLate:
		s.refuse(e.Who, say("too-late"))
	case e.Why == trace.WhyNoPrimary:
		s.refuse(e.Who, say("no-primary"))
	case e.Why == trace.WhyNotCopied:
		s.refuse(e.Who, say("not-copied"))
	case c.open && c.granted > 0 && c.refused > 0 && s.st.Client(trace.ClientID(e.Who)).Lock == trace.LockNested:
		s.refuse(e.Who, say("next-taken"))
	case !c.open: // its replies are not among the events
		s.refuse(e.Who, say("fails"))
	default:
		s.refuse(e.Who, s.refusal(&c.attempt, len(e.Acks), e.Need))
	}
}

func (s *story) refuse(who string, why Sentence) {
	s.tell(Refused, who, s.asks(who), why)
	c := s.client(who)
	c.open, c.waiting = false, true
}

// refusal says why an attempt failed.
func (s *story) refusal(a *attempt, votes, need int) Sentence {
	switch replies := a.granted + a.refused; {
	case replies == 0:
		return say("no-reply")
	case a.failed:
		return say("error")
	case replies < need:
		return say("few-replies")
	case a.granted == 0 && need <= 1:
		return say("refuses", "node", s.name(a.refuser))
	case a.granted == 0:
		return say("nodes-refuse", "n", itoa(replies))
	case need > max(votes, 1):
		return say("few-votes", "need", itoa(need), "n", itoa(votes))
	}
	return say("fails")
}

// hold tells an acquisition, which is a Hold event or a program's Enter under a permit.
func (s *story) hold(e *trace.Event) {
	c, info := s.client(e.Who), s.st.Client(trace.ClientID(e.Who))
	if info == nil {
		return
	}
	kind, l, text := Acquired, s.asks(e.Who), say("gets")
	rival := s.rival(e)
	switch {
	case info.Lock == trace.LockFencing:
		l, text = lead{}, say("takes-token", "n", itoa(e.Fence))
	case c.spelled && rival == "":
		kind, l, text = Step, lead{}, say("step.work")
		s.isNews(Acquired, e.Who, "")
	case e.Fence > 0 && info.Fence == trace.FenceResource:
		text = say("gets.issued", "n", itoa(e.Fence), "resource", s.name(info.Resource))
	case e.Fence > 0:
		text = say("gets.token", "n", itoa(e.Fence))
	case c.open && c.granted > 1 && truth.Need(s.st, info) > 1 && rival == "":
		text = say("gets.votes", "n", itoa(c.granted))
	}
	if rival != "" && info.Lock != trace.LockFencing {
		kind, text = Overlap, say(text.key+".too", append(text.args, "with", rival)...)
	}
	s.tell(kind, e.Who, l, text)
	*c = client{releasing: true, overlaps: kind == Overlap, unwritten: c.unwritten && info.Belief != nil}
}

// rival returns the client that has not finished when another acquires its lock, or "".
func (s *story) rival(hold *trace.Event) string {
	if v := s.violated(hold.Who, trace.RuleTwoBelievers, trace.RuleMutualExclusion); v != nil {
		return v.With
	}
	for i := range s.st.Clients { // real clocks give the violation a later time
		if c := &s.st.Clients[i]; s.live && string(c.ID) != hold.Who && c.Belief != nil && c.Belief.Key == hold.Key {
			return string(c.ID)
		}
	}
	return ""
}
