//go:build browser

package browsertest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"
)

func TestStageByKeyboard(t *testing.T) {
	t.Parallel()
	f := serve(t)
	runParallel(t, "tab order", func(t *testing.T) { testTabOrder(t, f) })
	runParallel(t, "menus by arrow keys", func(t *testing.T) { testMenuArrowKeys(t, f) })
	runParallel(t, "Escape closes every dialog", func(t *testing.T) { testEscapeClosesDialogs(t, f) })
	runParallel(t, "IME Enter", func(t *testing.T) { testIMEEnterDoesNotSubmit(t, f) })
}

// focusedTargetJS names the focused element by its data-thing, its data-do and data-arg,
// its data-part or its tag name.
const focusedTargetJS = `(e => e.dataset?.thing ?? (e.dataset?.do ? (e.dataset.do + " " + (e.dataset.arg ?? "")).trim() : e.dataset?.part ?? e.localName))(document.activeElement)`

// focusVisibleJS is true if the focused element has a focus indicator. Scripts cannot
// inspect the scrubber's thumb, so its time label counts instead.
const focusVisibleJS = `(e => {
	const style = getComputedStyle(e);
	return e.checkVisibility() && (style.outlineStyle !== "none" && parseFloat(style.outlineWidth) >= 2 || style.strokeWidth === "2px" && style.stroke !== "none" ||
		e.type === "range" && getComputedStyle(document.querySelector("[data-part=scrub-time]")).visibility === "visible");
})(document.activeElement)`

// Tab reaches every control with a visible focus indicator, then leaves the stage. Enter
// opens each target's menu, and Escape returns the focus to the target.
func testTabOrder(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", desktop)
	g.stepTo("n2 sets A’s key")
	eval[bool](g.tab, "document.activeElement.blur(), true")
	// Reaching one event button or one branch button counts for all buttons of that kind.
	want := eval[[]string](g.tab, `[...new Set([...document.querySelectorAll("#stage [data-thing], #stage button[data-do]:not(:disabled), #stage summary, #stage :is(input, select)")]
		.filter(e => e.checkVisibility() && e.tabIndex >= 0).map(e => e.dataset.thing ?? e.dataset.do ?? e.dataset.part ?? e.localName))]`)
	reached := make(map[string]bool)
	left := false
	for range 150 {
		g.press(kb.Tab)
		at := eval[struct {
			Name, Within string
			Seen         bool
		}](g.tab, `({Name: `+focusedTargetJS+`, Within: document.activeElement.closest("#stage") ? "stage" : document.activeElement.localName, Seen: `+focusVisibleJS+`})`)
		if at.Within != "stage" {
			if len(reached) > 0 {
				left = true
				break
			}
			continue
		}
		name, _, _ := strings.Cut(at.Name, " ")
		if !at.Seen {
			t.Errorf("%s has no focus indicator", at.Name)
		}
		if kind, _, _ := strings.Cut(name, ":"); !reached[name] && (kind == "client" || kind == "node" || kind == "msg" || kind == "resource") {
			g.press(kb.Enter)
			g.waitOpen("menu")
			if !eval[bool](g.tab, `document.activeElement.closest("`+dialog("menu")+`") !== null`) {
				t.Errorf("opening the menu of %s left the focus on %s", name, eval[string](g.tab, focusedTargetJS))
			}
			if len(g.menuItems()) == 0 {
				t.Errorf("the menu of %s is empty", name)
			}
			g.press(kb.Escape)
			g.waitClosed()
			if back := eval[string](g.tab, focusedTargetJS); back != name {
				t.Fatalf("Escape from the menu of %s focused %s", name, back)
			}
		}
		reached[name] = true
	}
	if !left {
		t.Error("Tab never left the stage")
	}
	for _, name := range want {
		if !reached[name] {
			t.Errorf("Tab never reached %s", name)
		}
	}
	if len(want) < 20 || !slices.Contains(want, "msg:A/1/set>n1") {
		t.Errorf("too few focusable elements: %q", want)
	}
}

