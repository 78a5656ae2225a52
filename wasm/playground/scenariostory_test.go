package playground

import (
	"slices"
	"strings"
	"testing"

	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/wasm/figures"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/walltime"
)

// openScenario opens a scenario's page, which lists its captions.
func openScenario(t *testing.T, name string) *harness {
	r := newHarness(t, name, "")
	r.view.missing = []Part{StepCaption, SteppedRuns, Story}
	r.f.SetTelling(pacing.ByBeats, false)
	r.settle()
	return r
}

// playUntilItStops presses Play, and waits.
func (r *harness) playUntilItStops() {
	r.f.SetSpeed(400)
	r.f.Do(figures.Toggle)
	r.settle()
}

func TestAScenarioStopsAtItsHarmWithTheVerdict(t *testing.T) {
	for _, name := range []string{"failover", clockJump, "storm"} { // the storm's clients go on working
		t.Run(name, func(t *testing.T) {
			r := openScenario(t, name)
			r.playUntilItStops()
			if r.fig.mode != "paused" {
				t.Fatalf("mode = %s, want paused", r.fig.mode)
			}
			events := r.s.playback.shown.events
			damage := events[slices.IndexFunc(events, causality.IsDamage)]
			if got := r.f.Player().Time(); got != damage.T {
				t.Errorf("playback stopped at %v, want the damage at %v", got, damage.T)
			}
			if !r.view.has(Whole, "data-decided") {
				t.Error("the verdict is hidden")
			}
			if got := r.fig.text[figures.LiveRegion]; !strings.Contains(got, r.view.text[VerdictHeadline]) {
				t.Errorf("announced %q, want the verdict", got)
			}

			harm := r.f.Player().Position()
			r.f.Do(figures.Toggle)
			r.frame()
			if got := r.f.Player().Position(); got < harm {
				t.Errorf("Play went back to %d, want it to resume at %d", got, harm)
			}
			r.settle()
			if r.fig.mode != "ended" {
				t.Errorf("after Play, mode = %s, want ended", r.fig.mode)
			}
		})
	}
}

func TestRewindingFromTheHarmHidesTheVerdict(t *testing.T) {
	r := openScenario(t, "failover")
	r.playUntilItStops()
	r.key("Home")
	if r.view.has(Whole, "data-decided") {
		t.Error("the verdict is shown at the start")
	}
}

func TestOtherPlaybackRunsToTheEnd(t *testing.T) {
	for _, c := range []struct {
		name, scenario string
		change         func(*harness)
	}{
		{"no harm", "redlock", func(*harness) {}},
		{"details", "failover", func(r *harness) { r.f.SetTelling(pacing.ByEvents, false) }},
		{"not a scenario's page", "failover", func(r *harness) { r.view.missing = append(r.view.missing, Captions) }},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := openScenario(t, c.scenario)
			c.change(r)
			r.playUntilItStops()
			if r.fig.mode != "ended" {
				t.Errorf("mode = %s, want ended", r.fig.mode)
			}
		})
	}
}

func TestAScenarioListsItsCaptionsAndMarksTheCurrentOne(t *testing.T) {
	r := openScenario(t, "failover")
	if got, want := strings.Count(r.view.html[Captions], "<li"), len(r.f.Player().Moment().Script.Captions); got != want {
		t.Errorf("%d captions are listed at the start, want %d", got, want)
	}

	r.key("ArrowRight")
	r.key("ArrowRight")
	want := `<li aria-current="step">` + r.fig.text[figures.Narration] + "</li>"
	if got := r.view.html[Captions]; !strings.Contains(got, want) {
		t.Errorf("the list is %s, want it to have %s", got, want)
	}
}

func TestTheCaptionsOfAChangedRunEndAtThePlayhead(t *testing.T) {
	r := openScenario(t, clockJump)
	r.crash()
	r.settle()
	list := r.view.html[Captions]
	if last := list[strings.LastIndex(list, "<li"):]; !strings.Contains(last, "aria-current") {
		t.Errorf("the list goes on to %s", last)
	}
}

func withLongerTTL(lock *run.Run) { lock.Params = []run.Param{{Name: "lock.ttl", Value: "12s"}} }

func TestALinkedLockShowsItsResultWithoutPlaying(t *testing.T) {
	r := openScenario(t, "failover")
	r.s.Do("linked-lock", r.changedLock(withLongerTTL))
	r.playFor(100 * walltime.Millisecond)
	if r.fig.mode != "paused" {
		t.Errorf("mode = %s, want paused", r.fig.mode)
	}
	if !r.view.has(Whole, "data-decided") {
		t.Error("the verdict is hidden")
	}
}

func TestALinkedShopWaitsForATap(t *testing.T) {
	r := openShop(t, 0)
	r.s.Do("linked-lock", r.changedLock(withLongerTTL))
	r.playFor(100 * walltime.Millisecond)
	if r.fig.mode != "paused" {
		t.Errorf("mode = %s, want paused", r.fig.mode)
	}
	if r.drawnState().Client("A").Belief == nil {
		t.Error("A does not hold the lock")
	}
}
