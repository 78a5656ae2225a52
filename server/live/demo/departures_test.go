//go:build unix

package demo

import (
	"errors"
	"testing"

	"lockstep/server/live/livepage"
	"lockstep/sim/trace"
)

// wantDone waits for the guide's last step, without performing any, and checks the conclusion.
func wantDone(t *testing.T, l *Lab, outcome, reason string) {
	t.Helper()
	eventually(t, "the last step", func() bool { return l.next().name == doneStep })
	checkConclusion(t, l, outcome, reason)
}

func testLockCanBeBrokenAfterItsRivalWasRefused(t *testing.T, on servers) {
	t.Run("redlock", func(t *testing.T) {
		t.Parallel()
		l := on.crash(t)
		follow(t, l, firstStep, "kill-held-node", "rival")
		wantDone(t, l, trace.VerdictOK, "4 of 5 nodes still have")
		perform(t, l, "n1", verbRestart)
		perform(t, l, "n2", verbKill, verbRestart)
		wantDone(t, l, trace.VerdictOK, "3 of 5 nodes still have")
		for _, verb := range []string{verbKill, verbRestart} {
			perform(t, l, "n3", verb)
			if c := conclude(t, l); c != nil {
				t.Errorf("after %s n3, the conclusion is %+v", verb, c.Answer)
			}
		}
		follow(t, l, "rival", secondWritesStep, "holder-writes")
		wantDone(t, l, trace.VerdictBroken, "n1, n2 and n3 restarted without A’s key")
		if answer := l.rightAnswer(); answer != 1 {
			t.Errorf("the prediction about one crash now has the answer %d", answer)
		}
	})
	t.Run("failover", func(t *testing.T) {
		t.Parallel()
		l := on.failover(t)
		perform(t, l, "n2", verbBlock, verbUnblock)
		follow(t, l, firstStep, killPrimaryStep, promotionStep)
		wantDone(t, l, trace.VerdictOK, "B was refused.")
		perform(t, l, "n2", verbKill, verbRestart)
		follow(t, l, promotionStep, secondWritesStep, firstWritesStep)
		wantDone(t, l, trace.VerdictBroken, "n2 restarted without A’s key")
	})
}

func testOrdinaryWriteHasAConclusion(t *testing.T, on servers) {
	for name, open := range map[string]func(*testing.T) *Lab{"failover": on.failover, "crash": on.crash, "redlock": on.redlock} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := open(t)
			acquire(t, l, "A")
			l.mu.Lock()
			if c := l.state.Client("A"); c.Phase != trace.PhaseWork || c.Waits != 0 {
				t.Errorf("A is in the phase %s for %v, want work without a length", c.Phase, c.Waits)
			}
			l.mu.Unlock()
			perform(t, l, "A", verbWrite)
			wantDone(t, l, trace.VerdictOK, "")
		})
	}
}

func testLateWriteWithoutARivalIsExplained(t *testing.T, on servers) {
	l := on.redlock(t)
	follow(t, l, "kill-node", firstStep, "pause", "skip")
	eventually(t, "the expiry", func() bool { return l.situation().expired })
	newTerminal(t, l).wantTruePicture()
	perform(t, l, "A", verbResume)
	const reason = "A’s lock expired during its pause, but B did not ask in time."
	wantDone(t, l, trace.VerdictOK, reason)
	perform(t, l, "B", verbAcquire, verbWrite)
	wantDone(t, l, trace.VerdictOK, reason)
}

func testConclusionCountsTheNodesThatHaveResumed(t *testing.T, on servers) {
	l := on.crash(t)
	acquire(t, l, "A")
	perform(t, l, "n1", verbPause)
	perform(t, l, "n2", verbPause)
	follow(t, l, "rival")
	wantDone(t, l, trace.VerdictOK, "B was refused.")
	perform(t, l, "n1", verbResume)
	perform(t, l, "n2", verbResume)
	wantDone(t, l, trace.VerdictOK, "5 of 5 nodes still have A’s key")
	perform(t, l, "A", verbWrite)
	wantDone(t, l, trace.VerdictOK, "5 of 5 nodes still had A’s key")
}

func testRepeatedStepIsUnavailable(t *testing.T, on servers) {
	l := on.crash(t)
	perform(t, l, "n1", verbKill)
	if err := l.do(livepage.Control{Verb: verbKill, Target: "n1"}); !errors.Is(err, livepage.ErrUnavailable) {
		t.Errorf("got %v", err)
	}
}
