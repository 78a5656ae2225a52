package browsertest

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/animation"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	cdplog "github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// tab drives one browser tab. Its methods fail the test on any error.
type tab struct {
	t     testing.TB
	ctx   context.Context
	close func()

	scripts   []page.ScriptIdentifier    // injected scripts, removed on release
	contextID runtime.ExecutionContextID // the iframe to evaluate in, or 0 for the top-level page
	lastTap   time.Time

	mu            sync.Mutex
	contextIDs    map[string]runtime.ExecutionContextID // by origin
	consoleErrors []string                              // console errors, warnings and exceptions
	allowedErrors []string                              // substrings of expected console errors
}

// screen describes the emulated device.
type screen struct {
	width, height int64
	dark          bool
	reducedMotion bool
	noScript      bool
	touch         bool
}

var (
	desktop = screen{width: 1440, height: 960}
	phone   = screen{width: 360, height: 740, touch: true}
)

// open loads a URL in a tab that belongs to the test.
func open(t testing.TB, address string, s screen) *tab {
	t.Helper()
	b := blankTab(t, s)
	b.navigate(address)
	return b
}

// navigate loads a URL and waits for the page to finish loading.
func (b *tab) navigate(address string) {
	b.t.Helper()
	b.do(chromedp.Navigate(address))
	// Navigate returns early if the previous page changes its fragment at that moment.
	b.waitAcrossReloads("true")
}

// tabPool holds released tabs for reuse. Opening a tab takes longer than most tests.
var tabPool struct {
	sync.Mutex
	tabs []*tab
}

// blankTab returns an empty tab, from the pool if possible.
func blankTab(t testing.TB, s screen) *tab {
	t.Helper()
	tabPool.Lock()
	var b *tab
	if n := len(tabPool.tabs); n > 0 {
		b, tabPool.tabs = tabPool.tabs[n-1], tabPool.tabs[:n-1]
	}
	tabPool.Unlock()
	if b == nil {
		b = newTab(t)
	}
	b.t = t
	t.Cleanup(b.release)
	b.emulate(s)
	return b
}

// newTab opens a tab in a new browser context, which has its own storage.
func newTab(t testing.TB) *tab {
	t.Helper()
	b := new(tab)
	ctx, closeTab := chromedp.NewContext(needBrowser(t), chromedp.WithNewBrowserContext(), chromedp.WithListener(b.handleEvent))
	b.close = closeTab
	// chromedp has the browser keep every response and inspect every style sheet, which no test reads.
	noBodies := command(network.Enable, network.EnableParams{MaxTotalBufferSize: new(int64(1)), MaxResourceBufferSize: new(int64(1))})
	noStyles := command(css.Disable, cdp.Empty{})
	// The tab lives as long as its context, so the timeout cannot go on ctx.
	if err := callWithTimeout(func() error { return chromedp.Do(ctx, noBodies, noStyles) }); err != nil {
		closeTab()
		t.Fatal(err)
	}
	b.ctx = ctx
	return b
}

// release reports the tab's console errors, resets it and returns it to the pool.
func (b *tab) release() {
	b.checkConsole()
	if !b.t.Failed() { // a page that hangs would time out again
		b.checkPhrases()
	}
	if b.t.Failed() {
		b.close()
		return
	}
	ctx, cancel := withTimeout(b.ctx)
	defer cancel()
	actions := []chromedp.Action[chromedp.Void]{
		// What a script stores while its page closes can arrive after the erasure.
		command(emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true}),
		command(animation.SetPlaybackRate, animation.SetPlaybackRateParams{PlaybackRate: 1}),
	}
	for _, id := range b.scripts {
		actions = append(actions, command(page.RemoveScriptToEvaluateOnNewDocument, page.RemoveScriptToEvaluateOnNewDocumentParams{Identifier: id}))
	}
	actions = append(actions, chromedp.Navigate("about:blank"), command(page.ResetNavigationHistory, cdp.Empty{}))
	actions = append(actions, b.eraseSiteData()...)
	if err := chromedp.Do(ctx, actions...); err != nil {
		b.close()
		return
	}
	b.mu.Lock()
	b.t, b.scripts, b.contextIDs, b.consoleErrors, b.allowedErrors = nil, nil, nil, nil, nil
	b.mu.Unlock()
	tabPool.Lock()
	defer tabPool.Unlock()
	tabPool.tabs = append(tabPool.tabs, b)
}

// eraseSiteData returns the actions that erase what the tab's pages have stored. Each frontend has
// its own port, but cookies ignore ports, and a later test may get the same one.
func (b *tab) eraseSiteData() []chromedp.Action[chromedp.Void] {
	b.mu.Lock()
	defer b.mu.Unlock()
	actions := []chromedp.Action[chromedp.Void]{command(network.ClearBrowserCookies, cdp.Empty{})}
	for origin := range b.contextIDs {
		if strings.HasPrefix(origin, "http") {
			actions = append(actions, command(storage.ClearDataForOrigin, storage.ClearDataForOriginParams{Origin: origin, StorageTypes: "local_storage"}))
		}
	}
	return actions
}

