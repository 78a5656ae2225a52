//go:build browser

package browsertest

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"lockstep/sim/run"
)

// openCell opens the run of a matrix cell and waits until it can be played.
func openCell(t *testing.T, f *frontend, name string, s screen) figure {
	t.Helper()
	return openRunPage(t, f, &run.Run{Scenario: name}, s)
}

func openRunPage(t *testing.T, f *frontend, r *run.Run, s screen) figure {
	t.Helper()
	g := figure{open(t, f.address+"en/run/"+r.Link(), s), "scene-1"}
	g.wait("!" + g.element("[data-do=play]") + ".disabled")
	return g
}

// At the end of a run, the hash does not overlap any text or control.
func TestHashDoesNotOverlap(t *testing.T) {
	t.Parallel()
	f := serve(t)
	g := openCell(t, f, "S1.A", desktop)
	g.press(kb.End)
	g.waitMode("ended")
	for _, s := range []screen{{width: 1440, height: 900}, {width: 1280, height: 720}, phone} {
		g.resize(s)
		covered := eval[[]string](g.tab, fmt.Sprintf(`(hash => {
			const text = new Range();
			text.selectNodeContents(%s);
			const mine = hash.getBoundingClientRect();
			if (!mine.height) return ["the hash is not visible"];
			const others = [["the sentence", ...text.getClientRects()],
				...[...%s.querySelectorAll("button, input, select, .source")].map(e => [e.outerHTML.slice(0, 60), e.getBoundingClientRect()])];
			return others.filter(([, ...rects]) => rects.some(r => r.height && r.left < mine.right && mine.left < r.right && r.top < mine.bottom && mine.top < r.bottom))
				.map(([name]) => name);
		})(%s)`, g.part("now"), "document.querySelector('#scene-1')", g.part("hash")))
		if len(covered) > 0 {
			t.Errorf("%dx%d: the hash overlaps %q", s.width, s.height, covered)
		}
	}
}

// Two sources are shown if there is room for both. Otherwise only the source of the last
// event's client is shown.
func TestVisibleSourcesDependOnHeight(t *testing.T) {
	t.Parallel()
	const program = "import { work } from 'lockstep';\nawait work();\n"
	g := openRunPage(t, serve(t), &run.Run{Scenario: "redlock", Params: []run.Param{
		{Name: "clients.A.program", Value: program},
		{Name: "clients.B.program", Value: program + "console.log('done');\n"},
	}}, desktop)
	for _, s := range []screen{{width: 1440, height: 900}, {width: 1440, height: 1400}} {
		g.resize(s)
		g.press(kb.Home)
		g.waitMode("paused")
		g.waitPaint()
		visibleCounts := map[int]int{}
		for range 70 {
			// A step may still be playing, so read everything from one frame.
			frame := eval[struct {
				Shown, Running int
				Height         float64
				Followed       bool
			}](g.tab, `({
				Shown: [...document.querySelectorAll("#scene-1 .source")].filter(e => e.getBoundingClientRect().height).length,
				Running: document.querySelectorAll("#scene-1 .source:has(.now)").length,
				Height: document.querySelector("#scene-1 .sources").getBoundingClientRect().height,
				Followed: document.querySelector("#scene-1 .followed")?.checkVisibility() ?? false,
			})`)
			if frame.Running > 1 {
				visibleCounts[frame.Shown]++
				if (frame.Shown > 1) != (frame.Height > 140) {
					t.Errorf("%dx%d at %s: %d sources share %v px", s.width, s.height, g.text("clock"), frame.Shown, frame.Height)
				}
				if frame.Shown == 1 && !frame.Followed {
					t.Errorf("%dx%d at %s: the visible source is not that of the last event's client", s.width, s.height, g.text("clock"))
				}
			}
			if eval[bool](g.tab, g.modeIs("ended")) {
				break
			}
			g.dispatchClick("#scene-1 [data-do=next]")
		}
		if len(visibleCounts) != 1 {
			t.Errorf("%dx%d: the number of visible sources varies (count: occurrences): %v", s.width, s.height, visibleCounts)
		}
	}
}

// A lesson's picture leaves no empty space above or below its content.
func TestPictureFillsItsBox(t *testing.T) {
	t.Parallel()
	g := openFigure(t, serve(t), desktop)
	for _, s := range []screen{{width: 1440, height: 900}, phone} {
		g.resize(s)
		if height := eval[float64](g.tab, `(scene => {
			const [, , width, height] = scene.getAttribute("viewBox").split(" ").map(Number);
			const box = scene.getBoundingClientRect();
			return box.height / (box.width * height / width);
		})(document.querySelector("#scene-1 .scene"))`); height > 1.05 {
			t.Errorf("%dx%d: the picture is %.2f times as high as its content", s.width, s.height, height)
		}
	}
}
