//go:build browser

package browsertest

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
)

// No lesson scrolls horizontally, in any language, from phone to desktop width.
func TestNoHorizontalScroll(t *testing.T) {
	t.Parallel()
	for _, lang := range []string{"en", "ms", "zh"} {
		runParallel(t, lang, func(t *testing.T) {
			f := serve(t) // a fresh origin, because a lesson restores its saved position
			b := open(t, f.address+lang+"/lesson/redlock-in-five-steps", phone)
			g := figure{b, "scene-1"}
			for _, mode := range []string{"paused", "ended"} {
				g.waitMode(mode)
				for _, s := range allScreens {
					b.resize(s)
					b.checkWidth(s)
				}
				if mode == "paused" {
					eval[bool](b, fmt.Sprintf(`(s => { s.value = s.max; return s.dispatchEvent(new Event("input", {bubbles: true})); })(%s)`, g.part("scrubber")))
				}
			}
		})
	}
}

// The viewer works behind a proxy that mounts Lockstep under a path prefix.
func TestFigureUnderAPathPrefix(t *testing.T) {
	t.Parallel()
	g := openFigure(t, serveWithPrefix(t, "/tools/lockstep/"), desktop)
	g.press("n")
	g.wait(g.part("status") + ".textContent.trim() === ''")
}

// If the connection drops during playback, the playhead does not jump and the page
// reconnects automatically.
func TestReconnects(t *testing.T) {
	t.Parallel()
	f := serve(t)
	g := openFigure(t, f, desktop)
	g.allowErrors("WebSocket connection to")
	g.press("0")
	g.waitPaint()
	eval[bool](g.tab, fmt.Sprintf(`(s => {
		window.places = [];
		const look = () => { places.push(Number(s.value)); requestAnimationFrame(look); };
		return look(), true;
	})(%s)`, g.part("scrubber")))
	g.click("play")
	g.wait("places.at(-1) > places[0] + 200")
	f.disconnect()
	g.wait(g.part("status") + ".textContent.trim() !== ''")
	g.wait(fmt.Sprintf("places.at(-1) > %d + 200", eval[int](g.tab, "places.at(-1)")))
	f.reconnect()
	g.wait(g.part("status") + ".textContent.trim() === ''")
	if !eval[bool](g.tab, g.modeIs("playing")) {
		t.Error("playback stopped after reconnecting")
	}
	// Each frame advances playback by the elapsed wall time, up to 100 ms.
	if jump := eval[float64](g.tab, "Math.max(...places.slice(1).map((p, i) => Math.abs(p - places[i])))"); jump > 101 {
		t.Errorf("the playhead jumped by %v ms", jump)
	}
	if eval[bool](g.tab, "places.some((p, i) => i > 0 && p < places[i - 1])") {
		t.Error("the playhead moved backwards")
	}
	g.setSpeed("10")
	g.waitMode("ended")
	if got := eval[string](g.tab, g.part("hash")+".dataset.hash"); got != commandLineHash(t, "redlock") {
		t.Errorf("hash after reconnecting = %s, want the CLI's hash", got)
	}
}

// A page whose first connection fails shows a status message and keeps retrying.
func TestFirstConnectionIsRetried(t *testing.T) {
	t.Parallel()
	f := serve(t)
	b := blankTab(t, desktop)
	b.allowErrors("WebSocket connection to")
	f.modifyResponses("/ws", func(r *http.Response) {
		r.Body.Close()
		*r = http.Response{StatusCode: http.StatusServiceUnavailable, Header: http.Header{}, Body: http.NoBody, Request: r.Request, ProtoMajor: 1, ProtoMinor: 1}
	})
	b.navigate(f.address + lessonPath)
	g := figure{b, "scene-1"}
	g.waitMode("loading")
	g.wait(g.part("status") + ".textContent.includes('Reconnecting')")
	if got := eval[int](b, "document.querySelectorAll('#scene-1 button:not(:disabled)').length"); got != 0 {
		t.Errorf("%d buttons are enabled before the viewer has connected", got)
	}
	f.modifyResponses("nothing", nil)
	g.waitMode("paused")
}

// notFound turns a response into a 404.
func notFound(r *http.Response) {
	replaceBody(r, "404")
	r.StatusCode = http.StatusNotFound
}

// If the WebAssembly file is missing or has the wrong type or content, the page shows an
// error or uses a fallback, and keeps the server-rendered picture.
func TestViewerFailsToLoad(t *testing.T) {
	t.Parallel()
	status := func(g figure, has string) {
		g.t.Helper()
		g.wait(fmt.Sprintf("%s.textContent.includes(%q)", g.part("status"), has))
	}
	for _, c := range []struct {
		name   string
		change func(*http.Response)
		then   func(g figure)
	}{
		{"missing", notFound, func(g figure) { status(g, "player is out of date") }},
		{"wrong content type", func(r *http.Response) {
			r.Header.Set("Content-Type", "application/octet-stream")
		}, func(g figure) { g.waitMode("paused") }},
		{"HTML instead", func(r *http.Response) {
			r.Header.Set("Content-Type", "text/html")
			replaceBody(r, "<!doctype html><title>Sign in</title>")
		}, func(g figure) { status(g, "failed to start") }},
		{"truncated", func(r *http.Response) { replaceBody(r, "\x00asm\x01\x00\x00\x00\x05") }, func(g figure) { status(g, "failed to start") }},
	} {
		runParallel(t, c.name, func(t *testing.T) {
			f := serve(t)
			b := blankTab(t, desktop)
			b.allowErrors("Failed to load resource", "console:", "was preloaded using link preload")
			f.modifyResponses(".wasm", c.change)
			b.navigate(f.address + lessonPath)
			g := figure{b, "scene-1"}
			c.then(g)
			if !strings.HasPrefix(g.picture(), "<svg") {
				t.Error("the picture is missing")
			}
		})
	}
}
