//go:build browser

package browsertest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// answerAllJS answers every question, some correctly and some not, and expands everything,
// to show as many block states as possible. It returns the number of answered questions.
const answerAllJS = `(async () => {
	const drawn = () => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
	for (const block of document.querySelectorAll("[data-block=quiz], [data-block=predict]")) {
		const number = block.querySelector("[data-part=number]");
		if (number) {
			number.value = "1";
			number.dispatchEvent(new Event("input", {bubbles: true}));
		}
		block.querySelector(".options input")?.click();
		block.querySelector(".quiz [data-do=check]")?.click();
		await drawn();
	}
	location.hash = document.querySelector(".predict")?.id ?? "";
	for (const details of document.querySelectorAll("main details:not([hidden])")) details.open = true;
	for (const way of document.querySelectorAll("[data-node]:not([hidden]) .ways a")) if (way.checkVisibility()) way.click();
	await drawn();
	return [...document.querySelectorAll("[data-part=reply]")].filter(e => e.textContent !== "").length;
})()`

// Answered questions are accessible in both themes, on a desktop and a phone.
func TestAnswerAccessibility(t *testing.T) {
	t.Parallel()
	source := needAxe(t)
	darkPhone := phone
	darkPhone.dark = true
	for _, c := range []struct {
		lang, lesson string
		s            screen
	}{{"ms", "check-up", darkPhone}, {"zh", "do-you-need-redlock", desktop}} {
		runParallel(t, fmt.Sprintf("%s/%s at %d", c.lang, c.lesson, c.s.width), func(t *testing.T) {
			b := open(t, serve(t).address+c.lang+"/lesson/"+c.lesson, c.s)
			b.waitLessonReady()
			if n := eval[int](b, answerAllJS); n < 2 {
				t.Fatalf("only %d questions were answered", n)
			}
			if b.count(".option-true") == 0 || b.count(".option-believed") == 0 {
				t.Error("want both correct and incorrect answers on the page")
			}
			b.checkWidth(c.s)
			for _, found := range b.axeViolations(source) {
				t.Error(found)
			}
		})
	}
}

// A challenge page announces each step once, like any stage, and announces success once.
func TestChallengeAnnouncements(t *testing.T) {
	t.Parallel()
	g := openChallenge(t, serve(t), "en", desktop)
	g.checkAnnouncements()
	eval[string](g.tab, "location.hash = 't=2000000'")
	g.wait(g.part("clock") + ".textContent.startsWith('2.000')")
	eval[bool](g.tab, "(said.length = 0, true)")
	g.enterOn(offeredTap("client:A"))
	g.waitPhase("solved")
	g.waitPaint()
	announcements := eval[[]string](g.tab, "said")
	goal := slices.DeleteFunc(slices.Clone(announcements), func(text string) bool { return !strings.Contains(text, "You broke it.") })
	if len(goal) != 1 {
		t.Errorf("success was announced %d times, want once: %q", len(goal), announcements)
	}
}
