//go:build browser

package browsertest

import (
	"fmt"
	"net/url"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// runWithoutRedis is like runUntilPrinted, but the command starts with nothing on its path. The test must
// call t.Parallel only afterwards.
func runWithoutRedis(t *testing.T, pattern string, n int, args ...string) []string {
	t.Helper()
	needBrowser(t)
	defer os.Setenv("PATH", os.Getenv("PATH"))
	os.Setenv("PATH", t.TempDir())
	return runUntilPrinted(t, pattern, n, args...)
}

// wantSimulated checks that a live page says that its servers are simulated, and nothing to the contrary.
func (b *tab) wantSimulated(label string) {
	b.t.Helper()
	b.waitForText("#live-version", label)
	b.waitInViewport("#live-version")
	text := eval[string](b, `document.title + "\n" + document.body.innerText`)
	if found := regexp.MustCompile(`.*(\breal\b|sebenar|真实|\bpid\b|SIG[A-Z]{3,}|Redis \d).*`).FindString(text); found != "" {
		b.t.Errorf("a simulated demo says %q", found)
	}
}

func TestLiveClickerGivesTheFailoverDemoWithoutRedis(t *testing.T) {
	links := runWithoutRedis(t, `http://\S+#\w+`, 1, "demo", "failover", "--web", "--addr", "127.0.0.1:0")
	t.Parallel()
	b := open(t, links[0], laptopScreen)
	b.waitAcrossReloads(liveJS)
	b.wantSimulated("Simulated Redis")

	b.giveFailoverDemo(kb.PageDown)

	for _, caption := range []string{"one step", "0 rows", "1 row", "two holders", "n1 crashes"} {
		b.wait(`document.body.dataset.clicker === "ready"`)
		b.press(kb.PageUp)
		b.waitForText("#live-conclusion .closing-caption", caption)
	}
	b.wait(`document.body.dataset.clicker === "ready"`)
	b.press(kb.PageUp)
	b.waitForText("#live-closing h2", "UPDATE")
	b.wait(`document.body.dataset.clicker === "ready"`)
	b.press(kb.PageUp)
	b.wait(`document.querySelector("#live-conclusion p")?.checkVisibility()`)
	b.waitForText("#live-status", "Live")
	b.wantSimulated("Simulated Redis")
}

func TestLiveClickerClosesTheDemoAfterAPlannedFailover(t *testing.T) {
	links := runWithoutRedis(t, `http://\S+#\w+`, 1, "demo", "failover", "--fencing", "--web", "--addr", "127.0.0.1:0")
	t.Parallel()
	b := open(t, links[0], laptopScreen)
	b.waitAcrossReloads(liveJS)
	b.pressToResult(" ")

	b.pressButton("#live-guide", "Planned failover")
	b.waitForText("#live-status", "Planned failover")
	b.wait(`!document.querySelector("#live-conclusion p")`)
	b.pressToResult(" ")

	b.showDecision(" ")
}

func TestLiveProjectorSaysSimulatedWhileTheMouseMoves(t *testing.T) {
	links := runWithoutRedis(t, `http://\S+#\w+`, 1, "demo", "failover", "--web", "--addr", "127.0.0.1:0")
	t.Parallel()
	b := open(t, links[0], screen{width: 1920, height: 1080})
	b.waitAcrossReloads(liveJS)
	b.waitForText("#live-version", "Simulated Redis")

	// Each check moves the mouse itself, because the buttons stay for only a few seconds.
	const whilePointing = `(dispatchEvent(new Event("pointermove")), %s)`
	b.wait(fmt.Sprintf(whilePointing, `document.querySelector(".open-notes").checkVisibility({opacityProperty: true})`))
	for want, condition := range map[string]string{
		"visible": `document.querySelector("#live-version").checkVisibility({opacityProperty: true})`,
		"below the buttons": `document.querySelector("#live-version").getBoundingClientRect().top >=
			document.querySelector(".open-notes").getBoundingClientRect().bottom`,
	} {
		if !eval[bool](b, fmt.Sprintf(whilePointing, condition)) {
			t.Errorf("while the mouse moves, the servers' label is not %s", want)
		}
	}
}

// presentWithoutRedis opens the talk with an ID. The presenter's browser lacks the demo key until it
// calls enterKey.
func presentWithoutRedis(t *testing.T, talk string) (h hall, enterKey func()) {
	t.Helper()
	printed := runWithoutRedis(t, `http://\S+|\b[A-Z2-7]{26}$`, 2, "serve", "--demos", "--data", t.TempDir(), "--addr", "localhost:0")
	t.Parallel()
	server, err := url.Parse(printed[0])
	if err != nil {
		t.Fatal(err)
	}

	p := open(t, newFrontend(t, server, "/").address+"en/teach", desktop)
	p.waitNavigation(func() { p.clickOn(`[name="talk"][value="` + talk + `"]`) })
	address, _, _ := strings.Cut(eval[string](p, "location.href"), "/drive")
	p.wait(followingJS)

	enterKey = func() {
		eval[bool](p, fmt.Sprintf(`((form) => (form.key.value = %q, form.requestSubmit(), true))(document.querySelector("form[data-room-part=demo-key]"))`, printed[1]))
		p.wait(`document.querySelector("form[data-room-part=demo-key]").hidden`)
	}
	return hall{p, address}, enterKey
}

func TestLiveDemoOfATalkRunsWithoutRedisOnTwoPhones(t *testing.T) {
	h, enterKey := presentWithoutRedis(t, "failover-and-redlock")
	p := h.presenter
	enterKey()
	phones := make(map[string]*tab) // by their label of the servers
	for lang, label := range map[string]string{"ms": "Redis simulasi", "zh": "模拟的 Redis"} {
		phones[label] = hall{p, strings.Replace(h.address, "/en/", "/"+lang+"/", 1)}.join(t, "")
	}

	// The room reaches the demo by way of the slide before it, which must not show meanwhile.
	h.goToSlide("Which lock do you need?")
	p.waitForText("[data-room-part=heading]", "Which lock do you need?")
	eval[bool](p, `(window.held = Promise.withResolvers(), window.send = fetch,
		window.fetch = (url, request) => (String(request?.body).includes("do=start") ? held.promise : Promise.resolve()).then(() => send(url, request)), true)`)
	h.goToSlide("Simulated demo · Sentinel failover")
	p.waitForText("[data-room-part=heading]", "Sentinel failover, on simulated Redis")
	p.wait(`!document.querySelector("#stage").checkVisibility()`)
	p.wait(`document.querySelector(".prompter-notes").innerText.trim() === ""`)
	eval[bool](p, `(held.resolve(), true)`)

	p.waitAcrossReloads(liveJS)
	h.waitNote("These servers are simulated")
	p.pressToResult(kb.PageDown)
	p.wantSimulated("Simulated Redis")
	for label, phone := range phones {
		phone.waitAcrossReloads(`!!document.querySelector("#live-conclusion [data-outcome=broken]")`)
		phone.wantSimulated(label)
	}

	p.pressButton("#live-guide", "Fencing")
	for _, phone := range phones {
		phone.wait(`!document.querySelector("#live-conclusion p")`)
	}
	p.waitForText("#live-status", "Fencing")
}

func TestLiveDemoThatWasLockedStartsOnceItsKeyIsEntered(t *testing.T) {
	h, enterKey := presentWithoutRedis(t, "failover-and-redlock")
	p := h.presenter
	p.allowErrors("status of 403")
	pressUntil := func(key, condition string) {
		for range 20 {
			p.wait(`document.body.dataset.clicker === "ready"`)
			if eval[bool](p, condition) {
				return
			}
			p.press(key)
			p.waitPaint()
		}
		t.Fatalf("no press leads to %s", condition)
	}
	const showsEarlierRun = `!!document.querySelector(".slide[data-kind=demo]:not([hidden])")`

	h.goToSlide("Simulated demo · Sentinel failover")
	pressUntil(kb.PageDown, showsEarlierRun)
	h.waitNote("This is the end of an earlier run on real Redis.")

	enterKey()
	p.wait(`document.body.dataset.clicker === "ready"`)
	p.press(kb.PageUp)
	p.wait("!" + showsEarlierRun)
	pressUntil(kb.PageDown, `document.querySelector("[data-room-part=upcoming]").textContent.startsWith("Simulated demo")`)
	p.press(kb.PageDown)
	p.waitAcrossReloads(liveJS)
}
