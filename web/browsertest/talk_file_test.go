//go:build browser

package browsertest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

const talkWithARound = "---\ntitle: Week 3\ntalk: {id: week-3}\n---\nWelcome.\n\n" +
	"## A lock\n```scene\n{scenario: first-lock, title: One key, detail: keys, stops: [{at: 0s, say: The lock is free.}]}\n```\nPoint at the key.\n\n" +
	"## A slow order\n```round\nfrom: break-the-shop#round-1\n```\nLet the class choose.\n"

// A round has its own stage, so every page reloads on the way in and on the way out.
func TestATalkMovesIntoARoundAndBack(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	if err := os.Mkdir(filepath.Join(data, "lessons"), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(data, "lessons", "week-3.md"), []byte(talkWithARound), 0o644); err != nil {
		t.Fatal(err)
	}
	target, stop, err := startServerInPlace("--data", data, "--addr", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { stop() })
	p := open(t, newFrontend(t, target, "/").address+"en/teach", desktop)
	p.waitNavigation(func() { p.clickOn(`[name="talk"][value="week-3"]`) })
	address, _, _ := strings.Cut(eval[string](p, "location.href"), "/drive")
	h := hall{p, address}
	viewer := h.join(t, "")
	waitNote := func(text string) {
		t.Helper()
		p.waitAcrossReloads(fmt.Sprintf(`document.querySelector(".prompter-notes")?.innerText.includes(%q)`, text))
	}
	waitNote("Welcome.")
	h.next("One key")
	waitNote("Point at the key.")
	h.next("The next step")

	h.next("open the vote")
	viewer.waitAcrossReloads(`document.body?.dataset.ballot === "open"`)
	waitNote("Let the class choose.")
	p.wait(`document.querySelector('.slide-notes[data-key$=" vote"]').checkVisibility()`)
	p.waitForText("[data-room-part=upcoming]", "End the vote")
	p.press(kb.PageUp)
	waitNote("Point at the key.")

	h.next("open the vote")
	waitNote("Let the class choose.")
	h.next("show a hint")
	h.next("Play the solution")
	p.waitPhase("playing")
	p.skipTo("solved")
	p.wait(`document.querySelector('.slide-notes[data-key$=" won"]').checkVisibility() && !document.querySelector('.slide-notes[data-key$=" vote"]').checkVisibility()`)
}
