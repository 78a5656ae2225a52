//go:build browser

package browsertest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// filmFrame is what a guided figure shows in one frame.
type filmFrame struct {
	Caption                                   string
	Seconds                                   float64
	Playing, Underway, Marked, Damaged, Lanes bool
}

// film clicks an element of the figure, and returns the frames that it plays and the one at which it stops.
func (g figure) film(selector string) (played []filmFrame, last filmFrame) {
	g.t.Helper()
	frames := eval[[]filmFrame](g.tab, fmt.Sprintf(`(async figure => {
		const frames = [], find = (selector) => figure.querySelector(selector);
		find(%q).click();
		while (figure.dataset.mode !== "playing") await new Promise(requestAnimationFrame);
		do {
			frames.push({
				caption: find(".stops").innerText, seconds: parseFloat(find("[data-part=clock]").textContent),
				playing: figure.dataset.mode === "playing", underway: "underway" in figure.dataset,
				marked: find(".predict .reply").checkVisibility(), damaged: !!find(".damaged"), lanes: !find(".stage .scene-motion"),
			});
			await new Promise(requestAnimationFrame);
		} while (frames.at(-1).playing);
		return frames;
	})(document.getElementById(%q))`, selector, g.id))
	return frames[:len(frames)-1], frames[len(frames)-1]
}

func TestCaptionAndMarkWaitForTheirEvent(t *testing.T) {
	t.Parallel()
	g := figure{open(t, serve(t).address+"en/lesson/fencing#which-lines", desktop), "paused"}
	g.waitLessonReady()
	g.wait(`document.querySelector("#which-lines.asked")`)
	played, last := g.film(".asked input")
	if first := played[0]; !first.Underway || !strings.Contains(first.Caption, "adds its line") {
		t.Errorf("the step begins with %+v, want the previous caption", first)
	}
	for _, f := range played {
		if told := strings.Contains(f.Caption, "line is lost"); f.Marked || told && !f.Damaged {
			t.Fatalf("a frame gives the outcome away: %+v", f)
		}
	}
	if last.Underway || !last.Marked || !last.Damaged || !strings.Contains(last.Caption, "line is lost") {
		t.Errorf("the step ends with %+v, want the lost line, its caption and the mark", last)
	}

	// A second Continue finishes the step, although no time passes.
	g.clickOn(".marked [data-do=watch]")
	for _, step := range []string{"7/7", "6/7"} { // back from the chart
		g.waitForText("#paused .guide-step", step)
		g.click("previous")
	}
	g.setTimeRate(0)
	g.click("continue")
	g.waitMode("playing")
	g.click("continue")
	g.waitMode("paused")
	g.waitForText("#paused:not([data-underway]) .stops .shown", "line is lost")
}

func TestSwitchReplaysTheChangedStep(t *testing.T) {
	t.Parallel()
	g := figure{open(t, serve(t).address+"en/lesson/fencing", desktop), "numbered"}
	g.waitLessonReady()
	g.answerPredictions()
	waitControl(g.tab, "#numbered")
	for _, outcome := range []string{"Line lost", "Line kept"} {
		played, last := g.film("[role=switch]")
		if first := played[0]; first.Seconds < 12 || first.Damaged {
			t.Errorf("%s: the replay begins with %+v, want the step of A's write", outcome, first)
		}
		if slices.ContainsFunc(played, func(f filmFrame) bool { return f.Lanes || strings.Contains(f.Caption, outcome) }) {
			t.Errorf("%s: the replay shows lanes or its outcome", outcome)
		}
		if last.Lanes || last.Damaged != (outcome == "Line lost") || !strings.Contains(last.Caption, outcome) {
			t.Errorf("%s: the replay ends with %+v", outcome, last)
		}
		held := g.picture()
		if g.waitPaint(); g.picture() != held || !g.visible("#numbered .scene-motion") {
			t.Errorf("%s: the last frame does not hold", outcome)
		}
	}
}

