package world

import (
	"slices"

	"lockstep/sim/trace"
)

// finish reports the failures that only the end of a run reveals, and returns the final outcome.
func (s *programs) finish(w *world, why, outcome string) string {
	noWork := !s.failed && !slices.ContainsFunc(s.started, (*Program).triedWork)
	cutShort := why != trace.EndNothingLeft && outcome != trace.VerdictOK && slices.ContainsFunc(s.started, (*Program).onSchedule)
	for _, p := range s.started {
		e := trace.Event{Kind: trace.Failure, Who: p.ID(), File: p.env.a.file, Line: p.env.a.line}
		switch {
		case why == trace.EndAsked || cutShort || len(w.events) >= MaxEvents-1:
		case outcome == trace.VerdictStuck && p.trying(): // it was locked out
		case p.env.a.alive:
			e.What = trace.FailHang
		case p.ended && noWork:
			e.What = trace.FailNoWork
		}
		if e.What != "" {
			s.failed = true
			w.append(&e)
		}
	}
	w.engine.hash.Reset()
	for i := range w.events {
		w.engine.hash.Add(&w.events[i])
	}
	if s.failed && outcome != trace.VerdictBroken {
		return trace.VerdictError
	}
	return outcome
}

// triedWork reports whether the program began its work and did not abandon it by exiting.
func (p *Program) triedWork() bool { return p.finished || p.entries > 0 && !p.ended }

// onSchedule reports whether the scenario, rather than the program, accounts for its still
// running: a fault has halted it, or its first job is not due to end yet.
func (p *Program) onSchedule() bool {
	process := p.env.a.p
	working := p.depth > 0 && p.Now().Sub(p.firstEntry) <= p.Jobs()[0].Takes
	return p.env.a.alive && (working || process.pause.on || process.stall.on && p.depth > 0)
}
