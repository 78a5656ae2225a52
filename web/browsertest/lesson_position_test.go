//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"
)

// currentHeadingJS evaluates to the id of the heading that is being read.
const currentHeadingJS = `[...document.querySelectorAll("main.lesson h2[id]:not(.deeper *)")].filter(h => h.getBoundingClientRect().top < innerHeight / 3).at(-1)?.id ?? ""`

// The language links point to where the reader was before scrolling back to the top. They
// must work without the viewer and without a click handler, because opening a link in a
// new tab fires no click.
func TestLanguageLinksKeepReadingPosition(t *testing.T) {
	t.Parallel()
	f := serve(t)
	b := blankTab(t, desktop)
	b.allowErrors("Failed to load resource", "console:", "was preloaded using link preload")
	f.modifyResponses(".wasm", notFound)
	b.navigate(f.address + "en/lesson/fencing")
	scroll := func(to string) {
		t.Helper()
		eval[bool](b, fmt.Sprintf("(%s, true)", to))
		b.waitPaint()
	}
	hash := func() string {
		t.Helper()
		return eval[string](b, "document.querySelector('.langs a[hreflang=zh]').hash")
	}
	if got := hash(); got != "" {
		t.Errorf("link fragment before scrolling = %q, want none", got)
	}
	for heading := range 3 {
		scroll(fmt.Sprintf("document.querySelectorAll('main.lesson h2[id]:not(.deeper *)')[%d].scrollIntoView({behavior: 'instant'})", heading))
		current := eval[string](b, currentHeadingJS)
		for range 6 { // passing through a section does not count as reading it
			scroll("scrollBy({top: -innerHeight, behavior: 'instant'})")
		}
		scroll("scrollTo({top: 0, behavior: 'instant'})")
		if got := hash(); current == "" || got != "#"+current {
			t.Errorf("current heading = %q, link fragment = %q", current, got)
		}
	}
	current := strings.TrimPrefix(hash(), "#")
	b.follow(".langs a[hreflang=zh]")
	b.waitPaint()
	if got := eval[string](b, currentHeadingJS); got != current {
		t.Errorf("heading after switching language = %q, want %q", got, current)
	}
	scroll("scrollTo({top: 0, behavior: 'instant'})")
	if got := eval[string](b, "document.querySelector('.langs a[hreflang=ms]').hash"); got != "#"+current {
		t.Errorf("link fragment for a third language = %q", got)
	}
}
