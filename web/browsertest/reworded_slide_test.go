//go:build browser

package browsertest

import (
	"os"
	"path/filepath"
	"testing"
)

func TestRoomStaysOnARewordedSlide(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	if err := os.Mkdir(filepath.Join(data, "lessons"), 0o755); err != nil {
		t.Fatal(err)
	}
	write := func(word string) {
		text := "# Talk\n\n## One\n\n- Skip " + word + "\n\n## Two\n\n- Release " + word + "\n"
		if err := os.WriteFile(filepath.Join(data, "lessons", "talk.en.md"), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	write("it")
	target, stop, err := startServerInPlace("--data", data, "--addr", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { stop() })
	f := newFrontend(t, target, "/")
	p := open(t, f.address+"en/lesson/talk", desktop)
	p.waitNavigation(func() { eval[bool](p, `(document.querySelector("form.open-room").requestSubmit(), true)`) })
	p.wait(followingJS)
	c := testRoom{f, waitStage(p), eval[string](p, `document.body.dataset.room`)}
	c.toggleRow("+1")
	c.goToRow("+2")
	p.waitForText(".slide:not([hidden])", "Release it")

	p.allowErrors("WebSocket", "status of 502", "Failed to load resource")
	if err := stop(); err != nil {
		t.Fatal(err)
	}
	write("that")
	_, stopAgain, err := startServerInPlace("--data", data, "--addr", target.Host)
	if err != nil {
		t.Fatal(err)
	}
	stop = stopAgain
	p.waitAcrossReloads(`document.querySelector(".slide:not([hidden])")?.textContent.includes("Release that") &&
		document.querySelector("[data-room-part=lesson-changed]").checkVisibility() &&
		document.querySelector(".lecture-outline li:has(input:not(:checked))")?.textContent.includes("Skip that")`)
}
