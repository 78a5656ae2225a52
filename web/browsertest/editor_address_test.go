//go:build browser

package browsertest

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"lockstep/sim/run"
	"lockstep/web/playground/runtree"
)

var correctLock = strings.Replace(racyLock, racyRelease, safeRelease, 1)

func (p editorPage) shownRun() string {
	p.t.Helper()
	return eval[string](p.tab, stageDataJS+".shown")
}

// expectHiddenRun waits for a run, and fails if the address has a fragment.
func (p editorPage) expectHiddenRun(step, link string) {
	p.t.Helper()
	p.wait(fmt.Sprintf("%s.shown === %q", stageDataJS, link))
	if got := eval[string](p.tab, "location.hash"); got != "" {
		p.t.Errorf("after %s, the address has %.40s, want no fragment", step, got)
	}
}

func TestEditorKeepsItsCodeOutOfTheAddress(t *testing.T) {
	t.Parallel()
	f := serve(t)
	p := editorPage{open(t, f.address+"en/code", laptop)}
	p.waitEditorReady()
	p.run(correctLock + "\nconsole.log('redis://:hunter2@cache.example.org');")
	p.waitText("#program-output", "hunter2")
	p.wait(`document.getElementById("program-stale").hidden && ` + stageDataJS + `.shown !== ` + stageDataJS + `.run`)
	plain := p.shownRun()
	p.expectHiddenRun("Run", plain)

	g := waitStage(p.tab)
	g.findFailure("The run fails when")
	g.changeRun(func() { g.press(kb.Enter) })
	g.waitOutcome("broken")
	failing := p.shownRun()
	p.expectHiddenRun("a fault", failing)

	p.reload()
	p.expectHiddenRun("a reload", failing)
	if got := waitStage(p.tab).branches(); len(got) != 2 {
		t.Errorf("after a reload, the branches are %q, want two", got)
	}
	eval[bool](p.tab, `history.back() ?? true`)
	p.expectHiddenRun("Back", plain)
	eval[bool](p.tab, `history.forward() ?? true`)
	p.expectHiddenRun("Forward", failing)

	p.follow(".langs a[lang=zh]")
	p.expectHiddenRun("a change of language", failing)

	p.activate("#stage [data-do=share]")
	p.waitText("#share-code", "密码")
	p.wait(`document.getElementById("embed-html").value.includes("/embed/r=")`)
	p.press(kb.Escape)

	reader := editorPage{open(t, f.address+"en/code"+p.sharedFragment(), laptop)}
	reader.expectHiddenRun("opening the link", failing)
	reader.waitText(".program-source", "hunter2")
}

func TestEditorSharesTheCodeOnScreen(t *testing.T) {
	t.Parallel()
	f := serve(t)
	p := editorPage{open(t, f.address+"en/code", laptop)}
	p.waitEditorReady()
	p.run(correctLock + "\nconsole.log('redis://:hunter2@cache.example.org');")
	p.waitText("#program-output", "hunter2")

	p.write("let = = 1;")
	p.activate("#stage [data-do=share]")
	p.waitText("#program-problem", "1")
	if p.exists("dialog.share[open]") {
		t.Fatal("Share offers a link, although the code on screen cannot run")
	}

	edited := correctLock + "\nconsole.log('no password');"
	p.write(edited)
	tree, _, err := runtree.Parse(strings.TrimPrefix(p.sharedFragment(), "#"))
	if err != nil {
		t.Fatal(err)
	}
	for _, branch := range tree.Branches() {
		if r, err := run.Parse(branch.Link); err != nil || r.Program() != edited {
			t.Errorf("a branch of the link does not have the code on screen: %s (%v)", branch.Link, err)
		}
	}
}

