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

	"lockstep/sim/trace"
)

// The stage works with a screen reader, reduced motion, color blindness and any input
// device.
func TestStageAccessibleInteraction(t *testing.T) {
	t.Parallel()
	f := serve(t)
	runParallel(t, "announcements", func(t *testing.T) { testStageAnnouncements(t, f) })
	runParallel(t, "reduced motion", func(t *testing.T) { testStageReducedMotion(t, f) })
	runParallel(t, "not by color alone", func(t *testing.T) { testNotByColorAlone(t, f) })
	runParallel(t, "scrubber by touch, mouse and keys", func(t *testing.T) { testStageScrubber(t, f) })
}

// recordAnnouncementsJS records changes to ARIA live regions in window.said, and returns
// the number of regions.
const recordAnnouncementsJS = `(() => {
	window.said = [];
	window.saidWhilePlaying = [];
	const record = text => {
		said.push(text);
		if (document.querySelector("[data-mode=playing]")) saidWhilePlaying.push(text);
	};
	const live = [...document.querySelectorAll("[aria-live], [role=status], [role=alert], [role=log], output")].filter(e => e.ariaLive !== "off");
	for (const e of live) new MutationObserver(() => e.checkVisibility() && e.textContent.trim() && record((e.dataset.part ?? "") + ": " + e.textContent.trim())).observe(e, {childList: true, characterData: true, subtree: true});
	return live.length;
})()`

// holdTimersJS defers timeouts of 200 ms to 1 s until releaseTimers is called, so that key
// presses count as quick however slow the machine is.
const holdTimersJS = `(() => {
	const {setTimeout, clearTimeout} = window, held = new Map();
	window.setTimeout = (callback, ms, ...args) => {
		if (!(ms >= 200 && ms <= 1000)) return setTimeout(callback, ms, ...args);
		const id = setTimeout(() => {});
		held.set(id, () => callback(...args));
		return id;
	};
	window.clearTimeout = id => { held.delete(id); clearTimeout(id); };
	window.releaseTimers = async () => {
		window.setTimeout = setTimeout;
		for (const callback of held.values()) await callback(); // observers run between callbacks
		window.clearTimeout = clearTimeout;
		return true;
	};
	return true;
})()`

// checkAnnouncements checks that a step is announced once, that only the last of ten quick
// steps is announced, and that playback is silent.
func (g figure) checkAnnouncements() {
	g.t.Helper()
	if n := eval[int](g.tab, recordAnnouncementsJS); n == 0 {
		g.t.Fatal("there are no live regions")
	}
	checkAnnounced := func(after string) {
		g.t.Helper()
		g.wait("said.length > 0")
		if got, now := eval[[]string](g.tab, "said"), g.text("now"); len(got) != 1 || !strings.HasSuffix(got[0], now) {
			g.t.Errorf("announcements after %s = %q, want one ending in %q", after, got, now)
		}
		eval[bool](g.tab, "(said.length = 0, true)")
	}
	g.press(kb.Home)
	checkAnnounced("Home")
	g.setSpeed("10")
	g.press("k")
	g.waitMode("playing")
	g.waitMode("ended")
	if got := eval[[]string](g.tab, "saidWhilePlaying"); len(got) > 0 {
		g.t.Errorf("announced during playback: %q", got)
	}
	eval[bool](g.tab, holdTimersJS)
	g.press("0")
	g.waitPaint()
	eval[bool](g.tab, "(said.length = 0, true)") // the end of the run may have been announced
	for range 10 {
		g.press(kb.ArrowRight)
	}
	g.waitPaint()
	eval[bool](g.tab, "releaseTimers()")
	checkAnnounced("ten quick steps")
	g.press(kb.ArrowRight)
	checkAnnounced("one step")
}

func TestFigureAnnouncements(t *testing.T) {
	t.Parallel()
	openFigure(t, serve(t), desktop).checkAnnouncements()
}

// The stage announces steps like a figure, and also announces the effect of an action.
func testStageAnnouncements(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", desktop)
	g.checkAnnouncements()
	g.injectFault(keyboard, "client:A", "Pause the whole process for: 2s")
	g.wait("said.length > 0")
	if got, now := eval[[]string](g.tab, "said"), g.text("now"); !strings.HasSuffix(got[len(got)-1], now) {
		t.Errorf("announcements after an action = %q, want the last to end in %q", got, now)
	}
}

// With reduced motion, the stage shows only the instants of events and runs no animations.
func testStageReducedMotion(t *testing.T, f *frontend) {
	s := desktop
	s.reducedMotion = true
	g := openStage(t, f, "failover", s)
	eventTimes := map[trace.Time]bool{g.clockTime(): true}
	for _, e := range g.trace() {
		eventTimes[e.T/1000*1000] = true
	}
	eval[bool](g.tab, fmt.Sprintf(`(clock => {
		window.seen = new Set(), window.moved = new Set();
		new MutationObserver(() => {
			seen.add(clock.textContent);
			for (const a of document.getAnimations()) if (a.effect.getComputedTiming().duration > 1) moved.add((a.transitionProperty ?? a.animationName) + " of " + a.effect.target.className);
		}).observe(clock, {childList: true, characterData: true, subtree: true});
		return true;
	})(%s)`, g.part("clock")))
	g.press(kb.Home)
	g.setSpeed("10")
	g.press("k")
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
	if moved := eval[[]string](g.tab, "[...moved]"); len(moved) > 0 {
		t.Errorf("animations ran: %q", moved)
	}
}

