//go:build browser

package browsertest

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// A stepperLayout describes the visible part of the stepper at one step. Lengths are in CSS pixels.
type stepperLayout struct {
	Picture      string  // its box
	Step         string  // the button's box
	PictureWidth float64 // as it is drawn, without any empty space beside it
	LabelSize    float64
	CaptionCut   bool
	LineCut      bool // the line with the running client's badge is not wholly in view
	Ended        bool
}

// measureStepper evaluates to a stepperLayout, once the viewer has had the frames to follow a change of size.
const measureStepper = `(async () => {
	for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
	const shown = selector => [...document.querySelectorAll(selector)].filter(el => el.checkVisibility());
	const box = el => el.getBoundingClientRect();
	const [picture] = shown("#stage [data-part=stage] svg.scene"), scale = picture.getScreenCTM().a;
	const [text] = shown("#stage .frame-text"), line = shown("#code-pane li[aria-current]").at(-1);
	return {
		Picture: JSON.stringify([picture.getAttribute("viewBox"), box(picture)]),
		Step: JSON.stringify(shown(".step-buttons .btn-main").map(box)),
		PictureWidth: picture.viewBox.baseVal.width * scale,
		LabelSize: Math.min(...[...picture.querySelectorAll(".store text.strong, .pod text.doing, .chart text")]
			.map(label => parseFloat(getComputedStyle(label).fontSize) * scale)),
		CaptionCut: shown(".step-caption").some(caption => box(caption).bottom > box(text).bottom),
		LineCut: !!line && (box(line).top < box(line.parentElement).top - 1 || box(line).bottom > box(line.parentElement).bottom + 1),
		Ended: document.querySelector("#stage").dataset.mode === "ended",
	};
})()`

func TestStepperHoldsStillOnAPhone(t *testing.T) {
	t.Parallel()
	f := serve(t)

	for _, tt := range []struct {
		page      string
		labelSize float64
	}{
		{"en/play/redlock-steps", 11},
		{"zh/play/redlock-steps-pause", 11},
		{"ms/play/redlock-steps-fencing", 10},
		{"ms/play/redlock-steps-clock", 11},
	} {
		t.Run(tt.page, func(t *testing.T) {
			g := waitStage(open(t, f.address+tt.page, smallPhone))
			g.wait(`document.querySelector("#stage").hasAttribute("data-at-waypoint")`)
			g.waitOnFirstScreen(stepButton)

			first := eval[stepperLayout](g.tab, measureStepper)
			if first.LabelSize < tt.labelSize {
				t.Errorf("the labels have %.2f px, want at least %v", first.LabelSize, tt.labelSize)
			}
			if first.PictureWidth < float64(smallPhone.width)-5 {
				t.Errorf("the picture is %.0f px wide, want the screen's %d", first.PictureWidth, smallPhone.width)
			}

			for press, now := 1, first; !now.Ended; press++ {
				g.stepOnce()
				now = eval[stepperLayout](g.tab, measureStepper)
				if now.Step != first.Step {
					t.Fatalf("press %d moves Step:\n got %s\nwant %s", press, now.Step, first.Step)
				}
				if now.Picture != first.Picture && !now.Ended { // the time chart replaces it at the end
					t.Fatalf("press %d moves the picture:\n got %s\nwant %s", press, now.Picture, first.Picture)
				}
				if now.CaptionCut {
					t.Errorf("after press %d, the caption is cut off", press)
				}
				if now.LineCut {
					t.Errorf("after press %d, the running line is cut off", press)
				}
				if now.Ended && now.LabelSize < 10 {
					t.Errorf("the chart's labels have %.2f px, want at least 10", now.LabelSize)
				}
			}
		})
	}
}

// stepOnce presses Step, and waits for the next caption or the end.
func (b *tab) stepOnce() {
	b.t.Helper()
	const caption = `document.querySelector(".step-caption").textContent`
	before := eval[string](b, caption)
	b.clickOn(stepButton)
	b.wait(fmt.Sprintf(`%s !== %q || document.querySelector("#stage").dataset.mode === "ended"`, caption, before))
}