// emulate applies a screen to the current page and all later ones.
func (b *tab) emulate(s screen) {
	b.t.Helper()
	var viewport []chromedp.EmulateViewportOption
	if s.touch {
		viewport = append(viewport, chromedp.EmulateTouch, chromedp.EmulateMobile)
	}
	if s.noScript {
		b.allowErrors("was preloaded using link preload but not used") // with scripts disabled, the preloaded viewer is never used
	}
	theme, motion := "light", "no-preference"
	if s.dark {
		theme = "dark"
	}
	if s.reducedMotion {
		motion = "reduce"
	}
	b.do(
		chromedp.EmulateViewport(s.width, s.height, viewport...),
		command(emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{
			{Name: "prefers-color-scheme", Value: theme}, {Name: "prefers-reduced-motion", Value: motion},
		}}),
		command(emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: s.noScript}),
		command(emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true}),
	)
}

// resize switches the loaded page to another screen and waits for the redraw. It is
// much cheaper than loading the page again.
func (b *tab) resize(s screen) {
	b.t.Helper()
	b.emulate(s)
	b.waitPaint() // the page reports its new size
	b.waitPaint() // the viewer redraws
}

// setTimeRate changes how fast animations and playback advance, until the tab navigates.
func (b *tab) setTimeRate(rate float64) {
	b.t.Helper()
	b.do(command(animation.SetPlaybackRate, animation.SetPlaybackRateParams{PlaybackRate: rate}))
}

// speedUp makes transitions and playback take a sixth of their frames. A higher rate would not
// help, because one frame advances a player by at most 100 ms.
func (b *tab) speedUp() {
	b.t.Helper()
	if _, benchmark := b.t.(*testing.B); !benchmark {
		b.setTimeRate(6)
	}
}

// injectScript runs a script at the start of every page that the tab loads from now on.
func (b *tab) injectScript(script string) {
	b.t.Helper()
	added := cdpCall(b, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
	b.scripts = append(b.scripts, added.Identifier)
}

// cdpCall sends a DevTools protocol command and returns its result.
func cdpCall[P, R any](b *tab, c cdp.Command[P, R], params P) (r R) {
	b.t.Helper()
	b.do(chromedp.Func(func(ctx context.Context, t *chromedp.Target) (err error) {
		r, err = cdp.Call(ctx, t, c, params)
		return err
	}))
	return r
}

// command returns an action that sends one DevTools protocol command.
func command[P, R any](c cdp.Command[P, R], params P) chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		_, err := cdp.Call(ctx, t, c, params)
		return err
	})
}

func (b *tab) clearCookies() {
	b.t.Helper()
	b.do(command(network.ClearBrowserCookies, cdp.Empty{}))
}

// do runs actions with a timeout.
func (b *tab) do(actions ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	ctx, cancel := withTimeout(b.ctx)
	defer cancel()
	if err := chromedp.Do(ctx, actions...); err != nil {
		b.t.Fatal(err)
	}
}

// eval returns the value of a JavaScript expression.
func eval[T any](b *tab, expression string) T {
	b.t.Helper()
	ctx, cancel := withTimeout(b.ctx)
	defer cancel()
	v, err := chromedp.Run(ctx, chromedp.Evaluate[T](expression, chromedp.EvalAwaitPromise, b.inContext))
	if err != nil {
		b.t.Fatalf("%s: %v\n%s", expression, err, b.describe())
	}
	return v
}

// wait waits until a JavaScript expression is true, checking once a frame. It
// continues in the next page if the tab navigates.
func (b *tab) wait(expression string) {
	b.t.Helper()
	if err := b.poll(expression); err != nil {
		b.t.Fatalf("waiting for %s: %v\n%s", expression, err, b.describe())
	}
}

func (b *tab) poll(expression string) error {
	ctx, cancel := withTimeout(b.ctx)
	defer cancel()
	loop := fmt.Sprintf(`(async () => { while (!(%s)) await new Promise(requestAnimationFrame); return true; })()`, expression)
	for {
		_, err := chromedp.Run(ctx, chromedp.Evaluate[bool](loop, chromedp.EvalAwaitPromise, b.inContext))
		if err == nil || b.contextID != 0 || !interruptedByNavigation(err) {
			return err
		}
	}
}

// appears waits until an element matches, and reports whether one does. Unlike exists, it suits
// a check of something that an earlier input causes.
func (b *tab) appears(selector string) bool {
	b.t.Helper()
	return b.eventually(fmt.Sprintf("document.querySelector(%q)", selector))
}

