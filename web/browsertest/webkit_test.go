//go:build browser

package browsertest

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"lockstep/server/live/realredis"
	"lockstep/server/live/realredis/realtest"
)

// A learner reads the overview, taps a node in the shop, wins a round and drags its fault,
// and votes in a room that Chromium presents.
func TestWebKitJourney(t *testing.T) {
	t.Parallel()
	f := serve(t)
	w := startWebKit(t)
	const startedJS = `document.documentElement.matches("[data-script]:not([data-script-failed])")`

	w.open(f.address + "en/lesson/locks-in-ten-minutes")
	w.wait(startedJS)
	w.wait(`(document.getElementById("slow-work").scrollIntoView({block: "center"}), true)`)
	w.wait(`parseInt(document.querySelector("#slow-work .guide-step").textContent) > 1`) // it plays by itself

	w.open(f.address + "en/play?free")
	w.wait(startedJS + " && " + shopWaits)
	w.click(`[aria-label="Crash n1"]`)
	w.waitForText(".shop-story", "n1 crashes")
	w.followConclusion(f.address)

	w.open(f.address + roundsPath[1:] + "outlast-the-lock")
	w.wait(startedJS)
	w.click(offeredTap("resource:stock"))
	w.wait(skipJS(`document.querySelector("#stage")`, "solved")) // Result is gone if playback has already ended
	w.wait(`document.querySelector("` + shownSheet + ` .overlap")`)
	w.drag(shownSheet+" .handle", -350)
	w.waitForText(".sheet-answer", "Stock correct")
	w.wait(`!document.querySelector(".strips .overlap") && document.activeElement.matches(".strips input")`)

	w.open(f.address + "en/play/try-redis") // without field-sizing, the prompt still grows
	w.wait(startedJS + ` && (document.activeElement.value || document.execCommand("insertText", false, "PING\nPING\nPING"))`)
	w.wait(`(e => e.clientHeight > 60 && e.scrollHeight <= e.clientHeight)(document.querySelector(".terminal textarea"))`)

	room := openRoom(t, f, "en/lesson/locks-in-ten-minutes")
	w.open(f.address + "zh/room/" + room.code)
	w.wait(startedJS + " && " + followingJS)
	eval[bool](room.presenter.tab, `([...document.querySelectorAll("[data-room-do=scene]")].find(b => b.textContent.includes("A pause before")).click(), true)`)
	room.pressNextUntil(`document.body.hasAttribute("data-poll")`)
	w.click(".poll-form label")
	room.presenter.waitRoomText("poll-answered", "1")
}

func TestWebKitReplacesTheIntroductionOfADemo(t *testing.T) {
	t.Parallel()
	_, err := realredis.Program()
	realtest.Must(t, err)
	links := runUntilPrinted(t, `http://\S+#\w+`, 1, "demo", "failover", "--web", "--addr", "127.0.0.1:0")
	w := startWebKit(t)
	const introductionShownJS = `document.querySelector(".live-intro").checkVisibility()`

	w.open(links[0])
	w.wait(liveJS + " && " + introductionShownJS)
	w.click("#live-next")
	w.wait(`document.querySelector("#live-headline").textContent`)
	w.wait("!" + introductionShownJS)
}

func TestWebKitReplacesTheTitleOfTheConsole(t *testing.T) {
	t.Parallel()
	w := startWebKit(t)
	const titleShownJS = `getComputedStyle(document.querySelector("#console-title")).clipPath === "none"`

	w.open(serve(t).address + "en/play/try-sentinel")
	w.wait(titleShownJS)
	w.click(`#stage [data-thing^="link"]`)
	w.click(`[data-hint="acquire.cut"] + button`)
	w.waitForText(".terminal-bar", "until your next action")
	w.wait("!(" + titleShownJS + ")")
}

// This engine can lay out text correctly and still not paint it, so the test reads pixels.
func TestSafari16PaintsARound(t *testing.T) {
	t.Parallel()
	w := startWPE(t)
	address := serve(t).address
	rounds := address + roundsPath[1:]
	w.open(rounds + "outlast-the-lock")
	w.waitForText(".moment-name", "holds the lock")
	w.waitForPaint(".moment-name")
	w.wait(`(e => e.scrollWidth <= e.clientWidth)(document.querySelector(".rounds-crumb"))`) // a clipped "Round 1 of 4" reads "Round 4"

	w.open(rounds + "keep-the-lock")
	w.waitForText(shownSheet+" .finding-text.halo", "lock expires")
	w.waitForPaint(shownSheet + " .finding-text.halo")

	w.followConclusion(address)

	// A room's stage ends above its footer.
	opened, err := http.PostForm(address+"en/room/open", url.Values{"lesson": {"break-the-shop"}})
	if err != nil {
		t.Fatal(err)
	}
	opened.Body.Close()
	w.open(strings.TrimSuffix(opened.Request.URL.String(), "/drive"))
	w.wait(followingJS + ` && document.querySelector(".room-stage").getBoundingClientRect().bottom <= document.querySelector(".room-foot").getBoundingClientRect().top + 1`)
}

// followConclusion presses the button of the panel's conclusion, whose text is hidden while it is computed.
func (w *webKit) followConclusion(address string) {
	w.t.Helper()
	w.open(address + "en/play?setup=single&ttl=5s&work=4s")
	w.waitForText(".lock-conclusion[aria-busy=false]", "The TTL is too short.")
	w.click(".lock-conclusion > button")
	w.waitForText(".lock-conclusion[aria-busy=false]", "faults still break this lock.")
	w.waitForPaint(".lock-conclusion > b")
}
