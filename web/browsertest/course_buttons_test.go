//go:build browser

package browsertest

import (
	"fmt"
	"testing"

	"lockstep/server/testing/testenv"
)

// The way through the course needs no viewer, so it is never started. TestRounds plays the rounds.
func TestMainButtonsLeadThroughTheCourse(t *testing.T) {
	t.Parallel()
	for _, size := range testenv.InTurn([]screen{{width: 375, height: 553, touch: true, reducedMotion: true}, laptop}, 0) {
		t.Run(fmt.Sprint(size.width, " px"), func(t *testing.T) {
			address, b := serve(t).address+"en/", blankTab(t, size)
			b.injectScript(delayViewerJS)
			press := func(selector, page string) {
				t.Helper()
				b.waitNavigation(func() { b.clickOn(selector) })
				b.wait(fmt.Sprintf(`location.pathname === %q && document.readyState === "complete"`, "/en/lesson/"+page))
			}
			const onward = ".ending-onward .btn-main"
			b.navigate(address + "rounds/" + roundsSlug)
			if b.visible(onward) || !b.visible(".ending-invitation") || !b.visible(".ending-next .ending-own") {
				t.Error("the ending does not invite a visitor who has not played")
			}

			b.navigate(address)
			const course = `JSON.parse(document.getElementById("start").dataset.nextStep)`
			rounds, lessons := eval[[]string](b, course+".introduction[1].challenges"), eval[[]string](b, course+".lessons.map(l => l.slug)")
			if want := len(lessonSlugs(t)) - 1; len(lessons) < want {
				t.Fatalf("the course has %d lessons, want at least %d", len(lessons), want)
			}
			b.waitInViewport("#start")
			press("#start", overviewSlug)
			press(".lesson-next", roundsSlug+"/"+rounds[0])
			for _, id := range rounds {
				eval[string](b, fmt.Sprintf(`localStorage["lockstep.lesson.%s.challenge.%s"] = "yes"`, roundsSlug, id))
			}
			b.follow("a.finish")
			b.wait(`document.readyState === "complete"`)
			b.waitInViewport(onward, ".ending-onward .ending-own")
			press(onward, lessons[0])
			lastScore := "" // the added lessons have no questions, and so no score
			for _, slug := range lessons[1:] {
				if b.exists("#part-score .btn-main") {
					t.Errorf("before %s, a main button leaves the course", slug)
				}
				press(".lesson-next", slug)
				if b.exists("#part-score") {
					lastScore = slug
				}
			}
			b.waitNavigation(func() { b.clickOn(".lesson-next") })
			b.wait(`location.href.includes("/en/play?free")`)
			b.navigate(address + "lesson/" + lastScore)
			if !b.becomesVisible("[data-score=course]") {
				t.Error("the last score does not say that the course is finished")
			}
			eval[bool](b, `delete localStorage["lockstep.lesson.fencing.done"], dispatchEvent(new Event("pageshow"))`)
			b.wait(`/1 lesson is left/.test(document.getElementById("part-score").innerText) && document.querySelector("[data-score=course]").hidden`)
		})
	}
}
