//go:build browser

package browsertest

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/gorilla/websocket"

	"lockstep/sim/run"
	"lockstep/web/wire"
)

// If the WebAssembly file is missing or has the wrong type or content, the stage shows an
// error or uses a fallback, and keeps the server-rendered pictures and verdict.
func TestStageViewerFailsToLoad(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name       string
		change     func(*http.Response)
		wantStatus string // empty if the fallback works
	}{
		{"missing", func(r *http.Response) {
			replaceBody(r, "404")
			r.StatusCode = http.StatusNotFound
		}, "Reload the page"},
		{"wrong content type", func(r *http.Response) { r.Header.Set("Content-Type", "text/plain") }, ""},
		{"HTML instead", func(r *http.Response) {
			r.Header.Set("Content-Type", "text/html")
			replaceBody(r, "<!doctype html><title>Not found</title>")
		}, "failed to start"},
	} {
		runParallel(t, c.name, func(t *testing.T) {
			f := serve(t)
			b := blankTab(t, desktop)
			b.allowErrors("Failed to load resource", "console:", "was preloaded using link preload")
			f.modifyResponses(".wasm", c.change)
			b.navigate(f.address + "en/play/failover?view=full")
			g := stage{figure{b, "stage"}}
			if c.wantStatus == "" {
				waitStage(b)
				return
			}
			g.wait(fmt.Sprintf("%s.textContent.includes(%q)", g.part("status"), c.wantStatus))
			if !g.visible("#stage [data-part=stage] svg") || !g.visible("#stage [data-part=space] svg") || !strings.Contains(g.text("verdict-headline"), "oversold") {
				t.Error("a picture or the verdict is missing")
			}
			if n := g.count("#stage [data-do]:not(:disabled)"); n > 0 {
				t.Errorf("%d buttons are enabled without the viewer", n)
			}
		})
	}
}

// The CSP allows WebAssembly compilation but not eval. No feature of the stage violates
// it, draws unportable markup or loads anything from another origin.
func TestStageCSPAndMarkup(t *testing.T) {
	t.Parallel()
	f := serve(t)
	policy := ""
	f.modifyResponses("/play/failover", func(r *http.Response) { policy = r.Header.Get("Content-Security-Policy") })
	b := blankTab(t, desktop)
	b.injectScript(`window.violations = []; document.addEventListener("securitypolicyviolation", e => violations.push(e.violatedDirective + ": " + e.blockedURI))`)
	b.navigate(f.address + "en/play/failover?view=full")
	g := waitStage(b)
	if !strings.Contains(policy, "'wasm-unsafe-eval'") || strings.Contains(policy, "'unsafe-") {
		t.Errorf("Content-Security-Policy = %q", policy)
	}
	eval[bool](b, recordUnsafeMarkupJS)
	g.press(kb.Home)
	for range 40 {
		g.press("n")
	}
	g.useEveryFeature()
	if got := eval[[]string](b, "[...unsafe]"); len(got) > 0 {
		t.Errorf("unportable or unsafe markup: %q", got)
	}
	if got := eval[[]string](b, `performance.getEntriesByType("resource").map(e => e.name).filter(name => !name.startsWith(location.origin))`); len(got) > 0 {
		t.Errorf("cross-origin requests: %q", got)
	}
	if got := eval[[]string](b, "violations"); len(got) > 0 {
		t.Errorf("CSP violations: %q", got)
	}

	// Control: a deliberate violation is detected.
	b.allowErrors("Content Security Policy")
	eval[bool](b, `document.querySelector("#stage").setAttribute("style", "opacity: .9"), true`)
	g.wait("violations.length > 0")
}

// useEveryFeature opens each dialog, uses each kind of control, and ends with two branches
// compared.
func (g stage) useEveryFeature() {
	g.t.Helper()
	for _, dialogName := range []string{"params", "keys", "share"} {
		g.openDialog(dialogName, dialogName)
		g.closeDialog()
	}
	g.openDialog("hands", "menu")
	g.closeDialog()
	for _, do := range []string{"zoom-in", "fold", "fit"} {
		g.dispatchClick("#stage [data-do=" + do + "]")
	}
	g.press(kb.Home)
	g.press("n")
	g.injectFault(keyboard, "client:A", "Pause the whole process for: 2s")
	g.dispatchClick("#stage [data-do=compare]")
	g.wait("!" + g.part("compare") + ".hidden")
	g.dispatchClick("#stage [data-do=difference]")
	g.press(kb.ArrowRight)
	g.waitURLSynced()
}

