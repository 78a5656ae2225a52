//go:build browser

package browsertest

import (
	_ "embed"
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"

	"lockstep/server/testing/testenv"
	"lockstep/web/text/phrase"
)

// control is a scene's slider and toggles, which select a variant of its run.
type control struct {
	*tab
	figure    string // CSS selector of the scene's figure
	steps     int    // number of slider positions; 1 if there is no slider
	positions []struct{ Link, Label string }
}

// waitControl waits until the control of a scene can be used.
func waitControl(b *tab, figure string) control {
	b.t.Helper()
	c := control{tab: b, figure: figure}
	b.wait(`document.querySelector(".scene-control") !== null`)
	c.run(`figure.scrollIntoView()`)
	c.waitFor(`root.checkVisibility() && !root.querySelector(":disabled")`)
	c.steps = eval[int](b, c.script(`Number(slider?.max ?? 0) + 1`))
	c.run(`fetch(root.dataset.results).then((r) => r.json()).then((results) => { root.positions = results.positions; })`)
	c.waitFor(`root.positions`)
	c.positions = eval[[]struct{ Link, Label string }](b, c.script(`root.positions`))
	return c
}

// script wraps an expression so that it can use the variables figure, root, slider and
// toggles.
func (c control) script(expression string) string {
	return fmt.Sprintf(`(() => { const figure = document.querySelector(%q);
		const root = figure.querySelector(".scene-control") ?? document.querySelector(".scene-control");
		const slider = root.querySelector("input"), toggles = [...root.querySelectorAll("[aria-checked]")];
		return %s; })()`, c.figure, expression)
}

func (c control) run(expression string) {
	c.t.Helper()
	eval[bool](c.tab, c.script("("+expression+", true)"))
}

func (c control) waitFor(expression string) {
	c.t.Helper()
	c.wait(c.script("Boolean(" + expression + ")"))
}

// waitVariant waits until the picture and the outcome match a position. Redlock's steps show
// theirs from step 4.
func (c control) waitVariant(position int) {
	c.t.Helper()
	p := c.positions[position]
	c.waitFor(fmt.Sprintf(`figure.dataset.variant === %q &&
		[...(figure.contains(root) ? figure : root).querySelectorAll(".control-label")].some((el) => el.textContent === %q &&
			(figure.dataset.step < 4 || el.checkVisibility({visibilityProperty: true})))`, p.Link, p.Label))
}

// boundary returns two positions with different outcomes that are one slider step apart
// (toggle is -1) or differ in one toggle.
func (c control) boundary() (from, to, toggle int) {
	for i, p := range c.positions {
		if (i+1)%c.steps != 0 && p.Label != c.positions[i+1].Label {
			return i, i + 1, -1
		}
	}
	for i, p := range c.positions {
		for bit := 0; c.steps<<bit < len(c.positions); bit++ {
			if other := (i/c.steps^1<<bit)*c.steps + i%c.steps; p.Label != c.positions[other].Label {
				return i, other, bit
			}
		}
	}
	c.t.Fatalf("%s: the outcome never changes", c.figure)
	return
}

// set moves the inputs to a position by script.
func (c control) set(position int) {
	c.t.Helper()
	c.run(fmt.Sprintf(`toggles.forEach((t, i) => { t.click(); if ((t.ariaChecked === "true") !== Boolean(%d >> i & 1)) t.click(); }),
		slider && (slider.value = %d, slider.dispatchEvent(new Event("input", {bubbles: true})))`, position/c.steps, position%c.steps))
}

