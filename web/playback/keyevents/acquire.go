package keyevents

import (
	"slices"
	"strings"

	"lockstep/sim/analysis/belief"
	"lockstep/sim/trace"
)

// A client holds the facts about one client that its trace state lacks.
type client struct {
	attempt // its latest

	waiting   bool // it has been refused, and has not given up
	unwritten bool // it has read the resource, and has yet to write
	releasing bool // it has held the lock since its last release reached a node
	overlaps  bool // its acquisition was told as an overlap
	renewal   int  // index of its latest request to renew, or 0
	reader    bool // its critical section only reads

	stepwise bool        // each step of its attempt gets a beat
	began    trace.Local // when that attempt read the clock
}

// An attempt is one try to acquire a lock. Its beat has the request as a lead, "B asks for the lock",
// and the outcome as a result, "Redis refuses".
type attempt struct {
	open        bool  // it is under way
	opens       int   // index of its first request
	interrupted bool  // another beat, such as that of a crash, has used its lead
	race        *race // of which it is part; nil in a shop

	granted  int    // replies that grant the lock
	refused  int    // other replies
	timeouts int    // requests that have timed out
	failed   bool   // a reply was an error
	refuser  string // the latest node to refuse
}

func (s *story) client(who string) *client {
	c := s.clients[who]
	if c == nil {
		c = &client{releasing: s.holds(who)}
		s.clients[who] = c
	}
	return c
}

// holds reports whether a client believes that it holds its lock.
func (s *story) holds(who string) bool {
	c := s.clientState(who)
	return c != nil && c.Belief != nil
}

func (s *story) anyWaiting() bool {
	waits := func(c trace.ClientState) bool { return !c.Down && s.client(string(c.ID)).waiting }
	return slices.ContainsFunc(s.st.Clients, waits)
}

// attemptLead returns the lead of the beat that ends a client's attempt.
func (s *story) attemptLead(who string) lead {
	c := s.client(who)
	text := say("asks")
	switch {
	case !c.open:
		return lead{s.about(who, text), s.index}
	case c.races() && !c.interrupted:
		return s.raceLead(who)
	case c.interrupted:
		text = say("awaits")
	case c.stepwise:
		text = say("step.ask")
	case c.waiting:
		text = say("asks-again")
	case s.holds(who):
		text = say("asks-another")
	}
	return lead{s.about(who, text), c.opens}
}

// interrupt uses up the lead of a client's attempt, for a beat that comes before the attempt's outcome:
// "A asks for the lock. A crashes." It returns no lead if no attempt is under way, or its lead has been used.
func (s *story) interrupt(who string) lead {
	c := s.client(who)
	if !c.open || c.interrupted {
		return lead{}
	}
	l := s.attemptLead(who)
	c.interrupted = true
	return l
}

// send remembers the messages that a later beat may describe.
func (s *story) send(e *trace.Event) {
	if len(e.Cmd) == 0 { // a reply
		if e.Purpose == trace.ToAcquire {
			s.awaited[e.Msg] = e
		}
		return
	}

	switch e.Purpose {
	case trace.ToAcquire:
		if c := s.client(e.From); !c.open {
			c.attempt = attempt{open: true, opens: s.index, race: s.joinRace(e)}
		}
	case trace.ToExtend:
		s.client(e.From).renewal = s.index
	case trace.ToConfigure:
		if slices.Equal(e.Cmd, []string{"REPLICAOF", "NO", "ONE"}) {
			s.awaited[e.Msg] = e
		}
	case trace.ToVote: // the requests within one second count as one election
		if s.election == noElection || e.T.Sub(s.events[s.election].T) > trace.Second {
			s.election = s.index
		}
	}
}

// deliver handles the arrival of an awaited message.
func (s *story) deliver(e *trace.Event) {
	sent := s.awaited[e.Msg]
	if sent == nil {
		return
	}
	delete(s.awaited, e.Msg)

	if sent.Purpose != trace.ToConfigure {
		s.countReply(sent)
		return
	}
	// A former primary that has yet to be demoted takes over without a Promote event.
	n := s.st.Node(trace.NodeID(sent.To))
	if n != nil && n.Role == trace.RolePrimary && s.election != noElection {
		s.promote(n.ID)
	}
}

// countReply adds a node's reply to its client's attempt.
func (s *story) countReply(reply *trace.Event) {
	c := s.client(reply.To)
	if reply.OK {
		c.granted++
		return
	}

	c.refused++
	c.refuser = reply.From
	c.failed = c.failed || strings.HasPrefix(reply.Reply, "(error)")
	s.inferRefusal(reply.To)
}

func (s *story) timeout(e *trace.Event) {
	if e.Purpose == trace.ToAcquire {
		s.client(e.Who).timeouts++
		s.inferRefusal(e.Who)
	}
}