// becomesVisible is to visible what appears is to exists.
func (b *tab) becomesVisible(selector string) bool {
	b.t.Helper()
	return b.eventually(fmt.Sprintf("document.querySelector(%q)?.checkVisibility()", selector))
}

// eventually is like wait, but reports a timeout to its caller, which knows what it means.
func (b *tab) eventually(expression string) bool {
	b.t.Helper()
	err := b.poll(expression)
	if err != nil {
		b.t.Logf("waiting for %s: %v\n%s", expression, err, b.describe())
	}
	return err == nil
}

// describe says what state the page is in, so that an intermittent failure can be explained from its log.
func (b *tab) describe() string {
	ctx, cancel := context.WithTimeout(b.ctx, 10*time.Second)
	defer cancel()
	state, err := chromedp.Run(ctx, chromedp.Evaluate[string](`(async () => JSON.stringify({
		address: location.href,
		loaded: document.readyState,
		paints: await new Promise(done => { requestAnimationFrame(() => done(true)); setTimeout(done, 3000, false); }),
		body: {...document.body?.dataset},
		players: Object.fromEntries([...document.querySelectorAll("#stage, figure.player[data-mode]")].map(e => [e.id, {...e.dataset}])),
		frames: [...document.querySelectorAll("iframe")].map(frame => ({
			top: frame.getBoundingClientRect().top,
			height: frame.offsetHeight,
			scrolled: frame.contentDocument?.scrollingElement?.scrollTop,
			stage: {...frame.contentDocument?.getElementById("stage")?.dataset},
		})),
		status: document.querySelector("#stage [data-part=status]")?.textContent,
		upcoming: document.querySelector("[data-room-part=upcoming]")?.textContent,
	}, (key, value) => typeof value === "string" ? value.slice(0, 200) : value))()`, chromedp.EvalAwaitPromise, b.inContext))
	if err != nil {
		return "the page does not respond: " + err.Error()
	}
	return "the page: " + state
}

// interruptedByNavigation reports whether an evaluation failed because its page was
// replaced. The DevTools protocol distinguishes these errors only by their text.
func interruptedByNavigation(err error) bool {
	return slices.ContainsFunc([]string{"Execution context was destroyed", "Inspected target navigated", "Cannot find default execution context"},
		func(text string) bool { return strings.Contains(err.Error(), text) })
}

// inContext is an evaluate option that selects the tab's execution context.
func (b *tab) inContext(p *runtime.EvaluateParams) { p.ContextID = b.contextID }

// iframe returns a tab that evaluates expressions in the iframe with the given origin.
func (b *tab) iframe(origin string) *tab {
	b.t.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	id, ok := b.contextIDs[origin]
	if !ok {
		b.t.Fatalf("no iframe has the origin %s", origin)
	}
	return &tab{t: b.t, ctx: b.ctx, contextID: id}
}

// press presses a key, such as kb.ArrowRight or k, with modifiers. In a room, it first waits until
// the press would count.
func (b *tab) press(key string, modifiers ...chromedp.Modifier) {
	b.t.Helper()
	b.wait(acceptsInputJS(key == kb.PageDown || key == kb.PageUp))
	b.pressAtOnce(key, modifiers...)
}

func (b *tab) pressAtOnce(key string, modifiers ...chromedp.Modifier) {
	b.t.Helper()
	b.do(chromedp.KeyEvent(key, chromedp.KeyModifiers(modifiers...), useRawKeyDown))
}

// acceptsInputJS is false while a room would ignore the clicker's Next and Previous. Other input waits
// only for the last press, whose effect can show before the presenter's page knows that it is complete.
func acceptsInputJS(clicker bool) string {
	if clicker {
		return `(!document.querySelector("main.room") || document.body.dataset.clicker === "ready")`
	}
	return `document.body?.dataset.clicker !== "pressing"`
}

// useRawKeyDown lets preventDefault suppress the key's character. With a plain keyDown
// event, the browser types it into whichever element has the focus by then.
func useRawKeyDown(p *input.DispatchKeyEventParams) {
	if p.Type == input.DispatchKeyEventTypeKeyDown {
		p.Type = input.DispatchKeyEventTypeRawKeyDown
	}
}

// paintedJS is a promise that resolves once pending changes have been painted.
const paintedJS = `new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done(true))))`

// waitPaint waits until pending changes have been painted.
func (b *tab) waitPaint() {
	b.t.Helper()
	eval[bool](b, paintedJS)
}