// Arrow keys reach every menu item, Enter opens submenus, and each submenu has a Back
// item.
func testMenuArrowKeys(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", desktop)
	g.stepTo("n2 sets A’s key")
	for _, target := range []string{"node:n2", "client:A", "msg:A/1/set>n1", "resource:invoice-42"} {
		g.openMenu(keyboard, target)
		submenus := 0
		// walk presses Down until an item repeats, and returns the items that it reached.
		walk := func(where string) (lines []string) {
			for range 40 {
				label := eval[string](g.tab, `document.activeElement.ariaLabel ?? document.activeElement.textContent`)
				if slices.Contains(lines, label) {
					break
				}
				lines = append(lines, label)
				g.press(kb.ArrowDown)
				g.waitPaint()
			}
			buttons := eval[[]string](g.tab, `[...document.querySelectorAll("`+dialog("menu")+` [data-part=menu-list] button")].map(b => b.ariaLabel ?? b.textContent)`)
			for _, b := range buttons {
				if !slices.Contains(lines, b) {
					g.t.Errorf("%s: arrow keys missed %q; reached %q", where, b, lines)
				}
			}
			return lines
		}
		walk(target)
		for i := range g.count(dialog("menu") + " .deeper") {
			submenus++
			g.enterOn(dialog("menu") + fmt.Sprintf(" li:nth-child(%d of :has(.deeper)) .deeper", i+1))
			g.waitPaint()
			if lines := walk(fmt.Sprintf("%s, %d", target, i)); !slices.Contains(lines, "Back") {
				t.Errorf("%s: no Back item in %q", target, lines)
			}
			g.enterOn(dialog("menu") + " .back")
			g.waitPaint()
		}
		if submenus == 0 && strings.HasPrefix(target, "node") {
			t.Errorf("the menu of %s has no submenus", target)
		}
		g.press(kb.Escape)
		g.waitClosed()
	}
}

// Every dialog takes the focus, closes on Escape and restores the previous focus.
func testEscapeClosesDialogs(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", desktop)
	for do, part := range map[string]string{"hands": "menu", "params": "params", "keys": "keys", "share": "share"} {
		g.pressAction(keyboard, do)
		g.waitOpen(part)
		// Stop at the last control, from which Tab moves to the browser's own UI.
		last := `[...document.activeElement.closest("dialog").querySelectorAll("a, button, input, select")].filter(e => e.checkVisibility()).at(-1) === document.activeElement`
		for range 3 {
			if eval[bool](g.tab, last) {
				break
			}
			g.press(kb.Tab)
			if !eval[bool](g.tab, `document.activeElement.closest("`+dialog(part)+`") !== null`) {
				t.Fatalf("Tab moved out of dialog %s to %s", part, eval[string](g.tab, focusedTargetJS))
			}
		}
		g.press(kb.Escape)
		g.waitClosed()
		if got := eval[string](g.tab, focusedTargetJS); got != do {
			t.Errorf("focus after closing %s = %s, want its button", part, got)
		}
	}
	for _, key := range []string{"?", "a"} {
		eval[bool](g.tab, "document.activeElement.blur(), true")
		g.press(key)
		g.waitOpen(map[string]string{"?": "keys", "a": "menu"}[key])
		g.press(kb.Escape)
		g.waitClosed()
	}
	g.press("?")
	g.waitOpen("keys")
	if got := strings.Join(g.texts(dialog("keys")+" kbd"), " "); !strings.Contains(got, "Space") || !strings.Contains(got, "Esc") || !strings.Contains(got, "Ctrl Z") {
		t.Errorf("shortcut list = %s, want Space, Esc and Ctrl Z", got)
	}
	if got := g.texts(dialog("keys") + " dd"); slices.Contains(got, "") {
		t.Errorf("a shortcut has no description: %q", got)
	}
	g.press(kb.Escape)
	g.waitClosed()
	// After a chain of dialogs, the focus returns to the original target.
	g.openMenu(keyboard, "node:n1")
	g.chooseItem(keyboard, "Clock")
	g.chooseItem(keyboard, "Set the wall clock forward by", "custom…")
	g.waitOpen("amount")
	g.press(kb.Escape)
	g.waitClosed()
	if got := eval[string](g.tab, focusedTargetJS); got != "node:n1" {
		t.Errorf("focus after a chain of dialogs = %s, want node:n1", got)
	}
}

