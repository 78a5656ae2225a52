//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"
)

// answerVisibleJS gives some answer to each question that a reader sees, and returns their number.
const answerVisibleJS = `[...document.querySelectorAll("[data-block=quiz]")].filter(block => block.checkVisibility()).map(block => {
	const input = block.querySelector("input");
	if (block.dataset.kind === "number") input.value = "3";
	else input?.click();
	block.querySelector("[data-do=check]").click();
}).length`

func TestAnsweringTheVisibleQuestionsFinishesPartOne(t *testing.T) {
	t.Parallel()
	b := open(t, serve(t).address+"en/lesson/why-a-distributed-lock", screen{width: 375, height: 553, reducedMotion: true})
	count := func(selector string) int {
		return eval[int](b, fmt.Sprintf("document.querySelectorAll(%q).length", selector))
	}
	lessons, answered, right, skipped := count("nav.progress li"), 0, 0, 0
	for i := range lessons {
		if i > 0 {
			b.waitNavigation(func() { b.clickOn(".lesson-next") })
		}
		b.wait(`document.readyState === "complete" && !document.querySelector(".quiz [data-do=check]:disabled")`)
		n := eval[int](b, answerVisibleJS)
		b.wait(fmt.Sprintf(`document.querySelectorAll(".quiz[data-result]").length === %d && document.querySelector("[data-open=quiz]").hidden`, n))
		answered += n
		right += count(".quiz[data-result=right]")
		skipped += count(".predict:not([data-optional])")
	}
	eval[bool](b, `document.getElementById("part-score").scrollIntoView(), true`)
	b.waitForText("#part-score-title", "You have finished Part 1: Distributed locks.")
	b.waitForText("[data-score=answered]", fmt.Sprintf("You answered %d questions and got %d right.", answered, right))
	b.waitForText("[data-score=open]", fmt.Sprintf("%d questions are still open.", skipped))
	if !b.visible("[data-score=onward]") || b.visible("[data-score=course]") || b.visible("#part-score dl") || !b.visible("#part-score a[href$='before-you-ship#job']") {
		t.Errorf("the card says: %s", eval[string](b, `document.getElementById("part-score").innerText`))
	}
	b.follow("#part-score a[href*=completion]")
	b.waitForText("[data-total=lessons]", fmt.Sprintf("%d / %[1]d", lessons))
	b.waitForText("[data-total=questions]", fmt.Sprintf("%d / %d", answered, answered+skipped))
}

func TestAShortLessonIsNotFinishedBesideAnOpenQuestion(t *testing.T) {
	t.Parallel()
	address := serveWithPrefix(t, "/", "--data", "testdata/short").address + "en/lesson/"
	for _, slug := range []string{"one-prediction", "two-quizzes"} {
		t.Run(slug, func(t *testing.T) {
			b := open(t, address+slug, screen{width: 1366, height: 1600, reducedMotion: true})
			b.waitLessonReady()
			b.waitInViewport("#part-score-title")

			for _, id := range eval[[]string](b, `[...document.querySelectorAll(".quiz, .predict")].map(block => block.id)`) {
				b.waitPaint()
				if title := b.texts("#part-score-title")[0]; strings.Contains(title, "finished") {
					t.Errorf("before %s is answered, the title is %q, want the score's", id, title)
				}
				eval[bool](b, fmt.Sprintf(`document.querySelector("#%s input").click(), document.querySelector("#%[1]s [data-do=check]")?.click(), true`, id))
				b.wait(fmt.Sprintf(`document.querySelector("#%s[data-answered]")`, id))
			}
			b.waitForText("#part-score-title", "You have finished")
		})
	}
}

func TestALessonEndsWithWhatIsStillOpen(t *testing.T) {
	t.Parallel()
	b := blankTab(t, screen{width: 375, height: 553, reducedMotion: true})
	b.injectScript(delayViewerJS)
	b.navigate(serve(t).address + "en/lesson/the-first-lock")
	b.wait(`document.querySelector("[data-open=exercise]").textContent === "1 exercise"`)
	for range 2 { // the second time, the address does not change
		b.clickOn("[data-open=predict]")
		b.waitInViewport(".predict.asked h3")
		b.wait(`document.activeElement.matches(".predict.asked h3")`)
	}

	const saveAll = `for (const { id, dataset } of document.querySelectorAll("[data-block]:not(.deeper *)")) {
		for (const [record, value] of [["answer", "0"], ["edition", %s], ["challenge", "yes"]]) {
			localStorage["lockstep.lesson.the-first-lock." + record + "." + id] = value;
		}
	}
	dispatchEvent(new Event("pageshow"))`
	eval[bool](b, fmt.Sprintf(saveAll, `"outdated"`))
	b.waitForText("#write-acquire .reply", "✓ Exercise passed.")
	if b.exists("#write-acquire .btn-main") || b.visible("[data-open=exercise]") {
		t.Error("a passed exercise is still offered")
	}
	if !b.visible("[data-open=predict]") {
		t.Error("an answer to an outdated question counts")
	}
	eval[bool](b, fmt.Sprintf(saveAll, "dataset.edition"))
	b.wait(`document.querySelector(".lesson-end").innerText.trim() === "✓ You have done everything in this lesson."`)
}
