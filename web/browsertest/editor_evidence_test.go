//go:build browser

package browsertest

import "testing"

func (p editorPage) chooseWorld(id string) {
	p.t.Helper()
	p.waitNavigation(func() {
		eval[bool](p.tab, `(s => (s.value = "`+id+`", s.dispatchEvent(new Event("change")), true))(document.getElementById("program-world"))`)
	})
	p.waitEditorReady()
}

func TestEditorStartersAndEvidence(t *testing.T) {
	t.Parallel()
	p := editorPage{open(t, serve(t).address+"en/code", screen{width: 1366, height: 768, reducedMotion: true})}
	p.waitEditorReady()
	p.chooseWorld("failover")
	p.waitText(".program-source", "mymaster")
	p.waitText("[data-part=verdict]", "was oversold")
	p.dispatchClick(`.verdict [data-do="verdict"]`)
	p.wait(`document.querySelector(".evidence:not([open]) summary").checkVisibility()`)
	p.enterOn(".evidence summary")
	p.enterOn(".evidence button")
	p.wait(`parseFloat(document.querySelector(".clock output").textContent) === parseFloat(document.querySelector(".evidence button").textContent)`)
	if !p.visible(".evidence button") {
		t.Error("selecting a line hid the evidence")
	}
	if !eval[bool](p.tab, `document.querySelector(".captions > .now").getBoundingClientRect().bottom <= document.querySelector(".stage .controls").getBoundingClientRect().top + 1`) {
		t.Error("the evidence pushed the caption under the playback bar")
	}

	const draft = "// my draft"
	p.write(draft)
	p.chooseWorld("redlock")
	p.waitText(".program-source", draft)
}
