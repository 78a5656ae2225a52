//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// TestLessonBlocks exercises the interactive blocks, using the lessons in testdata/course.
func TestLessonBlocks(t *testing.T) {
	t.Parallel()
	f := serveWithPrefix(t, "/", "--data", "testdata/course")
	for _, tt := range []struct {
		name string
		test func(*testing.T, *frontend)
	}{
		{"questions by mouse, touch and keys", testQuestionInput},
		{"a double click checks once", testDoubleClickChecksOnce},
		{"playback stops at captions and predictions", testPlaybackStops},
		{"answers and position survive a reload", testAnswersSurviveReload},
		{"a changed question", testChangedQuestion},
		{"switching language keeps the position", testLanguageSwitchKeepsPosition},
		{"a guided scene", testGuidedScene},
		{"an indexed answer in a fold", testIndexedAnswerInFold},
		{"two tabs", testLessonInTwoTabs},
		{"progress", testProgressMarks},
		{"review reminders", testReviewReminders},
		{"storage denied", testLessonWithoutStorage},
		{"IME Enter", testIMEEnterDoesNotAnswer},
		{"decision tree", testDecisionTree},
		{"code samples", testCodeSamples},
		{"advice for a missing language", testSampleAdvice},
		{"without JavaScript", testLessonWithoutScript},
	} {
		// A fresh origin has empty storage.
		runParallel(t, tt.name, func(t *testing.T) { tt.test(t, newFrontend(t, f.upstream(), "/")) })
	}
}

// openBlocksLesson opens the test lesson that has every kind of block.
func openBlocksLesson(t *testing.T, f *frontend, s screen) *tab {
	t.Helper()
	b := open(t, f.address+"en/lesson/hands", s)
	b.waitLessonReady()
	return b
}

// waitLessonReady waits until the lesson's questions and figures are enabled.
func (b *tab) waitLessonReady() {
	b.t.Helper()
	b.wait(`[...document.querySelectorAll("[data-block] [data-do=check], figure [data-do=play]")].every(e => !e.disabled)`)
	b.speedUp()
	b.waitPaint()
}

// feedback returns the text of a block's feedback.
func (b *tab) feedback(block string) string {
	b.t.Helper()
	b.waitPaint()
	return eval[string](b, fmt.Sprintf("document.querySelector('#%s [data-part=reply]').innerText", block))
}

// waitFeedback waits until a block's feedback starts with want.
func (b *tab) waitFeedback(block, want string) {
	b.t.Helper()
	b.wait(fmt.Sprintf("document.querySelector('#%s [data-part=reply]').textContent.startsWith(%q)", block, want))
}

// exists reports whether any element matches a selector.
func (b *tab) exists(selector string) bool { b.t.Helper(); return b.count(selector) > 0 }

