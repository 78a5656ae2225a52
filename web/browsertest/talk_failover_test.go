//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// pressUntil presses the clicker until the presenter's page announces a press.
func (h hall) pressUntil(upcoming string) {
	p := h.presenter
	p.t.Helper()
	const (
		nextLine   = `document.querySelector("[data-room-part=upcoming]")?.textContent`
		maxPresses = 30
	)
	for range maxPresses {
		// A press that skips an animation would take the next step if the animation ended first.
		p.waitAcrossReloads(`document.body?.dataset.clicker === "ready" && ` + nextLine +
			` && document.getElementById("stage").dataset.mode !== "playing"`)
		if strings.Contains(eval[string](p, nextLine), upcoming) {
			return
		}
		p.press(kb.PageDown)
		p.waitPaint()
	}
	p.t.Fatalf("after %d presses, the next is %q, want %q", maxPresses, eval[string](p, nextLine), upcoming)
}

// takeVote opens the poll with a question, has each phone choose another option, and shows the counts.
func (h hall) takeVote(question string, phones []*tab) {
	h.presenter.t.Helper()
	h.pressUntil(question)
	h.next(question)
	for i, phone := range phones {
		phone.waitAcrossReloads(`document.querySelector(".poll-form input:enabled")?.checkVisibility()`)
		eval[bool](phone, fmt.Sprintf(`(document.querySelectorAll(".poll-form input")[%d].click(), true)`, i))
	}
	h.presenter.waitForText("[data-room-part=poll-answered]", fmt.Sprint(len(phones), " answered"))
	h.next("End the vote")
}

func (b *tab) waitVisibleText(text string) {
	b.t.Helper()
	b.waitAcrossReloads(fmt.Sprintf(`document.body?.innerText.includes(%q)`, text))
}

// latestCommandInViewJS reports whether the log's last entry and its reply are above a phone's footer.
const latestCommandInViewJS = `((entry) => entry?.querySelector("samp")?.checkVisibility() && scrollY === 0 &&
	entry.getBoundingClientRect().bottom <= document.querySelector(".room-foot").getBoundingClientRect().top
)([...document.querySelectorAll("#live-log > li:not([hidden])")].at(-1))`

func TestTheFailoverTalkRunsToItsEndWithoutRedis(t *testing.T) {
	h, enterKey := presentWithoutRedis(t, "failover-loses-a-lock")
	p := h.presenter
	enterKey()
	p.emulate(screen{width: 1366, height: 768, reducedMotion: true})
	projector := open(t, h.address+"/screen", screen{width: 1366, height: 768, reducedMotion: true})
	phones := []*tab{h.join(t, ""), h.join(t, "")}
	phones[0].emulate(screen{width: 375, height: 667, touch: true, reducedMotion: true})
	p.waitForText("[data-room-part=joined]", "2")

	h.takeVote("When does B get the lock?", phones)
	h.pressUntil("Simulated demo")
	projector.waitVisibleText("The failover saved Redis and lost the lock.")

	// The phones hear of the demo before its servers are up.
	const hidesSlide = `getComputedStyle(document.querySelector(".room-stage")).visibility === "hidden"`
	eval[bool](phones[0], `(new MutationObserver(() => `+hidesSlide+` && sessionStorage.setItem("hid", "yes"))
		.observe(document.querySelector("[data-room-part=demo-starting]"), {attributes: true}), true)`)
	h.next("Simulated demo")
	for _, b := range []*tab{p, projector, phones[0], phones[1]} {
		b.waitAcrossReloads(liveJS)
	}
	if !eval[bool](phones[0], `sessionStorage.getItem("hid") === "yes"`) {
		t.Error("a phone kept the previous slide while the servers started")
	}

	const opening = "Here are a primary, a replica and three sentinels"
	h.waitNote(opening)
	p.pressToResult(kb.PageDown)
	if strings.Contains(eval[string](p, `document.querySelector(".prompter-notes").innerText`), opening) {
		t.Error("the demo's opening note is still shown at its result")
	}
	for _, b := range []*tab{projector, phones[0], phones[1]} {
		b.waitForText("#live-conclusion [data-outcome=broken]", "sold twice")
	}
	phones[0].wait(latestCommandInViewJS)

	p.wait(`document.body.dataset.clicker === "ready"`)
	h.next("What if we wait for a replica?")
	p.waitAcrossReloads(`document.getElementById("stage") && !document.querySelector("[data-live]")`)

	// The demo's notes promise this way to the earlier run.
	p.waitAcrossReloads(`document.body.dataset.clicker === "ready"`)
	p.press(kb.PageUp)
	projector.waitVisibleText("An earlier run on Redis")

	h.takeVote("Can a failover still lose the lock?", phones)
	h.pressUntil("Fencing")
	projector.waitVisibleText("WAIT is not enough.")

	h.pressUntil("conditional UPDATE")
	projector.waitVisibleText("the item is sold once")
	h.pressUntil("The same failover, with the UPDATE")
	for _, b := range []*tab{projector, phones[0], phones[1]} {
		b.waitVisibleText("quantity > 0")
		b.waitVisibleText("rowCount === 1")
	}

	h.pressUntil("Keep the lock")
	projector.waitVisibleText("UPDATE: 0 rows")

	h.next("Keep the lock only to save duplicate work")
	projector.waitInViewport(".slide:not([hidden]) table")
	phones[0].waitForText(".slide:not([hidden]) .score-total", "0 of 2")
	phones[1].waitForText(".slide:not([hidden]) .score-total", "1 of 2")

	eval[bool](p, `(document.querySelector("[data-room-do=end-yes]").click(), true)`)
	const talkLink = `document.querySelector("[data-room-part=over] > a")`
	phones[0].wait(talkLink + `.checkVisibility()`)
	phones[0].navigate(eval[string](phones[0], talkLink+".href"))
	phones[0].waitVisibleText("quantity > 0")
}

func TestUntickingAFigureUnticksTheQuizUnderItsHeading(t *testing.T) {
	t.Parallel()
	quiz := func(id string) string {
		return "```quiz\n{id: " + id + ", kind: opinion, ask: " + id + ", answers: [{text: One}, {text: Two}]}\n```\n\n"
	}
	const figure = "```scene\n{id: key, scenario: first-lock, title: One key, detail: keys}\n```\n\n"
	h := presentTalkFile(t, "---\ntitle: Week 3\ntalk: {id: week-3}\n---\n## A lock\n\n"+figure+quiz("about")+"## Later\n\n"+quiz("other"))

	const rows = `[...document.querySelectorAll(".lecture-outline li")]`
	h.presenter.wait(`document.body.dataset.clicker === "ready"`)
	eval[bool](h.presenter, `(`+rows+`.find((row) => row.textContent.includes("One key")).querySelector("input").click(), true)`)
	h.presenter.wait(rows + `.filter((row) => !row.querySelector("input").checked && !row.querySelector("[data-id^=demo]"))
		.map((row) => row.querySelector("span").textContent).join() === "One key,about"`)
}
