package browsertest

import (
	"fmt"
	"testing"
)

// challengeLayoutProblems lists the parts of a challenge's card that need scrolling.
const challengeLayoutProblems = `(card => [...card.querySelectorAll(".ask, .attempt, .moment, .fieldsets .field, .btn-main")].filter(e => {
	const box = e.getBoundingClientRect(), room = card.getBoundingClientRect();
	return e.checkVisibility() && (box.bottom > Math.min(room.bottom, innerHeight) || box.right > room.right);
}).map(e => e.textContent.trim().slice(0, 40)))(document.querySelector("#stage > .challenge"))`

// A phone's first screen has the start of a lesson's first picture, and a challenge's goal and
// fields. Malay has the longest texts. Both layouts come from the server, so the viewer is held back.
func TestLessonsAndChallengesFitAPhone(t *testing.T) {
	t.Parallel()
	const minVisiblePicture = 200 // px
	b, root := blankTab(t, smallScreens[0]), serve(t).address+"ms/lesson/"
	b.injectScript(delayViewerJS)
	challenges := 0
	for _, slug := range lessonSlugs(t) {
		b.navigate(root + slug)
		if got := eval[float64](b, `innerHeight - document.querySelector("figure > .stage").getBoundingClientRect().top`); got < minVisiblePicture {
			t.Errorf("%s: the first screen has %v px for the first picture", slug, got)
		}
		for _, id := range eval[[]string](b, `[...document.querySelectorAll("[data-block=challenge]")].map(e => e.id)`) {
			challenges++
			b.navigate(fmt.Sprintf("%s%s/%s", root, slug, id))
			if hidden := eval[[]string](b, challengeLayoutProblems); len(hidden) > 0 {
				t.Errorf("%s/%s: the card hides %q", slug, id, hidden)
			}
		}
	}
	if challenges == 0 {
		t.Error("found no challenges")
	}
}
