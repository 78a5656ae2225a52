package playground

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/sim/causality"
	"lockstep/sim/trace"
	"lockstep/wasm/figures"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/stepper"
	"lockstep/web/playground/tap"
	"lockstep/web/playground/taptarget"
)

// newStepper opens one of the stepper's own pages.
func newStepper(t *testing.T, name, fragment string) *harness {
	r := newHarness(t, name, fragment)
	r.view.missing = nil
	r.f.SetTelling(pacing.ByBeats, false)
	if fragment == "" {
		r.seek(stepper.Opening(r.s.playback.shown.events))
	}
	r.settle()
	return r
}

// waypoint returns the caption, the positions and the values on the page.
func (r *harness) waypoint() string {
	root := r.view.attr[Whole]
	return strings.Join(strings.Fields(stripTags(r.view.html[StepCaption])+" "+root["data-positions"]+root["data-values"]), " ")
}

func (r *harness) pressStep(presses int) {
	for range presses {
		r.do("waypoint", "on")
	}
}

func (r *harness) wantWaypoint(parts ...string) {
	r.Helper()
	for _, part := range parts {
		if got := r.waypoint(); !strings.Contains(got, part) {
			r.Errorf("the page shows %q, which lacks %q", got, part)
		}
	}
}

func (r *harness) stepUntil(text string) {
	r.Helper()
	for !strings.Contains(r.waypoint(), text) {
		if r.f.Player().AtEnd() {
			r.Fatalf("no waypoint has %q", text)
		}
		r.pressStep(1)
	}
}

func TestPreparedRuns(t *testing.T) {
	for name, want := range map[string]struct{ opening, later string }{
		"redlock-steps":         {"survive a node’s crash. These 5 nodes are independent Redis servers.", "A holds the lock and works. A who-a hold"},
		"redlock-steps-pause":   {"A has already acquired the lock and read an unpaid invoice", "twice"},
		"redlock-steps-fencing": {"A has already acquired the lock, got fencing token 1, and read", "lower-token fencing token 1 < highest 2"},
		"redlock-steps-clock":   {"A partition cut A off from n4 and n5, so it locked only 3 of 5 nodes", "The check passes, with 2.8 s left. Yet only 2 of 5 nodes"},
	} {
		t.Run(name, func(t *testing.T) {
			r := newStepper(t, name, "")
			r.wantWaypoint(want.opening)
			r.stepUntil(want.later)

			r.s.Leave()
			newStepper(t, name, fragmentOf(r.page.address)).wantWaypoint(r.waypoint())
		})
	}
}

// An earlier release had a waypoint at each reply of B's first attempt, so links point there.
func TestALinkOpensWithinAnAttemptOfOnePress(t *testing.T) {
	r := newStepper(t, "redlock-steps", "")
	isReply := func(e *trace.Event) bool { return e.Kind == trace.Deliver && e.Msg == "B/1/set<n4" }
	reply := slices.IndexFunc(r.s.playback.shown.events, isReply)
	r.s.playback.pauseAtEvent(reply)
	r.settle()
	r.s.Leave()

	opened := newStepper(t, "redlock-steps", fragmentOf(r.page.address))
	if got := opened.f.Player().Happened(); got != reply+1 {
		t.Errorf("the link opens after %d events, want %d", got, reply+1)
	}
	opened.wantWaypoint("B runs steps 1 to 3", "start 1.000 s", "n1 nil, n2 nil, n3 nil, n4 nil")
	if got := opened.waypoint(); strings.Contains(got, "n5") {
		t.Errorf("%q has a reply that is still to come", got)
	}
	opened.pressStep(1)
	opened.wantWaypoint("All 5 nodes refuse")
}

func TestBackRetracesStep(t *testing.T) {
	for name, failures := range map[string]int{"redlock-steps": 1, "redlock-steps-pause": 0, "redlock-steps-fencing": 0, "redlock-steps-clock": 0} {
		r := newStepper(t, name, "")
		r.key("Home")
		var path []string
		for !r.f.Player().AtEnd() {
			path = append(path, r.waypoint())
			r.key("ArrowRight")
		}
		for _, want := range slices.Backward(path) {
			r.key("ArrowLeft")
			r.wantWaypoint(want)
		}
		all := strings.Join(path, "\n")
		t.Log(all)
		if got := strings.Count(all, "no quorum"); got != failures {
			t.Errorf("%s has %d failed attempts, want %d", name, got, failures)
		}
		if marked := strings.Contains(all, string(stepper.IssueToken)); marked != strings.HasSuffix(name, "fencing") {
			t.Errorf("%s marks the fencing lines: %v", name, marked)
		}
	}
}

