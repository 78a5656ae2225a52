//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/sim/trace"
)

// focusedPartJS names the focused element by its data-do, data-part or tag name.
const focusedPartJS = `(e => e.dataset?.do ?? e.dataset?.part ?? e.localName)(document.activeElement)`

// A figure can be operated by keyboard alone, and Tab moves into and out of it.
func TestFigureByKeyboard(t *testing.T) {
	t.Parallel()
	g := openFigure(t, serve(t), desktop)
	tab := func(until string) {
		t.Helper()
		for range 60 {
			g.press(kb.Tab)
			if eval[string](g.tab, focusedPartJS) == until {
				return
			}
		}
		t.Fatalf("Tab never reached %s", until)
	}
	tab("play")
	if got := eval[string](g.tab, "getComputedStyle(document.activeElement).outlineStyle"); got == "none" {
		t.Error("the focused button has no outline")
	}
	g.press(" ")
	g.waitMode("playing")
	g.press("k")
	g.waitMode("paused")

	at := g.position
	g.press("0")
	start, picture := at(), g.picture()
	g.press(kb.ArrowRight)
	g.press(kb.ArrowRight)
	after, stepped := at(), g.picture()
	g.press(kb.ArrowLeft)
	g.press(kb.ArrowLeft)
	if back := at(); stepped == picture || back != start || g.picture() != picture {
		t.Errorf("two steps from %d reached %d, and two steps back reached %d", start, after, back)
	}
	g.press(kb.ArrowRight, chromedp.ModifierShift)
	if notable := at(); notable <= after || g.text("now") == "" {
		t.Errorf("Shift+Right moved to %d, want the next notable event with its narration", notable)
	}
	g.press(kb.End)
	g.waitMode("ended")
	g.press(kb.Home)
	if got := at(); got != 0 {
		t.Errorf("position after Home = %d, want 0", got)
	}
	g.press("]")
	g.wait(g.part("speed") + `.value === "2"`)
	g.press("-")
	g.press("-")
	g.wait(g.part("speed") + `.value === "0.5"`)

	// A <select> element handles arrow keys itself.
	tab("speed")
	before := at()
	g.press(kb.ArrowRight)
	if got := at(); got != before {
		t.Errorf("an arrow key in the select moved the playhead from %d to %d", before, got)
	}
	for range 60 {
		g.press(kb.Tab)
		if !eval[bool](g.tab, `document.getElementById("scene-1").contains(document.activeElement)`) {
			return
		}
	}
	t.Error("Tab never left the figure")
}

// Shortcuts work when the body has the focus, but not in text fields.
func TestShortcutsOutsideTheFigure(t *testing.T) {
	t.Parallel()
	g := openFigure(t, serve(t), desktop)
	start := g.position()
	g.press("n")
	at := g.position()
	if at <= start {
		t.Fatalf("N moved the playhead from %d to %d, want it to advance", start, at)
	}
	eval[bool](g.tab, `(f => { document.body.append(f); f.focus(); return true; })(document.createElement("input"))`)
	for _, key := range []string{"k", "n", "0", kb.ArrowLeft, " "} {
		g.press(key)
	}
	if got := eval[string](g.tab, "document.activeElement.value"); got != "kn 0" && got != "kn0 " {
		t.Errorf("text field value = %q, want the typed characters", got)
	}
	if g.position() != at {
		t.Error("typing in a text field moved the playhead")
	}
}

