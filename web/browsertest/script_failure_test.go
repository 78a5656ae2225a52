//go:build browser

package browsertest

import (
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"testing"
)

// changeScripts changes the responses for the scripts with the given names, such as "boot".
func changeScripts(f *frontend, change func(*http.Response), names ...string) {
	f.modifyResponses(".js", func(r *http.Response) {
		if name, _, _ := strings.Cut(path.Base(r.Request.URL.Path), "."); slices.Contains(names, name) {
			change(r)
		}
	})
}

func unparsable(r *http.Response) { replaceBody(r, "syntax from the future") }
func throwing(r *http.Response)   { replaceBody(r, "document.methodFromTheFuture()") }

func waitScriptNotice(b *tab, text string) {
	b.t.Helper()
	b.wait(fmt.Sprintf(`(n => n.checkVisibility() && n.textContent.includes(%q))(document.querySelector(".script-notice"))`, text))
}

func tabWithFailingScripts(t *testing.T) *tab {
	b := blankTab(t, phone)
	b.allowErrors("exception:", "Failed to load resource", "Refused to execute", "was preloaded using link preload")
	return b
}

func TestLessonStaysReadableIfItsScriptsCannotStart(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		lang, notice string
		change       func(*http.Response)
		scripts      []string
	}{
		{"en", "could not start", unparsable, []string{"page", "progress", "bridge", "figure", "lesson", "question", "control", "boot"}},
		{"ms", "tidak dapat dimulakan", notFound, []string{"boot"}},
		{"zh", "未能启动", throwing, []string{"boot"}},
	} {
		runParallel(t, c.lang, func(t *testing.T) {
			f, b := serve(t), tabWithFailingScripts(t)
			changeScripts(f, c.change, c.scripts...)
			b.navigate(f.address + c.lang + "/lesson/locks-in-ten-minutes")
			waitScriptNotice(b, c.notice)
			for _, selector := range []string{".stops li[data-at]", ".predict h3", "figure .stage"} {
				if !eval[bool](b, fmt.Sprintf(`(all => all.length > 0 && all.every(el => el.checkVisibility({visibilityProperty: true})))([...document.querySelectorAll(%q)])`, selector)) {
					t.Errorf("not every %s is visible", selector)
				}
			}
			if b.visible("[data-do=continue]") {
				t.Error("a Continue button that cannot work is shown")
			}
			b.checkWidth(phone)
		})
	}
}

func TestFiguresStillPlayIfAnotherScriptFails(t *testing.T) {
	t.Parallel()
	f, b := serve(t), tabWithFailingScripts(t)
	changeScripts(f, throwing, "ask")
	b.navigate(f.address + firstLesson)
	waitScriptNotice(b, "could not start")
	b.wait(`document.querySelector(".guided[data-mode=paused] [data-do=continue]")?.checkVisibility()`)
}

func TestPictureStaysIfThePhrasesAreMissing(t *testing.T) {
	t.Parallel()
	f, b := serve(t), tabWithFailingScripts(t)
	f.modifyResponses(".js", func(r *http.Response) {
		if strings.Contains(r.Request.URL.Path, "/phrases-") {
			notFound(r)
		}
	})
	b.navigate(f.address + "en/lesson/break-the-shop/outlast-the-lock")
	b.wait(`document.querySelector("#stage [data-part=status]").textContent.includes("Reload the page")`)
	b.wait(`document.querySelector("#stage [data-part=stage]").textContent.includes("Crash")`)
}

func TestRoomAndEditorSayThatTheyCannotStart(t *testing.T) {
	t.Parallel()
	f, b := serve(t), tabWithFailingScripts(t)
	room := openRoom(t, f, "en/play/failover")
	changeScripts(f, throwing, "room")
	b.navigate(f.address + "en/room/" + room.code)
	waitScriptNotice(b, "could not start")

	changeScripts(f, notFound, "editor-check") // which the editor imports after the page has loaded
	b.navigate(f.address + "en/code")
	waitScriptNotice(b, "could not start")
}

func TestNoScriptNoticeForOtherErrors(t *testing.T) {
	t.Parallel()
	b := tabWithFailingScripts(t)
	b.injectScript(`addEventListener("DOMContentLoaded", () => { throw new Error("from an extension"); })`)
	b.navigate(serve(t).address + "en/glossary")
	if b.visible(".script-notice") {
		t.Error("the page reports another script's error as its own")
	}
}
