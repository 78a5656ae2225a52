//go:build browser

package browsertest

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
)

// insecureURL rewrites a localhost URL to a host that is not a secure context, like a
// plain HTTP server on a school network.
func insecureURL(address string) string {
	return strings.NewReplacer("127.0.0.1", "0.0.0.0", "localhost", "0.0.0.0").Replace(address)
}

// Copying the link works over plain HTTP. If the browser blocks it, the page selects the
// link and says so.
func TestCopyingWithoutTLS(t *testing.T) {
	t.Parallel()
	f := serve(t)
	g := waitStage(open(t, insecureURL(f.address)+"en/play/failover?view=full", desktop))
	if eval[bool](g.tab, "isSecureContext") {
		t.Fatal("invalid fixture: the page is a secure context")
	}
	g.injectFault(keyboard, "node:n2", "Delete all keys")
	g.openDialog("share", "share")
	address := eval[string](g.tab, g.part("share-address")+".value")
	g.clickOn("#stage [data-do=copy]")
	g.wait(g.part("share-copied") + ".textContent === 'Copied.'")
	g.closeDialog()
	if pasted := g.clipboardText(); pasted != address || !strings.Contains(address, "#r=") {
		t.Errorf("copied %q, want %q", pasted, address)
	}

	eval[bool](g.tab, "(document.execCommand = () => false, true)")
	g.openDialog("share", "share")
	g.clickOn("#stage [data-do=copy]")
	g.wait(g.part("share-copied") + ".textContent.includes('Link selected')")
	if got := eval[string](g.tab, `(f => f === document.activeElement ? f.value.slice(f.selectionStart, f.selectionEnd) : "")(`+g.part("share-address")+")"); got != address {
		t.Errorf("selection = %q, want the link", got)
	}
}

// In a secure context, the page does not report success if the clipboard rejects the write
// asynchronously.
func TestClipboardRejection(t *testing.T) {
	t.Parallel()
	g := waitStage(open(t, serve(t).address+"en/play/failover?view=full", desktop))
	if !eval[bool](g.tab, "isSecureContext && 'clipboard' in navigator") {
		t.Fatal("invalid fixture: the page is not a secure context with a clipboard")
	}
	eval[bool](g.tab, "(document.execCommand = () => false, true)")
	g.openDialog("share", "share")
	g.clickOn("#stage [data-do=copy]")
	g.wait(g.part("share-copied") + ".textContent !== ''")
	if got := g.text("share-copied"); !strings.HasPrefix(got, "Link selected") {
		t.Errorf("status = %q, want Link selected", got)
	}
}

// clipboardText reads the clipboard by pasting into a temporary field.
func (b *tab) clipboardText() string {
	b.t.Helper()
	eval[bool](b, `(f => { f.id = "paste"; document.body.append(f); f.focus(); return true; })(document.createElement("textarea"))`)
	b.do(command(input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: input.DispatchKeyEventTypeKeyDown, Key: "v", Commands: []string{"paste"}, Modifiers: 2}))
	return eval[string](b, `(f => { f.remove(); return f.value; })(document.getElementById("paste"))`)
}

// The stage works in a cross-origin iframe without storage.
func TestStageInCrossOriginIframe(t *testing.T) {
	t.Parallel()
	f := serve(t)
	course := startHTTPServer(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		fmt.Fprintf(w, `<!doctype html><title>A course</title><iframe width="1200" height="900" src="%sen/play/failover?view=full"></iframe>`, f.address)
	}))
	b := blankTab(t, desktop)
	b.injectScript(denyStorageJS)
	b.navigate(course.String())
	g := waitStage(b.iframe(strings.TrimSuffix(f.address, "/")))
	if got := eval[string](g.tab, `(() => { try { return parent.document.title; } catch { return "another origin"; } })()`); got != "another origin" {
		t.Fatalf("invalid fixture: the iframe can read its parent's title %q", got)
	}
	if got := eval[string](g.tab, `(() => { try { return String(localStorage.length); } catch { return "denied"; } })()`); got != "denied" {
		t.Fatalf("invalid fixture: the iframe has storage: %s", got)
	}
	verdict := g.verdict()
	g.injectFault(keyboard, "client:A", "Pause the whole process for: 2s")
	g.waitURLSynced()
	g.dispatchClick("#stage [data-do=undo]")
	g.waitURLSynced()
	if got := g.verdict(); got != verdict || g.selectedBranch() != 0 {
		t.Errorf("verdict after undo = %q, want %q", got, verdict)
	}
}

// denyStorageJS makes every storage API throw.
const denyStorageJS = `for (const name of ["localStorage", "sessionStorage", "indexedDB", "caches"]) {
	Object.defineProperty(window, name, {get() { throw new DOMException("denied", "SecurityError"); }});
}
Object.defineProperty(Document.prototype, "cookie", {get() { throw new DOMException("denied", "SecurityError"); }});`
