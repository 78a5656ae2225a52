//go:build browser

package browsertest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockstep/server/testing/testenv"
	"lockstep/sim/trace"
)

// TestStageTime tests the controls for virtual time. Independence of speed and
// reversibility of steps are also tested without a browser, in web/playback/player and wasm/figures.
func TestStageTime(t *testing.T) {
	t.Parallel()
	f := serve(t)
	runParallel(t, "every route", func(t *testing.T) { testEveryRoute(t, f) })
	runParallel(t, "a hidden tab", func(t *testing.T) { testHiddenTab(t, f) })
	runParallel(t, "drags during playback", func(t *testing.T) { testDragDuringPlayback(t, f) })
	runParallel(t, "key repeat", func(t *testing.T) { testKeyRepeat(t, f) })
	runParallel(t, "virtual time label", func(t *testing.T) { testVirtualTimeLabel(t, f) })
	runParallel(t, "TTLs follow the node's clock", func(t *testing.T) { testTTLFollowsNodeClock(t, f) })
}

// openManualStage opens a stage whose frames are driven by spy.turn, with stageHelpersJS
// loaded.
func openManualStage(t *testing.T, f *frontend, scenario string) stage {
	t.Helper()
	b := instrumentedTab(t, desktop)
	b.navigate(f.address + "en/play/" + scenario + "?view=full")
	g := waitStage(b)
	g.press(kb.End)
	g.wait(g.part("hash") + ".dataset.hash !== undefined")
	g.pressAction(mouse, "fit") // otherwise the diagram's scroll position depends on earlier seeks
	eval[bool](b, stageHelpersJS)
	return g
}

// stageHelpersJS defines functions that press buttons and read all views within one
// script.
const stageHelpersJS = `(() => {
	const figure = document.getElementById("stage");
	const part = name => figure.querySelector("[data-part=" + name + "]");
	const views = ["stage", "space", "events", "now", "clock"];
	globalThis.press = name => { figure.querySelector("[data-do=" + name + "]").click(); spy.turn(0); };
	// The viewer wraps unbreakable names in spans after its frame, so strip them.
	globalThis.see = () => views.map(name => part(name).innerHTML.replace(/<span class="unbroken">([^<]*)<\/span>/g, "$1"));
	globalThis.same = (a, b, how, into) => views.forEach((view, i) => { if (a[i] !== b[i]) into.push(how + ": the " + view); });
	globalThis.place = () => Number(part("scrubber").value);
	globalThis.drag = to => {
		part("scrubber").value = to;
		part("scrubber").dispatchEvent(new Event("input", {bubbles: true}));
		for (let frames = 0; frames < 4; frames++) spy.turn(0); // all views update only once the thumb is at rest
	};
	globalThis.speed = factor => {
		part("speed").value = factor;
		part("speed").dispatchEvent(new Event("input", {bubbles: true}));
		spy.turn(0);
	};
	// The time according to the clock, the event list and the diagram.
	globalThis.instants = () => [
		part("clock").textContent, part("events").querySelector("[aria-current=step] .num").textContent,
		part("space").querySelector(".now-text").textContent,
	].map(parseFloat);
	spy.pumped = true;
	return true;
})()`