func testQuestionInput(t *testing.T, f *frontend) {
	for name, device := range map[string]struct {
		screen screen
		press  func(*tab, string)
		choose func(*tab, string)
	}{
		"mouse": {desktop, (*tab).clickOn, (*tab).clickOn},
		"touch": {phone, (*tab).tapOn, (*tab).tapOn},
		"keys": {desktop, (*tab).enterOn, func(b *tab, selector string) {
			eval[bool](b, fmt.Sprintf("(document.querySelector(%q).focus(), true)", selector))
			b.do(chromedp.KeyEvent(" "))
		}},
	} {
		runParallel(t, name, func(t *testing.T) {
			b := openBlocksLesson(t, newFrontend(t, f.upstream(), "/"), device.screen)
			b.checkWidth(device.screen)
			check := func(block string) { t.Helper(); device.press(b, "#"+block+" [data-do=check]") }

			check("some")
			b.waitFeedback("some", "Choose at least one answer first.")
			device.choose(b, "#some [value='0']")
			device.choose(b, "#some [value='2']")
			check("some")
			b.waitFeedback("some", "✗ Not quite")
			if b.count("#some .option-true") != 1 || !strings.Contains(b.feedback("some"), "At least one more answer is correct.") {
				t.Error("a first miss has marked the option that was left out")
			}
			check("some") // try again
			b.wait("document.querySelector('#some [data-part=reply]').textContent === ''")
			b.waitPaint()
			b.dispatchClick("#some [data-do=check]") // a press so soon would be a double click
			b.waitFeedback("some", "✗ Not quite")
			if got := b.feedback("some"); !strings.Contains(got, "n2 It is another.") || !strings.Contains(got, "A That is a client.") || strings.Contains(got, "It is one.") {
				t.Errorf("feedback = %q, want explanations for only the missed and the wrong option", got)
			}
			marks := b.texts("#some .option")
			if !strings.Contains(marks[0], "✓ your answer, correct") || !strings.Contains(marks[1], "✗ correct, not selected") || !strings.Contains(marks[2], "✗ your answer") {
				t.Errorf("option labels = %q", marks)
			}
			if !b.appears("#some .option-believed [value='2']") || b.count("#some .option-true") != 2 || b.exists("#some input:enabled") {
				t.Error("after checking, the options are not marked and disabled as expected")
			}
			check("some") // try again
			b.wait("document.querySelector('#some [data-part=reply]').textContent === ''")
			if b.exists("#some .chip:not(details *)") || b.exists("#some input:disabled") {
				t.Error("Try again did not reset the question")
			}

			// The items start shuffled. Move each one to its position.
			for want := range 3 {
				at := func() int {
					return eval[int](b, fmt.Sprintf("[...document.querySelectorAll('#order .order > li')].findIndex(e => e.dataset.of === '%d')", want))
				}
				for range at() - want {
					device.press(b, fmt.Sprintf("#order [data-of='%d'] [data-do=up]", want))
				}
				if !eval[bool](b, "document.activeElement === document.body || document.activeElement.closest('#order') !== null") {
					t.Error("the focus left the list after a move")
				}
			}
			check("order")
			b.waitFeedback("order", "✓ Correct order.")

			eval[bool](b, "(document.querySelector('#left input').focus(), true)")
			b.do(chromedp.KeyEvent("9.8"))
			b.waitPaint() // focusing and typing may scroll the page
			check("left")
			b.waitFeedback("left", "Enter a whole number")
			eval[bool](b, "(document.querySelector('#left input').select(), true)")
			b.do(chromedp.KeyEvent("10,000 ms"))
			b.press(kb.Enter)
			b.waitFeedback("left", "✗ Incorrect.That is the TTL.")
			if !eval[bool](b, "document.activeElement.matches('#left [data-do=check]')") {
				t.Error("after checking, the focus did not move from the disabled field to its button")
			}
			if b.exists("#left details:not([hidden])") {
				t.Error("a first miss offers the answer")
			}
			b.dispatchClick("#left [data-do=check]") // try again
			b.wait("document.querySelector('#left input:enabled')")
			b.dispatchClick("#left [data-do=check]")
			b.waitFeedback("left", "✗ Incorrect.")
			if !b.appears("#left details:not([hidden])") || b.exists("#some details:not([hidden])") {
				t.Error("the answer disclosure should appear only where the correct answer is not marked")
			}
		})
	}
}

// The Check button turns into Try again, which a double click must not trigger.
func testDoubleClickChecksOnce(t *testing.T, f *frontend) {
	b := openBlocksLesson(t, f, desktop)
	b.clickOn("#some [value='0']")
	p := b.hitPoint("#some [data-do=check]")
	b.do(chromedp.MouseClickXY(p.X, p.Y), chromedp.MouseClickXY(p.X, p.Y, chromedp.ClickCount(2)))
	b.waitPaint()
	if got := b.feedback("some"); !strings.HasPrefix(got, "✗ Not quite") {
		t.Errorf("feedback after a double click = %q", got)
	}
	// A second click that lands on a different button counts as a single click.
	p = b.hitPoint("#left [data-do=check]")
	b.do(chromedp.MouseClickXY(p.X, p.Y, chromedp.ClickCount(2)))
	b.wait("document.querySelector('#left [data-part=reply]').textContent !== ''")
}

