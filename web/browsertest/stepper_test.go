//go:build browser

package browsertest

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

const stepButton = ".step-buttons .btn-main"

// waitOnFirstScreen waits until all of an element is visible without scrolling the page.
func (b *tab) waitOnFirstScreen(selector string) {
	b.t.Helper()
	b.wait(fmt.Sprintf(`(el => el?.checkVisibility() && el.getBoundingClientRect().bottom + scrollY <= innerHeight)(document.querySelector(%q))`, selector))
}

func (b *tab) waitShown(selector, text string) {
	b.t.Helper()
	b.wait(fmt.Sprintf(`[...document.querySelectorAll(%q)].some(el => el.checkVisibility() && el.textContent.replace(/\s/g, " ").includes(%q))`, selector, text))
}

func TestStepperJourney(t *testing.T) {
	t.Parallel()
	axe, f := needAxe(t), serve(t)
	b := open(t, f.address+"en/", screen{width: 1366, height: 768, reducedMotion: true})
	b.follow("#to-stepper")
	g := waitStage(b)
	step := func(presses int) {
		for range presses {
			g.press(kb.ArrowRight)
		}
	}
	step(3)
	g.enterOn(targetSelector("node:n3"))
	step(5)
	g.waitShown("#code-pane [aria-current] samp", "= 9.808 s")
	g.wait(`[...document.querySelectorAll("#code-pane ol")].every(list => list.scrollHeight <= list.clientHeight)`)
	if found := g.axeViolations(axe); len(found) > 0 {
		t.Error(found)
	}

	g.pressAction(mouse, "share")
	g.waitOpen("share")
	shared := open(t, eval[string](b, g.part("share-address")+".value"), smallPhone)
	shared.waitShown(".step-caption", "4 of 5 votes")
	g.closeDialog()

	for _, run := range []struct {
		presses int
		harm    string
	}{{9, "pays twice"}, {11, "token 1 < highest 2"}, {5, "only 2 of 5 nodes"}} {
		g.press(kb.End)
		g.follow(".next-run")
		g.waitShown(".step-caption", "an unpaid invoice")
		step(run.presses)
		g.waitShown(".step-caption, #code-pane samp", run.harm)
	}
	g.press(kb.End)
	g.enterOn(".add-fencing")
	g.waitShown(".step-caption", "got fencing token 1")
	g.wait(fmt.Sprintf("document.activeElement.matches(%q)", stepButton))
	g.clickOn(".series [data-do=start-over]")
	g.waitShown(".step-caption", "an unpaid invoice")
}

func TestStepperInTheShopKeepsItsPlace(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play?setup=redlock", screen{width: 1366, height: 768, reducedMotion: true}))
	g.clickOn("#stage .more")
	g.clickOn("#tools [data-arg=code]")
	g.wait(fmt.Sprintf("document.activeElement.matches(%q)", stepButton))
	g.press(kb.Home)
	for range 3 {
		g.press(kb.Enter)
	}
	g.waitShown(".step-caption", "Step 3")
	g.waitNavigation(func() { eval[bool](g.tab, "location.reload(), true") })
	g.waitShown(".step-caption", "Step 3")
	g.clickOn(".leave-stepper")
	g.waitOnFirstScreen(".lock-fields")
}

func TestStepperAndTerminalFitAShortPhone(t *testing.T) {
	t.Parallel()
	f, taller := serve(t), smallPhone
	taller.height = 667
	b := blankTab(t, taller)
	for _, lang := range []string{"en", "ms", "zh"} {
		b.navigate(f.address + lang + "/")
		b.resize(taller)
		b.waitOnFirstScreen("#to-stepper")
		b.waitOnFirstScreen("#to-console")
		b.resize(smallPhone)
		b.waitOnFirstScreen(".home-captions .shown")
		for page, button := range map[string]string{"redlock-steps-pause": stepButton, "try-five-nodes": ".terminal-hint button"} {
			b.navigate(f.address + lang + "/play/" + page)
			waitStage(b).waitOnFirstScreen(button)
			b.checkWidth(smallPhone)
		}
	}
}

