//go:build browser

package browsertest

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// waitRoomText waits until a part of a room's page contains the text.
func (g stage) waitRoomText(part, text string) {
	g.t.Helper()
	g.wait(fmt.Sprintf(`document.querySelector('[data-room-part=%q]').textContent.includes(%q)`, part, text))
}

// The presenter crashes the primary, and a viewer on a phone sees the replica's promotion
// at the same instant, also after a reload.
func TestRoomViewerFollowsPresenter(t *testing.T) {
	t.Parallel()
	f := serve(t)
	c := openRoom(t, f, "en/play/failover")
	viewer := c.join(t, "en", phone)
	c.waitInSync(viewer)
	if at := c.presenter.playhead(); at.Clock != "0.000 s" {
		t.Errorf("a room opened from an untouched stage starts at %s, want 0.000 s", at.Clock)
	}
	verdictVisible := fmt.Sprintf(`%s.checkVisibility()`, viewer.part("verdict"))
	if eval[bool](viewer.tab, verdictVisible) {
		t.Error("the verdict is visible before the run reaches it")
	}

	c.presenter.press(kb.Home)
	c.presenter.openMenu(keyboard, "node:n1")
	c.presenter.chooseItem(keyboard, "Crash")
	c.presenter.chooseItem(keyboard, "Stay down, keep all keys")
	c.presenter.wait(`document.querySelectorAll("#stage [data-part=branches] button").length === 2`)
	c.presenter.setSpeed("10") // unlike speedUp, this also saves frames when they are slow
	viewer.wait(viewer.part("speed") + `.value === "10"`)
	c.presenter.stepTo("n2 takes over")
	c.waitInSync(viewer)
	if n := viewer.count("#stage [data-part=branches] button"); n != 2 {
		t.Errorf("the viewer's page has %d branches, want 2", n)
	}
	viewer.waitRoomText("branch", "Branch: n1 crash")

	viewer.navigate(eval[string](viewer.tab, `location.href`))
	viewer = waitStage(viewer.tab)
	viewer.wait(followingJS)
	c.waitInSync(viewer)
	c.presenter.press(kb.End)
	c.presenter.wait(c.presenter.part("hash") + `.dataset.hash`)
	viewer.wait(viewer.part("hash") + `?.dataset.hash`)
	c.waitInSync(viewer)
	viewer.wait(viewer.part("answer") + `.checkVisibility()`) // the answer to a fault takes the verdict's place
	eval[bool](c.presenter.tab, `(document.querySelector("[data-do=share]").click(), true)`)
	c.presenter.wait(c.presenter.part("share-address") + `.value`)
	shared := eval[string](c.presenter.tab, c.presenter.part("share-address")+`.value`)
	if !strings.HasPrefix(shared, f.address+"en/play/failover#r=") {
		t.Errorf("the presenter's share link = %s", shared)
	}
	if got := viewer.playhead(); len(got.Hash) != 32 {
		t.Errorf("hash = %q, want 32 digits", got.Hash)
	}
}

// A viewer can explore without affecting other pages, and rejoin with one key.
func TestRoomViewerCanExplore(t *testing.T) {
	t.Parallel()
	c := openRoom(t, serve(t), "en/play/redlock")
	viewer, other := c.join(t, "en", desktop), c.join(t, "ms", phone)
	c.presenter.press("n")
	c.presenter.press("n")
	c.waitInSync(viewer)
	viewer.clickRoomButton("wander")
	viewer.press(kb.Home)
	viewer.wait(`document.body.dataset.status === "wandering"`)
	if got := viewer.playhead(); got.Clock == c.presenter.playhead().Clock {
		t.Errorf("an exploring viewer still follows the presenter: %+v", got)
	}
	viewer.openMenu(keyboard, "node:n2")
	viewer.chooseItem(keyboard, "Crash")
	viewer.chooseItem(keyboard, "Stay down, lose all keys")
	viewer.wait(`!document.querySelector("[data-room-part=own]").hidden`)
	c.presenter.press("n")
	c.waitSameClock(other)
	if n := c.presenter.count("#stage [data-part=branches] button"); n != 1 {
		t.Errorf("the presenter's page has %d branches", n)
	}
	viewer.press("f")
	viewer.wait(followingJS)
	c.waitInSync(viewer)
	own, err := url.Parse(eval[string](viewer.tab, `document.querySelector("[data-room-part=own]").href`))
	if err != nil || !strings.HasSuffix(own.Path, "/play/redlock") || own.Fragment == "" {
		t.Errorf("link to the viewer's own run = %v, %v", own, err)
	}
	sandbox := open(t, own.String(), desktop)
	g := waitStage(sandbox)
	if r := g.run(); len(r.Actions) != 1 || r.Actions[0].Target != "n2" {
		t.Errorf("actions of the viewer's own run = %+v, want one on n2", r.Actions)
	}
}