// recordUnsafeMarkupJS collects in window.unsafe any scripts, event handlers and external
// URLs in the stage, and the SVG features that Safari renders incorrectly: foreignObject
// and the transform-origin attribute.
const recordUnsafeMarkupJS = `(() => {
	window.unsafe = new Set();
	const check = (el) => {
		for (const e of [el, ...el.querySelectorAll?.("*") ?? []]) {
			if (e.localName === "foreignObject" || e.localName === "script") unsafe.add(e.localName);
			for (const a of e.attributes ?? []) {
				if (a.name === "transform-origin" || a.name.startsWith("on") || (a.value.startsWith("http") && a.name !== "xmlns")) unsafe.add(a.name + " of " + e.localName);
			}
		}
	};
	check(document.querySelector("#stage"));
	new MutationObserver(list => list.forEach(m => [m.target, ...m.addedNodes].forEach(check)))
		.observe(document.querySelector("#stage"), {childList: true, subtree: true, attributes: true});
	return true;
})()`

// After a server upgrade, an open page keeps its picture and asks for a reload as soon as
// it needs the server.
func TestUpgradeWithAnOldTabOpen(t *testing.T) {
	t.Parallel()
	f := serve(t)
	g := openStage(t, f, "failover", desktop)
	g.allowErrors("WebSocket connection to")
	g.injectFault(keyboard, "client:A", "Pause the whole process for: 2s")
	g.waitURLSynced()
	picture := g.picture()
	f.disconnect()
	g.wait(g.part("status") + ".textContent.includes('Connection lost')")
	f.proxyTo(startIncompatibleServer(t))
	f.reconnect()
	g.openMenu(keyboard, "node:n2")
	g.chooseItem(keyboard, "Delete all keys")
	g.wait(g.part("status") + ".textContent.includes('Reload this page')")
	if g.picture() != picture || g.count("dialog[open]") > 0 {
		t.Error("the picture changed or a dialog covers it")
	}
}

// startIncompatibleServer starts a server that rejects the page's protocol version.
func startIncompatibleServer(t *testing.T) *url.URL {
	t.Helper()
	up := websocket.Upgrader{CheckOrigin: func(*http.Request) bool { return true }}
	return startHTTPServer(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ws, err := up.Upgrade(w, r, nil)
		if err != nil {
			return
		}
		defer ws.Close()
		ws.ReadMessage() // a real server reads only the request's version
		ws.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(wire.CloseVersion, "Reload it."))
	}))
}

// startHTTPServer serves h on a free port until the test ends.
func startHTTPServer(t *testing.T, h http.Handler) *url.URL {
	t.Helper()
	s := httptest.NewServer(h)
	t.Cleanup(s.Close)
	u, err := url.Parse(s.URL)
	if err != nil {
		t.Fatal(err)
	}
	return u
}

// Under a path prefix, the stage's links to branches, languages, scenarios and other pages
// work.
func TestStageUnderAPathPrefix(t *testing.T) {
	t.Parallel()
	f := serveWithPrefix(t, "/tools/lockstep/")
	b := open(t, f.address+"en/play?free", laptopScreen)
	waitStage(b).chooseSetup("scenarios")
	b.follow(`main a[href$="play/failover"]`)
	g := waitStage(b)
	g.injectFault(keyboard, "node:n2", "Crash", "Stay down")
	g.waitURLSynced()
	fragment := g.fragment()
	g.follow(`.langs a[hreflang=zh]`)
	waitStage(b)
	g.waitURLSynced()
	if got := eval[string](b, "location.pathname"); got != "/tools/lockstep/zh/play/failover" || g.fragment() != fragment {
		t.Errorf("URL after switching language = %s#%s", got, g.fragment())
	}
	// Change only the fragment: dropping the query would cause a second navigation.
	g.waitNavigation(func() { g.setLocation("#r=" + (&run.Run{Scenario: "redlock"}).Link()) })
	waitStage(b)
	if got := eval[string](b, "location.pathname"); got != "/tools/lockstep/zh/play/redlock" {
		t.Errorf("path after switching scenario = %s", got)
	}
	g.follow(`.crumb a`)
	if got := eval[string](b, "location.pathname"); got != "/tools/lockstep/zh/play" {
		t.Errorf("the breadcrumb goes to %s", got)
	}
}

// Repeated faults, branches, dialogs, scrubbing and playback leak neither callbacks nor
// DOM elements.
func TestStageDoesNotLeak(t *testing.T) {
	t.Parallel()
	b := instrumentedTab(t, desktop)
	b.navigate(serve(t).address + "en/play/failover?view=full")
	g := waitStage(b)
	g.setSpeed("10")
	var first resourceUsage
	for i := range 3 {
		g.useEveryFeature()
		for part := range 10 {
			g.scrub(float64(part*7%10) / 10)
		}
		g.dispatchClick("#stage [data-do=compare-end]")
		g.changeRun(func() { g.dispatchClick("#stage [data-do=undo]") })
		g.press(kb.Home)
		b.useManualFrames()
		if frames := eval[int](b, playToEndJS+"(50)"); frames < 40 {
			t.Fatalf("round %d: %d frames, want a finished run of at least 40", i, frames)
		}
		eval[bool](b, "spy.pumped = false, true")
		g.waitPaint()
		r := b.resourceUsage()
		switch {
		case i == 0:
			first = r
		case r.Callbacks != first.Callbacks || r.Elements > first.Elements+90: // the element count varies with the instant
			t.Errorf("round %d: usage = %+v, first round = %+v", i, r, first)
		}
	}
	if first.Callbacks == 0 {
		t.Error("no callbacks were counted, so the instrumentation is broken")
	}
}