// waitAcrossReloads polls until the page has finished loading and an expression is true.
// Unlike wait, it retries after any error, since evaluation can fail during a navigation.
func (b *tab) waitAcrossReloads(expression string) {
	b.t.Helper()
	ctx, cancel := withTimeout(b.ctx)
	defer cancel()
	condition := chromedp.Evaluate[bool](`document.readyState === "complete" && !!(` + expression + `)`)
	for {
		ok, err := chromedp.Run(ctx, condition)
		if ok {
			return
		}
		select {
		case <-ctx.Done():
			b.t.Fatalf("waiting for a loaded page with %s: %v (last error: %v)\n%s", expression, ctx.Err(), err, b.describe())
		case <-time.After(30 * time.Millisecond):
		}
	}
}

// waitNavigation calls do and waits for the navigation that it causes.
func (b *tab) waitNavigation(do func()) {
	b.t.Helper()
	timeOrigin := eval[float64](b, "performance.timeOrigin")
	do()
	b.waitAcrossReloads(fmt.Sprintf("performance.timeOrigin !== %f", timeOrigin))
	// Pointer events hit nothing until the view transition has finished.
	b.wait(`performance.getEntriesByType("paint").length > 0 && !document.getAnimations().some(a => a.effect.pseudoElement?.startsWith("::view-transition"))`)
}

// follow clicks a link and waits for the new page.
func (b *tab) follow(selector string) {
	b.t.Helper()
	b.waitNavigation(func() {
		if !eval[bool](b, fmt.Sprintf("(e => e !== null && setTimeout(() => e.click()) > 0)(document.querySelector(%q))", selector)) {
			b.t.Fatalf("no element matches %s", selector)
		}
	})
}

// canceledViewerFetch matches the error of a request for the viewer that got no response.
var canceledViewerFetch = regexp.MustCompile(`(?s)TypeError: Failed to fetch.* at start \(\S*/boot\.`)

// handleEvent tracks execution contexts and records console errors, which include CSP
// violations.
func (b *tab) handleEvent(event any) {
	text := ""
	switch e := event.(type) {
	case *runtime.EventExecutionContextCreated:
		b.mu.Lock()
		defer b.mu.Unlock()
		if b.contextIDs == nil {
			b.contextIDs = make(map[string]runtime.ExecutionContextID)
		}
		b.contextIDs[e.Context.Origin] = e.Context.ID
	case *runtime.EventExecutionContextsCleared:
		// Leaving a page cancels its download of the viewer, which is not an error.
		b.mu.Lock()
		defer b.mu.Unlock()
		b.consoleErrors = slices.DeleteFunc(b.consoleErrors, func(c string) bool {
			beforeHeaders := canceledViewerFetch.MatchString(c)
			duringBody := strings.Contains(c, "WebAssembly compilation aborted: Network error")
			return beforeHeaders || duringBody
		})
	case *runtime.EventExceptionThrown:
		text = "exception: " + e.ExceptionDetails.Text
	case *runtime.EventConsoleAPICalled:
		if e.Type == runtime.ConsoleAPICalledTypeError || e.Type == runtime.ConsoleAPICalledTypeWarning {
			for _, arg := range e.Args {
				text += " " + string(arg.Value) + arg.Description
			}
			text = "console:" + text
		}
	case *cdplog.EventEntryAdded:
		// A full browser fetches a page's icon in its own time, when the tab may have left the
		// page or the test may have cut the connection. The site's tests check the icon.
		if strings.Contains(e.Entry.Text+" "+e.Entry.URL, "/icon.svg") {
			return
		}
		if e.Entry.Level == cdplog.EntryLevelError || e.Entry.Level == cdplog.EntryLevelWarning {
			text = "log: " + e.Entry.Text + " " + e.Entry.URL
		}
	}
	if text != "" {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.consoleErrors = append(b.consoleErrors, text)
	}
}

// allowErrors ignores console errors that contain any of the texts.
func (b *tab) allowErrors(texts ...string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.allowedErrors = append(b.allowedErrors, texts...)
}

func (b *tab) checkConsole() {
	b.mu.Lock()
	defer b.mu.Unlock()
nextError:
	for _, c := range b.consoleErrors {
		for _, text := range b.allowedErrors {
			if strings.Contains(c, text) {
				continue nextError
			}
		}
		b.t.Errorf("console error: %s", c)
	}
}

// checkWidth fails the test if the page scrolls horizontally.
func (b *tab) checkWidth(s screen) {
	b.t.Helper()
	if got := eval[int64](b, "document.documentElement.scrollWidth"); got > s.width {
		wide := eval[string](b, `[...document.querySelectorAll("body *")].filter(e => e.getBoundingClientRect().right > innerWidth + 1).map(e => e.localName + "." + e.className).slice(0, 5).join(", ")`)
		b.t.Errorf("%s is %d px wide in a %d px viewport: %s", eval[string](b, "location.pathname"), got, s.width, wide)
	}
}