func TestAPhoneChoosesTheSteppersLanguageInTheMenu(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play/redlock-steps", smallPhone))
	g.pressStep(1)
	g.clickOn("#stage .more")
	g.clickOn("#tools [data-language=go]")
	g.waitShown("#go-listing [aria-current]", "start := env.Now()")
	g.pressStep(1) // the menu has closed
	g.waitShown(".step-caption", "Step 2")
}

func TestStepperShowsSevenLinesOnAPhone(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play/redlock-steps", smallPhone))
	g.pressStep(2)
	const visibleLines = `(list => Math.floor(list.getBoundingClientRect().height / parseFloat(getComputedStyle(list).lineHeight) + .05))(
		[...document.querySelectorAll("#code-pane ol")].find(list => list.checkVisibility()))`

	g.waitShown(".function-name", "acquire()")
	for language, want := range map[string]int{"js": 6, "go": 7} { // the function's name is the seventh of the JavaScript
		g.clickOn("#stage .more")
		g.clickOn("#tools [data-language=" + language + "]")
		if got := eval[int](g.tab, visibleLines); got < want {
			t.Errorf("the %s listing shows %d lines, want at least %d", language, got, want)
		}
	}
}

func TestAPhonesCodeStartsAtTheCurrentStatement(t *testing.T) {
	t.Parallel()
	f, phone := serve(t), smallPhone
	phone.reducedMotion = true
	const firstVisibleLine = `(list => [...list.children].find(line =>
		line.checkVisibility() && line.getBoundingClientRect().bottom > list.getBoundingClientRect().top + 2))(
		[...document.querySelectorAll("#code-pane ol")].find(list => list.checkVisibility()))`

	g := waitStage(open(t, f.address+"en/play/redlock-steps", phone))
	for _, language := range []string{"js", "go"} {
		g.clickOn("#stage .more")
		g.clickOn("#tools [data-language=" + language + "]")
		g.press(kb.Home)
		for _, step := range []struct {
			presses int
			block   string
		}{{1, "read-clock"}, {1, "ask-nodes"}, {5, "read-clock-again"}, {1, "decide"}, {1, "hold"}} {
			g.pressStep(step.presses)
			g.wait(fmt.Sprintf("%s.dataset.block === %q", firstVisibleLine, step.block))
		}
	}
}

func TestStepperStartsOverFromAPhonesMenu(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play/redlock-steps", smallPhone))
	g.pressStep(2)
	g.clickOn("#stage .more")
	g.clickOn("#tools [data-do=start-over]")
	g.waitShown(".step-caption", "independent Redis servers")
}

func TestSteppersChartFollowsTheHeightOfItsSpace(t *testing.T) {
	t.Parallel()
	const fillsItsSpace = `(svg => svg.querySelector(".chart") !== null &&
		Math.abs(svg.viewBox.baseVal.height * svg.getScreenCTM().a - svg.parentElement.clientHeight) < 10
	)(document.querySelector("#stage [data-part=stage] svg"))`
	g := waitStage(open(t, serve(t).address+"en/play/redlock-steps", smallPhone))
	g.press(kb.End)
	g.wait(fillsItsSpace)

	g.reload()
	g.wait(fillsItsSpace)

	taller := smallPhone
	taller.height += 150
	g.resize(taller)
	g.wait(fillsItsSpace)
}

func TestSteppersChartIsLegibleOnAPhonesSide(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"ms/play/redlock-steps-fencing", screen{width: 740, height: 340, reducedMotion: true}))
	g.press(kb.End)
	g.waitOnFirstScreen(".fencing-limit")
	g.waitOnFirstScreen(".next-lesson")
	if got := eval[stepperLayout](g.tab, measureStepper).LabelSize; got < 10 {
		t.Errorf("the chart's labels have %.2f px, want at least 10", got)
	}
}
