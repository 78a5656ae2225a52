//go:build browser

package browsertest

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

const talkWithARound = "---\ntitle: Week 3\ntalk: {id: week-3}\n---\nWelcome.\n\n" +
	"## A lock\n```scene\n{scenario: first-lock, title: One key, detail: keys, stops: [{at: 0s, say: The lock is free.}]}\n```\nPoint at the key.\n\n" +
	"## A slow order\n```round\nfrom: break-the-shop#round-1\n```\nLet the class choose.\n"

// presentTalkFile opens a room for a talk whose ID is week-3.
func presentTalkFile(t *testing.T, text string) hall {
	t.Helper()
	data := t.TempDir()
	writeTalk(t, data, text)
	target, stop, err := startServerInPlace("--data", data, "--watch", "--addr", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { stop() })
	return presentTalk(t, newFrontend(t, target, "/").address)
}

func (h hall) waitNote(text string) {
	h.presenter.t.Helper()
	h.presenter.waitAcrossReloads(fmt.Sprintf(`document.querySelector(".prompter-notes")?.innerText.includes(%q)`, text))
}

// A round has its own stage, so every page reloads on the way in and on the way out.
func TestATalkMovesIntoARoundAndBack(t *testing.T) {
	t.Parallel()
	h := presentTalkFile(t, talkWithARound)
	p, viewer := h.presenter, h.join(t, "")
	h.waitNote("Welcome.")
	h.next("One key")
	h.waitNote("Point at the key.")
	h.next("The next step")

	h.next("open the vote")
	viewer.waitAcrossReloads(`document.body?.dataset.ballot === "open"`)
	h.waitNote("Let the class choose.")
	p.waitForText(".ballot-round", "A slow order")
	p.wait(`document.querySelector('.slide-notes[data-key$=" vote"]').checkVisibility()`)
	p.waitForText("[data-room-part=upcoming]", "End the vote")
	p.press(kb.PageUp)
	h.waitNote("Point at the key.")

	h.next("open the vote")
	h.waitNote("Let the class choose.")
	h.next("show a hint")
	h.next("Play the solution")
	p.waitPhase("playing")
	p.skipTo("solved")
	p.wait(`document.querySelector('.slide-notes[data-key$=" won"]').checkVisibility() && !document.querySelector('.slide-notes[data-key$=" vote"]').checkVisibility()`)
}

// This server runs no demos, so an earlier run stands in.
func TestATalkResumesAfterAJumpToItsDemo(t *testing.T) {
	t.Parallel()
	h := presentTalkFile(t, talkWithARound+"\n## Before\n\n- One\n\nIntroduce it.\n\n## Live\n```demo\nname: failover\nfencing: true\n```\nRead the log.\n\n## Afterwards\n\n- Two\n\nExplain it.\n")
	p, viewer := h.presenter, h.join(t, "")
	p.waitForText("[data-room-part=upcoming]", "One key")
	eval[bool](p, `(menu => (menu.selectedIndex = menu.length - 2, menu.dispatchEvent(new Event("change"))))(document.querySelector("[data-room-part=slide-menu]"))`)
	h.waitNote("Read the log.")
	for _, b := range []*tab{p, viewer} {
		b.waitAcrossReloads(`/An earlier run on .*fencing rejected/s.test(document.querySelector(".slide[data-kind=demo]:not([hidden])")?.innerText)`)
	}
	h.next("Afterwards")
	h.waitNote("Explain it.")
}

func TestATalkWithoutRoundsEndsWithItsScore(t *testing.T) {
	t.Parallel()
	quiz := func(id string) string {
		return "```quiz\n{id: " + id + ", kind: single, ask: Is " + id + " safe, answers: [{text: Never, right: true}, {text: Always, reply: It expires.}]}\n```\n\n"
	}
	h := presentTalkFile(t, "---\ntitle: Week 3\ntalk: {id: week-3}\n---\n## Locks\n\n- One\n\n"+quiz("first")+quiz("second")+"## Summary\n\n- Two\n")
	p, viewer := h.presenter, h.join(t, "")
	p.waitForText("[data-room-part=joined]", "1")
	h.next("Locks")
	h.next("first")
	viewer.clickOn(".poll-form .option")
	p.waitForText("[data-room-part=poll-answered]", "1 answered")
	h.next("End the vote")
	h.next("Reveal")
	h.next("second")
	h.next("End the vote")
	viewer.waitForText("[data-room-part=poll-answered]", "Nobody voted")
	h.next("Reveal")
	viewer.waitForText(".bars .right", "Never")
	if viewer.exists(".bars .num") {
		t.Error("a poll without votes shows counts")
	}
	h.next("Summary")
	p.waitForText(".slide:not([hidden]) .score-average", "1.0 of 1")
	viewer.waitForText(".slide:not([hidden]) .score-total", "1 of 1")
	eval[bool](p, `dispatchEvent(new Event("beforeprint"))`)
	if !p.exists(".handout") || p.exists(".handout .slide-score") {
		t.Error("the printed pages are missing, or leave room for the score")
	}
}

func TestAJumpEndsTheOpenQuestion(t *testing.T) {
	t.Parallel()
	const opinion = "```quiz\n{id: setup, kind: opinion, ask: Your setup, answers: [{text: Sentinel}, {text: Cluster}]}\n```\n\n"
	h := presentTalkFile(t, "---\ntitle: Week 3\ntalk: {id: week-3}\n---\n## Locks\n\n- One\n\n"+opinion+"## Summary\n\n- Two\n\nThe end.\n")
	const asks = `document.querySelector(".poll").checkVisibility()`
	h.next("Locks")
	h.next("Your setup")
	h.presenter.wait(asks)
	h.presenter.waitForText("[data-room-part=upcoming]", "Summary")
	eval[bool](h.presenter, `(menu => (menu.selectedIndex = menu.length - 1, menu.dispatchEvent(new Event("change"))))(document.querySelector("[data-room-part=slide-menu]"))`)
	h.waitNote("The end.")
	h.presenter.wait("!" + asks)
}