func TestLanesAppearOnRequest(t *testing.T) {
	t.Parallel()
	g := figure{open(t, serve(t).address+firstLesson, smallScreens[0]), "own-mutex"}
	g.waitLessonReady()
	g.answerPredictions()
	c := waitControl(g.tab, "#own-mutex")
	height := eval[int](g.tab, g.part("stage")+".offsetHeight")
	expectLanes := func(shown bool) {
		t.Helper()
		c.waitFor(fmt.Sprintf(`[figure.querySelector(".time-axis"), !figure.querySelector(".stage .scene-motion"),
			figure.querySelector(".show-lanes[aria-pressed=true]")].every((sign) => Boolean(sign) === %t)`, shown))
		if got := eval[int](g.tab, g.part("stage")+".offsetHeight"); got != height {
			t.Errorf("the picture's height changed from %d to %d px", height, got)
		}
	}
	g.enterOn("#own-mutex [data-do=continue]")
	g.press(kb.End)
	g.waitForText("#own-mutex .guide-step", "5/5")
	expectLanes(false)
	for _, shown := range []bool{true, false} {
		g.enterOn("#own-mutex .show-lanes")
		expectLanes(shown)
	}
	c.set(0)
	c.waitVariant(0)
	expectLanes(true)
	c.reset()
	expectLanes(false)
}

// Each press plays one step and lights its item in the lesson's list, also after nodes have crashed.
func TestContinueShowsTheFiveSteps(t *testing.T) {
	t.Parallel()
	runParallel(t, "animated", func(t *testing.T) { testContinueShowsTheFiveSteps(t, desktop) })
	runParallel(t, "reduced motion", func(t *testing.T) { testContinueShowsTheFiveSteps(t, laptop) })
}

func testContinueShowsTheFiveSteps(t *testing.T, s screen) {
	g := figure{open(t, serve(t).address+"en/lesson/redlock-in-five-steps", s), "scene-1"}
	g.waitLessonReady()
	playSteps := func() {
		for step := 1; step <= 5; step++ {
			g.click("continue")
			g.waitForText(fmt.Sprintf("#scene-1[data-mode=paused][data-stop='%d'] p.now", step), fmt.Sprint("Step ", step))
			g.wait(fmt.Sprintf(`document.querySelector("li.active[aria-current=step]:nth-child(%d)")`, step))
		}
	}
	playSteps()
	g.wait(`document.querySelector("#scene-1 .holder")`)

	c := waitControl(g.tab, "#scene-1")
	for _, node := range []string{"n1", "n2", "n3"} {
		g.dispatchClick("#scene-1 [data-node=" + node + "]")
	}
	c.waitVariant(0b111)
	g.waitForText("#scene-1 p.now", "Step 5: A releases on every node.")
	g.click("continue")
	g.waitForText("#scene-1 .guide-step", "0/5")
	playSteps()
	g.waitForText("#scene-1 [data-part^=pill]", "DEL")
}

func TestClickerPlaysOneOfRedlocksSteps(t *testing.T) {
	t.Parallel()
	c := openRoom(t, serve(t), "en/lesson/redlock-in-five-steps")
	viewer := c.join(t, "en", phone)
	expect := func(step int, caption string) {
		t.Helper()
		for _, g := range []stage{c.presenter, viewer} {
			g.waitForText(fmt.Sprintf("#stage[data-mode=paused][data-step='%d'] p.now", step), caption)
		}
	}
	expect(0, "A needs 3")
	for step := 1; step <= 5; step++ {
		c.presenter.clickRoomButton("next")
		expect(step, fmt.Sprint("Step ", step))
	}
	c.presenter.clickRoomButton("previous")
	expect(4, "5 of 5 votes")
	waitControl(c.presenter.tab, "#stage")
	for i, node := range []string{"n1", "n2", "n3"} {
		c.presenter.dispatchClick("[data-node=" + node + "]")
		expect(4, fmt.Sprint(4-i, " of 5 votes"))
	}
	c.presenter.clickRoomButton("next")
	expect(5, "releases on every node")
}

func TestASceneWithoutDetailOrStopsIsToldInBeats(t *testing.T) {
	t.Parallel()
	g := figure{open(t, serve(t).address+lessonPath, laptop), "scene-3"}
	eval[bool](g.tab, g.part("now")+".scrollIntoView(), true")
	g.waitMode("paused")
	g.click("step")
	g.press(kb.Home)
	g.press(kb.ArrowRight)
	g.waitForText("#scene-3 .frame-text .now", "Step 1: A reads the clock.")
}

func TestKeysPlayOneBeatEach(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play/failover"+pausedAtStart("failover"), desktop))
	g.speedUp()
	for _, step := range [][2]string{
		{kb.ArrowRight, "A gets it."}, {kb.PageDown, "n1 crashes."}, {kb.ArrowRight, "n2 takes over"}, {kb.ArrowLeft, "n1 crashes."},
	} {
		g.press(step[0])
		g.waitForText("#stage[data-mode=paused] .frame-text .now", step[1])
	}
}
