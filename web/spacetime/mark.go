package spacetime

import (
	"lockstep/internal/picture/timeaxis"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/words"
)

type markKind uint8

const (
	acquiredMark    markKind = iota // a client's acquisition succeeded
	notAcquiredMark                 // a client's acquisition failed
	violationMark
	faultMark
	clockMark
	promotedMark
	demotedMark
	sdownMark
	odownMark
	writeMark       // the resource accepted a write
	rejectedMark    // the resource's guard rejected a write
	falseBeliefMark // a belief became false, or never was true
	partitionMark
	degradedMark // links became slow or lossy
	markKinds    = iota
)

// mark is an event drawn as an icon on one row.
type mark struct {
	kind       markKind
	row        int
	seq        int
	at         trace.Time
	who        int    // the client, or -1
	labelKey   string // phrase of its label, or ""
	detail     string // argument of that phrase
	guaranteed bool   // the violation breaks a guarantee
	replacedBy int    // the event whose mark replaces this one, or 0
	other      int    // the other client of a violation, or -1
}

// neverTrue is the label of a belief that was false from the start.
const neverTrue = "scene.never"

// mark adds the mark of e, if it has one.
func (s *Story) mark(e *trace.Event) {
	m := mark{seq: e.Seq, at: e.T, who: -1, other: -1}
	ok := false
	switch e.Kind {
	case trace.Decide:
		m.kind, ok = notAcquiredMark, true
		if e.OK {
			m.kind = acquiredMark
		}
		m.row, m.who = s.byName[e.Who], s.clientOf(e.Who)
	case trace.Violation:
		ok = s.markRule(e, &m)
	case trace.Fault:
		if e.What == trace.WhatDelay {
			s.delay(e)
		}
		ok = s.markFault(e, &m)
	case trace.ClockSet:
		m.kind = clockMark
		m.row, ok = s.rowOf(e.Who)
		m.detail = draw.FormatOffset(e.Offset)
		if e.Rate != trace.Million && e.Rate != 0 {
			m.detail = "×" + words.Ratio(e.Rate)
		}
	case trace.Promote, trace.Demote, trace.SDown, trace.ODown:
		ok = s.markFailover(e, &m)
	case trace.Write, trace.Result:
		if e.Kind == trace.Result && e.Op == trace.OpGet {
			return
		}
		m.kind = rejectedMark
		if e.OK {
			m.kind = writeMark
		} else {
			m.labelKey = "space.refused"
		}
		m.row, ok = s.rowOf(e.Resource)
		m.who = s.clientOf(e.Who)
	}
	if ok {
		s.marks = append(s.marks, m)
	}
}

// markRule puts a violation on the row of its node, of the second of two clients that believe
// they hold the lock, or else of the resource.
func (s *Story) markRule(e *trace.Event, m *mark) bool {
	m.kind, m.guaranteed = violationMark, e.Promised
	m.who, m.other = s.clientOf(e.Who), s.clientOf(e.With)
	m.labelKey = timeaxis.RuleKey(e.Rule)
	if e.Rule == trace.RuleMutualExclusion { // this rule implies RuleTwoBelievers, so replace that mark
		for i := len(s.marks) - 1; i >= 0 && s.marks[i].at == e.T; i-- {
			if s.marks[i].labelKey == timeaxis.RuleKey(trace.RuleTwoBelievers) {
				s.marks[i].replacedBy = e.Seq
			}
		}
	}
	where := e.Resource
	switch {
	case e.Node != "":
		where = string(e.Node)
	case e.Rule == trace.RuleTwoBelievers || where == "":
		where = e.Who
	}
	row, ok := s.rowOf(where)
	m.row = row
	return ok
}

// markFault marks an injected fault. A fault that lasts for a period is also drawn as a span.
func (s *Story) markFault(e *trace.Event, m *mark) bool {
	m.kind = faultMark
	if e.Why != "" { // it had no effect
		return false
	}
	if m.labelKey = timeaxis.FaultKey(e.What); m.labelKey == "" { // clock, link and message faults are drawn elsewhere
		return false
	}
	row, ok := s.rowOf(e.Who)
	m.row = row
	return ok
}

func (s *Story) markFailover(e *trace.Event, m *mark) bool {
	row, ok := s.rowOf(string(e.Node))
	switch e.Kind {
	case trace.Promote:
		m.kind, m.labelKey = promotedMark, "space.promoted"
	case trace.Demote:
		m.kind, m.labelKey = demotedMark, "space.demoted"
	case trace.SDown:
		m.kind = sdownMark
		row, ok = s.rowOf(e.Who)
		ok = ok && !e.OK
	case trace.ODown:
		m.kind, m.labelKey, m.detail = odownMark, "space.agreed", string(e.Node)
		if e.Who != "" {
			row, ok = s.rowOf(e.Who)
		}
	}
	m.row = row
	return ok
}
