//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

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