// Stepping forward, stepping back, scrubbing and playing at each speed all render the same
// views for an instant, and the hash matches the CLI's.
func testEveryRoute(t *testing.T, f *frontend) {
	const scenario = "failover"
	g := openManualStage(t, f, scenario)
	type walk struct {
		Steps, Distinct int
		Mismatches      []string
	}
	walked := eval[walk](g.tab, `(() => {
		globalThis.sights = [], globalThis.places = [];
		globalThis.one = (how, into) => { const [clock, ...rest] = instants(); if (rest.some(t => t !== clock)) into.push(how + ": instants " + instants()); };
		const wrong = [];
		press("restart");
		for (;;) {
			sights.push(see()), places.push(place());
			one("step " + sights.length, wrong);
			if (stage.dataset.mode === "ended") break;
			if (sights.length > 1000) throw new Error("stepping never ends");
			press("step");
		}
		return {Steps: sights.length, Distinct: new Set(sights.map(String)).size, Mismatches: wrong};
	})()`)
	if walked.Steps < 20 || walked.Distinct != walked.Steps {
		t.Errorf("%d steps gave %d distinct snapshots, want at least 20 and all distinct", walked.Steps, walked.Distinct)
	}
	back := eval[[]string](g.tab, `(() => {
		const wrong = [];
		for (let k = sights.length - 2; k >= 0; k--) {
			press("back");
			same(see(), sights[k], "back to step " + k, wrong);
		}
		return wrong;
	})()`)
	// The scrubber's value is in milliseconds, and selects the last step within that
	// millisecond.
	dragged := eval[[]string](g.tab, `(() => {
		const wrong = [];
		for (let k = sights.length - 1; k > 0; k -= 7) {
			if (places[k + 1] === places[k] || places[k] === 0) continue; // 0 is the start of the run
			drag(places[k]);
			one("dragged to " + places[k], wrong);
			press("back"), press("step");
			if (place() === places[k]) same(see(), sights[k], "dragged to step " + k, wrong);
		}
		return wrong;
	})()`)
	mismatches := slices.Concat(walked.Mismatches, back, dragged)
	for _, w := range mismatches[:min(5, len(mismatches))] {
		t.Error(w)
	}

	hash := commandLineHash(t, scenario)
	for _, factor := range testenv.InTurn([]string{"10", "1"}, 0) {
		type playback struct {
			Frames     int
			Hash       string
			Mismatches []string
		}
		p := eval[playback](g.tab, fmt.Sprintf(`(() => {
			press("restart");
			const wrong = [], frames = (speed(%q), %s(100));
			const now = see(), hash = stage.querySelector("[data-part=hash]").dataset.hash;
			globalThis.ended ??= now;
			same(now, ended, "at speed %[1]s", wrong);
			return {Frames: frames, Hash: hash ?? "", Mismatches: wrong};
		})()`, factor, playToEndJS))
		if p.Frames < 5 || p.Hash != hash || len(p.Mismatches) > 0 {
			t.Errorf("speed %s: after %d frames, hash = %s, want %s; mismatches: %q", factor, p.Frames, p.Hash, hash, p.Mismatches)
		}
	}
}

// A hidden tab gets no frames. When it becomes visible, playback resumes without catching
// up.
func testHiddenTab(t *testing.T, f *frontend) {
	g := openManualStage(t, f, "failover")
	type hidden struct {
		FrameStep, Jump, Animations int
		Steps                       int // events added by the first frame after returning
		Mode, Hash                  string
		Mismatches                  []string
	}
	h := eval[hidden](g.tab, `(() => {
		const see_ = see();
		press("restart"), speed("1"), press("play");
		let at = place(), least = 0;
		for (let i = 0; i < 10; i++) { spy.turn(100); least = Math.max(least, place() - at); at = place(); }
		const show = state => {
			Object.defineProperty(document, "visibilityState", {value: state, configurable: true});
			document.dispatchEvent(new Event("visibilitychange"));
		};
		const told = () => stage.querySelectorAll("[data-part=events] [data-do=event]").length;
		show("hidden");
		show("visible");
		const before = told();
		at = place();
		spy.turn(60_000);
		const jump = place() - at, steps = told() - before, mode = stage.dataset.mode, animations = document.getAnimations().length;
		`+playToEndJS+`(100);
		const wrong = [];
		same(see(), see_, "at the end", wrong);
		return {FrameStep: least, Jump: jump, Steps: steps, Animations: animations, Mode: mode, Hash: stage.querySelector("[data-part=hash]").dataset.hash, Mismatches: wrong};
	})()`)
	switch {
	case h.FrameStep == 0 || h.Mode != "playing":
		t.Errorf("invalid fixture: mode = %s, %d ms per frame", h.Mode, h.FrameStep)
	case h.Jump > 2*h.FrameStep+100:
		t.Errorf("after a hidden minute the playhead jumped by %d ms; a normal frame is %d ms", h.Jump, h.FrameStep)
	case h.Steps > 10 || h.Animations > 10:
		t.Errorf("a burst of %d steps and %d animations on return", h.Steps, h.Animations)
	}
	if h.Hash != commandLineHash(t, "failover") || len(h.Mismatches) > 0 {
		t.Errorf("the run ended differently after hiding: hash = %s, mismatches: %q", h.Hash, h.Mismatches)
	}
}

