//go:build browser

package browsertest

import (
	"net/http/httptest"
	"testing"
)

// These states appear only after some interaction, so TestAccessibility does not reach
// them.
func TestProgressAndAskAccessibility(t *testing.T) {
	t.Parallel()
	source := needAxe(t)
	needBrowser(t)
	model := &scriptedModel{chunks: make(chan string, 16)}
	upstream := httptest.NewServer(model)
	defer upstream.Close()
	defer close(model.chunks)
	f := serveWithPrefix(t, "/locks/", "--tutor-url", upstream.URL, "--tutor-model", "tiny")

	for lang, s := range map[string]screen{
		"ms": {width: 1366, height: 768, reducedMotion: true},
		"zh": {width: 390, height: 844, reducedMotion: true, touch: true, dark: true},
	} {
		l := learner{editorPage{open(t, f.address+lang+"/progress", s)}, f}
		audit := func(selector string) {
			t.Helper()
			l.wait(`document.querySelector("` + selector + `")?.checkVisibility() === true`)
			l.checkWidth(s)
			for _, found := range l.axeViolations(source) {
				t.Errorf("%s, %s: %s", lang, selector, found)
			}
		}
		l.exec(`for (const text of ["// one", "// two"]) lockstepProgress.local.saveDraft("lockstep.draft.own", [], text)`)
		code := l.offerCode()
		audit("#pair-offer")
		l.activate("#data-delete")
		audit("#delete-dialog")
		l.activate("#delete-dialog button")
		l.exec(`location.hash = "pair=` + code + `"`)
		audit("#pair-dialog")
		l.navigate(f.address + lang + "/progress/completion")
		audit(".completion-sheet")
		l.navigate(f.address + lang + "/code")
		l.waitEditorReady()
		audit("#draft-versions")

		l.navigate(f.address + lang + "/play/late-charge?view=full")
		l.wait(`Boolean(` + stageDataJS + `.shown)`)
		l.activate("#ask-open")
		l.submitQuestion("fencing token")
		audit(".ask-hits")
		l.activate(".model > button")
		model.say("Check the **TTL**:\n- is it *long* enough for 2*3*4 s?\n```js\nfix();\n```\n```experiment\n{set: {lock.ttl: 4s}}\n```")
		model.finish()
		l.wait(`!document.querySelector(".model [aria-busy]")`)
		l.waitText(".model-text", "• is it long enough for 2*3*4 s?")
		l.wait(`document.querySelector(".ask-panel").offsetHeight > innerHeight * 0.75`)
		audit(".model-experiment")
	}
}