func testPlaybackStops(t *testing.T, f *frontend) {
	for _, s := range []screen{desktop, {width: 1440, height: 960, reducedMotion: true}, phone} {
		b := openBlocksLesson(t, newFrontend(t, f.upstream(), "/"), s)
		g := figure{b, "two"}
		if b.exists("#two .stops .shown") || b.exists("[data-steps] .active") {
			t.Error("a caption or step is active before playback starts")
		}
		g.click("continue")
		g.waitMode("paused")
		b.waitPaint()
		if got := g.text("clock"); got != "0.012 s" {
			t.Errorf("stopped at %s, want 0.012 s", got)
		}
		if got := b.texts("#two .stops .shown"); len(got) != 1 || !strings.Contains(got[0], "A has asked.") || !b.becomesVisible("#two .stops .shown") {
			t.Errorf("visible captions = %q", got)
		}
		if got := b.texts("[data-steps] [aria-current=step]"); len(got) != 1 || !strings.HasPrefix(got[0], "Ask.") {
			t.Errorf("current steps = %q", got)
		}
		if got := b.texts("[data-steps] .done"); len(got) != 1 {
			t.Errorf("completed steps = %q, want one", got)
		}
		b.wait("document.querySelector('#two [data-part=said]').textContent.startsWith('A has asked.')")
		g.click("continue")
		g.waitMode("paused")
		b.wait("document.querySelector('#two #who').checkVisibility()")
		b.clickOn("#who [value='1']")
		b.waitFeedback("who", "✗ Not quite.It has three.")
		if got := b.texts("#who .option"); !strings.Contains(got[0], "✓ actual result") || !strings.Contains(got[1], "✗ your prediction") {
			t.Errorf("option labels = %q", got)
		}
		g.setSpeed("10")
		g.waitMode("ended")
		b.clickOn("#who.marked [data-do=watch]")
		b.waitPaint()
		if !eval[bool](b, "document.activeElement.matches('#two [data-do=continue]')") || !b.becomesVisible("#two [data-do=continue]") {
			t.Error("after the mark, the Continue button is not focused and visible")
		}
	}
}

func testAnswersSurviveReload(t *testing.T, f *frontend) {
	b := openBlocksLesson(t, f, desktop)
	g := figure{b, "two"}
	g.click("details")
	g.click("step")
	g.click("step")
	b.waitPaint()
	at := g.text("clock")
	now := g.text("now")
	b.clickOn("#some [value='1']")
	b.clickOn("#some [data-do=check]")
	b.waitFeedback("some", "✗")
	// Select an option without submitting it, as an arrow key does.
	eval[bool](b, `document.querySelector("#who input").dispatchEvent(new KeyboardEvent("keydown", {key: "ArrowDown", bubbles: true}))`)
	b.dispatchClick("#who [value='0']")
	eval[bool](b, "(document.querySelector('#left input').focus(), true)")
	b.do(chromedp.KeyEvent("9848"))
	b.press(kb.Enter)
	b.waitFeedback("left", "✓ Correct.")
	eval[bool](b, "(document.getElementById('questions').scrollIntoView(), true)")
	b.waitPaint()
	b.waitNavigation(func() { b.do(command(page.Reload, page.ReloadParams{})) })
	b.waitLessonReady()
	for block, want := range map[string]string{"some": "✗ Not quite", "left": "✓ Correct.", "who": ""} {
		if got := b.feedback(block); !strings.HasPrefix(got, want) {
			t.Errorf("feedback of %s after a reload = %q", block, got)
		}
	}
	if !b.appears("#some [value='1']:checked") || !b.appears("#who [value='0']:checked") || b.exists("#who input:disabled") {
		t.Error("the selected options were not restored")
	}
	b.wait(fmt.Sprintf("document.querySelector('#two [data-part=clock]').textContent === %q", at))
	if got := eval[float64](b, "document.getElementById('questions').getBoundingClientRect().top"); got < -20 || got > 300 {
		t.Errorf("the heading was restored at y = %v, want it near the top", got)
	}
	g.click("details") // only the details narrate events
	g.wait(g.part("now") + ".textContent")
	if got := g.text("now"); got != now {
		t.Errorf("narration after a reload = %q, want %q", got, now)
	}
	b.waitPaint()
	eval[bool](b, "(document.getElementById('questions').scrollIntoView(), true)")
	b.waitPaint()
	// The course index links to the last reading position.
	b.navigate(f.address + "en/")
	b.wait("document.querySelector('[data-continue=hands]:not([hidden]) a') !== null")
	if got := eval[string](b, "document.querySelector('[data-continue]:not([hidden]) a').href"); got != f.address+"en/lesson/hands#questions" {
		t.Errorf("Continue link = %q", got)
	}
}

