package demo

import (
	"context"

	"lockstep/server/internal/livepage"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
)

// CrashLab starts five independent servers. In its script, a node is killed while A holds the
// lock, and the others still refuse B. It passes every event to onEvent.
func CrashLab(ctx context.Context, library *scenario.Library, ttl trace.Duration, onEvent func(*trace.Event)) (*Lab, error) {
	l := newLab(ctx, livepage.RedlockCrash)
	l.guide, l.prediction = crashGuide, survivesCrash
	return l.startRedlock(library, onEvent, []run.Param{
		{Name: "lock.ttl", Value: ttl.String()},
		{Name: "lock.retries", Value: "0"},
		{Name: "resources", Value: "{stock-7: {kind: stock, initial: 1}}"},
		{Name: "clients", Value: "[{id: A, work: {on: stock-7, takes: 1s}}, {id: B, work: {on: stock-7, takes: 1s}}]"},
	})
}

func crashGuide(s situation) labStep {
	stopped := s.stopped(redlockNodes...)
	switch {
	case s.paused("B"):
		return labStep{"resume-client", verbResume, "B", nil}
	case s.works("B"):
		return labStep{secondWritesStep, verbWrite, "B", nil}
	case s.answered && s.paused("A"):
		return labStep{"resume-client", verbResume, "A", nil}
	case s.answered && s.works("A"):
		return labStep{"holder-writes", verbWrite, "A", nil}
	case s.answered, s.written && s.can(verbAcquire, "A"):
		return labStep{name: doneStep}
	case len(stopped) > 2:
		return s.revive(noQuorumStep, stopped[0])
	case s.can(verbAcquire, "A"):
		return labStep{firstStep, verbAcquire, "A", nil}
	case len(stopped) == 0:
		return labStep{"kill-held-node", verbKill, "n1", nil}
	}
	return labStep{"rival", verbAcquire, "B", nil}
}
