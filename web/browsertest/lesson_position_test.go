//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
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

func TestLanguageLinksKeepTheLinkedQuestion(t *testing.T) {
	t.Parallel()
	b := open(t, serve(t).address+"ms/lesson/check-up#q-two-holders", laptop)
	b.wait(`localStorage["lockstep.course"] && lockstepPlace()?.id === "questions"`)
	eval[bool](b, `scrollTo({top: 0, behavior: "instant"}), true`)
	b.waitPaint()
	if got := eval[string](b, `document.querySelector(".langs a[hreflang=zh]").hash`); got != "#q-two-holders" {
		t.Errorf("the link to Chinese leads to %q, want #q-two-holders", got)
	}
}

// swipeToHeader scrolls to the top as a finger does, which also fires pointer events in the lesson.
func (b *tab) swipeToHeader() {
	b.t.Helper()
	const x, from, to = 20, 100, 500
	for range 100 {
		if eval[bool](b, "scrollY <= 0") {
			return
		}
		b.dispatchTouch(input.DispatchTouchEventTypeTouchStart, point{X: x, Y: from})
		for y := from + 100; y <= to; y += 100 {
			b.dispatchTouch(input.DispatchTouchEventTypeTouchMove, point{X: x, Y: float64(y)})
		}
		b.dispatchTouch(input.DispatchTouchEventTypeTouchEnd)
		b.waitPaint()
	}
	b.t.Fatal("swiping does not reach the header")
}

func TestSwipingUpToAnotherLanguageKeepsThePlace(t *testing.T) {
	t.Parallel()
	b := open(t, serve(t).address+"ms/lesson/the-first-lock", screen{width: 375, height: 553, touch: true, reducedMotion: true})
	b.wait(`localStorage["lockstep.course"]`)
	eval[bool](b, `document.getElementById("your-turn").scrollIntoView({behavior: "instant"}), true`)
	b.waitPaint()

	b.swipeToHeader()
	if got := eval[string](b, `document.querySelector(".langs a[hreflang=zh]").hash`); got != "#your-turn" {
		t.Errorf("the link to Chinese leads to %q, want #your-turn", got)
	}
}

func TestScrollingUpToTheHomePageKeepsThePlace(t *testing.T) {
	t.Parallel()
	b := open(t, serve(t).address+"en/lesson/how-long", laptop)
	b.wait(`localStorage["lockstep.course"]`)
	for _, id := range []string{"waiting", "too-long", "lesson"} {
		eval[bool](b, fmt.Sprintf(`document.getElementById(%q).scrollIntoView({behavior: "instant"}), true`, id))
		b.waitPaint()
	}

	b.follow(".bar a")
	if got := eval[string](b, nextStepJS); got != "lesson/how-long#waiting" {
		t.Errorf("the next step is %s, want lesson/how-long#waiting", got)
	}
}

func TestAFoldThatWasOpenedByHandStaysOpen(t *testing.T) {
	t.Parallel()
	const guide = "#q-oversold"
	b := blankTab(t, screen{width: 375, height: 553, reducedMotion: true})
	b.injectScript(delayViewerJS)
	b.navigate(serve(t).address + "en/lesson/database-locks")
	b.enterOn(".deeper:has(" + guide + ") > summary")
	b.wait(`document.querySelector(".langs a[hreflang=zh]").hash === "` + guide + `"`)
	eval[bool](b, `document.querySelector("`+guide+`").scrollIntoView({block: "center", behavior: "instant"}), true`)
	b.waitPaint()

	b.reload()
	b.waitInViewport(guide)

	b.waitNavigation(func() { eval[bool](b, `document.querySelector(".bar a").click(), true`) })
	b.waitNavigation(func() { eval[bool](b, `history.back(), true`) })
	b.waitInViewport(guide)

	b.swipeToHeader()
	b.follow(".langs a[hreflang=zh]")
	b.waitInViewport(guide)
	if n := b.count(".deeper[open]"); n != 1 {
		t.Errorf("%d folds are open, want only the guide", n)
	}
}

func TestTheOverviewIsNotDoneBeforeItsFix(t *testing.T) {
	t.Parallel()
	const done = `localStorage["lockstep.lesson.locks-in-ten-minutes.done"]`
	b := openOverview(t, laptop)
	scrollToFigure(b, "paused")
	b.dispatchClick("#paused .predict input")
	b.wait(`document.querySelector("#paused .predict[data-answered]")`)

	b.waitNavigation(func() { eval[bool](b, `document.querySelector(".bar a").click(), true`) })
	b.waitForText("#start", "Continue the overview")

	b.follow("#start")
	b.waitLessonReady()
	scrollToFigure(b, "check")
	b.wait(done)
}