// cross moves the control between two positions with different outcomes, by touch or by
// keyboard.
func (c control) cross(touch bool) {
	c.t.Helper()
	from, to, toggle := c.boundary()
	c.set(from)
	c.waitVariant(from)
	c.waitPaint()
	c.run(`root.pictureBefore = figure.querySelector(".stage svg").outerHTML`)
	c.run(`root.scrollIntoView({block: "nearest"})`)
	switch thumb := func(position int) point {
		return eval[point](c.tab, c.script(fmt.Sprintf(`(box => ({X: box.left + 12 + (box.width - 24) * %d / slider.max, Y: box.top + 13}))(slider.getBoundingClientRect())`, position%c.steps)))
	}; {
	case touch && toggle < 0:
		c.dispatchTouch(input.DispatchTouchEventTypeTouchStart, thumb(from))
		c.dispatchTouch(input.DispatchTouchEventTypeTouchMove, thumb(c.steps-1))
		c.dispatchTouch(input.DispatchTouchEventTypeTouchMove, thumb(0))
		c.dispatchTouch(input.DispatchTouchEventTypeTouchMove, thumb(to))
		// Lifting a moving finger starts a fling, and a tap that stops a fling is not a click.
		time.Sleep(200 * time.Millisecond)
		c.dispatchTouch(input.DispatchTouchEventTypeTouchEnd)
	case touch:
		c.tapOn(fmt.Sprintf("%s .scene-control :nth-child(%d of [aria-checked])", c.figure, toggle+1))
	case toggle < 0:
		c.run(`slider.focus()`)
		c.press(kb.ArrowRight)
	default:
		c.run(fmt.Sprintf(`toggles[%d].focus()`, toggle))
		c.press(" ")
	}
	c.waitVariant(to)
	// A comparison changes only once its second run has arrived too.
	c.waitFor(`figure.querySelector(".stage svg").outerHTML !== root.pictureBefore`)
}

// answerPredictions expands the collapsed sections and answers every unanswered prediction.
func (b *tab) answerPredictions() {
	b.t.Helper()
	eval[bool](b, `(document.querySelectorAll("details.deeper").forEach((fold) => { fold.open = true; }),
		document.querySelectorAll(".predict:not([data-result])").forEach((q) => { q.querySelector("input").click(); }), true)`)
}

// crossControls moves each control of the lesson until the outcome changes.
func crossControls(b *tab, s screen) (controls []control) {
	b.t.Helper()
	for _, id := range eval[[]string](b, `[...document.querySelectorAll("figure:has(.scene-control)")].map((figure) => figure.id)`) {
		c := waitControl(b, "#"+id)
		c.cross(s.touch)
		controls = append(controls, c)
	}
	return controls
}

// checkFits checks the layout of a scene that shows one of its control's variants.
func (c control) checkFits(s screen) {
	c.t.Helper()
	for problem, expression := range map[string]string{
		"an authored caption is visible":         `[...figure.querySelectorAll(".stops [data-at]")].some((li) => li.checkVisibility({visibilityProperty: true}))`,
		"the picture and the control do not fit": `root.getBoundingClientRect().bottom - figure.querySelector(".stage").getBoundingClientRect().top > innerHeight`,
		"the outcome overflows the caption":      `(li => li.scrollHeight > li.clientHeight + 1)(figure.querySelector(".control-outcome").parentElement)`,
	} {
		if eval[bool](c.tab, c.script(expression)) {
			c.t.Errorf("%s at %d px: %s", c.figure, s.width, problem)
		}
	}
}

// reset presses Back, and waits until the scene shows its own run again.
func (c control) reset() {
	c.t.Helper()
	if eval[bool](c.tab, c.script(`figure.dataset.detail === "steps"`)) { // there, Back steps within the variant
		c.set(0)
		c.waitVariant(0)
		return
	}
	c.run(`figure.querySelector("[data-do=previous]").click()`)
	c.waitFor(`!("variant" in figure.dataset) && figure.querySelector(".control-outcome").hidden && (!slider || slider.value === slider.defaultValue)`)
}

//go:embed testdata/sweep-control.js
var sweepControl string

// Every position of every control has a picture of its own on one time axis, and no label is clipped
// or covered on a phone, in any language. The sample has every third lesson, in one language.
// TestEverySceneAndControl moves the controls of the others.
func TestEveryPositionOfEveryControl(t *testing.T) {
	t.Parallel()
	f := serve(t)
	for i, slug := range testenv.Sample(lessonSlugs(t), 3) {
		runParallel(t, slug, func(t *testing.T) {
			b := blankTab(t, smallScreens[0]) // the languages share its cache of runs
			for _, lang := range testenv.InTurn(phrase.Languages[:], i) {
				b.navigate(f.address + lang + "/lesson/" + slug)
				b.waitLessonReady()
				b.answerPredictions()
				for _, id := range eval[[]string](b, `[...document.querySelectorAll("figure:has(.scene-control)")].map((figure) => figure.id)`) {
					c := waitControl(b, "#"+id)
					c.run("root.problems = (\n" + sweepControl + ")(figure)")
					for position := 0; position < len(c.positions); position += 4 { // each wait has its own deadline
						c.waitFor(fmt.Sprint("root.swept >= ", position))
					}
					for _, problem := range eval[[]string](b, c.script("root.problems")) {
						t.Errorf("%s #%s: %s", lang, id, problem)
					}
				}
				b.checkPhrases()
			}
		})
	}
}

