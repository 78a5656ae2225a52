package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"lockstep/sim/run"
	"lockstep/sim/trace"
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

// shareURL returns the URL in the Share dialog.
func (g stage) shareURL() string {
	g.t.Helper()
	g.openDialog("share", "share")
	address := eval[string](g.tab, g.part("share-address")+".value")
	g.closeDialog()
	return address
}

// setLocation assigns location.href, like editing the address bar. It does not wait.
func (g stage) setLocation(address string) {
	g.t.Helper()
	eval[bool](g.tab, fmt.Sprintf(`(location.href = %q, true)`, address))
}

// reload reloads the page and waits until the stage can be played.
func (g stage) reload() {
	g.t.Helper()
	g.waitNavigation(func() { eval[bool](g.tab, "setTimeout(() => location.reload()), true") })
	waitStage(g.tab)
}

// After each change, the shared URL restores the runs, their names, the selected branch,
// the time, the view and the comparison. So does a reload.
func TestURLRestoresStageState(t *testing.T) {
	t.Parallel()
	f := serve(t)
	g := openStage(t, f, "failover", desktop)
	copied := openStage(t, f, "failover", desktop)
	for _, change := range []struct {
		name string
		do   func()
	}{
		{"a step", func() { g.press(kb.ArrowLeft) }},
		{"a step within an instant", func() { g.press(kb.ArrowLeft) }},
		{"a crash", func() { g.injectFault(keyboard, "node:n2", "Crash", "Stay down") }},
		{"a name", func() {
			g.dispatchClick(`#stage [data-part=branches] [aria-pressed="true"]`)
			g.waitOpen("menu")
			g.dispatchClick(dialog("menu") + " [data-do=rename]")
			g.waitOpen("name")
			g.typeLine("n2 & Söhne, 第二")
			g.waitClosed()
		}},
		{"a second crash", func() { g.injectFault(keyboard, "node:s1", "Crash", "Stay down") }},
		{"back to the first branch", func() { g.dispatchClick("#stage [data-part=branches] [data-arg='0']") }},
		{"another seed", func() { g.changeRun(func() { g.dispatchClick("#stage [data-do=seed]") }) }},
		{"undo", func() { g.changeRun(func() { g.dispatchClick("#stage [data-do=undo]") }) }},
		{"redo", func() { g.changeRun(func() { g.dispatchClick("#stage [data-do=redo]") }) }},
		{"a comparison", func() {
			g.openDialog("compare", "menu")
			g.dispatchClick(dialog("menu") + " [data-do=compare-to]")
			g.waitClosed()
		}},
		{"the end", func() { g.press(kb.End) }},
		{"a view", func() { g.press("3") }},
		{"the beginning", func() { g.press(kb.Home) }},
		{"no comparison", func() { g.dispatchClick("#stage [data-do=compare-end]") }},
		{"a deleted branch", func() {
			g.dispatchClick(`#stage [data-part=branches] [aria-pressed="true"]`)
			g.waitOpen("menu")
			g.changeRun(func() { g.dispatchClick(dialog("menu") + " [data-do=delete]") })
		}},
	} {
		change.do()
		address := inFullView(g.shareURL())
		want := g.state()
		copied.setLocation(address)
		copied.checkState(want, change.name+", copied")
		if change.name == "the end" || change.name == "a second crash" {
			g.reload()
			g.checkState(want, change.name+", reloaded")
			waitStage(open(t, address, desktop)).checkState(want, change.name+", in a new tab")
		}
	}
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

// longestRun returns a run with the maximum number of actions.
func longestRun() *run.Run {
	r := &run.Run{Scenario: "redlock"}
	for i := range run.MaxActions {
		r.Actions = append(r.Actions, run.Action{At: trace.Time(1000 + 10*i), Verb: run.Pause, Of: run.OfClient, Target: "A", For: trace.Millisecond})
	}
	return r
}

// A run with the maximum number of actions opens from its link, and rejects one more with
// a message.
func TestLongestRunOpens(t *testing.T) {
	t.Parallel()
	f := serve(t)
	address := f.address + "en/play/redlock?view=full#r=" + longestRun().Link() + "&t=7000"
	g := waitStage(open(t, address, desktop))
	if got := eval[string](g.tab, g.part("clock")+".textContent"); !strings.HasPrefix(got, "0.007") {
		t.Errorf("the run opened at %s, want 0.007", got)
	}
	want := g.state()
	g.setLocation(inFullView(g.shareURL()))
	g.reload()
	g.checkState(want, "reloaded")
	g.openMenu(keyboard, "client:A")
	g.chooseItem(keyboard, "Pause the whole process for", "2s")
	g.wait(g.part("status") + ".textContent.includes('reached its action limit')")
}

// A URL with a missing, truncated, incompatible or unknown run shows an error, and the
// page stays usable.
func TestInvalidRunURLs(t *testing.T) {
	t.Parallel()
	f := serve(t)
	valid := (&run.Run{Scenario: "failover", Seed: 7}).Link()
	const page = "en/play/failover?view=full#"
	type invalidURL struct{ fragment, wantStatus string }
	check := func(g stage, name, wantStatus string) {
		g.t.Helper()
		g.wait(fmt.Sprintf("%s.textContent.includes(%q)", g.part("status"), wantStatus))
		if !strings.HasPrefix(g.picture(), "<") {
			g.t.Errorf("%s: the picture is missing", name)
		}
		g.wait("!" + g.element("[data-do=play]") + ".disabled")
	}
	for name, c := range map[string]invalidURL{
		"old":          {"r=AQdmYWlsb3Zlcg", "incompatible version of Lockstep"},
		"truncated":    {"r=" + valid[:len(valid)-3], "This link is invalid"},
		"other engine": {"r=" + (&run.Run{Scenario: "failover", Engine: "0"}).Link(), "This run cannot be shown"},
	} {
		runParallel(t, name, func(t *testing.T) {
			g := stage{figure{open(t, f.address+page+c.fragment, desktop), "stage"}}
			check(g, name, c.wantStatus)
			g.injectFault(keyboard, "node:n2", "Crash", "Stay down")
			if got := g.text("status"); strings.TrimSpace(got) != "" {
				t.Errorf("the error %q is still shown after switching runs", got)
			}
		})
	}
	runParallel(t, "in an open page", func(t *testing.T) {
		g := openStage(t, f, "failover", desktop)
		for name, c := range map[string]invalidURL{
			"bad characters":    {"r=" + valid + "%F0%9F%94%92&t=5", "This link is invalid"},
			"bad time":          {"r=" + valid + "&t=soon", "This link is invalid"},
			"bad branch":        {"r=" + valid + "&p=3", "This link is invalid"},
			"no run":            {"x=5", "does not contain a run"},
			"too long":          {"r=" + strings.Repeat("A", 1<<17), "This link is invalid"},
			"unknown parameter": {"r=" + (&run.Run{Scenario: "failover", Params: []run.Param{{Name: "colour", Value: "red"}}}).Link(), "This run cannot be shown"},
			"other edition":     {"r=" + (&run.Run{Scenario: "failover", Edition: 1}).Link(), "This run cannot be shown"},
		} {
			g.setLocation(f.address + page + c.fragment)
			check(g, name, c.wantStatus)
			g.setLocation(f.address + page + "r=" + valid + "&t=5000")
			g.wait(g.part("status") + ".textContent.trim() === ''")
			g.waitURLSynced()
		}
	})
}

func TestValidURLAfterAnInvalidOne(t *testing.T) {
	t.Parallel()
	f := serve(t)
	bad := &run.Run{Scenario: "failover", Engine: "0"}
	g := stage{figure{open(t, f.address+"en/play/failover?view=full#r="+bad.Link(), desktop), "stage"}}
	g.wait(g.part("status") + ".textContent.trim() !== ''")
	g.setLocation(f.address + "en/play/failover?view=full#r=" + (&run.Run{Scenario: "failover", Seed: 7}).Link() + "&t=5000")
	g.wait(g.part("status") + ".textContent.trim() === ''")
	if got := g.text("clock"); !strings.HasPrefix(got, "0.005") {
		t.Errorf("clock = %s, want 0.005", got)
	}
	if got := g.text("seed"); got != "Seed 7" {
		t.Errorf("seed label = %q, want Seed 7", got)
	}
}

// A fragment for another scenario redirects to that scenario's page in the same language,
// and keeps the fragment's state.
func TestFragmentOfAnotherScenario(t *testing.T) {
	t.Parallel()
	f := serve(t)
	link := (&run.Run{Scenario: "redlock", Seed: 9}).Link()
	g := stage{figure{open(t, f.address+"ms/play/failover?view=full", desktop), "stage"}}
	waitStage(g.tab)
	g.waitNavigation(func() { g.setLocation(f.address + "ms/play/failover?view=full#r=" + link + "&t=4000&v=time") })
	waitStage(g.tab)
	if got := eval[string](g.tab, "location.pathname"); got != "/ms/play/redlock" {
		t.Errorf("path = %s, want /ms/play/redlock", got)
	}
	if got := g.state(); !strings.HasPrefix(got.Clock, "0.004") || got.Tab != "time" || !strings.HasSuffix(got.Seed, " 9") {
		t.Errorf("after the redirect: clock = %s, view = %s, seed = %s", got.Clock, got.Tab, got.Seed)
	}
}

// A step taken immediately before a reload or a language switch is not lost.
func TestStepJustBeforeUnload(t *testing.T) {
	t.Parallel()
	g := openStage(t, serve(t), "redlock", desktop)
	step := func() string {
		g.waitPaint()
		return eval[string](g.tab, "document.querySelector('#stage [data-part=events] [aria-current] [data-arg]').dataset.arg")
	}
	g.press(kb.ArrowRight)
	after := step()
	for _, leave := range []string{"location.reload()", "document.querySelector('a[hreflang=ms]').click()"} {
		g.press(kb.ArrowLeft)
		g.waitURLSynced()
		g.waitNavigation(func() {
			eval[bool](g.tab, fmt.Sprintf("setTimeout(() => { document.querySelector('#stage [data-do=step]').click(); %s; }), true", leave))
		})
		waitStage(g.tab)
		if got := step(); got != after {
			t.Errorf("after %s the current event is %s, want %s", leave, got, after)
		}
	}
}

// Switching language keeps the fragment and the stage's state.
func TestLanguageSwitchKeepsFragment(t *testing.T) {
	t.Parallel()
	g := openStage(t, serve(t), "failover", desktop)
	g.injectFault(keyboard, "node:n2", "Crash", "Stay down")
	g.press(kb.ArrowRight)
	g.waitURLSynced()
	was, fragment := g.state(), g.fragment()
	for _, lang := range []string{"ms", "zh", "en"} {
		g.waitNavigation(func() { g.clickOn(`.langs a[hreflang="` + lang + `"]`) })
		waitStage(g.tab)
		g.waitURLSynced()
		if got := eval[string](g.tab, "document.documentElement.lang.slice(0, 2)"); got != lang {
			t.Errorf("page language = %s, want %s", got, lang)
		}
		if got := g.fragment(); got != fragment {
			t.Errorf("%s: fragment = %s, want %s", lang, got, fragment)
		}
		got := g.state()
		if got.Clock != was.Clock || len(g.branches()) != 2 || g.selectedBranch() != 1 || (got.Topology == was.Topology) != (lang == "en") {
			t.Errorf("%s: at %s, %q, branch %d: %s", lang, got.Clock, g.branches(), g.selectedBranch(), got.diff(was.viewSnapshot))
		}
	}
}

// inFullView makes a shared link, which opens in the simple picture, open in the full view.
func inFullView(link string) string { return strings.Replace(link, "#", "?view=full#", 1) }
