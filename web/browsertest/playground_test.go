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
			g.waitOnScreen(fencingSwitch)
			g.openRow("pause")
			g.waitForText("[data-answer=damaged] .answer", "pays twice")
			g.enterOn(fencingSwitch)
			g.waitForText("[data-answer=protected] .answer", "fencing rejected")
			if n := eval[int](g.tab, `[...document.querySelectorAll("#stage :is(a, button, input, select, summary):not(.lock-row, .lock-fold)")].filter(el => el.checkVisibility()).length`); n > 12 {
				t.Errorf("the playground shows %d controls beside its rows and their fold, want at most 12", n)
			}
			for _, found := range g.axeViolations(needAxe(t)) {
				t.Error(found)
			}
			g.pressAction(keyboard, "watch-row")
			g.wait(`document.activeElement.dataset.do === "play"`)
			g.enterOn(".more")
			g.waitOnScreen("#tools [data-do=undo]")
			if g.visible(".branches") {
				t.Error("Tools lists branches without details")
			}
			g.enterOn("[data-do=view][data-arg=events]")
			g.wait(`document.activeElement.id === "tab-events"`)
			g.enterOn("#tab-topology")
			g.wait(`document.activeElement.dataset.do === "play"`)
			g.checkWidth(s)
			for _, found := range g.axeViolations(needAxe(t)) {
				t.Error(found)
			}

			g.useTool(".details")
			g.wait(`!document.querySelector(".host .scene-simple")`)
			g.waitOnScreen(".branches [aria-pressed=true]")

			g.enterOn(".stage-links .pick")
			g.waitOnScreen("#start-here")
			if n := g.count("#scenarios details[open] li"); n != 9 {
				t.Errorf("the list opens on %d scenarios, want the shop and eight more", n)
			}
			if s.touch {
				if g.exists("#scenarios input:focus") {
					t.Error("the search raises the keyboard before a tap")
				}
				g.clickOn("#scenarios input")
			}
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