// In every phase of a poll, a viewer who reloads keeps the same identity and vote. Results
// stay hidden until the presenter shows them.
func TestRoomPollSurvivesReloads(t *testing.T) {
	t.Parallel()
	c := openRoom(t, serve(t), "en/lesson/using-a-library")
	viewer := c.join(t, "zh", phone)
	reload := func() {
		t.Helper()
		viewer.navigate(eval[string](viewer.tab, `location.href`))
		viewer = waitStage(viewer.tab)
		viewer.wait(followingJS)
	}
	chosen := `document.querySelector(".poll-form input:checked")?.value`
	vote := func(choice int) {
		t.Helper()
		viewer.wait(`document.querySelector(".poll-form input:enabled")?.checkVisibility()`)
		eval[bool](viewer.tab, fmt.Sprintf(`(document.querySelectorAll(".poll-form input")[%d].click(), true)`, choice))
	}
	startClock := c.presenter.playhead().Clock
	c.presenter.clickRoomButton("predict")
	c.presenter.wait(fmt.Sprintf(`%s.textContent !== %q`, c.presenter.part("clock"), startClock))
	c.waitSameClock(viewer)
	reload()
	vote(2)
	c.presenter.waitRoomText("poll-answered", "1")
	reload()
	viewer.wait(chosen + ` === "2"`)
	vote(1)
	c.presenter.wait(`document.querySelectorAll("[data-room-part=poll-bars] .num")[1]?.textContent === "1"`)
	c.presenter.waitRoomText("poll-answered", "1")
	if viewer.count("[data-room-part=poll-bars] li") > 0 {
		t.Error("the viewer's page shows how others voted")
	}
	eval[bool](viewer.tab, `(document.querySelector(".poll-form :checked").focus(), true)`)
	viewer.press(kb.ArrowUp)
	viewer.wait(`document.querySelector(".recorded input")?.value === "0"`)
	viewer.press(kb.ArrowDown)
	viewer.wait(`document.querySelector(".recorded input")?.value === "1"`)
	viewer.waitRoomText("poll-said", "已计入")
	if c.presenter.count("[data-room-do=poll-reveal]:not([hidden])") > 0 || c.presenter.count(":is(.room-line, .poll) [data-room-do].btn-main:not([hidden])") != 1 {
		t.Error("during an open round, the presenter's page offers Reveal or does not have exactly one primary button")
	}
	c.presenter.clickRoomButton("poll-close")
	viewer.wait(`!document.querySelector(".poll-form input:enabled")`)
	reload()
	viewer.wait(chosen + ` === "1"`)
	c.presenter.clickRoomButton("poll-again")
	vote(0)
	c.presenter.waitRoomText("poll-answered", "1")
	reload()
	viewer.wait(chosen + ` === "0"`)
	c.presenter.clickRoomButton("poll-close")
	c.presenter.clickRoomButton("poll-show")
	c.presenter.clickRoomButton("poll-reveal")
	viewer.wait(`document.querySelectorAll("[data-room-part=poll-bars] .bar").length === 6`)
	reload()
	viewer.wait(`document.querySelectorAll("[data-room-part=poll-bars] .bar").length === 6`)
	if got := viewer.texts("[data-room-part=poll-bars] .right .num"); len(got) != 2 || got[0] != "1" || got[1] != "0" {
		t.Errorf("counts for the correct answer = %q, want 1 and 0", got)
	}
	c.presenter.clickRoomButton("poll-end")
	viewer.wait(`document.querySelector("[data-room-part=poll]").hidden`)
}