// After repeated drags during playback, the Play button is still in sync and playback continues
// from the release point.
func testDragDuringPlayback(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", desktop)
	g.press(kb.Home)
	g.setSpeed("0.1")
	g.pressAction(mouse, "play")
	g.waitMode("playing")
	type box struct{ X, Y, Width, Height float64 }
	b := eval[box](g.tab, g.part("scrubber")+".getBoundingClientRect().toJSON()")
	at := func(part float64) (x, y float64) { return b.X + 10 + part*(b.Width-20), b.Y + b.Height/2 }
	mouse := func(kind input.DispatchMouseEventType, part float64) chromedp.Action[chromedp.Void] {
		x, y := at(part)
		return chromedp.MouseEvent(kind, x, y, chromedp.Button("left"), func(p *input.DispatchMouseEventParams) {
			p.ClickCount, p.Buttons = 1, 1
		})
	}
	checkLabel := func(when, label string) {
		t.Helper()
		if got := eval[string](g.tab, g.element("[data-do=play]")+".ariaLabel"); got != label {
			t.Errorf("%s: button label = %q", when, got)
		}
	}
	for range 2 {
		g.do(mouse(input.DispatchMouseEventTypeMousePressed, 0.1))
		for i := range 10 {
			g.do(mouse(input.DispatchMouseEventTypeMouseMoved, float64(i*7%10)/20+0.1))
		}
		g.do(mouse(input.DispatchMouseEventTypeMouseMoved, 0.4), mouse(input.DispatchMouseEventTypeMouseReleased, 0.4))
		checkLabel("after dragging", "Pause (Space)")
	}
	g.waitPaint()
	if !eval[bool](g.tab, g.modeIs("playing")) {
		t.Error("playback stopped after dragging")
	}
	part := eval[float64](g.tab, fmt.Sprintf("%[1]s.value / %[1]s.max", g.part("scrubber")))
	if part < 0.3 || part > 0.7 {
		t.Errorf("released at 0.4, but the scrubber is at %v", part)
	}
	// The event list and the narration match the scrubber.
	g.press("k")
	g.waitMode("paused")
	checkLabel("paused", "Play (Space)")
	here := g.snapshot()
	g.press(kb.ArrowRight)
	g.press(kb.ArrowLeft)
	g.waitPaint()
	if back := g.snapshot(); back.Events != here.Events || back.Now != here.Now {
		t.Errorf("stepping forward and back from the release point changed the views:\n%s", back.diff(here))
	}
}

// Repeating Left or Right without waiting for frames reaches the start or the end.
func testKeyRepeat(t *testing.T, f *frontend) {
	g := openStage(t, f, "first-lock", desktop)
	g.press(kb.Home)
	start := g.snapshot()
	g.press(kb.End)
	g.waitMode("ended")
	g.press(strings.Repeat(kb.ArrowLeft, len(g.trace())))
	if got := g.snapshot(); g.position() != 0 || got.Clock != "0.000 s" || got.Topology != start.Topology || got.Events != start.Events {
		t.Errorf("repeated Left reached %s:\n%s", got.Clock, got.diff(start))
	}
	g.press(strings.Repeat(kb.ArrowRight, len(g.trace())))
	g.waitMode("ended")
	if got, want := g.hash(), commandLineHash(t, "first-lock"); got != want {
		t.Errorf("hash after repeated Right = %s, want %s", got, want)
	}
}