// A saved answer is discarded if its question has changed. An answer saved without an
// edition, by an older version, is kept.
func testChangedQuestion(t *testing.T, f *frontend) {
	b := openBlocksLesson(t, f, desktop)
	eval[bool](b, `(() => {
		const of = "lockstep.lesson.hands.";
		for (const id of ["some", "who"]) localStorage.setItem(of + "answer." + id, "0");
		localStorage.setItem(of + "edition.some", "of another");
		localStorage.removeItem(of + "edition.who");
		return true;
	})()`)
	b.reload()
	b.waitLessonReady()
	if got := eval[string](b, `["some", "who"].map(id => localStorage.getItem("lockstep.lesson.hands.answer." + id)).join()`); got != ",0" {
		t.Errorf("saved answers = %q, want only the second", got)
	}
	if b.feedback("some") != "" {
		t.Error("the answer to a changed question is shown")
	}
	b.reload()
	b.waitLessonReady()
	if got := eval[string](b, `localStorage.getItem("lockstep.lesson.hands.answer.who")`); got != "0" {
		t.Errorf("saved answer to an unchanged question = %q, want 0", got)
	}
}

// The language links are at the top of the page, so scrolling up to them must not reset
// the reading position.
func testLanguageSwitchKeepsPosition(t *testing.T, f *frontend) {
	b := open(t, f.address+"en/lesson/fencing", desktop)
	b.waitLessonReady()
	eval[bool](b, openFolds)
	b.clickOn("#who-compares [value='1']")
	heading := eval[string](b, `[...document.querySelectorAll("main.lesson h2[id]")].filter(h => h.getBoundingClientRect().top < innerHeight / 3).at(-1).id`)
	eval[bool](b, "(scrollTo(0, 0), true)")
	b.waitNavigation(func() { b.clickOn(".langs a[hreflang=zh]") })
	b.waitLessonReady()
	if got := eval[string](b, "location.pathname + location.hash"); !strings.HasSuffix(got, "/zh/lesson/fencing#"+heading) {
		t.Errorf("location = %s, want the fragment %s", got, heading)
	}
	if !b.appears("#who-compares [value='1']:checked") {
		t.Error("the selected option was not restored")
	}
}

func testLessonInTwoTabs(t *testing.T, f *frontend) {
	b := openBlocksLesson(t, f, desktop)
	other := b.openSibling(f.address + "en/lesson/hands")
	other.waitLessonReady()
	b.clickOn("#some [value='1']")
	b.clickOn("#some [data-do=check]")
	b.waitFeedback("some", "✗")
	other.waitFeedback("some", "✗") // synchronized from the first tab
	eval[bool](other, "(document.querySelector('#who [value=\"0\"]').click(), true)")
	other.waitFeedback("who", "✓ You predicted correctly.")
	b.waitFeedback("who", "✓ You predicted correctly.")
	second := b.openSibling(f.address + "en/lesson/second")
	second.waitLessonReady()
	second.clickOn("#only [value='0']")
	second.clickOn("#only [data-do=check]")
	second.waitFeedback("only", "✓ Correct.")
	b.navigate(f.address + "en/lesson/hands")
	b.waitLessonReady()
	if got := b.feedback("some") + b.feedback("who"); !strings.Contains(got, "Not quite") || !strings.Contains(got, "You predicted correctly") {
		t.Errorf("feedback after answering in two tabs = %q, want both answers", got)
	}
	b.wait("document.querySelector('.progress [data-slug=second][data-done]') !== null")
}

func testProgressMarks(t *testing.T, f *frontend) {
	b := open(t, f.address+"en/lesson/second", desktop)
	b.waitLessonReady()
	if b.exists("[data-done]") {
		t.Error("a lesson is marked done before any answer")
	}
	b.clickOn("#only [value='1']")
	b.clickOn("#only [data-do=check]")
	b.waitFeedback("only", "✗ Incorrect.It opens by itself.")
	b.wait("document.querySelector('.progress [data-slug=second][data-done]') !== null")
	b.navigate(f.address + "zh/")
	b.wait("document.querySelector('.outline-part [data-slug=second][data-done]') !== null")
	if got := eval[string](b, "document.querySelector('.outline-part [data-slug=second] [data-part=done]').innerText"); got != "已完成" || b.count(".outline-part a[data-done]") != 1 {
		t.Errorf("completion label = %q, want it on exactly one lesson", got)
	}
	b.follow("[data-continue]:not([hidden]) a")
	b.waitLessonReady()
	if got := b.feedback("only"); !strings.HasPrefix(got, "✗") {
		t.Errorf("feedback after Continue = %q", got)
	}
}