// The presenter link works in another browser, which then holds a wake lock and responds to a
// presentation clicker.
func TestRoomPresenterLink(t *testing.T) {
	t.Parallel()
	f := serve(t)
	c := openRoom(t, f, "en/lesson/how-long")
	other := blankTab(t, desktop)
	other.injectScript(`navigator.wakeLock && (navigator.wakeLock.request = (what) => { globalThis.awake = what; return Promise.resolve({}); });`)
	other.navigate(eval[string](c.presenter.tab, `document.querySelector(".keep input").value`))
	other.wait(`document.querySelector("[data-room-key]").value !== ""`)
	other.waitNavigation(func() { eval[bool](other, `(document.querySelector(".join-form").requestSubmit(), true)`) })
	second := waitStage(other)
	second.wait(followingJS)
	if eval[bool](other, `"wakeLock" in navigator`) {
		second.wait(`globalThis.awake === "screen"`)
	}
	if at := eval[string](other, `location.href`); strings.Contains(at, "key") {
		t.Errorf("the key is still in the URL: %s", at)
	}
	before := second.playhead()
	second.press(kb.PageDown)
	second.wait(fmt.Sprintf(`%s.textContent !== %q`, second.part("clock"), before.Clock))
	second.waitMode("paused")
	at := second.playhead()
	c.presenter.wait(fmt.Sprintf(`%s.textContent === %q`, c.presenter.part("clock"), at.Clock))
	second.press("b")
	c.presenter.wait(`document.body.hasAttribute("data-dark")`)
}

// Room pages fit their screens in every role.
func TestRoomPagesFit(t *testing.T) {
	t.Parallel()
	c := openRoom(t, serve(t), "en/lesson/using-a-library")
	c.presenter.clickRoomButton("predict")
	c.presenter.clickRoomButton("code")
	for _, lang := range []string{"en", "ms", "zh"} {
		g := c.join(t, lang, phone)
		for _, s := range []screen{phone, {width: 768, height: 1024}, desktop, {width: 1440, height: 900, dark: true}} {
			g.resize(s)
			g.wait(`document.querySelector(".poll-form")?.checkVisibility()`)
			g.checkWidth(s)
		}
	}
	g := waitStage(open(t, c.frontend.address+"zh/room/"+c.code+"/screen", desktop))
	for _, s := range []screen{desktop, {width: 1920, height: 1080, dark: true}} {
		g.resize(s)
		g.wait(`document.querySelector(".room-side .qr").checkVisibility()`)
		g.checkWidth(s)
	}
	c.presenter.checkWidth(desktop)
}

// A disconnected page shows its status, reconnects automatically and catches up with the
// room.
func TestRoomReconnects(t *testing.T) {
	t.Parallel()
	f := serve(t)
	c := openRoom(t, f, "en/play/redlock")
	flaky, stable := newFrontend(t, f.upstream(), "/"), c.join(t, "en", phone)
	viewer := waitStage(open(t, flaky.address+"en/room/"+c.code, phone))
	viewer.allowErrors("WebSocket", "ERR_CONNECTION", "Failed to load resource")
	viewer.wait(followingJS)
	flaky.disconnect()
	viewer.wait(`document.body.dataset.status === "reconnecting"`)
	c.presenter.press("n")
	c.presenter.press("n")
	c.waitInSync(stable)
	flaky.reconnect()
	eval[bool](viewer.tab, `dispatchEvent(new Event("online"))`)
	viewer.wait(followingJS)
	c.waitInSync(viewer)
}

// A page follows a scene change that happens before its viewer has started.
func TestRoomChangesSceneBeforeTheViewerStarts(t *testing.T) {
	t.Parallel()
	f := serve(t)
	c := openRoom(t, f, "en/lesson/one-node-is-not-enough")
	switched := make(chan struct{})
	release := sync.OnceFunc(func() { close(switched) })
	defer release()
	f.modifyResponses(".wasm", func(*http.Response) { <-switched })
	late := blankTab(t, phone)
	late.navigate(f.address + "en/room/" + c.code)
	late.wait(followingJS)
	changeScene("1", c.selectScene("1"), &c.presenter)
	late.wait(`document.body.dataset.scene === "1"`)
	release()
	viewer := waitStage(late)
	c.waitInSync(viewer)
	want := eval[string](c.presenter.tab, c.presenter.part("verdict-why")+`.textContent`)
	viewer.wait(fmt.Sprintf(`%s.textContent === %q`, viewer.part("verdict-why"), want))
}
