//go:build browser

package browsertest

import (
	"testing"

	"lockstep/web/phrase"
)

func TestHandoutOfA45MinuteTalkHasAtMostEightPages(t *testing.T) {
	t.Parallel()
	f, b := serve(t), editorPage{blankTab(t, desktop)}
	for _, lang := range phrase.Languages {
		b.navigate(f.address + lang + "/teach")
		b.waitNavigation(func() { b.activate(`[name="talk"][value="failover-and-redlock"]`) })
		b.wait(followingJS)
		for paper, n := range b.printedPages() {
			if n < 3 || n > 8 {
				t.Errorf("%s on %s: %d pages", lang, paper, n)
			}
		}
		eval[bool](b.tab, `dispatchEvent(new Event("beforeprint"))`)
		questions, answers := b.texts(".handout :is([data-kind=predict], [data-kind=quiz])"), b.texts(".handout > :last-child .printed-answer")
		if len(answers) == 0 || len(answers) != len(questions) {
			t.Errorf("%s: %d questions have the answers %q", lang, len(questions), answers)
		}
	}
}
