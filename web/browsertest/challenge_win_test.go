//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"
)

// smallScreens are a phone and a laptop. Reduced motion makes a replay jump to its end.
var smallScreens = []screen{{width: 390, height: 700, touch: true, reducedMotion: true}, {width: 1366, height: 650, reducedMotion: true}}

// waitOnScreen waits until an element is inside the viewport and clear of the sticky controls.
func (g stage) waitOnScreen(selector string) {
	g.t.Helper()
	g.wait(fmt.Sprintf(`(el => {
		if (!el?.checkVisibility()) return false;
		const box = el.getBoundingClientRect(), controls = document.querySelector("#stage .controls");
		return box.top >= -1 && box.bottom <= 1 + (controls.contains(el) || box.right <= controls.getBoundingClientRect().left ? innerHeight : controls.getBoundingClientRect().top);
	})(document.querySelector(%q))`, selector))
}

// submitField replaces the text of a field and presses Enter.
func (g stage) submitField(selector, text string) {
	g.t.Helper()
	eval[bool](g.tab, fmt.Sprintf(`(el => (el.focus(), el.select(), true))(document.querySelector(%q))`, selector))
	g.typeLine(text)
}

// Each kind of challenge can be solved from its card, and the result stays on screen.
func TestChallengeWinIsVisible(t *testing.T) {
	t.Parallel()
	fault := func(g stage, verb, target string) {
		g.clickOn(".challenge [data-do=fault][data-arg=" + verb + "]")
		g.waitOpen("menu")
		g.chooseItem(mouse, target)
	}
	cases := []struct {
		path, consequence string
		solve             func(g stage)
	}{
		{"why-a-distributed-lock/no-luck", ".damaged", func(g stage) {
			g.clickOn(".moment")
			fault(g, "pause", "Client A")
			g.chooseItem(mouse, "Pause", "10 s")
		}},
		{"locks-and-idempotency/charge-twice", ".damaged", func(g stage) {
			g.submitField("[name=time]", "2.004")
			g.clickOn(".challenge [data-do=fault][data-arg=delay]")
			g.waitOpen("menu") // only one message is in flight
			g.chooseItem(mouse, "Delay", "30 s")
		}},
		{"redlock-in-five-steps/nobody-gets-in", "[data-part^=node].off", func(g stage) {
			for _, node := range []string{"n1", "n2", "n3"} {
				fault(g, "crash", "Node "+node)
				g.changeRun(func() { g.chooseItem(mouse, "Crash: Stay down") })
			}
		}},
		{"the-first-lock/free-it", ".holder.who-b", func(g stage) {
			g.clickOn(".moment:last-child")
			g.clickOn(".challenge [data-do=fault][data-arg=command]")
			g.waitOpen("console") // there is only one node
			g.typeLine("DEL lock:invoice-42")
		}},
		{"redlock-in-five-steps/in-time-after-all", ".holder.who-a", func(g stage) {
			g.submitField(`.challenge [name="lock.ttl"]`, "60000")
		}},
		{"fencing/who-looks", "[data-part^=bounce]", func(g stage) {
			eval[string](g.tab, `document.querySelector(".challenge select").value = "fencing"`)
			g.clickOn(".challenge [type=submit]")
		}},
	}
	for _, s := range smallScreens {
		runParallel(t, fmt.Sprint(s.width), func(t *testing.T) {
			f, b := serve(t), blankTab(t, s)
			for _, c := range cases {
				t.Log(c.path)
				b.navigate(f.address + "en/lesson/" + c.path)
				g := waitStage(b)
				g.waitOnScreen(".challenge .btn-main")
				if g.visible(".won") {
					t.Fatal("the win is shown before any attempt")
				}
				c.solve(g)
				g.wait(solvedJS)
				g.waitClosed()
				g.waitOnScreen(".host " + c.consequence)
				for _, y := range []int{0, 10_000} {
					eval[bool](b, fmt.Sprintf("scrollTo(0, %d), true", y))
					g.waitOnScreen(".won strong.if-solved")
					g.waitOnScreen(`.won a[href="../` + strings.Replace(c.path, "/", "#", 1) + `"]`)
				}
			}
		})
	}
}