func TestClickingANodeInThePictureCrashesIt(t *testing.T) {
	t.Parallel()
	c := waitControl(open(t, serve(t).address+"en/lesson/redlock-in-five-steps", smallScreens[1]), "#scene-1")
	c.clickOn("#scene-1 [data-part=node-n2]")
	c.waitVariant(1 << 1)
	c.waitFor(`figure.querySelector("[data-part=node-n2] .crashed") && root.querySelector("[data-node=n2]").ariaChecked === "true"`)
}

func TestClassFollowsThePresentersControl(t *testing.T) {
	t.Parallel()
	room := openRoom(t, serve(t), "en/lesson/releasing-safely")
	viewer := room.join(t, "en", screen{width: 390, height: 700, touch: true, reducedMotion: true})
	// The control is in the second scene, so both pages set it up after a scene change.
	eval[bool](room.presenter.tab, `(document.querySelectorAll("[data-room-do=scene]")[1].click(), true)`)
	presenter, follower := waitControl(room.presenter.tab, "#stage"), waitControl(viewer.tab, "#stage")
	from, to, _ := presenter.boundary()
	for _, position := range []int{from, to} {
		presenter.set(position)
		presenter.waitVariant(position)
		follower.waitVariant(position)
		follower.waitFor(fmt.Sprintf(`slider.value === "%d" && !document.querySelector(".room-caption").checkVisibility({visibilityProperty: true})`, position%follower.steps))
	}
	room.waitInSync(viewer)
	presenter.run(`root.querySelector(".control-reset").click()`)
	follower.waitFor(`slider.value === slider.defaultValue && document.querySelector(".room-caption").checkVisibility({visibilityProperty: true})`)
}

func TestRoomCaptionMatchesThePictureAfterAControlReturns(t *testing.T) {
	t.Parallel()
	room := openRoom(t, serve(t), "en/lesson/fencing")
	// After an upgrade, the control's results can lack the link that the room has stored.
	eval[bool](room.presenter.tab, `(Response.prototype.json = async function () {
		const reply = JSON.parse(await this.text());
		for (const p of reply?.positions ?? []) if (p.link === document.getElementById("stage").dataset.run) p.link = "another-edition";
		return reply;
	}, true)`)
	eval[bool](room.presenter.tab, `(document.querySelectorAll("[data-room-do=scene]")[1].click(), true)`)
	const flip = `(e => e && !e.disabled && !e.click())(document.querySelector(".scene-control [role=switch]"))`
	room.presenter.wait(flip)
	room.presenter.wait(`"variant" in document.getElementById("stage").dataset`)
	room.presenter.wait(flip)
	room.presenter.wait(`document.querySelector(".room-caption").innerText.includes("rejects")`)
}

// BenchmarkControl measures the time from a slider's input event to the painted picture
// of the new run, and the same for Back, which redraws without asking the server.
func BenchmarkControl(b *testing.B) {
	g := open(b, serve(b).address+"en/lesson/when-redlock-breaks", desktop)
	g.waitLessonReady()
	g.answerPredictions()
	c := waitControl(g, "#paused")
	timed := func(action string) float64 {
		c.run(`(root.took = 0, (start => {
			new MutationObserver((_, observer) => {
				observer.disconnect();
				setTimeout(() => { root.took = performance.now() - start; }); // after this frame's paint
			}).observe(figure, {attributeFilter: ["data-variant"]});
			` + action + `;
		})(performance.now()))`)
		c.waitFor(`root.took`)
		return eval[float64](g, c.script(`root.took`))
	}
	var moves, redraws []float64
	for b.Loop() {
		moves = append(moves, timed(fmt.Sprintf(`slider.value = %d, slider.dispatchEvent(new Event("input"))`, len(moves)*7%c.steps)))
		redraws = append(redraws, timed(`figure.querySelector("[data-do=previous]").click()`))
	}
	b.ReportMetric(percentile(moves, 50), "ms/move")
	b.ReportMetric(percentile(moves, 95), "p95-ms/move")
	b.ReportMetric(percentile(moves, 50)/percentile(redraws, 50), "x-redraw")
}
