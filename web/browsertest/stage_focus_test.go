//go:build browser

package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// The keyboard keeps working wherever the focus is on the stage.
func TestStageFocus(t *testing.T) {
	t.Parallel()
	f := serve(t)
	runParallel(t, "unfocused dialog", func(t *testing.T) { testUnfocusedDialog(t, f) })
	runParallel(t, "unfocused menu", func(t *testing.T) { testUnfocusedMenu(t, f) })
	runParallel(t, "removed element", func(t *testing.T) { testFocusOnRemovedElement(t, f) })
	runParallel(t, "skip link", func(t *testing.T) { testSkipLink(t, f) })
}

// Tab and Escape work in a dialog with no focused element, as after a click on its text.
// Tab also works from the console log, which handles its own keys.
func testUnfocusedDialog(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", desktop)
	for _, key := range []string{kb.Tab, kb.Escape} {
		g.press("a")
		g.waitOpen("menu")
		eval[bool](g.tab, "document.activeElement.blur(), true")
		clock := g.text("clock")
		g.press("k")
		g.press(key)
		if key == kb.Tab {
			g.wait(`document.activeElement.closest("dialog") !== null`)
			g.press(kb.Escape)
		}
		g.waitClosed()
		g.waitPaint()
		if got := g.text("clock"); got != clock {
			t.Errorf("the clock moved from %s to %s behind the dialog", clock, got)
		}
	}
	g.openMenu(keyboard, "node:n1")
	g.chooseItem(keyboard, "Run a command")
	g.waitPrompt()
	eval[bool](g.tab, `document.querySelector(".terminal-log").focus(), true`)
	g.press(kb.Tab) // to the menu of nodes
	g.press(kb.Tab)
	if got := eval[string](g.tab, "document.activeElement.name ?? document.activeElement.localName"); got != "line" {
		t.Errorf("Tab from the log focused %s, want the command field", got)
	}
	g.closeTerminal()
}

// In a menu with no focused item, Up and Down move to the last and the first item.
func testUnfocusedMenu(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", desktop)
	for key, index := range map[string]string{kb.ArrowUp: "-1", kb.ArrowDown: "0"} {
		g.press("a")
		g.waitOpen("menu")
		eval[bool](g.tab, "document.activeElement.blur(), true")
		g.press(key)
		g.wait(`document.activeElement === [...document.querySelectorAll("[data-part=menu-list] button")].at(` + index + `)`)
		g.press(kb.Escape)
		g.waitClosed()
	}
}

// The focus stays on the stage when a focused message is delivered and disappears.
func testFocusOnRemovedElement(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", desktop)
	g.stepTo("n2 sets A’s key")
	const message = `[data-part=stage] [data-thing="msg:A/1/set>n1"]`
	eval[bool](g.tab, "document.querySelector('"+message+"').focus(), true")
	for range 20 {
		if g.count(message) == 0 {
			break
		}
		g.press(kb.ArrowRight)
		g.waitPaint()
	}
	if g.count(message) != 0 || eval[bool](g.tab, "document.activeElement === document.body") {
		t.Errorf("%d matching messages, focus = %s; want none, and the focus on the stage", g.count(message), eval[string](g.tab, focusedTargetJS))
	}
}

// The skip link changes neither the branches nor the run in the URL.
func testSkipLink(t *testing.T, f *frontend) {
	g := openStage(t, f, "redlock", desktop)
	g.changeRun(func() { g.pressAction(keyboard, "seed") })
	g.wait(`location.hash.includes("p=1")`)
	before := eval[string](g.tab, branchesFragmentJS)
	g.enterOn(".skip")
	g.wait(branchesFragmentJS + ` === "` + before + `"`)
	g.waitPaint()
	if got := g.branches(); len(got) != 2 {
		t.Errorf("branches = %q, want two", got)
	}
}