func TestAPressIsAnnouncedOnceAndSendsNothing(t *testing.T) {
	r := newStepper(t, "redlock-steps-pause", "")
	r.do("tap", "node:n5") // its answer must not be announced as well
	for _, arg := range append(slices.Repeat([]string{"on"}, 12), "back", "back") {
		r.fig.announced = nil
		r.s.Do("waypoint", arg)
		for r.page.frameRequested {
			r.frame()
		}
		caption := strings.TrimSpace(stripTags(r.view.html[StepCaption]))
		if !slices.Equal(r.fig.announced, []string{caption}) || len(r.page.requests) > 0 {
			t.Errorf("at %q: announced %q, and sent %d requests", caption, r.fig.announced, len(r.page.requests))
		}
	}
}

func TestCrashBetweenTwoPresses(t *testing.T) {
	r := newStepper(t, "redlock-steps", "")
	r.pressStep(3)
	before, happened := slices.Clone(r.trace(r.s.playback.shown.link)), r.f.Player().Happened()
	r.do("tap", "node:n3")
	r.wantWaypoint("n3 crashes")
	r.pressStep(5)
	r.wantWaypoint("4 of 5 votes", "n3 timeout", "TTL 10 s − elapsed 90 ms − drift 102 ms = 9.808 s")
	if same := commonPrefix(before, r.trace(r.s.playback.shown.link)); same < happened {
		t.Errorf("event %d has changed, although %d had happened", same, happened)
	}
}

func TestPauseShowsAtOnceAfterAViolation(t *testing.T) {
	r := newStepper(t, "redlock-steps-pause", "")
	r.pressStep(5)
	r.do("tap", "client:B")
	r.wantWaypoint("B pauses")
}

func TestResumeEndsAScriptedPauseAtOnce(t *testing.T) {
	for _, tt := range []struct{ name, scenario, at, then, charged string }{
		{"without fencing", "redlock-steps-pause", "A pauses", "A charges", "A"},
		{"before B's token", "redlock-steps-fencing", "expires", "The charge succeeds", "A"},
		{"after B's token", "redlock-steps-fencing", "B gets fencing token 2", "fencing token 1 < highest 2", "B"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := newStepper(t, tt.scenario, "")
			r.stepUntil(tt.at)
			if !r.view.has(Whole, "data-can-write-first") {
				t.Error("there is no hint that A can write first")
			}
			before := r.f.Player().State().T
			r.do("tap", "client:A")
			r.wantWaypoint("A resumes")
			if got := r.f.Player().State().T; got != before+1 {
				t.Errorf("A resumes at %v, want directly after %v", got, before)
			}
			r.stepUntil(tt.then)
			r.wantOnlyCharge(tt.charged)
		})
	}
}

func TestResumeEndsBothATappedAndAScriptedPause(t *testing.T) {
	r := newStepper(t, "redlock-steps-fencing", "")
	r.stepUntil("The check passes")
	r.do("tap", "client:A")
	r.stepUntil("expires")
	r.do("tap", "client:A")
	r.wantWaypoint("A resumes")
	r.wantOnlyCharge("A")
}

func (r *harness) wantOnlyCharge(client string) {
	r.Helper()
	if charges := causality.AppliedWrites(r.s.playback.shown.events, ""); len(charges) != 1 || charges[0].Who != client {
		r.Errorf("the charges are %v, want one by %s", charges, client)
	}
}

func TestFencingSurvivesTheClockJump(t *testing.T) {
	r := newStepper(t, "redlock-steps-clock", "")
	r.key("End")
	r.do("waypoint", "add-fencing")
	r.wantWaypoint("It got fencing token 1")
	r.stepUntil("n3’s clock jumps")
	r.stepUntil("fencing token 1 < highest 2")
	r.wantOnlyCharge("B")
}

func TestTheValiditySaysHowLongTheLockIsReliable(t *testing.T) {
	r := newStepper(t, "redlock-steps", "")
	r.stepUntil("Step 4")
	r.wantWaypoint("A may rely on the lock for 9.848")
}

func TestSignsAreExplainedUntilTheFirstFault(t *testing.T) {
	r := newStepper(t, "redlock-steps", "")
	r.pressStep(3)
	if !r.view.has(Whole, "data-before-faults") {
		t.Error("the signs are not explained before a fault")
	}
	r.do("tap", "node:n3")
	if r.view.has(Whole, "data-before-faults") {
		t.Error("the signs are still explained after a fault")
	}
}

