//go:build browser

package browsertest

import (
	"fmt"
	"testing"
)

// The stage fits a desktop viewport without scrolling, and never scrolls horizontally, in
// any language, with or without JavaScript.
func TestStageFits(t *testing.T) {
	t.Parallel()
	f := serve(t)
	for _, lang := range []string{"en", "ms", "zh"} {
		runParallel(t, lang, func(t *testing.T) {
			address := f.address + lang + "/play/habit-renewal-overtaken?view=full"
			b := open(t, address, screen{width: phone.width, height: phone.height, noScript: true})
			b.checkWidth(phone)
			b.emulate(phone)
			b.navigate(address)
			figure{b, "stage"}.waitMode("paused")
			for _, s := range allScreens {
				b.resize(s)
				b.checkWidth(s)
				if s != desktop {
					continue
				}
				if got := eval[int64](b, "document.documentElement.scrollHeight"); got > s.height {
					t.Errorf("the page is %d px high in a %d px viewport", got, s.height)
				}
				if hidden := eval[[]string](b, `[...document.querySelectorAll("#stage .stage-main > section, #stage .controls > .row, #stage .verdict")]
					.filter(e => { const r = e.getBoundingClientRect(); return r.height < 30 || r.top < 0 || r.bottom > innerHeight + 1; }).map(e => e.className)`); len(hidden) > 0 {
					t.Errorf("off screen or collapsed: %q", hidden)
				}
			}
		})
	}
}

// A figure's playground link opens the same run at the same time.
func TestFigureOpensOnTheStage(t *testing.T) {
	t.Parallel()
	f := serve(t)
	g := openFigure(t, f, desktop)
	clock := g.text("clock")
	b := open(t, eval[string](g.tab, `document.querySelector("#scene-1 .onward a").href`), desktop)
	h := figure{b, "stage"}
	h.waitMode("paused")
	h.wait(fmt.Sprintf("%s.textContent === %q", h.part("clock"), clock))
}
