//go:build browser

package browsertest

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"lockstep/server/cli"
	"lockstep/sim/trace"
)

// commandLineHash returns the trace hash that "lockstep run" prints.
func commandLineHash(t *testing.T, args ...string) string {
	t.Helper()
	var out, stderr bytes.Buffer
	if status := cli.Run(context.Background(), append([]string{"run", "--format", "json"}, args...), &out, &stderr); status != 0 {
		t.Fatalf("lockstep run %v: status %d: %s", args, status, stderr.String())
	}
	lines := bytes.Split(bytes.TrimSpace(out.Bytes()), []byte("\n"))
	var end struct{ Kind, Hash string }
	if err := json.Unmarshal(lines[len(lines)-1], &end); err != nil || end.Kind != "end" || end.Hash == "" {
		t.Fatalf("last line = %s, %v; want an end event with a hash", lines[len(lines)-1], err)
	}
	return end.Hash
}

// Step until A holds the lock, step back to the start, then play to the end. The page and
// the CLI must report the same hash.
func TestStepForwardBackAndPlayToTheEnd(t *testing.T) {
	t.Parallel()
	g := openFigure(t, serve(t), desktop)
	first, clock := g.picture(), g.text("clock")

	holds := g.narration(trace.Hold, "A")
	steps := 0
	for ; g.text("now") != holds; steps++ {
		if steps > 100 {
			t.Fatalf("A does not hold the lock after %d steps; narration = %q", steps, g.text("now"))
		}
		before := g.picture() + g.text("now")
		g.click("step")
		if g.picture()+g.text("now") == before {
			t.Errorf("step %d changed nothing visible (%s)", steps, g.text("now"))
		}
	}
	const card = `[data-part="client-A"]`
	if got := eval[int](g.tab, "document.querySelectorAll('#scene-1 "+card+" .vote').length"); got < 3 {
		t.Errorf("A holds the lock with %d OK marks, want at least 3", got)
	}
	const bar = card + ` [data-slot="width"]`
	full := g.numericAttr(bar, "width")
	for range 10 {
		g.click("step")
		steps++
	}
	if left := g.numericAttr(bar, "width"); left <= 0 || left >= full {
		t.Errorf("validity bar width = %v on acquiring and %v ten steps later, want it to shrink", full, left)
	}

	for range steps {
		g.click("back")
	}
	if g.picture() != first || g.text("clock") != clock {
		t.Errorf("after %d steps forward and back, clock = %s, want %s; picture:\n%s\nwant\n%s", steps, g.text("clock"), clock, g.picture(), first)
	}

	g.setSpeed("10")
	g.click("play")
	g.waitMode("ended")
	hash := commandLineHash(t, "redlock")
	if got := eval[string](g.tab, g.part("hash")+".dataset.hash"); got != hash {
		t.Errorf("page hash = %s, CLI hash = %s", got, hash)
	}
	if got := g.text("hash"); !strings.Contains(got, hash[:8]) {
		t.Errorf("displayed hash = %q, want a prefix of %s", got, hash)
	}
	for range 3 {
		g.click("back")
	}
	if got := g.text("hash"); got != "" {
		t.Errorf("hash %q is shown before the end of the run", got)
	}
}

func TestPageWithoutScript(t *testing.T) {
	t.Parallel()
	f := serve(t)
	s := desktop
	s.noScript = true
	b := open(t, f.address+lessonPath, s)
	g := figure{b, "scene-1"}
	if !strings.HasPrefix(g.picture(), "<svg") || g.text("now") == "" {
		t.Errorf("no picture or narration without JavaScript: %.80q", g.picture())
	}
	if got := eval[int](b, "document.querySelectorAll('#scene-1 button:not(:disabled)').length"); got != 0 {
		t.Errorf("%d buttons are enabled without JavaScript", got)
	}
	if got := eval[[]string](b, "[...document.querySelectorAll('#scene-1 .status')].map(e => e.innerText.trim()).filter(text => text)"); len(got) != 1 {
		t.Errorf("status messages = %q, want one", got)
	}
	if !eval[bool](b, "document.querySelector('#scene-1 .source li.now') !== null") {
		t.Error("the current source line is not highlighted")
	}
	if got := eval[string](b, "document.querySelector('main').innerText"); !strings.Contains(got, "majorit") {
		t.Error("the lesson text is missing")
	}
}

// successNarration is the final narration of a run without violations.
const successNarration = "Mutual exclusion held and no client got stuck."

func TestPlayingShowsTheFiveSteps(t *testing.T) {
	checkFiveSteps(t, func(g figure) {
		g.speedUp()
		g.click("play")
		g.wait("said.size >= 5 || " + g.modeIs("ended"))
		g.press(kb.Home)
	})
}

