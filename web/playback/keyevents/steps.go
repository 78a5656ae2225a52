package keyevents

import "lockstep/sim/trace"

// step tells the phases of a run's first Redlock attempt as the algorithm's five steps. The second
// is the lead of the third. An attempt in a race has no steps, because the picture shows several at once.
func (s *story) step(c *client, e *trace.Event) {
	info := s.clientState(e.Who)
	if info == nil || s.live || s.shop != nil {
		return
	}

	if e.Phase == trace.PhaseReadClock {
		plainRedlock := info.Lock == trace.LockRedlock && info.Profile == "" && len(info.Nodes) > 1
		c.stepwise = plainRedlock && !s.stepsBegun && !s.beginsWithRival(e)
		s.stepsBegun = true
	}
	if !c.stepwise {
		return
	}

	switch e.Phase {
	case trace.PhaseReadClock:
		c.began = info.Clock.At(e.T)
		s.tell(Step, e.Who, say("step.clock"))
	case trace.PhaseReadClockAgain:
		elapsed := info.Clock.At(e.T).Sub(c.began)
		s.tellAfter(s.interrupt(e.Who), Step, e.Who, say("step.elapsed").lasting(elapsed))
	case trace.PhaseLetGo:
		c.stepwise = false
		s.tell(Step, e.Who, say("step.let-go"))
	}
}

// countStep tells the fourth step, in which a client counts its votes and decides.
func (s *story) countStep(c *client, e *trace.Event) {
	key := "step.fails"
	switch {
	case e.OK:
		key = "step.valid"
	case e.Why == trace.WhyTooLate:
		key = "step.too-late"
	case len(e.Acks) < e.Need:
		key = "step.few-votes"
	}

	nodes := len(s.clientState(e.Who).Nodes)
	s.tell(Step, e.Who, say(key, "n", itoa(len(e.Acks)), "of", itoa(nodes)).lasting(e.Validity))
	c.open = false
	c.waiting = !e.OK
}

// Goal returns what a client needs, which introduces the five steps.
func Goal(who string, need, nodes int) Sentence {
	return say("step.goal", "who", who, "need", itoa(need), "of", itoa(nodes))
}
