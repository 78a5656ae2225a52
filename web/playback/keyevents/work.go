package keyevents

import (
	"lockstep/sim/trace"
	"lockstep/web/text/words"
)

// enter tells the start of a critical section that no acquisition has announced.
func (s *story) enter(e *trace.Event) {
	c := s.client(e.Who)
	c.waiting = false
	c.reader = e.Shared
	if s.holds(e.Who) {
		return
	}

	switch {
	case e.Key != "": // a program's permit
		s.hold(e)
	case s.violated(e.Who, trace.RuleMutualExclusion) == nil:
		s.tell(Acquired, e.Who, say("enters"))
	}
}

// stop tells a Lost or Leave event that keeps a client from finishing its work.
func (s *story) stop(e *trace.Event) {
	switch {
	case e.Why == trace.WhyExited && e.Kind == trace.Lost:
		s.tell(Stopped, e.Who, say("exits"))
	case e.Kind == trace.Lost && s.client(e.Who).unwritten:
		s.tell(Stopped, e.Who, say("lost"))
	case e.Kind == trace.Leave && e.Why == trace.WhyNoAnswer:
		s.tell(Stopped, e.Who, say("stops", "resource", s.name(e.Resource)))
	case e.Why == trace.WhyThrew:
		s.tell(Stopped, e.Who, say("throws"))
	}
}

func (s *story) failure(e *trace.Event) {
	if e.What != trace.FailNoWork {
		s.tell(Stopped, e.Who, say("program."+e.What))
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

// readResource tells a read that is rejected, or that finds nothing to do. After any other, a write is due,
// unless the client only reads.
func (s *story) readResource(e *trace.Event) {
	r := s.st.Resource(e.Resource)
	switch {
	case !e.OK:
		s.tellAfter(s.request(e, "reads"), Rejected, e.Who, rejection(e))
	case e.Value == "paid":
		s.tell(Skipped, e.Who, say("finds.paid"))
	case e.Value == "0" && r != nil && r.Kind == "stock":
		s.tell(Skipped, e.Who, say("finds.sold-out"))
	default:
		c := s.client(e.Who)
		c.unwritten = !c.reader
	}
}

// write tells a write as rejected, as damage, or as routine.
func (s *story) write(e *trace.Event) {
	s.client(e.Who).unwritten = false
	if !e.OK || e.Why != "" {
		s.tellAfter(s.request(e, "tries."+e.Op), Rejected, e.Who, rejection(e))
		return
	}

	l := s.request(e, "write."+e.Op)
	harm := s.violated(e.Who,
		trace.RuleDoubleCharge, trace.RuleDuplicateRun, trace.RuleOversold, trace.RuleDoubleSale, trace.RuleLostUpdate)
	if harm != nil {
		s.tellAfter(l, Damage, e.Who, rule(harm))
	} else {
		s.tellAfter(l, Wrote, e.Who, say("written."+e.Op, "n", e.Value))
	}
}

func rejection(e *trace.Event) Sentence {
	if key := "rejected." + words.Slug(e.Why); hasPhrase(key) {
		return say(key, "n", itoa(e.Fence))
	}
	return say("rejected")
}

// violation tells a violation, unless the beat of its cause does.
func (s *story) violation(e *trace.Event) {
	switch e.Rule {
	case trace.RuleMutualExclusion:
		if !s.client(e.Who).overlaps {
			s.tell(Overlap, e.Who, rule(e))
		}
	case trace.RuleForeignRelease, trace.RuleCircularWait, trace.RuleDeadlock, trace.RuleDoubleVote,
		trace.RuleFencingOrder, trace.RuleOverCapacity, trace.RuleReaderWrites:
		s.tellAfter(s.interrupt(e.Who), Violation, e.Who, rule(e))
	}
}

// rule describes a Violation event.
func rule(v *trace.Event) Sentence {
	key := "rule." + v.Rule
	alone := v.With == "" || v.With == v.Who || v.With == trace.Operator
	if alone && hasPhrase(key+".alone") {
		key += ".alone"
	}
	if v.Rule == trace.RuleDoubleVote {
		return say(key, "node", string(v.Node))
	}
	return say(key, "with", v.With)
}
