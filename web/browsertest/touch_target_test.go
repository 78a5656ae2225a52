//go:build browser

package browsertest

import (
	"strings"
	"testing"
)

// Touch targets on the course pages are 44 px high, counting an ::after element that
// extends the hit area. Inline links are exempt.
func TestTouchTargetSize(t *testing.T) {
	t.Parallel()
	const small = `[...document.querySelectorAll("button, summary, select, input, .btn, .next, nav a, .ways a")].filter((el) => {
		const box = el.getBoundingClientRect();
		const around = parseFloat(getComputedStyle(el, "::after").height) || 0;
		return box.height > 2 && !el.closest("label") && Math.max(box.height, around) < 43;
	}).map((el) => el.localName + "." + el.className + " " + el.textContent.trim().slice(0, 20) + " " + el.getBoundingClientRect().height)`
	f := serve(t)
	b := blankTab(t, phone)
	for _, page := range []string{"", "glossary", "lesson/check-up", "lesson/do-you-need-redlock", "lesson/releasing-safely"} {
		b.navigate(f.address + "ms/" + page)
		for _, s := range []screen{phone, {width: 1024, height: 768, touch: true}} {
			b.resize(s)
			eval[bool](b, `(document.querySelectorAll("main details:not(.about-clock)").forEach((d) => { d.open = true; }), true)`)
			if list := eval[[]string](b, small); len(list) > 0 {
				t.Errorf("%s at %d px: touch targets too small:\n%s", page, s.width, strings.Join(list, "\n"))
			}
		}
	}
}
