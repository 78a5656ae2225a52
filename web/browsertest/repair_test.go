//go:build browser

package browsertest

import (
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"lockstep/lessons"
)

// searchAndClose runs a search to its end, checks its result and closes the dialog.
func (g stage) searchAndClose(want ...string) {
	g.t.Helper()
	g.findFailure("")
	g.wait(`document.getElementById("explore-progress").hidden`)
	got := eval[string](g.tab, `document.getElementById("explore-result").innerText`)
	for _, text := range want {
		if !strings.Contains(got, text) {
			g.t.Fatalf("the search does not say %q:\n%s", text, got)
		}
	}
	g.press(kb.Enter)
	g.waitClosed()
}

func (g stage) waitOutcome(outcome string) {
	g.t.Helper()
	g.wait(`document.querySelector(".verdict").dataset.outcome === "` + outcome + `"`)
}

func TestBreakRepairAndSearchInThePlayground(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play/sandbox", laptopScreen))
	g.openRow("pause")
	g.waitOutcome("broken")
	g.searchAndClose("already fails", "charged twice", "lock expired")

	g.enterOn(fencingSwitch)
	g.waitForText("[data-part=verdict]", "stale write was rejected")
	g.searchAndClose("No failure found in", "not a proof")
}

func TestBreakRepairAndSearchInTheEditor(t *testing.T) {
	t.Parallel()
	p := editorPage{open(t, serve(t).address+"en/code", screen{width: 1366, height: 768, reducedMotion: true})}
	p.waitEditorReady()
	g := waitStage(p.tab)
	withTTL := func(ms string) string { return strings.Replace(lessons.DefaultProgram, "PX: 5000", "PX: "+ms, 1) }

	p.run(withTTL("4"))
	g.waitOutcome("broken")
	g.searchAndClose("already fails", "charged twice", "lock expired", "acquired the lock at line")

	p.run(withTTL("5000"))
	g.waitOutcome("ok")
	g.searchAndClose("A pauses for", "charged twice")
	g.waitOutcome("broken")

	// With a longer TTL the program survives the pause, which stays in the run. A new search
	// finds another fault that breaks it.
	p.run(withTTL("20000"))
	p.waitText("[data-part=verdict]", "once")
	g.searchAndClose("The run fails when", "charged twice")
}

func TestErrorPagesAreNotBlamedOnTheConnection(t *testing.T) {
	t.Parallel()
	f := serve(t)
	p := editorPage{open(t, f.address+"en/code", desktop)}
	p.waitEditorReady()
	p.allowErrors("500")
	fail := func(suffix string) {
		f.modifyResponses(suffix, func(r *http.Response) {
			r.StatusCode = http.StatusInternalServerError
			replaceBody(r, "<!doctype html>\n<h1>Internal server error</h1>\n")
		})
	}
	g := waitStage(p.tab)

	fail("/explore")
	g.searchAndClose("an error on the server")

	fail("/code")
	p.run(unlockedSource)
	p.waitText("#program-problem", "The server could not run the program")

	fail("/ask")
	g.enterOn("#ask-open")
	g.submitQuestion("why?")
	g.waitForText(".ask-panel", "An error on the server")
}
