//go:build browser

package browsertest

import (
	"os"
	"testing"
)

func TestReleasedProgressOpens(t *testing.T) {
	t.Parallel()
	for _, r := range []struct{ release, answered, editor, draft string }{
		{"64b5267", "2 /", "code", "My draft: 草稿"},
		{"9c785f0", "2 /", "code?world=stampede", "My handler: 草稿"},
	} {
		t.Run(r.release, func(t *testing.T) { testReleasedProgress(t, r.release, r.answered, r.editor, r.draft) })
	}
}

func testReleasedProgress(t *testing.T, release, answered, editor, draft string) {
	read := func(name string) string {
		content, err := os.ReadFile("../../server/testdata/released/" + release + "/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return string(content)
	}
	for name, load := range map[string]func(learner){
		"export": func(l learner) {
			l.importFile(read("lockstep-progress.json"))
			l.waitText("#data-result", "Imported")
		},
		"browser storage": func(l learner) {
			l.allowErrors("404") // this server does not have the paired profile
			l.exec("Object.assign(localStorage, " + read("local-storage.json") + ")")
			l.visit("progress")
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := learner{editorPage{blankTab(t, desktop)}, serve(t)}
			l.visit("progress")
			load(l)
			l.waitText("[data-total=questions]", answered)
			l.visit(editor)
			l.waitEditorReady()
			l.waitText(".program-source", draft)
		})
	}
}
