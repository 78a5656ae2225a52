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
		return act("resume-client", verbResume, "B")
	case s.works("B"):
		return act(secondWritesStep, verbWrite, "B")
	case s.answered && s.paused("A"):
		return act("resume-client", verbResume, "A")
	case s.keptOut("A"):
		return labStep{name: doneStep}
	case s.answered && s.works("A"):
		return act("holder-writes", verbWrite, "A")
	case s.answered, s.finished("A", "B"):
		return labStep{name: doneStep}
	case len(stopped) > 2:
		return s.revive(noQuorumStep, stopped...)
	case s.can(verbAcquire, "A"):
		return act(firstStep, verbAcquire, "A")
	case len(stopped) == 0 && !s.nodeFailed:
		return s.kill("kill-held-node", "n1")
	}
	return act("rival", verbAcquire, "B")
}