// An Enter that confirms an IME candidate does not submit a form, whether the browser
// signals it by an active composition or only by key code 229.
func testIMEEnterDoesNotSubmit(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", desktop)
	g.injectFault(mouse, "client:A", "Pause the whole process for: 2s")
	confirm := func(code int64) {
		g.do(
			command(input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: input.DispatchKeyEventTypeRawKeyDown, Key: "Enter", Code: "Enter", WindowsVirtualKeyCode: code}),
			command(input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: input.DispatchKeyEventTypeChar, Key: "Enter", Code: "Enter", Text: "\r", UnmodifiedText: "\r"}),
			command(input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: input.DispatchKeyEventTypeKeyUp, Key: "Enter", Code: "Enter", WindowsVirtualKeyCode: code}),
		)
		g.waitPaint()
	}
	compose := func(text string) {
		g.do(command(input.ImeSetComposition, input.ImeSetCompositionParams{Text: text, SelectionStart: int64(len([]rune(text))), SelectionEnd: int64(len([]rune(text)))}))
	}
	for _, field := range []struct {
		part string
		open func()
	}{
		{"console", func() { g.openMenu(mouse, "node:n1"); g.chooseItem(mouse, "Run a command…") }},
		{"name", func() {
			g.clickOn("#stage [data-part=branches] [aria-pressed=true]")
			g.waitOpen("menu")
			g.chooseItem(mouse, "Rename")
		}},
		{"amount", func() {
			g.openMenu(mouse, "node:n1")
			g.chooseItem(mouse, "Clock")
			g.chooseItem(mouse, "Set the wall clock forward by", "custom…")
		}},
		{"params", func() {
			g.pressAction(mouse, "params")
			g.waitOpen("params")
			eval[bool](g.tab, `document.querySelector('[data-form=params] [name="lock.retry_delay"]').focus(), true`)
		}},
	} {
		field.open()
		shown := dialog(field.part)
		if field.part == "console" {
			shown = "[data-terminal] .terminal:focus-within"
		}
		g.wait(fmt.Sprintf("document.querySelector(%q) !== null", shown))
		g.waitPaint()
		before := eval[string](g.tab, branchesFragmentJS)
		eval[bool](g.tab, "document.activeElement.value = '1s', document.activeElement.select(), true")
		eval[bool](g.tab, `(window.submitted = 0, document.addEventListener("submit", () => submitted++, {capture: true}), true)`)
		compose("2s")
		confirm(13)
		compose("")
		confirm(229)
		if n := eval[int](g.tab, "submitted"); n != 0 || g.count(shown) != 1 || eval[string](g.tab, branchesFragmentJS) != before {
			t.Errorf("an IME Enter submitted or closed the %s form (%d submissions)", field.part, n)
		}
		if got := eval[string](g.tab, "document.activeElement.form?.dataset.form"); got != field.part {
			t.Errorf("after an IME Enter the focus is in form %s", got)
		}
		// A normal Enter submits.
		eval[bool](g.tab, "document.activeElement.value = '2s', true")
		g.press(kb.Enter)
		g.wait("submitted > 0")
		if field.part == "console" {
			g.wait(`document.querySelector("[data-part=console-log] .reply")?.textContent.includes("ERR") === true`)
			g.closeTerminal()
		}
		g.waitClosed()
		g.waitPaint()
	}
}
