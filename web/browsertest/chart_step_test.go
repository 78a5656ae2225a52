//go:build browser

package browsertest

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// chartIn returns a script that reports whether the picture in an element is a time chart.
func chartIn(selector string) string {
	return fmt.Sprintf(`Boolean(document.querySelector("%s > svg .time-axis"))`, selector)
}

func TestAFigureEndsOnItsChart(t *testing.T) {
	t.Parallel()
	g := figure{open(t, serve(t).address+"en/lesson/redisson", laptop), "fixed-lease"}
	g.waitLessonReady()
	g.answerPredictions()
	c, chart := waitControl(g.tab, "#fixed-lease"), chartIn("#fixed-lease .stage")
	g.enterOn("#fixed-lease .guide [data-do=continue]")
	g.press(kb.End)
	g.waitForText("#fixed-lease .guide-step", "5/5")
	g.wait(chart)

	c.run(`root.querySelector(".control-switch").click()`)
	c.waitFor(`figure.dataset.variant && figure.dataset.mode !== "playing"`)
	g.wait(chart)
	g.enterOn("#fixed-lease .guide [data-do=previous]") // to the scene's own run
	c.waitFor(`!figure.dataset.variant`)
	g.wait(chart)
	g.enterOn("#fixed-lease .guide [data-do=previous]")
	g.waitForText("#fixed-lease .guide-step", "4/5")
	g.wait("!" + chart)

	eval[bool](g.tab, `dispatchEvent(new Event("beforeprint"))`)
	g.wait(chartIn("#fixed-lease .chart-still"))
}

func TestARepeatedExperimentOpensOnItsChart(t *testing.T) {
	t.Parallel()
	g := figure{open(t, serve(t).address+"en/lesson/how-long", laptop), "too-short"}
	chart := chartIn("#too-short .stage")
	g.waitLessonReady()
	g.waitMode("paused")
	g.waitForText("#too-short .guide-step", "6/6")
	g.wait(chart)
	g.enterOn("#too-short .guide [data-do=continue]")
	g.waitForText("#too-short .guide-step", "1/6")
	g.wait("!" + chart)
}

func TestWithoutWebAssemblyALessonShowsChartsAndExplainsItsQuizzes(t *testing.T) {
	t.Parallel()
	b := blankTab(t, phone)
	b.injectScript("delete globalThis.WebAssembly")
	b.navigate(serve(t).address + "en/lesson/one-node-is-not-enough")
	b.wait(`document.querySelector("#failover .chart-still > svg")?.checkVisibility()`)
	b.waitForText(".quiz:not(.deeper *) .quiz-status", "needs WebAssembly")
}

func TestEveryScreenOfARoomFollowsToTheChart(t *testing.T) {
	t.Parallel()
	c := openRoom(t, serve(t), "en/lesson/releasing-safely")
	chart := chartIn(".host")
	present := func(offset int) {
		eval[bool](c.presenter.tab, fmt.Sprintf(`lockstepViewer.send("present", document.getElementById("stage"),
			Number(document.querySelector(".room-guide").dataset.chartAt) + %d, %t), true`, offset, offset == 0))
	}
	early := c.join(t, "zh", phone)
	present(-1)
	early.waitForText(".room-step", "8/9")
	present(0)
	for _, g := range []stage{c.presenter, early, c.join(t, "ms", phone)} {
		g.waitForText(".room-step", "9/9")
		g.wait(chart)
	}
	present(-1)
	early.wait("!" + chart)
}
