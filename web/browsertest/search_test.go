//go:build browser

package browsertest

import (
	"slices"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const (
	asLinuxJS = `Object.defineProperty(navigator, "platform", {value: "Linux x86_64"})`
	asMacJS   = `Object.defineProperty(navigator, "platform", {value: "MacIntel"})`
)

// waitPanel waits until the Ask panel is open with a title, and its field has the focus.
func (b *tab) waitPanel(title string) {
	b.t.Helper()
	b.wait(`document.activeElement.id === "ask-question" && document.querySelector("#ask-title").innerText === "` + title + `"`)
}

func (b *tab) wantNoPanel(after string) {
	b.t.Helper()
	b.waitPaint()
	if b.visible(".ask-panel") {
		b.t.Errorf("the panel is open after %s", after)
	}
}

func TestTheKeyOpensSearchOrAsk(t *testing.T) {
	t.Parallel()
	f, b := serve(t), blankTab(t, laptop)
	b.injectScript(asLinuxJS)
	for page, title := range map[string]string{
		"ms/": "Cari", "zh/glossary": "搜索", "en/cheat-sheet": "Search", "en/play?free": "Ask", "en/code": "Ask",
	} {
		b.navigate(f.address + page)
		b.press("k", chromedp.ModifierCtrl)
		b.waitPanel(title)
		if got := b.texts("#ask-open")[0]; got != title || b.exists(".ask-scope:not([hidden])") != (title != "Ask") {
			t.Errorf("%s: the button says %q, or the panel's scope is wrong", page, got)
		}
	}

	b.navigate(f.address + "en/lesson/the-first-lock")
	const try = "#free-it [data-part=try]"
	eval[bool](b, openFolds+`, document.querySelector("`+try+`").focus(), true`)
	b.press("k", chromedp.ModifierMeta)
	b.press("/")
	b.wantNoPanel("other keys")
	b.press("k", chromedp.ModifierCtrl)
	b.waitPanel("Search")
	b.press(kb.Escape)
	b.wait(`document.activeElement.matches("` + try + `")`)
	b.clickOn("#ask-float")
	b.waitPanel("Ask")
	b.press(kb.Escape)

	b.clickOn(try)
	b.wait(inFrame("#stage[data-mode=paused], #stage[data-mode=ended]") + ` && document.activeElement.matches("iframe")`)
	b.press("k", chromedp.ModifierCtrl)
	b.waitPanel("Search")
}

func TestSearchOpensTallOnAPhone(t *testing.T) {
	t.Parallel()
	b := open(t, serve(t).address+"en/lesson/the-watchdog", screen{width: 375, height: 553})
	const sheetTop = `document.querySelector(".ask-panel").getBoundingClientRect().top`
	b.clickOn("#ask-open")
	b.submitQuestion("fencing")
	b.wait(`document.querySelector(".ask-hits li")?.getBoundingClientRect().bottom <= innerHeight`)
	if b.visible("#ask-why") {
		t.Error("Search offers to explain a figure that it covers")
	}

	b.press(kb.Escape)
	b.wait(`Boolean(document.querySelector("#renewed .ask-scene:enabled"))`)
	b.clickOn("#renewed .ask-scene")
	b.wait(sheetTop + ` > innerHeight / 2 && document.getElementById("ask-why").checkVisibility()`)
}

func TestAnInexactSearchEndsWithTheHomePagesSymptoms(t *testing.T) {
	t.Parallel()
	b := open(t, serve(t).address+"en/", laptop)
	b.clickOn("#ask-open")
	b.submitQuestion("customer was billed two times")
	b.waitForText("#ask-answer > :last-child", "We oversold")

	addresses := func(selector string) []string {
		return eval[[]string](b, `[...document.querySelectorAll("`+selector+`")].map(link => link.href)`)
	}
	if got, want := addresses(".ask-symptoms a"), addresses(".symptoms a:first-child"); !slices.Equal(got, want) {
		t.Errorf("the symptoms lead to %q, want %q", got, want)
	}

	b.submitQuestion("What is a fencing token?")
	b.waitForText(".ask-hits", "Glossary")
	if b.exists(".ask-symptoms") {
		t.Error("an exact match ends with the symptoms")
	}
}

func TestBackReturnsToTheSearch(t *testing.T) {
	t.Parallel()
	b := blankTab(t, laptop)
	b.injectScript(`addEventListener("unload", () => {})`) // keeps the page out of the back/forward cache
	b.navigate(serve(t).address + "en/glossary")
	b.clickOn("#ask-open")
	b.submitQuestion("stock went negative")
	b.waitForText(".ask-symptoms", "We oversold")
	want := b.texts("#ask-answer")[0]

	b.follow(".ask-symptoms a")
	b.waitNavigation(func() { eval[bool](b, `history.back() ?? true`) })
	b.wait(`document.getElementById("ask-question").value === "stock went negative" && !document.querySelector(".ask-panel").hidden`)
	if got := b.texts("#ask-answer")[0]; got != want {
		t.Errorf("after Back, the results are %q, want %q", got, want)
	}

	b.reload()
	b.wantNoPanel("a reload")
}

func TestAMacSearchesWithCommand(t *testing.T) {
	t.Parallel()
	b := blankTab(t, laptop)
	b.injectScript(asMacJS)
	b.navigate(serve(t).address + "en/")
	b.press("k", chromedp.ModifierCtrl)
	b.wantNoPanel("Ctrl+K")
	b.press("k", chromedp.ModifierMeta)
	b.waitPanel("Search")
	b.wait(`document.querySelector(".hero h1").getBoundingClientRect().bottom < document.querySelector(".home-scene").getBoundingClientRect().top`)
	axe := needAxe(t)
	b.reportAxe(axe, "the panel")

	// The link takes the query along to the manual.
	b.do(chromedp.KeyEvent("trusted-proxy"))
	b.follow(".ask-scope a")
	b.reportAxe(axe, "the manual's results")
	b.follow(".manual-hits a")
	b.waitForText("h2:target", "Reverse proxies")
}

func TestTheKeyDoesNothingDuringAPoll(t *testing.T) {
	t.Parallel()
	room := openRoom(t, serve(t), overviewAddress)
	viewer := room.join(t, "en", laptop)
	modifier := chromedp.ModifierCtrl
	if eval[bool](viewer.tab, `navigator.platform.startsWith("Mac")`) {
		modifier = chromedp.ModifierMeta
	}
	viewer.press("k", modifier)
	viewer.wantNoPanel("the key, while following")
	room.pressNextUntil(`document.body.dataset.scene === "1"`)
	viewer.clickRoomButton("wander")
	viewer.waitInViewport("#ask-open")
	viewer.press("k", modifier)
	viewer.waitPanel("Ask")
	room.pressNextUntil(`document.body.hasAttribute("data-poll")`)
	viewer.wait(`document.body.hasAttribute("data-poll") && document.querySelector(".ask-panel").hidden`)
	viewer.press("k", modifier)
	viewer.wantNoPanel("the key, during a poll")
}

func TestAHitInATableOpensAtItsRow(t *testing.T) {
	t.Parallel()
	const rowIsInView = `(box => box && box.top >= 0 && box.bottom <= innerHeight)(
		[...document.querySelectorAll("main tr")].find(row => row.textContent.includes("LockNotOwnedError"))?.getBoundingClientRect())`
	b, address := blankTab(t, screen{width: 375, height: 553}), serve(t).address
	for _, page := range []string{"en/", "ms/cheat-sheet", "zh/"} {
		b.navigate(address + page)
		b.clickOn("#ask-open")
		b.submitQuestion("LockNotOwnedError")
		b.clickOn(".ask-hits a[href*=cheat-sheet]")
		b.waitAcrossReloads(rowIsInView)
	}
}