func TestStepperSkipsAPauseAndOffersALesson(t *testing.T) {
	t.Parallel()
	f, phone := serve(t), smallPhone
	phone.reducedMotion = true
	b := blankTab(t, phone)
	for _, lang := range []string{"en", "ms", "zh"} {
		b.navigate(f.address + lang + "/play/redlock-steps-pause")
		g := waitStage(b)
		g.pressStep(2)
		g.waitOnFirstScreen(".step-buttons .skip-pause")
		g.enterOn(".step-buttons .skip-pause")
		g.wait(fmt.Sprintf(`document.activeElement.matches(%q) && !document.querySelector(".step-buttons .skip-pause").checkVisibility()`, stepButton))

		g.press(kb.End)
		g.waitOnFirstScreen(".next-lesson")
		g.waitOnFirstScreen(stepButton)
		g.follow(".next-lesson")
		g.wait(fmt.Sprintf("location.pathname.endsWith(%q)", "/"+lang+"/lesson/fencing"))
	}
}

func TestStepperKeepsTheFocusOnItsTabs(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play/redlock-steps", stepperLaptop))
	g.waitNavigation(func() { g.enterOn(`.series [href$="fencing"]`) })
	g.waitShown(".step-caption", "an unpaid invoice")
	g.wait(`document.activeElement.textContent === "Fencing"`)

	g.press(kb.ArrowRight)
	g.waitShown(".step-caption", "The check passes")
}

func TestStepperDisablesStepAtTheEnd(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play/redlock-steps", stepperLaptop))
	g.press(kb.End)
	g.waitShown(stepButton+"[aria-disabled=true]", "Step")
	g.press(kb.ArrowLeft)
	g.waitShown(stepButton+"[aria-disabled=false]", "Step")
}

// waitProgress waits until the stepper's bar has this text for a screen reader.
func (b *tab) waitProgress(text string) {
	b.t.Helper()
	b.wait(fmt.Sprintf(`document.querySelector(".step-progress progress")?.getAttribute("aria-valuetext") === %q`, text))
}

func TestStepperShowsItsProgress(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play/redlock-steps", stepperLaptop))
	g.waitProgress("0 of 17")
	g.pressStep(3)
	g.waitProgress("3 of 17")
	g.enterOn(targetSelector("node:n3"))
	g.waitProgress("4 of 34")
	g.press(kb.End)
	g.waitProgress("34 of 34")
	g.wait(`document.querySelector(".step-progress progress").position === 1`)
}

func TestStepperResumesAPausedClientAtATap(t *testing.T) {
	t.Parallel()
	f := serve(t)
	for _, page := range []string{"redlock-steps-pause", "redlock-steps-fencing"} {
		t.Run(page, func(t *testing.T) {
			g := waitStage(open(t, f.address+"en/play/"+page, stepperLaptop))
			g.pressStep(2)
			g.waitShown("[data-mode=paused] .step-caption", "A pauses") // a redraw can swallow a slow click
			g.clickOn(`#stage [aria-label="Resume A"]`)
			g.waitShown(".step-caption", "A resumes")
		})
	}
}

func TestStepperEndsOnItsChart(t *testing.T) {
	t.Parallel()
	const picture = `document.querySelector("#stage [data-part=stage] svg")`
	g := waitStage(open(t, serve(t).address+"en/play/redlock-steps-pause", stepperLaptop))
	g.enterOn(targetSelector("node:n1"))
	g.waitShown(".step-caption", "n1 crashes")

	g.press(kb.End)
	g.wait(picture + `.querySelector("desc")?.textContent.match(/n1: .*crash.*n5: .*charged twice/) != null`)
	g.press(kb.ArrowLeft)
	g.wait(picture + `.querySelector("[data-thing]") !== null`)
}

func TestStepperExplainsTheSignsOnScreen(t *testing.T) {
	t.Parallel()
	const legend = `[...document.querySelectorAll(".step-sign")].filter(sign => sign.checkVisibility()).map(sign => sign.textContent.trim()).join()`
	g := waitStage(open(t, serve(t).address+"en/play/redlock-steps", stepperLaptop))
	g.wait(legend + ` === "crash,pause,partition"`)
	g.pressStep(10)
	g.wait(legend + ` === "crash,pause,partition,slow down"`)
}
