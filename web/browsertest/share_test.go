//go:build browser

package browsertest

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
)

// exportedSVG presses the download button and returns the file instead of saving it. It
// fails if the browser cannot decode the file as an image.
const exportedSVG = `(async () => {
	let file;
	URL.createObjectURL = blob => { file = blob; return ""; };
	HTMLAnchorElement.prototype.click = () => {};
	document.querySelector("[data-export=stage]").click();
	const text = await file.text();
	await Object.assign(new Image(), {src: "data:image/svg+xml," + encodeURIComponent(text)}).decode();
	return text;
})()`

func TestShareExportsAndEmbeds(t *testing.T) {
	t.Parallel()
	f := serveWithPrefix(t, "/locks/")
	g := waitStage(open(t, f.address+"en/play/late-charge", laptopScreen))
	g.openDialog("share", "share")
	clock := g.text("clock")
	svg := eval[string](g.tab, exportedSVG)
	if !strings.Contains(svg, "invoice-42") || !strings.Contains(svg, `fill="rgb(47, 91, 227)"`) || strings.Contains(svg, "var(") {
		t.Errorf("the file lacks the picture or its colours: %s", svg)
	}

	snippet := eval[string](g.tab, `document.getElementById("embed-html").value`)
	blog := startHTTPServer(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, "<!doctype html><title>Blog</title>", strings.Replace(snippet, `loading="lazy"`, "", 1))
	}))
	g.tab.navigate(blog.String())
	embedded := figure{g.iframe(strings.TrimSuffix(f.address, "/locks/")), "scene-1"}
	embedded.waitMode("paused")
	if got := embedded.text("clock"); got != clock {
		t.Errorf("the embed opens at %s, want %s", got, clock)
	}
	if !eval[bool](embedded.tab, `document.querySelector(".controls").getBoundingClientRect().bottom <= innerHeight`) {
		t.Error("the controls do not fit the frame")
	}
}
