//go:build browser

package browsertest

import (
	"fmt"
	"slices"
	"testing"
)

const overviewAddress = "en/lesson/locks-in-ten-minutes"

func (b *tab) waitHidden(selector string) {
	b.t.Helper()
	b.wait(fmt.Sprintf(`!document.querySelector(%q).checkVisibility()`, selector))
}

func (b *tab) reportAxe(source, where string) {
	b.t.Helper()
	for _, found := range b.axeViolations(source) {
		b.t.Errorf("%s: %s", where, found)
	}
}

func TestTheMarginListsAndMarksTheSections(t *testing.T) {
	t.Parallel()
	f, b := serve(t), blankTab(t, laptop)
	for _, page := range []string{overviewAddress, "zh/lesson/redlock-in-five-steps"} {
		b.navigate(f.address + page)
		headings := b.texts("main h2:not(.deeper *, #part-score-title)")
		if got := b.texts(".margin-list a"); len(got) < 6 || !slices.Equal(got, headings) {
			t.Fatalf("%s lists %q, want %q", page, got, headings)
		}
		if b.visible(".on-this-page summary") || b.exists(".on-this-page [aria-current]") {
			t.Errorf("%s starts with the fold, or with a current section", page)
		}
		for i := range headings {
			link := fmt.Sprintf(".margin-list li:nth-child(%d) a", i+1)
			b.clickOn(link)
			b.waitInViewport("h2:target", link+"[aria-current]")
		}
		eval[bool](b, `document.querySelectorAll(".chapter")[2].scrollIntoView(), true`)
		b.waitInViewport(".margin-list li:nth-child(2) a[aria-current]")
		if n := b.count(".on-this-page [aria-current]"); n != 1 {
			t.Errorf("%s marks %d sections", page, n)
		}
	}
	b.reportAxe(needAxe(t), "the margin")
	b.navigate(f.address + "en/before-you-ship")
	if b.exists(".on-this-page") {
		t.Error("a reference page has the list")
	}
}

func TestTheMarginMakesWay(t *testing.T) {
	t.Parallel()
	b := open(t, serve(t).address+"en/lesson/redlock-in-five-steps", screen{width: 1280, height: 720, reducedMotion: true})
	b.waitLessonReady()
	b.clickOn("#ask-open")
	b.waitHidden(".margin-list")
	b.clickOn("#ask-close")
	b.waitInViewport(".margin-list")

	for _, c := range []struct{ button, wide string }{
		{".chapter > .figure .guide > [data-do=details]", ".figure-detailed"},
		{"[data-block=challenge]:not(.deeper *) [data-part=try]", ".challenge.playing"},
	} {
		eval[bool](b, fmt.Sprintf(`document.querySelector(%q).click(), true`, c.button))
		b.wait(fmt.Sprintf(`(el => (el?.scrollIntoView(), el !== null))(document.querySelector(%q))`, c.wide))
		b.waitHidden(".margin-list")
		b.wait(fmt.Sprintf(`(box => box.width > 0 && box.left >= document.querySelector(%q).getBoundingClientRect().right - 8)(document.querySelector("#ask-float").getBoundingClientRect())`, c.wide))
		eval[bool](b, `scrollTo(0, document.documentElement.scrollHeight), true`)
		b.waitInViewport(".margin-list")
	}
}

func TestANarrowWindowFoldsTheSections(t *testing.T) {
	t.Parallel()
	b := open(t, serve(t).address+overviewAddress, smallPhone)
	if height := eval[float64](b, `document.querySelector(".duration").offsetHeight`); height > 25 || b.visible(".on-this-page a") || b.visible(".margin-list") {
		t.Errorf("the fold is open, or not on the line of the reading time, which is %g px high", height)
	}
	b.tapOn(".on-this-page summary")
	b.waitInViewport(".on-this-page details a")
	b.wait(`document.querySelector(".on-this-page ol").offsetWidth === document.querySelector(".duration").offsetWidth`)
	b.checkWidth(smallPhone)
	b.reportAxe(needAxe(t), "the fold")
	b.tapOn(".on-this-page details li:nth-child(4) a")
	b.waitInViewport("h2:target")
}
