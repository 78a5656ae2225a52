//go:build browser

package browsertest

import (
	"testing"

	"lockstep/sim/run"
)

var movingLaptop = screen{width: 1366, height: 768}

// pausedAtStart returns a fragment that names a scenario's first moment, so that it does not start playing.
func pausedAtStart(scenario string) string {
	return "#r=" + (&run.Run{Scenario: scenario}).Link() + "&t=0"
}

// recordModes makes the tab's later pages note in window.hasPlayed whether their stage has ever played.
func (b *tab) recordModes() {
	b.injectScript(`window.hasPlayed = false;
		new MutationObserver(writes => window.hasPlayed ||= writes.some(({target}) => target.dataset.mode === "playing"))
			.observe(document, {subtree: true, attributeFilter: ["data-mode"]})`)
}

func TestScenarioPlaysToItsHarm(t *testing.T) {
	t.Parallel()
	g := stage{figure{open(t, serve(t).address+"en/play/failover", movingLaptop), "stage"}}
	g.waitMode("playing")
	g.setSpeed("10")
	g.speedUp()
	g.waitForText("[data-mode=paused][data-decided] .verdict", "oversold")
	g.waitForText(".host", "copy lost")
	g.waitForText(".scenario-story [aria-current]", "already sold")
	g.waitInViewport(".scenario-story p", ".scenario-story [aria-current]", ".lock-fold")
	if g.visible(".lock-rows") {
		t.Error("the rows are not folded")
	}
	if width := eval[float64](g.tab, g.part("scrubber")+".offsetWidth"); width < 480 {
		t.Errorf("the scrubber is %v px wide, want most of the picture's width", width)
	}
	for _, found := range g.axeViolations(needAxe(t)) {
		t.Error(found)
	}

	g.pressAction(keyboard, "play")
	g.waitMode("ended")
}

func TestScenarioOnAPhoneOpensWithItsSummary(t *testing.T) {
	t.Parallel()
	b := open(t, serve(t).address+"en/play/failover", smallPhone)
	g := waitStage(b)
	g.waitInViewport(".scenario-opening")
	g.pressAction(touch, "play")
	g.wait(`!document.querySelector(".scenario-opening").checkVisibility()`)
	g.waitOnScreen(".captions > .now:not(:empty)")

	b.emulate(phone)
	b.navigate(serve(t).address + "en/play/first-lock")
	g.wait(`document.querySelector("#stage[data-started]")`)
}

func TestScenarioLinksDoNotStartPlaying(t *testing.T) {
	t.Parallel()
	failover := (&run.Run{Scenario: "failover"}).Link()
	for _, c := range []struct{ name, address, opens string }{
		{"a moment", "failover#r=" + failover + "&t=3500000", "#stage[data-started]:not([data-decided]) .scenario-story [aria-current]"},
		{"a lock", "failover?ttl=20s", "#stage[data-branched][data-decided] .lock-row[data-state=breaks]"},
		{"a row", "failover?row=pause", "#stage[data-row=pause][data-answer]"},
	} {
		runParallel(t, c.name, func(t *testing.T) {
			b := blankTab(t, movingLaptop)
			b.recordModes()
			b.navigate(serve(t).address + "en/play/" + c.address)
			b.wait(`document.querySelector("` + c.opens + `")`)
			b.waitPaint()
			if eval[bool](b, "hasPlayed") {
				t.Error("the scenario has played")
			}
		})
	}
}

func TestScenarioThatPlayedByItselfOpensARoomAtItsStart(t *testing.T) {
	t.Parallel()
	g := stage{figure{open(t, serve(t).address+"en/play/failover", movingLaptop), "stage"}}
	g.wait(`/t=[1-9]/.test(location.hash)`)
	g.waitNavigation(func() { g.useTool(".open-room button") })
	g.wait(followingJS)
	if got := waitStage(g.tab).text("clock"); got != "0.000 s" {
		t.Errorf("the room opens at %s, want its start", got)
	}
}

func TestPlaygroundShowsAResultOnceItIsAskedFor(t *testing.T) {
	t.Parallel()
	const shownResults = `[...document.querySelectorAll(".lock-row > span")].filter(result => result.checkVisibility()).length`
	g := waitStage(open(t, serve(t).address+"en/play?free", laptopScreen))
	g.wait(`document.querySelector(".lock-rows[aria-busy=false]")`)
	g.waitInViewport(".lock-invitation", ".setup-note .for-slowed")
	g.wait(shownResults + " === 0")
	for _, found := range g.axeViolations(needAxe(t)) {
		t.Error(found)
	}

	g.openRow("pause")
	g.openRow("dead")
	g.wait(shownResults + " === 2")
	if g.visible(".lock-conclusion") {
		t.Error("the conclusion is shown before a field has changed")
	}

	g.chooseSetup("single")
	g.waitOnScreen(".lock-conclusion[data-kind=prompt][aria-busy=false]")

	g.enterField("ttl", "30")
	g.wait(shownResults + " === 6")
	g.waitOnScreen(".lock-conclusion[data-kind=breaks][aria-busy=false]")
}
