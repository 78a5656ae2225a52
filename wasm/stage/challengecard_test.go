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