func testLessonWithoutStorage(t *testing.T, f *frontend) {
	b := blankTab(t, desktop)
	b.injectScript(denyStorageJS)
	b.navigate(f.address + "en/lesson/hands")
	b.waitLessonReady()
	b.clickOn("#some [value='1']")
	b.clickOn("#some [data-do=check]")
	b.waitFeedback("some", "✗ Not quite")
	b.clickOn("#code-1 [data-arg=go]")
	if !b.becomesVisible("#code-2 .code[data-lang=go]") {
		t.Error("the language choice did not apply to all code samples")
	}
	if got := b.texts(".notice"); len(got) != 1 || !strings.HasPrefix(got[0], "Browser storage is full or disabled") {
		t.Errorf("storage notices = %q, want one warning", got)
	}
}

func testIMEEnterDoesNotAnswer(t *testing.T, f *frontend) {
	b := openBlocksLesson(t, f, desktop)
	eval[bool](b, "(document.querySelector('#left input').focus(), true)")
	b.do(command(input.ImeSetComposition, input.ImeSetCompositionParams{Text: "９", SelectionStart: 1, SelectionEnd: 1}))
	enter := func(code int64) {
		b.do(command(input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: input.DispatchKeyEventTypeRawKeyDown, Key: "Enter", Code: "Enter", WindowsVirtualKeyCode: code}))
		b.do(command(input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: input.DispatchKeyEventTypeKeyUp, Key: "Enter", Code: "Enter", WindowsVirtualKeyCode: code}))
		b.waitPaint()
	}
	enter(13)
	b.do(command(input.InsertText, input.InsertTextParams{Text: "９８４８"}))
	enter(229)
	if got := b.feedback("left"); got != "" {
		t.Errorf("Enter during IME composition submitted the answer: %q", got)
	}
	enter(13)
	b.waitFeedback("left", "✓ Correct.")
}

func testDecisionTree(t *testing.T, f *frontend) {
	b := openBlocksLesson(t, f, desktop)
	visibleNodes := func() []string { return b.texts("#which [data-node]:not([hidden]) h3") }
	for _, step := range []struct{ press, want string }{
		{"", "What for?"},
		{"#which-purpose li:nth-child(2) a", "Can the store compare numbers?"},
		{"#which-store li:nth-child(1) a", "Add fencing."},
		{"#which .way li:nth-child(2) button", "Can the store compare numbers?"},
		{"#which-store li:nth-child(2) a", "One node is enough."},
	} {
		if step.press != "" {
			b.enterOn(step.press)
			if !eval[bool](b, "document.activeElement.matches('#which [data-node]')") {
				t.Errorf("after %s the focus is not on the decision node", step.press)
			}
		}
		if got := visibleNodes(); len(got) != 1 || got[0] != step.want {
			t.Errorf("after %q the visible nodes are %q", step.press, got)
		}
	}
	if got := b.texts("#which .way b"); len(got) != 2 || got[0] != "For money." || got[1] != "It cannot." {
		t.Errorf("path = %q", got)
	}
	b.waitNavigation(func() { b.do(command(page.Reload, page.ReloadParams{})) })
	b.waitLessonReady()
	if got := visibleNodes(); len(got) != 1 || got[0] != "One node is enough." {
		t.Errorf("visible nodes after a reload = %q", got)
	}
}

func testSampleAdvice(t *testing.T, f *frontend) {
	b := openBlocksLesson(t, f, desktop)
	eval[bool](b, "(localStorage.setItem('lockstep.code', 'java'), true)")
	b.waitNavigation(func() { b.do(command(page.Reload, page.ReloadParams{})) })
	b.waitLessonReady()
	if !b.becomesVisible("#code-2 [data-advice=java]") {
		t.Error("a Java reader does not see the advice")
	}

	b.clickOn("#code-2 [data-arg=js]")
	b.wait("document.querySelector('#code-2 [data-advice=java]').hidden")
}

