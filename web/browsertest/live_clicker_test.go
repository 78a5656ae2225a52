//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"lockstep/server/live/realredis"
	"lockstep/server/live/realredis/realtest"
)

// openStandaloneDemo runs a demo without --room, and opens the link that it prints.
func openStandaloneDemo(t *testing.T, name string) *tab {
	t.Helper()
	_, err := realredis.Program()
	realtest.Must(t, err)
	links := runUntilPrinted(t, `http://\S+#\w+`, 1, "demo", name, "--web", "--addr", "127.0.0.1:0")
	b := open(t, links[0], laptopScreen)
	b.waitAcrossReloads(liveJS)
	return b
}

// pressToResult presses a key whenever the demo has a step to offer, until it shows its result.
func (b *tab) pressToResult(key string) {
	b.t.Helper()
	const (
		hasResult  = `!!document.querySelector("#live-conclusion p")`
		hasStep    = `!!document.querySelector("#live-next, #stage[data-behind]")`
		maxPresses = 40
	)

	// The result can arrive while a press is on its way, and that press would start the next run.
	eval[bool](b, fmt.Sprintf(`(window.dropLatePress = (event) => %s && event.stopPropagation(),
		addEventListener("keydown", dropLatePress, true), true)`, hasResult))
	for range maxPresses {
		b.wait(fmt.Sprintf(`document.body.dataset.clicker === "ready" && (%s || %s)`, hasResult, hasStep))
		if eval[bool](b, hasResult) {
			eval[bool](b, `(removeEventListener("keydown", dropLatePress, true), true)`)
			return
		}
		b.press(key)
		b.waitPaint()
	}
	b.t.Fatalf("the demo has no result after %d presses", maxPresses)
}

// giveFailoverDemo presses one key from the start of the standalone failover demo to its closing slide.
func (b *tab) giveFailoverDemo(key string) {
	b.t.Helper()
	pressOn := func() {
		b.wait(`document.body.dataset.clicker === "ready"`)
		b.press(key)
	}
	startSequel := func(status string) {
		pressOn()
		b.waitForText("#live-status", status)
		b.wait(`!document.querySelector("#live-conclusion p")`)
	}

	b.pressToResult(key)
	b.waitForText("#live-conclusion [data-outcome=broken]", "sold")

	startSequel("WAIT")
	b.pressToResult(key)
	b.waitForText("#live-conclusion", "nothing is sold")
	b.waitForText("#live-conclusion", "WAIT is still not safe")

	pressOn()
	b.waitForText("#live-status", "Simulation")
	b.playClosingFigure(key, "sold twice despite WAIT")
	b.waitForText("#live-picture", "sold 2 of 1")

	startSequel("Fencing")
	b.pressToResult(key)
	b.waitForText("#live-conclusion", "reject")

	b.showDecision(key)
}

// playClosingFigure presses a key through a figure's stops and their animations, until it shows a caption.
func (b *tab) playClosingFigure(key, lastCaption string) {
	b.t.Helper()
	const (
		caption  = `(document.querySelector("#live-conclusion .closing-caption")?.textContent ?? "")`
		maxStops = 10
	)
	shown := ""
	for range maxStops {
		b.wait(fmt.Sprintf(`!["", %q].includes(%s) && document.body.dataset.clicker === "ready"`, shown, caption))
		shown = eval[string](b, caption)
		if strings.Contains(shown, lastCaption) {
			return
		}
		b.press(key)
	}
	b.t.Fatalf("the figure's caption is %q after %d stops, want %q", shown, maxStops, lastCaption)
}

// showDecision presses a key from a demo's last result to the conditional UPDATE, its failover and the table.
func (b *tab) showDecision(key string) {
	b.t.Helper()
	b.wait(`document.body.dataset.clicker === "ready"`)
	b.press(key)
	b.waitForText("#live-closing pre", "quantity > 0")
	b.waitForText("#live-closing pre", "rowCount === 1")
	b.waitInViewport("#live-closing pre")

	b.wait(`document.body.dataset.clicker === "ready"`)
	b.press(key)
	b.playClosingFigure(key, "does not depend on the lock")
	b.waitForText("#live-picture", "sold 1 of 1")

	b.press(key)
	b.waitForText("#live-closing h2", "Keep the lock only")
	b.waitInViewport("#live-closing table")
}

func TestLiveClickerGivesTheWholeFailoverDemo(t *testing.T) {
	t.Parallel()
	for name, key := range map[string]string{"space": " ", "right arrow": kb.ArrowRight} { // and Page Down without Redis
		runParallel(t, name, func(t *testing.T) { openStandaloneDemo(t, "failover").giveFailoverDemo(key) })
	}
}

func TestLiveProjectorShowsBothGrantsBesideThePoll(t *testing.T) {
	t.Parallel()
	b := openStandaloneDemo(t, "failover")
	const bHasItsOK = `document.querySelectorAll("#live-log > [data-rank=grant] samp:not([hidden])").length === 2`
	for range 20 {
		b.wait(`document.body.dataset.clicker === "ready" && (` + bHasItsOK + ` || !!document.querySelector("#live-next, #stage[data-behind]"))`)
		if eval[bool](b, bHasItsOK) {
			break
		}
		b.press(" ")
		b.waitPaint()
	}

	b.waitInViewport(".poll h2")
	b.wait(`[...document.querySelectorAll("#live-log > [data-rank=grant] samp")].filter((reply) => {
		const {x, y, width, height} = reply.getBoundingClientRect();
		return document.elementFromPoint(x + width / 2, y + height / 2) === reply;
	}).length === 2`)
}

func TestLiveDemoOpensInTheProjectorView(t *testing.T) {
	t.Parallel()
	b := openStandaloneDemo(t, "redlock-crash")
	if role := eval[string](b, "document.body.dataset.role"); role != "screen" {
		t.Fatalf("the link opens the page %q, want the projector's", role)
	}

	b.wait(`(dispatchEvent(new Event("pointermove")), document.querySelector(".open-notes").checkVisibility({opacityProperty: true}))`)
	b.navigate(eval[string](b, `document.querySelector(".open-notes").href`))
	b.wait(`document.querySelector("#live-notes p")?.checkVisibility()`)

	// The presenter's page says that Space advances.
	b.wait(acceptsInputJS(true))
	b.press(" ")
	b.waitForText("#poll-ask", "Does B get the same lock?")
}

func TestLivePollWithoutARoomInvitesNobody(t *testing.T) {
	t.Parallel()
	b := openStandaloneDemo(t, "redlock-crash")
	b.wait(acceptsInputJS(true))
	b.press(kb.PageDown)
	b.waitForText("#poll-ask", "Does B get the same lock?")
	if eval[bool](b, `document.body.innerText.includes("Join at")`) {
		t.Error("the projector invites a class that cannot join")
	}
}