// inferRefusal ends a program's attempt once it cannot succeed. Programs have no Decide events.
func (s *story) inferRefusal(who string) {
	c := s.client(who)
	info := s.clientState(who)
	if info == nil || info.Lock != trace.LockProgram || !c.open {
		return
	}

	nodes := len(info.Nodes)
	mayGrant := nodes - c.refused - c.timeouts
	switch {
	case !info.UsesQuorum():
		s.refuse(who, s.refusal(&c.attempt, c.granted, 1))
	case mayGrant <= nodes/2:
		s.refuse(who, say("no-quorum"))
	}
}

func (s *story) phase(e *trace.Event) {
	if e.Activity != "" { // a background activity, such as the watchdog
		return
	}
	c := s.client(e.Who)
	s.step(c, e)

	switch e.Phase {
	case trace.PhaseReadClock, trace.PhaseWait:
		c.open = false
	case trace.PhaseDone:
		if c.waiting && !c.open { // a program gives up by exiting
			s.tell(GaveUp, e.Who, say("gives-up"))
		}
		c.open = false
		c.waiting = false
	case trace.PhaseUndecided:
		s.tellAfter(s.interrupt(e.Who), Stopped, e.Who, say("tied"))
	case trace.PhaseGaveUp:
		s.tell(GaveUp, e.Who, say("gives-up"))
		c.open = false
		c.waiting = false
	}
}

// decide tells an attempt that fails. One that succeeds is told by hold, unless it is told step by step.
func (s *story) decide(e *trace.Event) {
	if e.Activity != "" {
		return
	}
	c := s.client(e.Who)
	if s.holds(e.Who) && !c.open { // a renewal
		return
	}

	if c.stepwise {
		s.countStep(c, e)
	} else if !e.OK {
		s.refuse(e.Who, s.whyFailed(c, e))
	}
}

// whyFailed explains a Decide event that is not OK, by the reason that it gives or else by the replies.
func (s *story) whyFailed(c *client, e *trace.Event) Sentence {
	switch e.Why {
	case trace.WhyTooLate:
		return say("too-late")
	case trace.WhyNoPrimary:
		return say("no-primary")
	case trace.WhyNotCopied:
		return say("not-copied")
	}

	if !c.open { // the replies are not among the events
		return say("fails")
	}
	if c.granted > 0 && c.refused > 0 && s.clientState(e.Who).Lock == trace.LockNested {
		return say("next-taken")
	}
	return s.refusal(&c.attempt, len(e.Acks), e.Need)
}

// refuse ends a client's attempt, and tells why it failed.
func (s *story) refuse(who string, why Sentence) {
	c := s.client(who)
	if c.open && c.races() && why.key != "few-votes" { // only that reason names its client
		why = say("fails.named")
	}
	s.tellAfter(s.attemptLead(who), Refused, who, why)
	c.open = false
	c.waiting = true
}

// refusal says why an attempt failed, judging by its replies and by the votes that it has and needs.
func (s *story) refusal(a *attempt, votes, need int) Sentence {
	replies := a.granted + a.refused
	switch {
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
	c := s.client(e.Who)
	info := s.clientState(e.Who)
	if info == nil {
		return
	}

	rival := s.rival(e)
	overlaps := rival != "" && info.Lock != trace.LockFencing
	switch {
	case info.Lock == trace.LockFencing: // the client only takes a token, which excludes nobody
		s.tell(Acquired, e.Who, say("takes-token", "n", itoa(e.Fence)))
	case overlaps:
		text := s.grant(e, info)
		s.tellAfter(s.attemptLead(e.Who), Overlap, e.Who, say(text.key+".too", append(text.args, "with", rival)...))
	case c.stepwise:
		s.noteTopic(Acquired, e.Who, "") // the last step stands for the acquisition
		s.tell(Step, e.Who, say("step.work"))
	case e.Fence <= 0 && c.open && c.granted > 1 && belief.Need(s.st, info) > 1:
		s.tellAfter(s.attemptLead(e.Who), Acquired, e.Who, say("gets.votes", "n", itoa(c.granted)))
	default:
		s.tellAfter(s.attemptLead(e.Who), Acquired, e.Who, s.grant(e, info))
	}

	*c = client{releasing: true, overlaps: overlaps, unwritten: c.unwritten && info.Belief != nil}
}

// grant says that a client gets the lock, and with which fencing token, if any.
func (s *story) grant(hold *trace.Event, c *trace.ClientState) Sentence {
	switch {
	case hold.Fence <= 0:
		return say("gets")
	case c.Fence == trace.FenceResource:
		return say("gets.issued", "n", itoa(hold.Fence), "resource", s.name(c.Resource))
	}
	return say("gets.token", "n", itoa(hold.Fence))
}

// rival returns the client that has not finished when another acquires its lock, or "".
func (s *story) rival(hold *trace.Event) string {
	if v := s.violated(hold.Who, trace.RuleTwoBelievers, trace.RuleMutualExclusion); v != nil {
		return v.With
	}
	if !s.live {
		return ""
	}

	// In a live session, real clocks give the violation a later time than the acquisition.
	for i := range s.st.Clients {
		c := &s.st.Clients[i]
		if string(c.ID) != hold.Who && c.Belief != nil && c.Belief.Key == hold.Key {
			return string(c.ID)
		}
	}
	return ""
}