func TestSteppingShowsTheFiveSteps(t *testing.T) {
	checkFiveSteps(t, func(g figure) {
		g.wait("said.size >= 5 || " + g.modeIs("ended") + " || " + g.element("[data-do=step]") + ".click()")
	})
}

// checkFiveSteps checks that advance shows each of Redlock's five steps with its narration, even
// those that share an instant. Playback then ends with the verdict.
func checkFiveSteps(t *testing.T, advance func(figure)) {
	t.Parallel()
	g := openFigure(t, serve(t), desktop)
	eval[bool](g.tab, fmt.Sprintf(`((stage, now) => {
		window.steps = new Set(), window.said = new Set();
		const look = () => {
			const step = stage.querySelector('[data-part="state-A"]')?.textContent.match(/step (\d) of 5/)?.[1];
			const lit = document.querySelector('#scene-1 li.now[data-who~=A] code')?.textContent.trim() ?? "";
			const tells = now.textContent.match(/^Step (\d) of 5.*\bA\b/)?.[1];
			if (step) steps.add(step);
			if (tells) said.add(tells + (tells === step ? " as drawn" : " but drawn " + step) + (lit ? ", lit" : ", unlit"));
		};
		new MutationObserver(look).observe(document.getElementById("scene-1"), {childList: true, characterData: true, subtree: true, attributes: true});
		return true;
	})(%s, %s)`, g.part("stage"), g.part("now")))
	g.press(kb.Home)
	g.waitPaint()
	advance(g)
	if got := eval[string](g.tab, "[...steps].sort().join()"); got != "1,2,3,4,5" {
		t.Errorf("the picture showed steps %s, want 1 to 5", got)
	}
	for i, got := range eval[[]string](g.tab, "[...said].sort()") {
		if want := fmt.Sprintf("%d as drawn, lit", i+1); got != want {
			t.Errorf("narrated step = %s, want %s", got, want)
		}
	}
	g.setSpeed("10")
	g.click("play")
	g.waitMode("ended")
	if got := g.text("now"); !strings.Contains(got, successNarration) {
		t.Errorf("final narration = %q", got)
	}
	if n := eval[int](g.tab, "document.querySelectorAll('#scene-1 li.now').length"); n != 0 {
		t.Errorf("%d source lines are highlighted after the run ended", n)
	}
}

// Keys, buttons, the scrubber and playback all reach the same first and last frames.
func TestEveryRouteToStartAndEnd(t *testing.T) {
	t.Parallel()
	g := openFigure(t, serve(t), desktop)
	poster := g.picture()
	type snapshot struct{ now, clock, picture string }
	capture := func() snapshot { g.waitPaint(); return snapshot{g.text("now"), g.text("clock"), g.picture()} }

	g.press(kb.End)
	g.waitMode("ended")
	end := capture()
	if !strings.Contains(end.now, successNarration) {
		t.Errorf("narration after End = %q", end.now)
	}
	g.press(kb.Home)
	begin := capture()
	if begin.clock != "0.000 s" || begin.picture == poster {
		t.Errorf("Home moved to %s, want the first frame and not the poster", begin.clock)
	}
	g.press("n")
	g.click("restart")
	if got := capture(); got != begin {
		t.Errorf("Restart reached %q at %s, want the first frame", got.now, got.clock)
	}
	eval[bool](g.tab, fmt.Sprintf(`(s => { s.value = s.max; return s.dispatchEvent(new Event("input", {bubbles: true})); })(%s)`, g.part("scrubber")))
	g.waitMode("ended")
	if got := capture(); got != end {
		t.Errorf("scrubbing reached %q at %s, want the last frame", got.now, got.clock)
	}
	g.setSpeed("10")
	g.click("play")
	g.waitMode("playing")
	g.waitMode("ended")
	if got := capture(); got != end {
		t.Errorf("playback reached %q at %s, want the last frame", got.now, got.clock)
	}
}

// The server-rendered frame is a preview: stepping continues from it, but the first Play
// starts at the beginning.
func TestPoster(t *testing.T) {
	t.Parallel()
	g := openFigure(t, serve(t), desktop)
	initial := g.position()
	if initial == 0 {
		t.Fatal("invalid fixture: the poster is the first frame")
	}
	picture, now := g.picture(), g.text("now")
	g.press(kb.ArrowLeft)
	if g.position() >= initial || g.picture() == picture || g.text("now") == now { // g.position waits for the paint
		t.Error("stepping back from the poster changed nothing visible")
	}
	g.press(kb.ArrowRight)
	if g.position() != initial || g.picture() != picture {
		t.Error("stepping forward did not return to the poster")
	}

	g = openFigure(t, serve(t), desktop)
	g.setSpeed("0.1")
	g.click("play")
	g.waitMode("playing")
	g.press("k")
	if got := g.position(); got >= initial {
		t.Errorf("the first Play reached %d, want a position before the poster at %d", got, initial)
	}
}
