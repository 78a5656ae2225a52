//go:build browser

package browsertest

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

func TestFailedExerciseOpensAtItsMistake(t *testing.T) {
	t.Parallel()
	p := editorPage{open(t, serve(t).address+"en/code?exercise=releasing-safely/write-release", desktop)}
	p.waitEditorReady()
	solution := eval[string](p.tab, `document.getElementById("program").dataset.solution`)
	before, _, _ := strings.Cut(solution, "const RELEASE")
	p.run(before + "if (await client.get(key) === token)\nawait client.del(key);\nawait client.quit();")

	const failed = ".program-checks [aria-current=true]"
	p.wait(`document.querySelector("` + failed + `")?.dataset.state === "failed"`)
	if p.visible(".program-checks") {
		t.Error("the checks are not folded")
	}
	p.activate("#checks-fold")
	for _, text := range []string{"Expected: only the owner can release", "Actual: A deletes B’s lock", "Line 16, at 5.360"} {
		p.waitText(failed, text)
	}
	p.waitText("#exercise-failure", "expired between GET on line 15 and DEL on line 16")
	p.waitText(".program-source", "A deletes B’s lock")
	p.waitText("[data-part=clock]", "5.360")
	for _, hidden := range []string{"[data-part=verdict]", ".branches"} {
		if p.visible(hidden) {
			t.Errorf("%s is visible", hidden)
		}
	}
	p.activate("#stage .more")
	p.wait(`document.querySelector("#tools [data-do=keys]").checkVisibility()`)
	if eval[bool](p.tab, `[...document.querySelectorAll("[data-do=seed], [data-do=compare], .open-room")].some((e) => e.checkVisibility())`) {
		t.Error("the seed, comparison or room is offered")
	}
	p.press(kb.Escape)
	if found := p.axeViolations(needAxe(t)); len(found) > 0 {
		t.Errorf("accessibility: %v", found)
	}

	eval[bool](p.tab, `document.getElementById("exercise-line").focus() ?? true`)
	p.press(kb.Enter)
	p.wait(codeMirrorJS + `.activeElement?.matches(".cm-content")`)

	// Selecting a passed check shows the verdict of its run instead of a failure message.
	p.activate(".program-checks [data-state=passed]")
	p.wait(`document.getElementById("exercise-failure").hidden && document.querySelector("[data-part=verdict]").checkVisibility()`)

	// The next submission replaces these results with a sign of progress.
	if !eval[bool](p.tab, `document.getElementById("program-run").click() ?? (!document.querySelector(".program-checks button:not([data-state=pending])") &&
		document.getElementById("program-run").textContent === document.getElementById("program-grade").dataset.pending)`) {
		t.Error("the checks do not show that they are running")
	}
	p.wait(`!document.querySelector(".program-checks [data-state=pending]")`)
}

func TestAnExerciseStartsQuietlyAndStatesACauseOnce(t *testing.T) {
	t.Parallel()
	p := editorPage{open(t, serve(t).address+"en/code?exercise=the-watchdog/write-watchdog", desktop)}
	p.waitEditorReady()
	controls := eval[[]string](p.tab, `[...document.querySelectorAll("main :is(button, summary, input)")].filter(e => e.checkVisibility()).map(e => e.textContent)`)
	if len(controls) > 8 {
		t.Errorf("%d controls before the first run: %q", len(controls), controls)
	}
	p.clickOn("#help-fold")
	for _, selector := range []string{"[data-hint]", "[data-explore]", "#program-reset", "#program-solution"} {
		if !p.becomesVisible(selector) {
			t.Errorf("%s is not among the hints and tools", selector)
		}
	}
	p.activate("#program-run")
	p.activate("#checks-fold")
	p.waitText(".program-checks", "Same cause")
	report := eval[string](p.tab, `document.querySelector(".program-checks").textContent`)
	if strings.Count(report, "Actual:") != 2 || strings.Count(report, "Same cause") != 2 || strings.Contains(report, "timely-renewal") {
		t.Errorf("want one cause for three checks, another for the skipped release, and no id: %s", report)
	}

	p.clickOn("#help-fold")
	p.activate("#program-solution")
	p.wait(`(root => {
		const changed = [...root.querySelectorAll(".cm-line")].find(line => line.textContent.startsWith("const RENEW"));
		const below = changed?.getBoundingClientRect().top - root.host.getBoundingClientRect().top;
		return below >= 0 && below < root.host.clientHeight / 3;
	})(` + codeMirrorJS + `)`)
}

func TestFailedExerciseDrawsTheCauseThatItNames(t *testing.T) {
	t.Parallel()
	p := editorPage{open(t, serve(t).address+"en/code?exercise=the-watchdog/write-watchdog", screen{width: 1366, height: 768})}
	p.waitEditorReady()
	solution := eval[string](p.tab, `document.getElementById("program").dataset.solution`)
	p.run(strings.Replace(solution, ".eval(RENEW, { keys: [key], arguments: [token] })", ".pExpire(key, 3000)", 1))
	p.waitText("#stage .scene", "A renews B’s key")
	p.waitText("#stage .scene", "PEXPIRE")
	p.waitText("#stage .captions > .now", "A renews B’s lock")
	p.waitText(".program-source", "A changed the TTL of B’s key")
	if p.exists("#stage .scene .overlap") {
		t.Error("the picture blames an overlap")
	}
	if !eval[bool](p.tab, `[...document.querySelectorAll(".program-source")].some(e => e.offsetHeight > e.closest(".program").offsetHeight / 2)`) {
		t.Error("the code has less than half of its column")
	}
}

func TestJavaInTheEditorLinksToOtherLanguages(t *testing.T) {
	t.Parallel()
	p := editorPage{open(t, serve(t).address+"zh/code", desktop)}
	p.waitEditorReady()
	p.run("public class Lock {}")
	p.wait(`document.querySelector('#program-problem a[href$="docs/check#any-language"]')?.checkVisibility()`)
}

func TestHomeOffersTheLockCheck(t *testing.T) {
	t.Parallel()
	p := editorPage{open(t, serve(t).address+"ms/", desktop)}
	p.waitText("#check-lock", "Semak kod kunci")
	p.follow("#check-lock")
	p.wait(`location.pathname === "/ms/code"`)
}
