package browsertest

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// stageState is the state that a URL must restore.
type stageState struct {
	viewSnapshot
	Branches string // markup, which includes the names and the selection
	Tab      string // the selected view on a narrow screen
	Compared string // the comparison panel's text, if it is open
	Seed     string
}

func (g stage) state() stageState {
	g.t.Helper()
	s := eval[stageState](g.tab, fmt.Sprintf(`({
		Branches: %s.innerHTML, Tab: document.querySelector("#stage").dataset.tab,
		Compared: %s.hidden ? "" : %[2]s.textContent, Seed: %s.textContent,
	})`, g.part("branches"), g.part("compare"), g.part("seed")))
	s.viewSnapshot = g.snapshot()
	s.Space = "" // the diagram's pan and zoom are not in the URL
	return s
}

// checkState waits for the URL and the page to agree, then compares the stage with want.
func (g stage) checkState(want stageState, how string) {
	g.t.Helper()
	g.waitURLSynced()
	got := g.state()
	if diff := got.viewSnapshot.diff(want.viewSnapshot); diff != "" {
		g.t.Errorf("%s: %s", how, diff)
	}
	got.viewSnapshot, want.viewSnapshot = viewSnapshot{}, viewSnapshot{}
	if got != want {
		g.t.Errorf("%s: state =\n%+v\nwant\n%+v", how, got, want)
	}
}

// waitURLSynced waits until the page shows the state in the URL's fragment.
func (g stage) waitURLSynced() {
	g.t.Helper()
	g.waitPaint()
	g.wait(fmt.Sprintf(`(() => {
		const parts = location.hash.slice(1).split("&").map(part => part.split("="));
		const says = new Map(parts);
		const step = document.querySelector("#stage [data-part=events] [aria-current] [data-arg]");
		const tabs = [...%[1]s.children];
		return ["paused", "ended"].includes(document.querySelector("#stage").dataset.mode) &&
			Math.floor(says.get("t") / 1000) === Math.round(parseFloat(%[2]s.textContent) * 1000) &&
			(!says.has("h") || step === null || Number(says.get("h")) === Number(step.dataset.arg) + 1) &&
			tabs.length === parts.filter(([key]) => key === "r" || key === "a").length &&
			tabs.findIndex(tab => tab.ariaPressed === "true") === Number(says.get("p") ?? 0) &&
			says.has("c") === !%[3]s.hidden;
	})()`, g.part("branches"), g.part("clock"), g.part("compare")))
	g.waitPaint()
}

// Each action adds a browser history entry, and moving the playhead does not. Back and
// Forward undo and redo actions.
func TestBackAndForward(t *testing.T) {
	t.Parallel()
	g := openStage(t, serve(t), "failover", desktop)
	steps := func() int { return eval[int](g.tab, "history.length") }
	initial := steps()
	g.press(kb.ArrowLeft)
	g.waitURLSynced()
	if got := steps(); got != initial {
		t.Errorf("stepping added %d history entries, want 0", got-initial)
	}
	before := g.state()
	g.injectFault(keyboard, "node:n2", "Crash", "Stay down")
	g.waitURLSynced()
	crashed := g.state()
	g.injectFault(keyboard, "client:A", "Pause the whole process for: 2s")
	g.waitURLSynced()
	paused := g.state()
	if got := steps(); got != initial+2 {
		t.Errorf("two actions added %d history entries, want 2", got-initial)
	}
	for _, move := range []struct {
		by   string
		want stageState
	}{{"back", crashed}, {"back", before}, {"forward", crashed}, {"forward", paused}} {
		now := g.fragment()
		eval[bool](g.tab, "history."+move.by+"(), true")
		g.wait(fmt.Sprintf("location.hash.slice(1) !== %q", now))
		g.checkState(move.want, move.by)
	}
}
