//go:build browser

package browsertest

import (
	"fmt"
	"testing"
)

const roundsPath = "/en/lesson/break-the-shop/"

// currentMove selects a button of the challenge that is being played.
func currentMove(selector string) string { return ".moves:not([hidden]) " + selector }

// pickCard plays the nth card up to its answer.
func (b *tab) pickCard(nth int, phase string) {
	b.t.Helper()
	b.tapOn(currentMove(fmt.Sprintf(".repair-card:nth-child(%d)", nth)))
	b.waitPhase("playing")
	b.skipTo(phase)
}

// A new visitor plays the rounds on a phone, with some wrong moves.
func TestRounds(t *testing.T) {
	t.Parallel()
	f, b := serve(t), blankTab(t, screen{width: 390, height: 664, touch: true, reducedMotion: true})
	b.injectScript(delayViewerJS)
	b.navigate(f.address + "en/")
	b.waitInViewport("#start", "#to-shop")
	b.follow("#to-shop")
	tap := func(target, phase string) {
		t.Helper()
		b.waitInViewport(offeredTap(target))
		b.tapOn(offeredTap(target) + " + .tap-offer")
		b.skipTo(phase)
	}
	press := func(do, phase string) {
		t.Helper()
		b.tapOn(currentMove(".btn-main[data-do=" + do + "]"))
		b.waitPhase(phase)
	}

	b.tapOn(`.still-narrow [data-thing="client:B"]`)
	b.waitInViewport(".hit.chosen")
	eval[bool](b, "releaseViewer(), true")
	b.skipTo("missed")
	b.waitForText("[data-part=attempt-said]", "B held no lock")
	press("try-again", "waiting")
	b.waitForText("#challenge-status", "Tap one of the yellow signs")
	tap("node:n1", "missed")
	press("try-again", "waiting")
	b.waitInViewport(".hint-asked.shown > p")
	tap("resource:stock", "solved")
	b.pickCard(1, "missed")
	b.waitInViewport(currentMove(".repair-card.failed"), "[data-reply-to]:not([hidden])")
	b.pickCard(2, "solved")

	// The playground's address continues with the first unsolved challenge.
	eval[bool](b, `setTimeout(() => location.assign("/en/play")), true`)
	b.waitAcrossReloads(`location.pathname === "` + roundsPath + `stop-the-shop" && document.readyState === "complete"`)
	eval[bool](b, "releaseViewer(), true")
	tap("node:n1", "solved")
	b.pickCard(3, "solved")
	press("challenge", "waiting")
	b.tapOn(currentMove("[data-do=moment][data-arg=on]"))
	b.wait(`document.querySelector("#stage").dataset.moment === "1"`)
	tap("node:n1", "solved")
	b.pickCard(1, "solved")
	press("challenge", "waiting")
	b.waitForText("#play-title", "Round 4 of 4")
	b.wait(`location.pathname === "` + roundsPath + `beat-redlock"`)
	tap("client:A", "solved")
	b.pickCard(2, "solved")
	press("finish", "finished")
	b.waitInViewport(".rounds-ending h2", ".ending-moves")

	b.navigate(f.address + "en/play")
	b.wait(`document.querySelector("#stage[data-shop]") && [...document.querySelectorAll(".solved-mark")].filter(e => getComputedStyle(e).display !== "none").length === 4`)
}

func TestFreePlayIsRemembered(t *testing.T) {
	t.Parallel()
	f, b := serve(t), blankTab(t, smallScreens[0])
	b.injectScript(delayViewerJS)
	b.navigate(f.address + roundsPath[1:] + "outlast-the-lock")
	b.follow(".free-play")
	b.navigate(f.address + "en/play")
	b.tapOn(`[data-shop] .still-narrow [data-thing="node:n1"]`)
	b.waitInViewport(".hit.chosen")
	eval[bool](b, "releaseViewer(), true")
	b.waitInViewport(".host [data-part=node-n1].off")
}
