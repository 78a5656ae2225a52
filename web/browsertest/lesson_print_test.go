//go:build browser

package browsertest

import (
	"testing"

	"github.com/chromedp/cdproto/emulation"
)

// The printed page has no controls, and includes the answers that the reader has expanded.
func TestLessonPrintStyles(t *testing.T) {
	t.Parallel()
	f := serveWithPrefix(t, "/", "--data", "testdata/course")
	b := openBlocksLesson(t, f, desktop)
	b.clickOn("#some [value='1']")
	b.clickOn("#some [data-do=check]")
	b.waitFeedback("some", "✗")
	b.do(command(emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"}))
	defer b.emulate(desktop)
	if got := eval[[]string](b, `[...document.querySelectorAll("main button, .progress, .bar, summary")].filter(e => e.checkVisibility()).map(e => e.outerHTML.slice(0, 120))`); len(got) > 0 {
		t.Errorf("controls in print: %q", got)
	}
	for _, selector := range []string{"#some .option", "#some .reply", "#order .option", "#left input", "#code-1 .code[data-lang=js]", "#which [data-node] h3", "#two svg"} {
		if !b.visible(selector) {
			t.Errorf("%s is missing in print", selector)
		}
	}
	eval[bool](b, "(document.querySelector('#order details').hidden = false, document.querySelector('#order details').open = true)")
	if !b.visible("#order details li") {
		t.Error("an expanded answer is missing in print")
	}
}
