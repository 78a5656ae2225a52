package demo

import (
	"context"

	"lockstep/server/live/livepage"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// CrashLab starts five independent servers. In its steps, a node is killed while A holds the
// lock, and the others still refuse B. It passes every event to onEvent.
func (cfg Config) CrashLab(ctx context.Context, onEvent func(*trace.Event)) (*Lab, error) {
	l := cfg.newLab(ctx, livepage.RedlockCrash)
	l.guide = crashGuide
	l.prediction = survivesCrash
	return l.startRedlock(cfg.Library, onEvent, []run.Param{
		{Name: "lock.ttl", Value: cfg.Lease.String()},
		{Name: "lock.retries", Value: "0"},
		{Name: "resources", Value: "{stock-7: {kind: stock, initial: 1}}"},
		{Name: "clients", Value: "[{id: A, work: {on: stock-7, takes: 1s}}, {id: B, work: {on: stock-7, takes: 1s}}]"},
	})
}

// crashGuide leads a presenter through a crash that Redlock survives:
//
//  1. A acquires the lock.
//  2. One node is killed.
//  3. B tries to acquire the lock, and is refused.
//
// It first checks whether the demo is over, and otherwise suggests the earliest stage that is missing.
func crashGuide(s situation) labStep {
	if step, ok := s.finishSecond("B"); ok {
		return step
	}

	switch {
	case s.keptOut("A"):
		return labStep{name: doneStep}
	case s.demonstrated:
		return s.finishFirst("A", holderWritesStep)
	case s.finished("A", "B"):
		return labStep{name: doneStep}
	}

	stopped := s.stopped(redlockNodes...)
	switch {
	case len(stopped) > maxStoppedNodes:
		return s.revive(noQuorumStep, stopped...)
	case s.can(verbAcquire, "A"):
		return act(firstStep, verbAcquire, "A")
	case len(stopped) == 0 && !s.nodeFailed:
		return s.kill(killHeldNodeStep, "n1")
	}
	return act(rivalStep, verbAcquire, "B")
}
