//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// smallScreens are a phone and a laptop.
var smallScreens = []screen{{width: 390, height: 700, touch: true, reducedMotion: true}, {width: 1366, height: 650, reducedMotion: true}}

// onScreenJS is true while an element is inside the viewport and clear of the sticky controls.
func onScreenJS(selector string) string {
	return fmt.Sprintf(`(el => {
		if (!el?.checkVisibility()) return false;
		const box = el.getBoundingClientRect(), controls = document.querySelector("#stage .controls");
		const {left, right, top} = controls.getBoundingClientRect(), isBeside = box.right <= left || box.left >= right;
		return box.top >= -1 && box.bottom <= 1 + (controls.contains(el) || isBeside ? innerHeight : top);
	})(document.querySelector(%q))`, selector)
}

func (g stage) waitOnScreen(selector string) {
	g.t.Helper()
	g.wait(onScreenJS(selector))
}

// waitConsequence waits until a part of the boxes is on screen. If the result rests on a story, that
// must be on screen first, and Lanes then switches back to the boxes.
func (g stage) waitConsequence(selector string) {
	g.t.Helper()
	g.wait(fmt.Sprintf(`(() => {
		if (window.leftStory || !document.querySelector("#stage[data-story]")) return %s;
		window.leftStory = %s;
		if (leftStory) document.querySelector(".show-lanes").click();
		return false;
	})()`, onScreenJS(selector), onScreenJS(".host .scene-story")))
}

// submitField replaces the text of a field and presses Enter.
func (g stage) submitField(selector, text string) {
	g.t.Helper()
	eval[bool](g.tab, fmt.Sprintf(`(el => (el.focus(), el.select(), true))(document.querySelector(%q))`, selector))
	g.typeLine(text)
}

// Each kind of challenge can be solved with its moves, and the result stays on screen.
func TestChallengeWinIsVisible(t *testing.T) {
	t.Parallel()
	cases := []struct {
		path, consequence string
		solve             func(g stage)
	}{
		{"why-a-distributed-lock/no-luck", ".damaged", func(g stage) {
			g.nextMoment(mouse)
			g.clickOn(offeredTap("client:A"))
		}},
		{"locks-and-idempotency/charge-twice", ".damaged", func(g stage) {
			g.nextMoment(mouse)
			g.nextMoment(mouse)
			g.clickOn(offeredTap("msg:A/1/write>invoice-42"))
		}},
		{"releasing-safely/sell-twice", ".damaged", func(g stage) { // with the tools
			g.clickOn("#stage .more")
			g.submitField("[name=time]", "2.1")
			g.clickOn("#tools [data-do=hands]")
			g.waitOpen("menu")
			g.chooseItem(mouse, "Client A")
			g.chooseItem(mouse, "Pause", "10 s")
		}},
		{"redlock-in-five-steps/nobody-gets-in", "[data-part^=node].off", func(g stage) {
			for _, node := range []string{"n1", "n2", "n3"} {
				g.changeRun(func() { g.clickOn(offeredTap("node:" + node)) })
			}
		}},
		{"the-first-lock/free-it", ".holder.who-b", func(g stage) {
			g.clickOn(offeredTap("node:n1"))
			g.waitPrompt()
			g.typeLine("DEL lock:invoice-42")
		}},
		{"redlock-in-five-steps/in-time-after-all", ".holder.who-a", func(g stage) {
			eval[bool](g.tab, `document.querySelector(".repair-sliders input").focus(), true`)
			g.press(kb.End)
			g.wait(`/^(60.s|1.min)$/.test(document.querySelector(".repair-sliders b").textContent)`)
			g.clickOn(".repair-sliders button")
		}},
		{"using-a-library/more-patience", ".holder.who-b", func(g stage) { // with the fields
			g.clickOn("#stage .more")
			g.clickOn("#tools [data-do=params]")
			g.waitOpen("params")
			g.submitField(`[name="lock.retries"]`, "20")
		}},
		{"fencing/who-looks", "[data-part^=bounce]", func(g stage) {
			g.clickOn(".repair-card:last-child")
		}},
	}
	for _, s := range smallScreens {
		runParallel(t, fmt.Sprint(s.width), func(t *testing.T) {
			f, b := serve(t), blankTab(t, s)
			for _, c := range cases {
				t.Log(c.path)
				b.navigate(f.address + "en/lesson/" + c.path)
				g := waitStage(b)
				g.waitOnScreen(".goal")
				if g.visible(".challenge-after") {
					t.Fatal("the win is shown before any attempt")
				}
				c.solve(g)
				g.skipTo("solved")
				g.waitClosed()
				g.waitConsequence(".host " + c.consequence)
				for _, y := range []int{0, 10_000} {
					eval[bool](b, fmt.Sprintf("scrollTo(0, %d), true", y))
					g.waitOnScreen("[data-part=attempt-headline]")
					g.waitOnScreen(`.moves a[href="../` + strings.Replace(c.path, "/", "#", 1) + `"]`)
				}
			}
		})
	}
}