func TestEditorCarriesItsRunToANewTab(t *testing.T) {
	t.Parallel()
	f := serve(t)
	author := editorPage{open(t, f.address+"en/code", laptop)}
	author.waitEditorReady()
	author.write(correctLock + "\nconsole.log('shared');")
	fragment := author.sharedFragment()

	reader := editorPage{open(t, f.address+"en/code"+fragment, laptop)}
	reader.waitText("#program-output", "shared")
	href := eval[string](reader.tab, `(link => (link.dispatchEvent(new Event("contextmenu")), link.href))(document.querySelector(".langs a[lang=ms]"))`)
	if strings.Contains(href, "#") {
		t.Errorf("the link to Malay is %.60s, want no fragment", href)
	}
	editorPage{reader.openSibling(href)}.expectHiddenRun("opening a new tab", reader.shownRun())
}

func TestEditorReloadsTheCodeOfItsRun(t *testing.T) {
	t.Parallel()
	f := serve(t)
	author := editorPage{open(t, f.address+"en/code", laptop)}
	author.waitEditorReady()
	author.checkLock(racyLock + "\n// theirs")
	author.waitText("#check-replay", "A deletes B’s lock")
	finding := author.sharedFragment()

	p := editorPage{open(t, f.address+"en/code", laptop)}
	p.waitEditorReady()
	p.checkLock(racyLock + "\n// older draft")
	p.waitText("#check-status", "This lock has a bug")
	p.navigate(f.address + "ms/code")
	p.navigate(f.address + "en/code" + finding)
	p.waitText(".program-source", "// theirs")
	p.waitText("#check-replay", "A deletes B’s lock")

	// The link's code has been checked here, but is in no draft.
	p.reload()
	p.waitText(".program-source", "// theirs")
	p.waitText("#check-replay", "A deletes B’s lock")

	p.waitEditorReady()
	p.checkLock(correctLock + "\n// fixed")
	p.waitText("#check-status", "The lock passed")
	p.waitText("[data-part=verdict]", "once")
	p.reload()
	p.waitText("#check-status", "The lock passed")
	p.waitText(".program-source", "// fixed")

	// An edit that has not run yet stays too, and so does the older draft.
	p.waitEditorReady()
	p.write(correctLock + "\n// newer")
	p.reload()
	p.waitText("#program-stale", "earlier run")
	p.waitText(".program-source", "// newer")
	p.waitText("#draft-list", "redis.get")
}

func TestEditorKeepsAnUncheckedFixOverSeveralPageLoads(t *testing.T) {
	t.Parallel()
	p := editorPage{open(t, serve(t).address+"en/code", laptop)}
	p.waitEditorReady()
	p.checkLock(racyLock)
	p.waitText("#check-replay", "A deletes B’s lock")
	p.wait(stageDataJS + `.shown === new URLSearchParams(history.state.slice(1)).get("r")`)
	p.write(correctLock + "\n// fixed")

	for _, load := range []func(){p.reload, func() { p.follow(".langs a[lang=ms]") }, p.reload} {
		load()
		p.wait(`!document.getElementById("program-stale").hidden && !document.querySelector("#program [aria-busy=true]")`)
		p.waitText(".program-source", "// fixed")
	}
}

// resultOnScreenJS reports whether the run's result and its picture are both above the controls.
const resultOnScreenJS = `["#check-replay:not([hidden]), .verdict", "#view-topology .hosts"].every(selector => {
	const box = document.querySelector(selector).getBoundingClientRect();
	return box.height > 0 && box.top >= -1 && box.top + box.height / 2 < document.querySelector("#stage .controls").getBoundingClientRect().top;
})`

func TestEditorScrollsToAFailureOnAPhone(t *testing.T) {
	t.Parallel()
	f, small := serve(t), screen{width: 360, height: 740, reducedMotion: true}
	p := editorPage{open(t, f.address+"en/code", small)}
	p.waitEditorReady()
	p.checkLock(correctLock)
	p.waitText("#check-status", "The lock passed")
	g := waitStage(p.tab)
	g.findFailure("The run fails when")
	g.press(kb.Enter)
	g.waitOutcome("broken")
	p.wait(resultOnScreenJS)
	failure := p.sharedFragment()

	p.checkLock(racyLock)
	p.waitText("#check-replay", "A deletes B’s lock")
	p.wait(stageDataJS + `.shown === new URLSearchParams(history.state.slice(1)).get("r")`)
	for _, fragment := range []string{failure, p.sharedFragment()} {
		reader := editorPage{open(t, f.address+"en/code"+fragment, small)}
		reader.waitEditorReady()
		reader.wait(resultOnScreenJS)
	}
}

