package beats

import "lockstep/sim/trace"

// step tells the phases of a run's first Redlock attempt as the algorithm's five steps. The second
// is the lead of the third.
func (s *story) step(c *client, e *trace.Event) {
	info := s.st.Client(trace.ClientID(e.Who))
	switch {
	case info == nil || s.live || s.shop != nil: // a shop never introduces the steps
	case e.Phase == trace.PhaseReadClock:
		c.spelled = !s.stepsBegun && info.Lock == trace.LockRedlock && info.Profile == "" && len(info.Nodes) > 1
		s.stepsBegun = true
		if c.spelled {
			c.began = info.Clock.At(e.T)
			s.tell(Step, e.Who, lead{}, say("step.clock"))
		}
	case !c.spelled:
	case e.Phase == trace.PhaseReadClockAgain:
		s.tell(Step, e.Who, s.interrupt(e.Who), say("step.elapsed").lasting(info.Clock.At(e.T).Sub(c.began)))
	case e.Phase == trace.PhaseLetGo:
		c.spelled = false
		s.tell(Step, e.Who, lead{}, say("step.let-go"))
	}
}

// countStep tells the fourth step.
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
	nodes := len(s.st.Client(trace.ClientID(e.Who)).Nodes)
	s.tell(Step, e.Who, lead{}, say(key, "n", itoa(len(e.Acks)), "of", itoa(nodes)).lasting(e.Validity))
	c.open, c.waiting = false, !e.OK
}

// Goal returns what a client needs, which introduces the five steps.
func Goal(who string, need, nodes int) Sentence {
	return say("step.goal", "who", who, "need", itoa(need), "of", itoa(nodes))
}
