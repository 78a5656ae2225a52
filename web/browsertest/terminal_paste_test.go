//go:build browser

package browsertest

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

const terminalQuestion = ".terminal-question"

// chooseNodes answers the rows of the console's question with the buttons that have these positions.
func (g stage) chooseNodes(positions ...int) {
	g.t.Helper()
	for row, position := range positions {
		g.clickOn(fmt.Sprintf("%s fieldset:nth-of-type(%d) button:nth-of-type(%d)", terminalQuestion, row+1, position))
	}
	g.wait(`!document.querySelector("` + terminalQuestion + `").checkVisibility()`)
}

func openSentinelConsole(t *testing.T, s screen) stage {
	return waitStage(open(t, serve(t).address+"en/play/try-sentinel", s))
}

func TestQuestionAboutAddressesWorksByKeyboard(t *testing.T) {
	t.Parallel()
	axe := needAxe(t)
	g := openSentinelConsole(t, screen{width: 1366, height: 768})
	waitRow := func(name string) {
		g.wait(`document.activeElement.matches("fieldset") && document.activeElement.firstChild.textContent === "` + name + `"`)
	}

	g.paste("replica> SET b 2", "master> SET a 1")
	waitRow("replica")
	if found := g.axeViolations(axe); len(found) > 0 {
		t.Error(found)
	}
	g.press(kb.Escape)
	g.waitPrompt()
	g.waitShown(".terminal-notice", "Nothing was run")

	g.press(kb.Enter)
	waitRow("replica")
	for _, key := range []string{kb.Enter, kb.Tab, kb.Tab, kb.Enter} { // Enter on the row chooses nothing
		g.press(key)
	}
	waitRow("master")
	g.press(kb.Tab)
	g.press(" ")
	g.waitShown(terminalEntries, "n2> SET b 2(error) READONLY")
	g.waitShown(terminalEntries, "n1> SET a 1OK")
	g.waitPrompt()
}

func TestStoppedPasteKeepsItsRestAndTheChosenNode(t *testing.T) {
	t.Parallel()
	const prompt, menu = `document.querySelector(".terminal textarea")`, `document.querySelector(".terminal select")`
	g := openSentinelConsole(t, smallPhone)
	g.paste("$ redis-cli -p 6379 SHUTDOWN", "$ docker compose stop redis-master", "$ docker ps", "$ sleep 1", "$ docker start a",
		"$ sleep 2")
	g.clickOn(terminalQuestion + " > .suggested")
	g.waitShown(".terminal-notice", "$ docker compose stop redis-master")
	g.waitWhollyInside(".terminal form", ".terminal")

	g.wait(`(menu => (menu.value = "s1", menu.dispatchEvent(new Event("change"))))(` + menu + `)`)
	g.speedUp()
	g.waitShown(terminalEntries, "n2 takes over")
	g.wait(menu + `.value === "s1"`)

	g.reload()
	g.wait(prompt + `.value === "sleep 1\n$ (a line was dropped here when you left the page)\nsleep 2"`)
}

func TestPasteFollowsTheOfferOfFiveNodes(t *testing.T) {
	t.Parallel()
	g := openSentinelConsole(t, screen{width: 1366, height: 768})
	g.paste("a:1> PING", "a:2> PING", "a:3> PING")
	g.clickOn(terminalQuestion + " fieldset:nth-of-type(1) button:nth-of-type(1)")
	g.clickOn(terminalQuestion + " fieldset:nth-of-type(2) button:nth-of-type(2)")
	g.follow(terminalQuestion + " a")
	g.waitShown(".terminal-notice", "have not run")
	g.wait(`document.querySelector(".terminal textarea").value === "a:1> PING\na:2> PING\na:3> PING"`)
}

func TestReasonsForARefusedPasteFitAPhone(t *testing.T) {
	t.Parallel()
	g := openSentinelConsole(t, smallPhone)
	g.paste("127.0.0.1:6379> PING")
	g.chooseNodes(1)
	g.waitShown(".terminal-addresses", "n1 :6379")
	g.paste("$ sudo systemctl start redis-sentinel", "redis-cli -p 26379 --scan")
	g.waitShown(".terminal-notice", "does not support redis-cli’s option --scan")
	g.waitWhollyInside(".terminal form", ".terminal")
}

func TestPasteReplacesRefusedTextAndReachesTheSession(t *testing.T) {
	t.Parallel()
	g := openSentinelConsole(t, screen{width: 1366, height: 768})
	g.paste("watch redis-cli role")
	g.wait(`document.querySelector(".terminal textarea").value === "watch redis-cli role"`)
	g.paste("redis-cli -p 6380")
	g.chooseNodes(2)
	g.waitShown(".terminal-notice", "Connected to n2")
	g.paste("SET foo bar")
	g.waitShown(terminalEntries, "Not run: “watch redis-cli role”n2> SET foo bar(error) READONLY")
}

func TestSentinelsReplyFitsAPhonesLogBelowLongAddresses(t *testing.T) {
	t.Parallel()
	g := openSentinelConsole(t, smallPhone)
	g.paste("$ redis-cli -h cache-primary shutdown",
		"$ redis-cli -h cache-sentinel -p 26379 sentinel get-master-addr-by-name shop", `1) "10.20.30.40"`, `2) "6379"`)
	g.chooseNodes(1, 3, 2)
	g.waitShown(terminalEntries, `1) "10.20.30.40"`)
	g.waitShown(".terminal-hint", "n2 has no replica")
	g.waitWhollyInside(".terminal-log li", ".terminal-log")
}
