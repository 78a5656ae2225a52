//go:build browser

package browsertest

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// countDownloads counts the requests for the viewer and for the first figure's stills. The replies
// are late, as on a slow link, and not cached, so that only a reused preload saves a request.
func countDownloads(f *frontend) (viewer, stills *atomic.Int32) {
	viewer, stills = new(atomic.Int32), new(atomic.Int32)
	f.modifyResponses("", func(r *http.Response) {
		switch path := r.Request.URL.Path; {
		case strings.HasSuffix(path, ".wasm"):
			viewer.Add(1)
		case strings.HasSuffix(path, "/stills/fencing/paused"):
			stills.Add(1)
		default:
			return
		}
		r.Header.Set("Cache-Control", "no-cache")
		time.Sleep(time.Second)
	})
	return viewer, stills
}

func TestPreloadsAreDownloadedOnce(t *testing.T) {
	t.Parallel()
	const page, started = "en/lesson/fencing", `document.getElementById("paused").matches("[data-mode]:not([data-mode=loading])")`
	for name, visit := range map[string]func(*testing.T, string){
		"Chromium":  func(t *testing.T, url string) { open(t, url, desktop).wait(started) },
		"WebKit":    func(t *testing.T, url string) { w := startWebKit(t); w.open(url); w.wait(started) },
		"Safari 16": func(t *testing.T, url string) { w := startWPE(t); w.open(url); w.wait(started) },
	} {
		t.Run(name, func(t *testing.T) {
			f := serve(t)
			viewer, stills := countDownloads(f)
			visit(t, f.address+page)
			if viewer.Load() != 1 || stills.Load() != 1 {
				t.Errorf("the viewer was requested %d times and the stills %d times, want once each", viewer.Load(), stills.Load())
			}
		})
	}
}
