package beats

import (
	"lockstep/sim/trace"
	"lockstep/web/words"
)

// enter tells the start of a critical section that no acquisition has announced.
func (s *story) enter(e *trace.Event) {
	c := s.client(e.Who)
	c.waiting, c.reader = false, e.Shared
	switch {
	case s.holds(e.Who):
	case e.Key != "":
		s.hold(e)
	case s.violated(e.Who, trace.RuleMutualExclusion) == nil:
		s.tell(Acquired, e.Who, lead{}, say("enters"))
	}
}

func (s *story) stop(e *trace.Event) {
	switch {
	case e.Why == trace.WhyExited && e.Kind == trace.Lost:
		s.tell(Stopped, e.Who, lead{}, say("exits"))
	case e.Kind == trace.Lost && s.client(e.Who).unwritten:
		s.tell(Stopped, e.Who, lead{}, say("lost"))
	case e.Kind == trace.Leave && e.Why == trace.WhyNoAnswer:
		s.tell(Stopped, e.Who, lead{}, say("stops", "resource", s.name(e.Resource)))
	case e.Why == trace.WhyThrew:
		s.tell(Stopped, e.Who, lead{}, say("throws"))
	}
}

func (s *story) failure(e *trace.Event) {
	if e.What != trace.FailNoWork {
		s.tell(Stopped, e.Who, lead{}, say("program."+e.What))
	}
}

// request returns a lead for the request that has caused e.
func (s *story) request(e *trace.Event, key string) lead {
	l := lead{s.about(e.Who, say(key)), s.sent(e.Msg)}
	if l.opens < 0 {
		l.opens = s.index
	}
	return l
}

func (s *story) readResource(e *trace.Event) {
	switch r := s.st.Resource(e.Resource); {
	case !e.OK:
		s.tell(Rejected, e.Who, s.request(e, "reads"), rejection(e))
	case e.Value == "paid":
		s.tell(Skipped, e.Who, lead{}, say("finds.paid"))
	case e.Value == "0" && r != nil && r.Kind == "stock":
		s.tell(Skipped, e.Who, lead{}, say("finds.sold-out"))
	default:
		c := s.client(e.Who)
		c.unwritten = !c.reader
	}
}

func (s *story) write(e *trace.Event) {
	s.client(e.Who).unwritten = false
	l := s.request(e, "write."+e.Op)
	harm := s.violated(e.Who, trace.RuleDoubleCharge, trace.RuleDuplicateRun, trace.RuleOversold, trace.RuleLostUpdate)
	switch {
	case !e.OK || e.Why != "":
		s.tell(Rejected, e.Who, s.request(e, "tries."+e.Op), rejection(e))
	case harm != nil:
		s.tell(Damage, e.Who, l, rule(harm))
	default:
		s.tell(Wrote, e.Who, l, say("written."+e.Op, "n", e.Value))
	}
}

func rejection(e *trace.Event) Sentence {
	if key := "rejected." + words.Slug(e.Why); lengths[key] > 0 {
		return say(key, "n", itoa(e.Fence))
	}
	return say("rejected")
}

// violation tells a violation, unless the beat of its cause does.
func (s *story) violation(e *trace.Event) {
	switch e.Rule {
	case trace.RuleMutualExclusion:
		if !s.client(e.Who).overlaps {
			s.tell(Overlap, e.Who, lead{}, rule(e))
		}
	case trace.RuleForeignRelease, trace.RuleCircularWait, trace.RuleDeadlock, trace.RuleDoubleVote,
		trace.RuleFencingOrder, trace.RuleOverCapacity, trace.RuleReaderWrites:
		s.tell(Violation, e.Who, s.interrupt(e.Who), rule(e))
	}
}

func rule(v *trace.Event) Sentence {
	key := "rule." + v.Rule
	if alone := v.With == "" || v.With == v.Who || v.With == trace.Operator; alone && lengths[key+".alone"] > 0 {
		key += ".alone"
	}
	if v.Rule == trace.RuleDoubleVote {
		return say(key, "node", string(v.Node))
	}
	return say(key, "with", v.With)
}
