//go:build browser

package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

const shopPlays = `document.getElementById("stage")?.dataset.mode === "playing"`

const shopWaits = `!!document.querySelector("#stage[data-mode=paused] [data-label-for]")`

// newestLineShows is true if nothing clips or covers the top or the bottom of the log's last line.
const newestLineShows = `(line => {
	const { left, width, top, bottom } = line.getBoundingClientRect();
	return [top + 1, bottom - 1].every(y => line.contains(document.elementFromPoint(left + width / 2, y)));
})(document.querySelector(".shop-story > :last-child"))`

func TestShopOversellsUntilItIsFenced(t *testing.T) {
	t.Parallel()
	s := screen{width: 1366, height: 768}
	g := stage{figure{open(t, serve(t).address+"en/play?free", s), "stage"}}
	g.wait(shopWaits)
	responded := eval[bool](g.tab, `(async () => {
		const frame = () => new Promise(requestAnimationFrame);
		const label = document.querySelector(matchMedia("(hover: none)").matches ? ".host .for-touch" : ".host .for-mouse").getBoundingClientRect();
		const primary = document.querySelector('[aria-label="Crash n1"]');
		document.elementFromPoint(label.x + label.width / 2, label.y + label.height / 2).dispatchEvent(new MouseEvent("click", {bubbles: true}));
		await frame();
		return primary.getAttribute("aria-label") === "Restart n1" && `+shopPlays+`;
	})()`)
	if !responded {
		t.Error("the primary is not down in the frame after the tap")
	}
	g.speedUp()
	g.waitForText(".host .damaged", "= 21, not 20")
	g.waitForText("[data-mode=paused][data-answer=damaged] .answer", "n1 crashed before A’s key was copied to n2")
	g.waitForText(".shop-story > :last-child", "overwrites A’s update")
	for _, size := range []screen{{width: 1920, height: 1080}, s} {
		g.resize(size)
		g.wait(newestLineShows)
	}
	g.clickOn(fencingSwitch)
	g.waitForText(".shop-story", "Rejected")
	g.waitOnScreen("[data-mode=paused][data-answer=protected] .hint-lesson")
	if g.count(".host .damaged") > 0 {
		t.Error("the fenced stock is damaged")
	}
	eval[bool](g.tab, `Object.defineProperty(document, "hidden", {value: true}).dispatchEvent(new Event("visibilitychange"))`)
	waitStage(g.tab)
	g.checkWidth(s)
}

func TestShopByKeyboardWithReducedMotion(t *testing.T) {
	t.Parallel()
	s := screen{width: 390, height: 844, reducedMotion: true}
	g := waitStage(open(t, serve(t).address+"en/play?free", s))
	g.wait(shopWaits)
	g.waitForText(".now", "A holds the lock")
	g.enterOn(`[aria-label="Pause A"]`)
	g.waitForText(".now", "A pauses")
	g.press(kb.ArrowRight)
	g.waitForText(".now", "lock expires")
	if small := eval[[]string](g.tab, `[...document.querySelectorAll(".host [data-thing]")]
		.filter(el => (box => Math.min(box.width, box.height) < 44)(el.getBoundingClientRect())).map(el => el.dataset.thing)`); len(small) > 0 {
		t.Errorf("targets under 44 px: %q", small)
	}
	g.checkWidth(s)
	for _, found := range g.axeViolations(needAxe(t)) {
		t.Error(found)
	}
	g.openMenu(keyboard, "node:n1")
}

// Replacing the picture would drop a click whose button is still down.
func TestShopKeepsItsPictureWhileCaptionsChange(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play?free", screen{width: 1366, height: 768, reducedMotion: true}))
	g.wait(shopWaits)
	g.waitForText(".now", "A holds the lock")
	g.enterOn(`[aria-label="Crash n1"]`)
	g.wait(`(({shown, run}) => shown !== run)(document.getElementById("stage").dataset)`)
	eval[bool](g.tab, `window.picture = document.querySelector(".host svg"), true`)
	for _, result := range []string{"No reply comes", "n2 takes over"} {
		g.press(kb.ArrowRight)
		g.waitForText(".now", result)
	}
	if !eval[bool](g.tab, `(async () => {
		for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
		return picture.isConnected;
	})()`) {
		t.Error("a caption of two lines replaced the picture")
	}
}

// tapJS crashes a node at a part of the run that differs each time, so that no cache has the result.
// It returns the milliseconds until the new run is drawn, and those of an HTTP round trip.
const tapJS = `(async stage => {
	const frame = () => new Promise(requestAnimationFrame), scrubber = stage.querySelector("[data-part=scrubber]");
	const change = async act => {
		const before = stage.dataset.shown, start = performance.now();
		act();
		while (stage.dataset.shown === before) await frame();
		return performance.now() - start;
	};
	scrubber.value = scrubber.max * (.8 + Math.random() / 20);
	scrubber.dispatchEvent(new Event("input", {bubbles: true}));
	scrubber.dispatchEvent(new Event("change", {bubbles: true}));
	await new Promise(done => setTimeout(done, 500));
	const tap = await change(() => stage.querySelector('.host [data-thing="node:n2"]').dispatchEvent(new MouseEvent("click", {bubbles: true})));
	await change(() => stage.querySelector("[data-do=undo]").click());
	const start = performance.now();
	await (await fetch("/healthz", {cache: "no-store"})).text();
	return [tap, performance.now() - start];
})(document.getElementById("stage"))`

// BenchmarkTap measures the time from a tap to its new run, late in a Redlock shop that is playing.
func BenchmarkTap(b *testing.B) {
	g := open(b, serve(b).address+"en/play?free", screen{width: 1366, height: 768})
	g.wait(shopWaits)
	g.chooseSetup("redlock")
	g.wait(`document.getElementById("stage").dataset.shop === "redlock" && document.querySelector("[data-part=verdict]").dataset.outcome === "ok"`)
	var taps, trips []float64
	for b.Loop() {
		times := eval[[]float64](g, tapJS)
		taps, trips = append(taps, times[0]), append(trips, times[1])
	}
	b.ReportMetric(percentile(taps, 50), "ms/tap")
	b.ReportMetric(percentile(trips, 50), "ms/round-trip")
	b.ReportMetric(percentile(taps, 50)/percentile(trips, 50), "x/round-trip")
}
