//go:build browser

package browsertest

import (
	"bytes"
	"io"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
)

// countSocketsJS keeps the page's sockets in a global, and counts the bytes that they receive.
const countSocketsJS = `window.sockets = [], window.socketBytes = 0;
	addEventListener("lockstep-socket", ({ detail }) => {
		sockets.push(detail);
		detail.addEventListener("message", ({ data }) => { socketBytes += data.byteLength; });
	});`

func TestThePlaygroundLoadsOneViewer(t *testing.T) {
	t.Parallel()
	f, b := serve(t), blankTab(t, phone)
	var viewers atomic.Int32
	f.modifyResponses(".wasm", func(r *http.Response) {
		viewers.Add(1)
		r.Header.Set("Cache-Control", "no-store") // so that a second use shows
	})
	b.allowErrors("en/no-such-page")
	b.navigate(f.address + "en/no-such-page")
	const link = `document.querySelector("main a:last-of-type").pathname`
	b.wait(link + ` === "` + roundsPath + `outlast-the-lock"`)
	eval[bool](b, `setTimeout(() => location.assign("/en/play")), true`)
	b.waitAcrossReloads(`location.pathname === "` + roundsPath + `outlast-the-lock" && document.querySelector("#stage")?.dataset.mode === "paused"`)
	if n := viewers.Load(); n != 1 {
		t.Errorf("the viewer was requested %d times", n)
	}
	b.follow(".free-play")
	b.navigate(f.address + "en/no-such-page")
	b.wait(link + ` === "/en/play"`)
}

// heldReader returns no more data until a channel is closed.
type heldReader chan struct{}

func (r heldReader) Read([]byte) (int, error) {
	<-r
	return 0, io.EOF
}

func TestARoundLoadsItsRunAndShowsProgressBeforeTheViewer(t *testing.T) {
	t.Parallel()
	f, b := serve(t), blankTab(t, phone)
	held := make(heldReader)
	release := sync.OnceFunc(func() { close(held) })
	defer release()
	f.modifyResponses(".wasm", func(r *http.Response) {
		r.Body = struct {
			io.Reader
			io.Closer
		}{io.MultiReader(io.LimitReader(r.Body, r.ContentLength/2), held, r.Body), r.Body}
	})
	b.injectScript(countSocketsJS)
	b.navigate(f.address + "en/glossary")
	eval[bool](b, `setTimeout(() => location.assign("`+roundsPath+`outlast-the-lock")), true`) // the page may not finish loading
	b.waitAcrossReloads(`/ [2-8]\d% left/.test(document.querySelector("#stage .status")?.textContent) && socketBytes > 10000`)
	b.tapOn(`.still-narrow [data-thing="resource:stock"]`)
	b.waitInViewport(".hit.chosen", "#stage .status")
	release()
	b.skipTo("solved")
	b.wait(`sockets.length === 1 && document.querySelector("#stage .status").textContent === ""`)
}

// BenchmarkFirstRound counts the bytes that a first visit to the playground receives until round 1 can
// move, without headers. The baseline is a visit to the round's own address.
func BenchmarkFirstRound(b *testing.B) {
	const round = roundsPath + "outlast-the-lock"
	visit := func(path string) float64 {
		f, g := serve(b), blankTab(b, phone) // a new origin has an empty cache
		var bodies atomic.Int64
		f.modifyResponses("", func(r *http.Response) {
			if r.StatusCode != http.StatusSwitchingProtocols {
				body, _ := io.ReadAll(r.Body) // the page fails without it
				r.Body.Close()
				r.Body = io.NopCloser(bytes.NewReader(body))
				bodies.Add(int64(len(body)))
			}
		})
		g.injectScript(countSocketsJS)
		eval[bool](g, `setTimeout(() => location.assign("`+f.address+path[1:]+`")), true`)
		g.waitAcrossReloads(`location.pathname === "` + round + `" && document.querySelector("#stage")?.dataset.mode === "paused"`)
		return (float64(bodies.Load()) + eval[float64](g, "socketBytes")) / 1000
	}
	var playground, direct float64
	for b.Loop() {
		playground, direct = visit("/en/play"), visit(round)
	}
	b.ReportMetric(playground, "KB")
	b.ReportMetric(playground/direct, "x/direct")
}
