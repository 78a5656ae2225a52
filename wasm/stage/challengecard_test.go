package stage

import (
	"strings"
	"testing"

	"lockstep/sim/run"
)

func TestTypedTime(t *testing.T) {
	r := newChallengeHarness(t, "crash")
	r.v.SetReducedMotion(true) // reduced motion must not round the time to an event
	for text, valid := range map[string]bool{"0.25": true, "250 ms": true, "0.25S": true, "": false, "soon": false, "-1": false, "9999": false} {
		r.do("moment", "100000")
		r.s.Submit("time", []Field{{Name: "time", Value: text}})
		r.settle()
		r.do("fault", "crash")
		r.escape()
		if now, problem := r.s.playback.now(), r.view.text[TimeProblem]; valid && now != 250_000 || !valid && now != 100_000 || valid != (problem == "") {
			t.Errorf("%q: at %d with problem %q", text, now, problem)
		}
	}
}

func TestFaultButtonListsOnlyItsTargets(t *testing.T) {
	r := newChallengeHarness(t, "crash pause")
	r.do("fault", "pause")
	if got := stripTags(r.view.html[MenuList]); got != "ClientsClient AClient B" {
		t.Errorf("the targets are %q", got)
	}
	r.pick("Client A")
	if got := stripTags(r.view.html[MenuList]); !strings.HasPrefix(got, "Pause") || strings.Contains(got, "Crash") {
		t.Errorf("the menu is %q", got)
	}
}

func TestRepeatingTheSolutionCounts(t *testing.T) {
	r := newChallengeHarness(t, "crash")
	r.do("solution", "")
	r.do("start-over", "")
	r.seek(199_999)
	r.s.faults.inject(run.Action{Verb: run.Crash, Target: "n3"})
	r.settle()
	r.wantAttempt("Met.", true)
}

func TestFaultButtonOpensItsOnlyTarget(t *testing.T) {
	r := newHarness(t, "late-charge", "")
	r.challenge = Challenge{Name: "a-lesson/free-it", Allow: "command"}
	r.goal = hasCrash
	r.open("late-charge", "")
	r.do("fault", "command")
	if r.s.dialogs.current != Console || r.s.console.node != "n1" {
		t.Errorf("dialog %d is open for node %q, want the console of n1", r.s.dialogs.current, r.s.console.node)
	}
}

func TestStartOverClearsTheConsoleLog(t *testing.T) {
	r := newChallengeHarness(t, "command")
	r.seek(faultTime)
	r.s.console.open("n1")
	r.s.Submit("console", []Field{{Name: "line", Value: "PING"}})
	r.settle()
	if got := r.view.html[ConsoleLog]; !strings.Contains(got, "PONG") {
		t.Fatalf("the log is %q", got)
	}
	r.escape()
	r.do("start-over", "")
	r.s.console.open("n1")
	if got := r.view.html[ConsoleLog]; got != "" {
		t.Errorf("after Start over, the log is %q", got)
	}
	if r.s.console.recall(true); r.view.value[ConsoleLine] != "PING" {
		t.Errorf("the recalled command is %q", r.view.value[ConsoleLine])
	}
}