// Shapes or words repeat everything that color conveys: clients, faults, violations, false
// beliefs and selections.
func testNotByColorAlone(t *testing.T, f *frontend) {
	g := openStage(t, f, "failover", desktop)
	shapes := eval[[]string](g.tab, `["A", "B"].map(id => document.querySelector('[data-part=stage] [data-part="client-' + id + '"] .shape').innerHTML)`)
	letters := eval[[]string](g.tab, `["A", "B"].map(id => document.querySelector('[data-part=stage] [data-part="client-' + id + '"] .badge-letter').textContent)`)
	if shapes[0] == shapes[1] || strings.Join(letters, "") != "AB" {
		t.Errorf("the clients have the shapes %q and the letters %q", shapes, letters)
	}
	for _, what := range []string{"crashed", "lock lost", "two at once"} {
		if got := g.text("stage"); !strings.Contains(got, what) {
			t.Errorf("the topology has no label %s", what)
		}
	}
	patterns := eval[[]string](g.tab, `[...document.querySelectorAll("[data-part=stage] pattern[id^=stage-bar]:not(.who-none)")].map(p => p.innerHTML + p.getAttribute("patternTransform"))`)
	for i, p := range patterns {
		if slices.Contains(patterns[:i], p) {
			t.Error("two bars have the same pattern")
		}
	}
	// Each kind of event has its own icon in the list.
	icons := eval[map[string]string](g.tab, `Object.fromEntries([...document.querySelectorAll("#stage [data-part=events] [data-do=event]")]
		.map(b => [b.querySelector(".text").textContent, b.querySelector(".sign").innerHTML])
		.filter(([text]) => /^Violation|acquires the lock|crashes/.test(text)).map(([text, sign]) => [text.match(/^Violation|acquires the lock|crashes/)[0], sign]))`)
	if len(icons) < 3 || icons["Violation"] == icons["crashes"] || icons["Violation"] == icons["acquires the lock"] || icons["Violation"] == "" {
		t.Errorf("icons for violations, decisions and faults = %q, want distinct ones", icons)
	}
	// The verdict has both text and an icon.
	if !strings.Contains(g.verdict(), "oversold") || !eval[bool](g.tab, g.element(".verdict .sign")+`.getBoundingClientRect().width > 8`) {
		t.Errorf("verdict = %q, want oversold with an icon", g.verdict())
	}
	// The selected branch is recognizable in forced-colors mode.
	g.injectFault(mouse, "client:A", "Pause the whole process for: 2s")
	weights := eval[[]string](g.tab, `[...document.querySelectorAll("#stage [data-part=branches] .btn")].map(b => (s => s.fontWeight + s.borderBottomStyle + s.textDecorationLine + s.boxShadow.replace(/rgba?\([^)]*\)/g, "").trim() + s.borderBottomWidth)(getComputedStyle(b)))`)
	if weights[0] == weights[1] {
		t.Errorf("the selected branch differs only by color: %q", weights)
	}
}

// The scrubber accepts touch, mouse and keyboard input in the same session, and shows the
// time during a drag.
func testStageScrubber(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", phone)
	b := eval[struct{ X, Y, Width, Height float64 }](g.tab, g.part("scrubber")+".getBoundingClientRect().toJSON()")
	if b.Height < 24 {
		t.Errorf("scrubber height = %v px, want at least 24 for touch", b.Height)
	}
	at := func(fraction float64) point { return point{b.X + 10 + fraction*(b.Width-20), b.Y + b.Height/2} }
	near := func(how string, want float64) {
		t.Helper()
		g.waitPaint()
		if got := eval[float64](g.tab, fmt.Sprintf("%[1]s.value / %[1]s.max", g.part("scrubber"))); got < want-0.1 || got > want+0.1 {
			t.Errorf("%s: want the scrubber near %v, got %v", how, want, got)
		}
		text := eval[string](g.tab, g.part("scrubber")+`.getAttribute("aria-valuetext")`)
		if clock := fmt.Sprintf("%.3f seconds", float64(g.clockTime())/1e6); text != clock {
			t.Errorf("%s: aria-valuetext = %q, want %q", how, text, clock)
		}
	}
	label := `(e => {
		const r = e.getBoundingClientRect();
		return getComputedStyle(e).visibility === "visible" && r.width > 0 && r.top >= 0 && r.bottom <= innerHeight && r.left >= 0 && r.right <= innerWidth && e.textContent === ` + g.part("clock") + `.textContent;
	})(` + g.part("scrub-time") + `)`
	g.dispatchTouch(input.DispatchTouchEventTypeTouchStart, at(0.2))
	for _, fraction := range []float64{0.3, 0.45, 0.6} {
		g.dispatchTouch(input.DispatchTouchEventTypeTouchMove, at(fraction))
		g.waitPaint()
		if !eval[bool](g.tab, label) {
			t.Errorf("drag to %v: the time label is hidden or wrong", fraction)
		}
	}
	g.dispatchTouch(input.DispatchTouchEventTypeTouchEnd)
	near("dragging", 0.6)
	g.do(chromedp.MouseClickXY(at(0.3).X, at(0.3).Y))
	near("clicking", 0.3)
	g.press(kb.End)
	g.waitMode("ended")
	near("End", 1)
	was := g.position()
	for range 6 { // the last steps share an instant
		g.press(kb.ArrowLeft)
	}
	if got := g.position(); got >= was {
		t.Errorf("Left on the scrubber moved from %d to %d, want an earlier position", was, got)
	}
}
