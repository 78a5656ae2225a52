//go:build browser

package browsertest

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

const (
	goButton         = ".code-bar .code-languages [data-language=go]"
	javaScriptButton = ".code-bar .code-languages [data-language=js]"
)

var stepperLaptop = screen{width: 1366, height: 768, reducedMotion: true}

// waitLine waits until a line of the JavaScript listing has a text, and is not cut off by its list.
func (b *tab) waitLine(block, text string) {
	b.t.Helper()
	b.wait(fmt.Sprintf(`[...document.querySelectorAll('#script-listing [data-block=%q]')].some(line => {
		const box = line.getBoundingClientRect(), view = line.parentElement.getBoundingClientRect();
		return line.checkVisibility() && line.textContent.includes(%q) && box.top > view.top - 1 && box.bottom < view.bottom + 1;
	})`, block, text))
}

func (b *tab) waitFunctions(names string) {
	b.t.Helper()
	b.wait(fmt.Sprintf(`[...document.querySelectorAll("#script-listing section")]
		.filter(section => section.checkVisibility()).map(section => section.dataset.function).join(" ") === %q`, names))
}

func (b *tab) pressStep(presses int) {
	for range presses {
		b.clickOn(stepButton)
	}
}

func TestStepperShowsTheRaceInTheService(t *testing.T) {
	t.Parallel()
	f, phone := serve(t), smallPhone
	phone.reducedMotion = true

	for _, tt := range []struct {
		name, lang string
		screen     screen
		functions  string
	}{
		{"laptop", "en", stepperLaptop, "service acquire"},
		{"phone in English", "en", phone, "service"},
		{"phone in Malay", "ms", phone, "service"},
		{"phone in Chinese", "zh", phone, "service"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			g := waitStage(open(t, f.address+tt.lang+"/play/redlock-steps-pause", tt.screen))
			g.waitOnFirstScreen(".step-signs")
			g.pressStep(4)
			g.waitLine("call-acquire", "B  const lock")
			g.pressStep(2)

			g.waitLine("charge", "BA      await db.charge(id);B: ")
			g.waitLine("stop-before-charge", "if (hasExpired(lock)) return;A: false")
			g.waitLine("read-status", `A: "unpaid"B: "unpaid"`)
			g.waitFunctions(tt.functions)
			g.waitOnFirstScreen(stepButton)
			g.checkWidth(tt.screen)
		})
	}
}

func TestStepperShowsTheDatabasesCheck(t *testing.T) {
	t.Parallel()
	f, phone := serve(t), smallPhone

	for functions, size := range map[string]screen{"service check": stepperLaptop, "check": phone} {
		g := waitStage(open(t, f.address+"en/play/redlock-steps-fencing", size))
		g.pressStep(5)
		g.waitLine("issue-token", "B  return ++highest;")
		g.waitShown("[data-function=check] .file span", map[string]string{"service check": "to checkToken", "check": "checkToken()"}[functions])
		g.waitFunctions(functions)

		g.pressStep(6)
		g.waitLine("lower-token", "A    throw")
		g.waitFunctions(functions)
	}
}

func TestStepperSharesItsLanguageWithTheLessons(t *testing.T) {
	t.Parallel()
	f := serve(t)
	stepper, lesson := f.address+"en/play/redlock-steps", f.address+"en/lesson/redlock-in-five-steps"

	g := waitStage(open(t, stepper, stepperLaptop))
	g.waitFunctions("service acquire")
	g.waitShown("[data-function=acquire] .file", "node-redis")
	g.press(kb.ArrowRight)
	g.wait(`!document.querySelector(".code-bar .go-runs").checkVisibility()`)
	g.enterOn(goButton)
	g.waitShown(".go-runs", "runs this Go code")
	g.waitShown("#go-listing [aria-current]", "start := env.Now()")
	g.waitFunctions("")

	g.navigate(lesson)
	g.wait(`document.querySelector(".samples [data-arg=go]").ariaPressed === "true"`)
	g.navigate(stepper)
	g.waitShown(goButton+"[aria-pressed=true]", "Go")

	g.enterOn(javaScriptButton)
	g.waitFunctions("service acquire")
}

func TestStepperListsTheLockAloneInTheShop(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play?setup=redlock", stepperLaptop))
	g.clickOn("#stage .more")
	g.clickOn("#tools [data-arg=code]")
	g.waitOnFirstScreen(stepButton)
	g.press(kb.Home)
	g.pressStep(1)
	g.waitLine("read-clock", "performance.now()")
	g.waitFunctions("acquire")
}

// cutRows lists the lines of the running function that an edge of its list cuts through a row of text.
const cutRows = `(list => {
	const view = list.getBoundingClientRect(), row = parseFloat(getComputedStyle(list).lineHeight);
	const cuts = (box, edge) => box.top < edge && edge < box.bottom && Math.abs((edge - box.top + row / 2) % row - row / 2) > 1.5;
	return [...list.children].filter(line => [view.top, view.bottom].some(edge => cuts(line.getBoundingClientRect(), edge)))
		.map(line => line.textContent);
})(document.querySelector("#script-listing [data-running] ol"))`

func TestStepperShowsWholeRowsOnAPhone(t *testing.T) {
	t.Parallel()
	f, short := serve(t), smallPhone
	short.reducedMotion = true
	tall := short
	tall.height = 667

	for lang, size := range map[string]screen{"ms": short, "zh": tall} {
		t.Run(lang, func(t *testing.T) {
			g := waitStage(open(t, f.address+lang+"/play/redlock-steps-fencing", size))
			g.waitLine("read-status", `A: "unpaid"`)
			g.wait(cutRows + ".length === 0")

			g.pressStep(5)
			g.waitLine("issue-token", "B  return ++highest;")
			g.wait(cutRows + ".length === 0")
		})
	}
}