func TestEditorSearchesWithoutAFailureThatHasLeftTheScreen(t *testing.T) {
	t.Parallel()
	p := editorPage{open(t, serve(t).address+"en/code", laptop)}
	p.waitEditorReady()
	p.write(racyLock)
	g := waitStage(p.tab)
	g.findFailure("The run fails when")
	g.press(kb.Enter)
	g.waitOutcome("broken")

	p.checkLock(correctLock)
	p.waitText("#check-status", "The lock passed")
	g.waitOutcome("ok")
	g.findFailure("The run fails when A pauses")
}

func TestEditorsSecondSearchRepeatsTheFirstAndLeavesItsRun(t *testing.T) {
	t.Parallel()
	p := editorPage{open(t, serve(t).address+"en/code", laptop)}
	p.waitEditorReady()
	p.write(strings.Replace(racyLock, `while (!await redis.set("lock", token, "PX", 5000, "NX")) await sleep(100);`,
		`if (!await redis.set("lock", token, "PX", 5000, "NX")) process.exit();`, 1))
	g := waitStage(p.tab)
	const cause, shown = `document.querySelector("#explore-result").innerText`, `document.querySelector("#stage").dataset.shown`
	g.findFailure("B starts at")
	first := eval[string](g.tab, cause)
	g.press(kb.Enter)
	g.waitOutcome("broken")
	found := eval[string](g.tab, shown)

	g.findFailure("The run fails when")
	if second := eval[string](g.tab, cause); second != first {
		t.Errorf("the second search says %q, want %q", second, first)
	}
	g.press(kb.Escape)
	g.wait(`!document.getElementById("explore").open`)
	if got := eval[string](g.tab, shown); got != found {
		t.Errorf("after Escape, the run is %q, want %q", got, found)
	}
}

func TestEditorSearchesFromTheMenusScenarioAfterAFix(t *testing.T) {
	t.Parallel()
	p := editorPage{open(t, serve(t).address+"en/code", laptop)}
	p.waitEditorReady()
	p.write(racyLock)
	g := waitStage(p.tab)
	g.findFailure("The run fails when")
	g.press(kb.Enter)
	g.waitOutcome("broken")

	p.write(correctLock)
	g.findFailure("The run fails when A pauses")
	g.press(kb.Enter)
	g.waitOutcome("broken")

	// The same holds without an edit.
	g.findFailure("The run fails when A pauses")
}

func TestEditorHidesTheStartersResultWhileTheLearnersRunLoads(t *testing.T) {
	t.Parallel()
	f := serve(t)
	p := editorPage{open(t, f.address+"en/code", laptop)}
	p.waitEditorReady()
	p.write(correctLock + "\nconsole.log('mine');")

	arrive := make(chan struct{})
	f.modifyResponses("/code", func(r *http.Response) {
		if r.Request.Method == http.MethodPost {
			select {
			case <-arrive:
			case <-r.Request.Context().Done():
			}
		}
	})
	p.waitNavigation(func() {
		eval[bool](p.tab, `(menu => (menu.value = "late-charge", menu.dispatchEvent(new Event("change"))))(document.getElementById("program-world"))`)
	})
	p.waitEditorReady()
	const verdictShowsJS = `getComputedStyle(document.querySelector(".verdict")).visibility === "visible"`
	if eval[bool](p.tab, verdictShowsJS) {
		t.Error("the starter's verdict is visible, want it hidden until the learner's run arrives")
	}

	close(arrive)
	p.waitText("#program-output", "mine")
	p.wait(verdictShowsJS)
}