func TestBadgeLeavesAFoldedAttempt(t *testing.T) {
	r := newStepper(t, "redlock-steps", "")
	for _, node := range []string{"node:n1", "node:n2", "node:n3"} {
		r.do("tap", node)
	}
	r.stepUntil("A runs steps 1 to 3")
	r.wantPositions("A\twho-a\tdecide\nB\twho-b\t\n")
}

func (r *harness) wantPositions(want string) {
	r.Helper()
	if got := r.view.attr[Whole]["data-positions"]; got != want {
		r.Errorf("the positions are %q, want %q", got, want)
	}
}

func TestBadgeLeavesTheLockAfterItsRelease(t *testing.T) {
	r := newStepper(t, "redlock-steps-pause", "")
	r.stepUntil("B who-b release")
	r.pressStep(1)
	r.wantPositions("A\twho-a\t\nB\twho-b\t\n")
}

// stepToEnd checks that each press adds one to the count, and that the last one completes it.
func (r *harness) stepToEnd() (total int) {
	r.Helper()
	var done int
	if _, err := fmt.Sscan(r.view.attr[Whole]["data-progress"], &done, &total); err != nil {
		r.Fatal(err)
	}
	for !r.f.Player().AtEnd() {
		r.pressStep(1)
		done++
		if got, want := r.view.attr[Whole]["data-progress"], fmt.Sprintf("%d\t%d", done, total); got != want {
			r.Fatalf("at %q, the progress is %q, want %q", r.waypoint(), got, want)
		}
	}
	if done != total {
		r.Errorf("the run ends at %d of %d", done, total)
	}
	return total
}

func TestProgressCountsThePresses(t *testing.T) {
	for _, name := range stepper.Scenarios {
		t.Run(name, func(t *testing.T) { newStepper(t, name, "").stepToEnd() })
	}
}

func TestProgressFollowsAFault(t *testing.T) {
	undisturbed := newStepper(t, "redlock-steps", "").stepToEnd()
	for _, target := range []string{"node:n3", "client:A"} {
		r := newStepper(t, "redlock-steps", "")
		r.pressStep(3)
		r.do("tap", target)
		if total := r.stepToEnd(); total == undisturbed {
			t.Errorf("after a tap on %s, the run still has %d presses", target, total)
		}
	}
}

func TestPauseAfterTheDecision(t *testing.T) {
	for name, caption := range map[string]string{
		"redlock-steps-fencing": "It has expired in the meantime",
		"redlock-steps":         "A believes it holds the lock",
	} {
		r := newStepper(t, name, "")
		r.key("Home")
		r.pressStep(8)
		r.do("tap", "client:A")
		r.stepUntil(caption)
		if got := r.waypoint(); strings.Contains(got, "validity") {
			t.Errorf("%s: %q has a validity", name, got)
		}
	}
}

func TestPlayHasTheOrdinaryCaptions(t *testing.T) {
	r := newStepper(t, "redlock-steps", "")
	for _, want := range []bool{false, true} {
		r.f.Do(figures.Toggle)
		r.frame()
		if got := r.view.has(Whole, "data-at-waypoint"); got != want || !r.view.has(Whole, "data-stepper") {
			t.Errorf("in mode %s, the stepper's caption is shown: %v", r.fig.mode, got)
		}
	}
}

func TestOnlyTheVisitorsPauseCanBeResumed(t *testing.T) {
	r := newStepper(t, "redlock-steps-pause", "")
	r.stepUntil("A pauses")
	r.do("tap", "client:B")
	for client, want := range map[trace.ClientID]tap.Kind{"A": "", "B": tap.Resume} {
		st := r.f.Player().State()
		if got := tap.On(st, taptarget.Thing{Kind: taptarget.Client, Name: string(client)}).Kind; got != want || !st.Client(client).Paused {
			t.Errorf("a tap on the paused %s is %q, want %q", client, got, want)
		}
	}
}

func TestCodeOpensTheStepperForRedlockOnly(t *testing.T) {
	for name, want := range map[string]bool{"redlock": true, "first-lock": false} {
		r := newStepper(t, name, "")
		r.view.missing = []Part{SteppedRuns}
		for _, tab := range []string{"topology", "code"} {
			r.do("view", tab)
			if got := r.view.has(Whole, "data-stepper"); got != (want && tab == "code") {
				t.Errorf("%s, view %s: the stepper is open: %v", name, tab, got)
			}
		}
	}
}

