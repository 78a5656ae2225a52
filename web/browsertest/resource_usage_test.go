//go:build browser

package browsertest

import (
	_ "embed"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/cdproto/runtime"
)

//go:embed testdata/spy.js
var spyScript string

// instrumentedTab returns a blank tab that injects testdata/spy.js into every page. The
// script counts the viewer's resources and can drive its animation frames.
func instrumentedTab(t testing.TB, s screen) *tab {
	t.Helper()
	b := blankTab(t, s)
	b.injectScript(spyScript)
	return b
}

// resourceUsage is a snapshot of the viewer's resources.
type resourceUsage struct {
	Callbacks  int `json:"callbacks"` // Go functions ever exported to JavaScript
	HeldValues int `json:"held"`      // JavaScript values referenced from Go
	Memory     int `json:"memory"`    // WebAssembly memory, in bytes
	Elements   int `json:"elements"`  // DOM elements
	Heap       int `json:"-"`         // live JavaScript heap, in bytes
}

func (b *tab) resourceUsage() resourceUsage {
	b.t.Helper()
	r := eval[resourceUsage](b, `({
		callbacks: spy.callbacks, held: spy.held(), memory: spy.memory(), elements: document.querySelectorAll("*").length,
	})`)
	b.do(command(heapprofiler.CollectGarbage, cdp.Empty{}))
	r.Heap = int(cdpCall(b, runtime.GetHeapUsage, cdp.Empty{}).UsedSize)
	return r
}

// enableCPUMetrics starts measuring the CPU time of the page's main thread.
func (b *tab) enableCPUMetrics() {
	b.t.Helper()
	b.do(command(performance.Enable, performance.EnableParams{TimeDomain: performance.EnableTimeDomainThreadTicks}))
}

// cpuTime returns the main thread's CPU time in ms: in scripts, and in total, which
// includes style, layout and paint.
func (b *tab) cpuTime() (script, total float64) {
	b.t.Helper()
	found := 0
	for _, m := range cdpCall(b, performance.GetMetrics, cdp.Empty{}).Metrics {
		switch m.Name {
		case "ScriptDuration":
			script, found = m.Value*1000, found+1
		case "TaskDuration":
			total, found = m.Value*1000, found+1
		}
	}
	if found != 2 {
		b.t.Fatal("the browser did not report ScriptDuration and TaskDuration")
	}
	return script, total
}

// useManualFrames makes spy.turn the only source of the viewer's animation frames, and
// waits for those already requested from the browser.
func (b *tab) useManualFrames() {
	b.t.Helper()
	eval[bool](b, "spy.pumped = true")
	b.waitPaint()
}

// playToEndJS is a function that plays the page's first figure to its end on a fake clock,
// ms per frame. It returns the number of frames, negated if the run did not end.
const playToEndJS = `(ms => {
	const figure = document.querySelector("figure.player");
	spy.pumped = true;
	if (figure.dataset.mode !== "playing") figure.querySelector("[data-do=play]").click();
	let frames = 0;
	while (spy.turn(ms)) frames++;
	return figure.dataset.mode === "ended" ? frames : -frames;
})`

// Repeated playback leaks neither callbacks nor DOM elements.
func TestPlaybackDoesNotLeak(t *testing.T) {
	t.Parallel()
	f := serve(t)
	b := instrumentedTab(t, desktop)
	b.navigate(f.address + lessonPath)
	b.wait(`document.querySelector("figure.player").dataset.mode === "paused"`)
	b.useManualFrames()
	var first resourceUsage
	for i := range 3 {
		if frames := eval[int](b, playToEndJS+"(50)"); frames < 100 {
			t.Fatalf("round %d: %d frames, want a finished run of at least 100", i, frames)
		}
		r := b.resourceUsage()
		switch {
		case i == 0:
			first = r
		case r.Callbacks != first.Callbacks || r.Elements != first.Elements:
			t.Errorf("round %d: %d callbacks and %d elements, want %d and %d as in the first round", i, r.Callbacks, r.Elements, first.Callbacks, first.Elements)
		}
	}
	if first.Callbacks == 0 {
		t.Error("no callbacks were counted, so the instrumentation is broken")
	}
}
