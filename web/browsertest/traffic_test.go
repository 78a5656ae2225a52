//go:build browser

package browsertest

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// waitPictureText waits until the picture in host has all of the texts.
func waitPictureText(b *tab, host string, texts ...string) {
	b.t.Helper()
	for _, text := range texts {
		b.wait(fmt.Sprintf(`[...document.querySelectorAll(%q)].some((el) => el.textContent.includes(%q))`, host+" > svg text", text))
	}
}

func TestTrafficPictures(t *testing.T) {
	t.Parallel()
	f := serveWithPrefix(t, "/", "--data", "testdata/traffic")
	const compared = "#compared .stage"

	t.Run("lesson", func(t *testing.T) {
		b := open(t, f.address+"en/lesson/pictures", desktop)
		b.waitLessonReady()
		g := figure{b, "compared"}
		g.waitMode("paused")
		waitPictureText(b, compared, "No protection", "With a lock", "0 queries")
		g.click("continue")
		b.wait(g.part("clock") + `.textContent.startsWith("0.200")`)
		g.waitMode("paused")
		g.click("continue") // one press plays the remaining thousands of events
		waitPictureText(b, compared, "21 at once", "3 queries")

		c := waitControl(b, "#compared")
		c.set(0)
		c.waitVariant(0)
		b.wait(`!document.querySelector("#compared .stage").textContent.includes("21 at once") && document.querySelectorAll("#compared [data-part^=chart-pile]").length === 2`)
	})

	t.Run("phone", func(t *testing.T) {
		s := screen{width: 390, height: 700, reducedMotion: true, touch: true}
		b := open(t, f.address+"en/lesson/pictures", s)
		b.waitLessonReady()
		for _, problem := range eval[[]string](b, measureScenes) {
			t.Error(problem)
		}
		b.checkWidth(s)
	})

	t.Run("playground", func(t *testing.T) {
		g := waitStage(open(t, f.address+"en/play/picture-race"+pausedAtStart("picture-race"), desktop))
		g.waitLessonReady()
		g.press(kb.End)
		g.clickOn(".show-lanes")
		waitPictureText(g.tab, ".host", "gets 100", "SET 100")
		g.clickOn(".show-lanes")
		g.wait(`document.querySelector(".host .scene-motion") !== null`)
		g.enterOn(`.host [data-thing="node:products"]`)
		g.wait(`document.querySelector("[data-part=menu-title]").textContent.includes("Table products")`)
	})

	t.Run("room", func(t *testing.T) {
		c := openRoom(t, f, "en/lesson/pictures")
		viewer := c.join(t, "en", screen{width: 390, height: 700, touch: true, reducedMotion: true})
		c.presenter.press(kb.PageDown)
		waitPictureText(viewer.tab, ".host", "No protection", "With a lock", "15 queries", "1 query")
	})
}