func TestStepperKeepsCommandsButOffersNoConsole(t *testing.T) {
	r := newStepper(t, "redlock-steps", "")
	r.enter("n5", "SET x 1") // as in a link from the playground
	r.pressStep(3)
	r.do("tap", "node:n4")
	if actions := r.currentRun().Actions; len(actions) != 2 {
		t.Errorf("the actions are %+v", actions)
	}
	r.do("thing", "node:n1")
	if menu := r.view.html[MenuList]; !strings.Contains(menu, "Crash") || strings.Contains(menu, "Run a command") {
		t.Errorf("the menu is %s", menu)
	}
}

func TestPauseBeforeTheDecision(t *testing.T) {
	for presses, caption := range map[int]string{
		2: "A took too long. Step 4: 5 of 5 votes, but no time left.",
		7: "A read its clock before the pause. Step 4: 5 of 5 votes. A wrongly believes it has 9.848 s.",
	} {
		r := newStepper(t, "redlock-steps", "")
		r.pressStep(presses)
		r.do("tap", "client:A")
		r.stepUntil("A who-a decide")
		r.wantWaypoint(caption)
	}
}

func TestHolderWhoseVotersHaveCrashed(t *testing.T) {
	for crashes, want := range map[int]string{
		2: "Step 5: A holds the lock and works.",
		3: "Only 2 of 5 nodes still have A’s key. Step 5: A believes it holds the lock",
	} {
		r := newStepper(t, "redlock-steps", "")
		r.pressStep(6)
		for _, node := range []string{"node:n1", "node:n2", "node:n3"}[:crashes] {
			r.do("tap", node)
		}
		r.pressStep(3)
		r.wantWaypoint(want)

		answer := r.s.playback.shown.answer.Headline
		if stopped := answer == "A acquired the lock, but now nobody can."; stopped != (crashes == 3) {
			t.Errorf("after %d crashes, the answer is %q", crashes, answer)
		}
	}
}

func TestOnePressSkipsAPause(t *testing.T) {
	for _, name := range []string{"redlock-steps", "redlock-steps-pause", "redlock-steps-fencing"} {
		r := newStepper(t, name, "")
		if r.view.has(Whole, "data-in-pause") {
			t.Errorf("%s offers to skip a pause that has not begun", name)
		}
		if name == "redlock-steps" {
			r.pressStep(9)
			r.do("tap", "client:A")
		} else {
			r.stepUntil("The check passes")
		}
		r.pressStep(1)
		if !r.view.has(Whole, "data-in-pause") {
			t.Errorf("%s does not offer to skip the pause", name)
		}

		r.do("waypoint", "pause-end")
		r.wantWaypoint("A resumes")
		if r.view.has(Whole, "data-in-pause") {
			t.Errorf("%s still offers to skip the pause", name)
		}
	}
}

func TestTheClockJumpsAtTheFirstPress(t *testing.T) {
	r := newStepper(t, "redlock-steps-clock", "")
	if !r.view.has(Whole, "data-before-faults") {
		t.Error("the partition that sets the run up hides the legend")
	}
	r.pressStep(1)
	r.wantWaypoint("n3’s clock jumps 10 s ahead")
}

// The scenario's pause has the same trigger as such a tap, and comes first.
func TestATapDirectlyAfterTheCheckShowsItsFault(t *testing.T) {
	r := newStepper(t, "redlock-steps-pause", "")
	r.stepUntil("The check passes")
	r.do("tap", "node:n3")
	r.wantWaypoint("n3 crashes")
}

func (r *harness) wantChart(want bool) {
	r.Helper()
	if got := r.view.attr[Whole]["data-story"] == storyChart; got != want {
		r.Errorf("at %q, the time chart is shown: got %v, want %v", r.waypoint(), got, want)
	}
}

func TestEveryTabEndsOnItsChart(t *testing.T) {
	for _, name := range stepper.Scenarios {
		for variant, taps := range map[string][]string{"untouched": nil, "with a crash": {"node:n1"}} {
			t.Run(name+" "+variant, func(t *testing.T) {
				r := newStepper(t, name, "")
				for _, target := range taps {
					r.do("tap", target)
				}
				for !r.f.Player().AtEnd() {
					r.wantChart(false)
					r.pressStep(1)
				}
				r.wantChart(true)

				r.do("waypoint", "back")
				r.wantChart(false)
			})
		}
	}
}

func TestARoomEndsOnTheChartOnlyInTheSteppersScenarios(t *testing.T) {
	for name, want := range map[string]bool{"redlock-steps-clock": true, "clock-jump": false} {
		r := newRoomHarness(t, "ROOM", name, "")
		r.f.SetTelling(pacing.ByBeats, false)
		r.f.Player().End()
		r.f.Refresh("")
		r.settle()
		r.wantChart(want)
	}
}