func testCodeSamples(t *testing.T, f *frontend) {
	b := openBlocksLesson(t, f, desktop)
	if !b.becomesVisible("#code-1 .code[data-lang=js]") || b.visible("#code-1 .code[data-lang=go]") {
		t.Error("want only the JavaScript sample visible by default")
	}
	b.clickOn("#code-1 [data-arg=go]")
	if !b.becomesVisible("#code-2 .code[data-lang=go]") || b.visible("#code-2 .code[data-lang=js]") || !b.appears("#code-2 [data-arg=go][aria-pressed=true]") {
		t.Error("choosing Go did not apply to all code samples")
	}
	b.waitNavigation(func() { b.do(command(page.Reload, page.ReloadParams{})) })
	b.waitLessonReady()
	if !b.becomesVisible("#code-1 .code[data-lang=go]") {
		t.Error("the choice of Go was lost on reload")
	}
	b.clickOn("#code-1 [data-arg=js]")
	b.clickOn("#code-1 [data-do=copy]")
	b.wait("document.querySelector('#code-1 [data-part=status]').textContent === 'Copied.'")
	if got := eval[string](b, "String(getSelection())"); strings.TrimSpace(got) != "const ok = await set(key, token);" {
		t.Errorf("copied %q", got)
	}
	// An excerpt copies its complete file, and leaves the fold closed.
	b.clickOn("#code-2 [data-arg=go]")
	eval[bool](b, "(addEventListener('copy', () => window.copied = String(getSelection())), true)")
	b.clickOn("#code-2 [data-do=copy]")
	b.wait("window.copied?.includes('package main') && !document.querySelector('#code-2 .complete[open]')")
	// If copying fails, the code is selected instead.
	eval[bool](b, "(document.execCommand = () => false, true)")
	for _, clipboard := range []string{"{writeText: () => Promise.reject(new Error('denied'))}", "undefined"} {
		b.clickOn("#code-1 [data-arg=js]")
		b.wait("document.querySelector('#code-1 [data-part=status]').textContent === ''")
		eval[bool](b, "(Object.defineProperty(navigator, 'clipboard', {value: "+clipboard+", configurable: true}), getSelection().removeAllRanges(), true)")
		b.clickOn("#code-1 [data-do=copy]")
		b.wait("document.querySelector('#code-1 [data-part=status]').textContent.startsWith('Code selected')")
		if got := eval[string](b, "String(getSelection())"); strings.TrimSpace(got) != "const ok = await set(key, token);" {
			t.Errorf("clipboard %s: selection = %q", clipboard, got)
		}
	}
}

func testLessonWithoutScript(t *testing.T, f *frontend) {
	b := open(t, f.address+"en/lesson/hands", screen{width: 1440, height: 960, noScript: true})
	for _, selector := range []string{"#which-purpose h3", "#which-fence h3", "#some details summary", "#code-1 [data-lang=js] pre", "#two .stops [data-at]"} {
		if !b.visible(selector) {
			t.Errorf("%s is not shown", selector)
		}
	}
}

// A completed lesson is due for review after one day, one week and three weeks, once each.
func testReviewReminders(t *testing.T, f *frontend) {
	b := open(t, f.address+"en/", laptop)
	due := func() bool {
		t.Helper()
		eval[bool](b, `dispatchEvent(new Event("pageshow"))`)
		b.wait(`document.querySelector("[data-slug=hands]").hasAttribute("data-done")`)
		return eval[bool](b, `document.querySelector("[data-slug=hands] [data-part=review]").checkVisibility()`)
	}
	setCompleted := func(days, reviews int) {
		t.Helper()
		eval[bool](b, fmt.Sprintf(`(localStorage.setItem("lockstep.lesson.hands.review", (Math.floor(Date.now() / 86400000) - %d) + ".%d"), true)`, days, reviews))
	}
	eval[bool](b, `(localStorage.setItem("lockstep.lesson.hands.done", "yes"), true)`)
	setCompleted(1, 0)
	if due() {
		t.Error("a lesson whose questions were all skipped is due")
	}
	eval[bool](b, `(localStorage.setItem("lockstep.lesson.hands.answer.left", "1"), delete localStorage["lockstep.lesson.hands.review"])`)
	for _, row := range []struct {
		days, looks int
		want        bool
	}{{0, 0, false}, {1, 0, true}, {6, 1, false}, {7, 1, true}, {20, 2, false}, {21, 2, true}, {400, 3, false}} {
		if row.days > 0 { // for 0 days, the page records the completion date itself
			setCompleted(row.days, row.looks)
		}
		if got := due(); got != row.want {
			t.Errorf("completed %d days ago, %d reviews: due = %t, want %t", row.days, row.looks, got, row.want)
		}
	}
	setCompleted(8, 0)
	b.navigate(f.address + "en/lesson/hands")
	b.navigate(f.address + "en/")
	if due() {
		t.Error("the lesson is still due right after a review")
	}
	if got := eval[string](b, `localStorage.getItem("lockstep.lesson.hands.review").split(".")[1]`); got != "2" {
		t.Errorf("review count = %s, want 2", got)
	}
}