// The clock is labelled as virtual time, with an explanation on request, and the speed
// control is visible.
func testVirtualTimeLabel(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", desktop)
	for _, s := range []screen{desktop, phone} {
		g.resize(s)
		onScreen := func(selector string) bool {
			return eval[bool](g.tab, fmt.Sprintf(`(e => {
				const r = e.getBoundingClientRect();
				return e.checkVisibility() && r.width > 0 && r.top >= 0 && r.bottom <= innerHeight && r.left >= 0 && r.right <= innerWidth;
			})(%s)`, g.element(selector)))
		}
		for _, selector := range []string{"[data-part=clock]", ".about-clock summary", "[data-part=speed]"} {
			if !onScreen(selector) {
				t.Errorf("%d px: %s is off screen", s.width, selector)
			}
		}
		if got := g.texts("#stage .about-clock summary"); len(got) != 1 || got[0] != "virtual time" {
			t.Errorf("the clock is labelled %q", got)
		}
		if onScreen(".about-clock p") {
			t.Error("the explanation is visible before it is opened")
		}
		devices := []inputDevice{mouse, keyboard}
		if s.touch {
			devices = []inputDevice{touch}
		}
		for _, device := range devices {
			device.activate(g.tab, "#stage .about-clock summary")
			g.wait(g.element(".about-clock") + ".open")
			g.waitPaint()
			if text := g.texts("#stage .about-clock p")[0]; !onScreen(".about-clock p") || !strings.Contains(text, "Speed never changes the result") {
				t.Errorf("%d px, by %s: the explanation %q is off screen or incomplete", s.width, device.name, text)
			}
			g.press(kb.Escape)
			g.wait("!" + g.element(".about-clock") + ".open")
			if got := eval[string](g.tab, focusedPartJS); got != "summary" {
				t.Errorf("focus after Escape = %s, want summary", got)
			}
		}
		speeds := eval[[]string](g.tab, `[...`+g.part("speed")+`.options].map(o => o.textContent)`)
		if got := strings.Join(speeds, " "); got != "0.1× 0.25× 0.5× 1× 2× 5× 10×" {
			t.Errorf("speed options = %s", got)
		}
	}
}

// Changing a node's clock changes the remaining TTL of that node's key only.
func testTTLFollowsNodeClock(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", desktop)
	g.stepTo(g.narration(trace.Hold, "A"))
	remainingTTL := func(node string) float64 {
		return eval[float64](g.tab, fmt.Sprintf(`parseFloat(document.querySelector('[data-part=stage] [data-part="state-%s"] [data-slot=hundredths]')?.textContent ?? -1)`, node))
	}
	// The drained part is a bar that is turned downward, so its width is a height.
	level := func(node string) float64 {
		return eval[float64](g.tab, fmt.Sprintf(`(node => node.querySelector(".tank").getBBox().height - node.querySelector(".drained").getAttribute("width"))(
			document.querySelector('[data-part=stage] [data-part="node-%s"]'))`, node))
	}
	was, full := remainingTTL("n1"), level("n1")
	if was < 9 || full <= 0 {
		t.Fatalf("n1: TTL = %v s, level = %v; want a fresh lock", was, full)
	}
	g.injectFault(mouse, "node:n1", "Clock", "Set the wall clock forward by: 1 s")
	if got := remainingTTL("n1"); got < was-1.1 || got > was-0.9 {
		t.Errorf("TTL after a 1 s forward jump = %v s, was %v", got, was)
	}
	if got := level("n1") / full; got > 0.92 || got < 0.85 {
		t.Errorf("level after losing 1 s of 10 s = %v of the original, want about 0.9", got)
	}
	if other := remainingTTL("n2"); other < was-0.1 {
		t.Errorf("n2's TTL dropped to %v s, although its clock did not change", other)
	}
	g.changeRun(func() {
		g.openMenu(mouse, "node:n1")
		g.chooseItem(mouse, "Clock")
		g.chooseItem(mouse, "Set the wall clock forward by", "custom…")
		g.waitOpen("amount")
		g.typeLine("15s")
	})
	if got := remainingTTL("n1"); got != -1 {
		t.Errorf("after a jump past its expiry, the key still has %v s left", got)
	}
	g.pressAction(mouse, "undo")
	g.injectFault(mouse, "node:n1", "Clock", "Set the wall clock back by: 1 s")
	if got := remainingTTL("n1"); got < was-0.1 || got > was+0.1 {
		t.Errorf("TTL after jumping forward and back = %v s, was %v", got, was)
	}
}
