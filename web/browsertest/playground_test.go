//go:build browser

package browsertest

import (
	"fmt"
	"testing"
)

func TestPlaygroundFirstVisit(t *testing.T) {
	t.Parallel()
	for _, s := range smallScreens {
		runParallel(t, fmt.Sprint(s.width), func(t *testing.T) {
			g := waitStage(open(t, serve(t).address+"en/play/sandbox", s))
			g.waitOnScreen("[data-do=fencing]")
			g.pressAction(keyboard, "experiment")
			g.waitOnScreen(".host .damaged")
			g.pressAction(keyboard, "fencing")
			g.waitOnScreen(".host [data-part^=bounce]")
			g.waitOnScreen("[data-answer=protected] .answer")
			if n := eval[int](g.tab, `[...document.querySelectorAll("#stage :is(a, button, input, select, summary):not(.own-faults *)")].filter(el => el.checkVisibility()).length`); n > 12 {
				t.Errorf("the playground shows %d controls, want at most 12", n)
			}
			g.enterOn(".more")
			g.waitOnScreen(".branches [aria-pressed=true]")
			g.enterOn("[data-do=view][data-arg=events]")
			g.wait(`document.activeElement.id === "tab-events"`)
			g.enterOn("#tab-topology")
			g.wait(`document.activeElement.dataset.do === "play"`)
			g.checkWidth(s)
			for _, found := range g.axeViolations(needAxe(t)) {
				t.Error(found)
			}

			g.enterOn("button.details")
			g.wait(`!document.querySelector(".host .scene-simple")`)

			g.enterOn(".stage-links .pick")
			g.wait(`document.activeElement.type === "search"`)
			g.typeLine("xyzzy")
			if !g.visible(".no-match") {
				t.Error("a search without results shows no message")
			}
			eval[bool](g.tab, `document.activeElement.select(), true`)
			g.press("GC breaks redlock")
			if got := g.texts("#scenarios li:not([hidden]) b"); len(got) != 1 || got[0] != "A GC pause breaks Redlock" {
				t.Errorf("the search found %q", got)
			}
		})
	}
}

func TestSpaceTimeFitsALaptop(t *testing.T) {
	t.Parallel()
	f, b := serve(t), blankTab(t, screen{width: 1366, height: 768})
	for _, name := range []string{"redlock", "failover"} {
		b.navigate(f.address + "en/play/" + name + "?view=full")
		g := waitStage(b)
		g.waitOnScreen(".host > svg")
		g.clickOn("#tab-time")
		g.waitOnScreen(".space > svg")
		g.waitOnScreen("[data-do=zoom-in]")
	}
}