// Once a run has loaded, scrubbing, stepping and jumping to the verdict send no requests.
func TestSeekingSendsNoRequests(t *testing.T) {
	t.Parallel()
	b := blankTab(t, desktop)
	b.injectScript(countSendsJS)
	b.navigate(serve(t).address + "en/play/failover?view=full")
	g := waitStage(b)
	g.verdict()
	g.press(kb.End)
	g.waitMode("ended")
	before := eval[int](b, "sends")
	for part := range 20 {
		g.scrub(float64(part*7%20) / 20)
	}
	g.press(kb.Home)
	g.press("n")
	g.dispatchClick("#stage [data-do=verdict]")
	if got := eval[int](b, "sends"); got != before || before == 0 {
		t.Errorf("seeking sent %d requests after the initial %d, want none", got-before, before)
	}
}

const countSendsJS = `window.sends = 0;
	const send = WebSocket.prototype.send;
	WebSocket.prototype.send = function(...args) { sends++; return send.apply(this, args); };`

// An action taken while disconnected waits for the connection and is then applied.
func TestActionWhileDisconnected(t *testing.T) {
	t.Parallel()
	f := serve(t)
	g := openStage(t, f, "failover", desktop)
	g.allowErrors("WebSocket connection to")
	verdict := g.verdict()
	f.disconnect()
	g.wait(g.part("status") + ".textContent.includes('Connection lost')")
	g.openMenu(keyboard, "node:n2")
	g.chooseItem(keyboard, "Delete all keys")
	g.waitClosed()
	g.wait(`document.querySelectorAll("#stage [data-part=branches] .btn").length === 2`)
	f.reconnect()
	g.waitURLSynced()
	g.wait(g.part("status") + ".textContent.trim() === ''")
	g.wait(g.part("now") + ".textContent.includes('n2')") // the run arrives after the status has cleared
	if got := g.branches(); len(got) != 2 || g.selectedBranch() != 1 {
		t.Errorf("after reconnecting: branches = %q, selected = %d, narration = %q", got, g.selectedBranch(), g.text("now"))
	}
	branchVerdict := g.verdict()

	// Disconnect again while switching to the first branch.
	f.disconnect()
	g.dispatchClick("#stage [data-part=branches] [data-arg='0']")
	f.reconnect()
	g.waitURLSynced()
	if got := g.verdict(); got != verdict || g.selectedBranch() != 0 {
		t.Errorf("first branch's verdict = %q, want %q", got, verdict)
	}
	g.dispatchClick("#stage [data-part=branches] [data-arg='1']")
	g.waitURLSynced()
	if got := g.verdict(); got != branchVerdict {
		t.Errorf("second branch's verdict = %q, want %q", got, branchVerdict)
	}
}

// Two tabs that share storage do not affect each other.
func TestTwoTabs(t *testing.T) {
	t.Parallel()
	f := serve(t)
	one := openStage(t, f, "failover", desktop)
	two := waitStage(one.openSibling(f.address + "en/play/failover?view=full"))
	initial := two.state()
	one.injectFault(keyboard, "node:n2", "Delete all keys")
	one.press(kb.End)
	one.waitURLSynced()
	done := one.state()
	two.checkState(initial, "after an action in the other tab")
	two.injectFault(keyboard, "client:A", "Pause the whole process for: 2s")
	two.waitURLSynced()
	other := two.state()
	one.reload()
	one.checkState(done, "reloaded")
	two.reload()
	two.checkState(other, "reloaded")
	// Each tab keeps its own undo history, even if the other one unloads last. A page
	// restored from the back/forward cache reconnects.
	one.allowErrors("Page entered Back-Forward Cache")
	one.follow(".crumb a")
	two.reload()
	one.waitNavigation(func() { eval[bool](one.tab, "setTimeout(() => history.back()) > 0") })
	waitStage(one.tab)
	one.checkState(done, "after going back")
	for name, g := range map[string]stage{"one": one, "two": two} {
		g.changeRun(func() { g.dispatchClick("#stage [data-do=undo]") })
		if got := g.branches(); len(got) != 1 {
			t.Errorf("tab %s: branches after reload and undo = %q, want one", name, got)
		}
	}
}

// openSibling opens a URL in another tab that shares this tab's storage.
func (b *tab) openSibling(address string) *tab {
	b.t.Helper()
	other := &tab{t: b.t}
	ctx, closeTab := chromedp.NewContext(b.ctx, chromedp.WithListener(other.handleEvent))
	b.t.Cleanup(closeTab)
	if err := callWithTimeout(func() error { return chromedp.Do(ctx) }); err != nil {
		b.t.Fatal(err)
	}
	other.ctx = ctx
	b.t.Cleanup(other.checkConsole)
	other.do(chromedp.EmulateViewport(desktop.width, desktop.height))
	other.navigate(address)
	return other
}