// The scrubber accepts mouse, touch and keyboard input in the same session.
func TestScrubber(t *testing.T) {
	t.Parallel()
	g := openFigure(t, serve(t), phone)
	eval[bool](g.tab, g.part("controls")+" ?? "+g.part("scrubber")+`.scrollIntoView({block: "center"}), true`)
	g.waitPaint()
	type box struct{ X, Y, Width, Height float64 }
	b := eval[box](g.tab, g.part("scrubber")+".getBoundingClientRect().toJSON()")
	if b.Height < 24 {
		t.Errorf("scrubber height = %v px, want at least 24 for touch", b.Height)
	}
	y := b.Y + b.Height/2
	x := func(fraction float64) float64 { return b.X + 10 + fraction*(b.Width-20) }
	value := func() float64 {
		return eval[float64](g.tab, fmt.Sprintf("%[1]s.value / %[1]s.max", g.part("scrubber")))
	}
	near := func(how string, want float64) {
		t.Helper()
		g.waitPaint()
		if got := value(); got < want-0.1 || got > want+0.1 {
			t.Errorf("%s: want the scrubber near %v, got %v", how, want, got)
		}
		text := eval[string](g.tab, g.part("scrubber")+`.getAttribute("aria-valuetext")`)
		if clock := fmt.Sprintf("%.3f seconds", float64(g.clockTime())/1e6); text != clock {
			t.Errorf("%s: aria-valuetext = %q, want %q", how, text, clock)
		}
	}

	touch := func(kind input.DispatchTouchEventType, points ...*input.TouchPoint) {
		t.Helper()
		g.do(command(input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: points}))
	}
	touch(input.DispatchTouchEventTypeTouchStart, &input.TouchPoint{X: x(0.2), Y: y})
	for _, fraction := range []float64{0.3, 0.45, 0.6} {
		touch(input.DispatchTouchEventTypeTouchMove, &input.TouchPoint{X: x(fraction), Y: y})
		g.waitPaint()
		if !eval[bool](g.tab, fmt.Sprintf(`(e => {
			const r = e.getBoundingClientRect();
			return getComputedStyle(e).visibility === "visible" && r.top >= 0 && r.bottom <= innerHeight && r.left >= 0 && r.right <= innerWidth;
		})(%s)`, g.part("scrub-time"))) {
			t.Error("the time label is not visible during a touch drag")
		}
	}
	touch(input.DispatchTouchEventTypeTouchEnd)
	near("dragging", 0.6)
	if eval[string](g.tab, "getComputedStyle("+g.part("scrub-time")+").visibility") != "hidden" {
		t.Error("the time label is still visible after the touch ended")
	}

	g.do(chromedp.MouseClickXY(x(0.3), y))
	near("clicking", 0.3)

	g.press(kb.End)
	g.waitMode("ended")
	near("End", 1)
	at := g.position()
	for range 6 { // the last steps share an instant
		g.press(kb.ArrowLeft)
	}
	if got := g.position(); got >= at {
		t.Errorf("Left on the scrubber moved from %d to %d, want an earlier position", at, got)
	}

	// The Play button stays in sync after 50 seeks during playback.
	g.press(kb.Home)
	g.setSpeed("0.1")
	g.click("play")
	for i := range 50 {
		eval[bool](g.tab, fmt.Sprintf(`(s => { s.value = s.max * %d / 60; return s.dispatchEvent(new Event("input", {bubbles: true})); })(%s)`, i*7%50, g.part("scrubber")))
	}
	g.waitPaint()
	if !eval[bool](g.tab, g.modeIs("playing")) || eval[string](g.tab, g.element("[data-do=play]")+".ariaLabel") != "Pause (Space)" {
		t.Error("after seeking, playback stopped or the button does not say Pause")
	}
}

// With reduced motion, playback jumps from one event to the next.
func TestReducedMotion(t *testing.T) {
	t.Parallel()
	s := desktop
	s.reducedMotion = true
	g := openFigure(t, serve(t), s)
	eventTimes := map[trace.Time]bool{g.clockTime(): true} // the initial time
	for _, e := range g.trace() {
		eventTimes[e.T/1000*1000] = true
	}
	eval[bool](g.tab, fmt.Sprintf(`(clock => {
		window.seen = new Set([clock.textContent]);
		new MutationObserver(() => seen.add(clock.textContent)).observe(clock, {childList: true, characterData: true, subtree: true});
		return true;
	})(%s)`, g.part("clock")))
	g.setSpeed("10")
	g.click("play")
	g.waitMode("ended")
	seen := eval[[]float64](g.tab, "[...seen].map(text => Math.round(parseFloat(text) * 1e6))")
	if len(seen) < 10 {
		t.Errorf("only %d instants were shown", len(seen))
	}
	for _, at := range seen {
		if !eventTimes[trace.Time(at)] {
			t.Errorf("the clock showed %v us, which is not the time of an event", at)
		}
	}
}

// "?" opens the shortcut list. Escape closes it, and also closes the clock's popover.
func TestShortcutList(t *testing.T) {
	t.Parallel()
	g := openFigure(t, serve(t), desktop)
	legend := g.part("legend")
	g.press("?")
	g.wait(legend + ".open")
	g.wait(fmt.Sprintf(`(r => r.top >= 0 && r.top < innerHeight)(%s.getBoundingClientRect())`, g.part("keys")))
	g.press(kb.Escape)
	g.wait("!" + legend + ".open")
	g.waitPaint() // the layout shifts when the list closes
	about := g.element(".about-clock")
	g.do(chromedp.Click(chromedp.CSS("#" + g.id + " .about-clock summary")))
	g.wait(about + ".open")
	g.press(kb.Escape)
	g.wait("!" + about + ".open")
	if got := eval[string](g.tab, focusedPartJS); got != "summary" {
		t.Errorf("focus after Escape = %s, want summary", got)
	}
	for do, key := range map[string]string{"restart": "0", "back": "←", "play": "Space", "step": "→", "next": "N"} {
		names := eval[[]string](g.tab, fmt.Sprintf("(b => [b.title, b.ariaLabel])(%s)", g.element("[data-do="+do+"]")))
		for _, name := range names {
			if !strings.HasSuffix(name, " ("+key+")") {
				t.Errorf("button %s is labelled %q, want the suffix (%s)", do, name, key)
			}
		}
	}
}
