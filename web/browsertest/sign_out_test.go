//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp/kb"
)

// fillAndFollow submits a form with a value in one of its fields, and waits for the next page.
func (b *tab) fillAndFollow(selector, value string) {
	b.t.Helper()
	b.waitNavigation(func() { editorPage{b}.fill(selector, value) })
}

// wantNoSecretsInHistory goes back through all of a tab's history, and reloads each page as a user could.
func (b *tab) wantNoSecretsInHistory(secrets ...string) {
	b.t.Helper()
	const contentJS = `JSON.stringify([location.href, history.state, localStorage, sessionStorage,
		document.documentElement.outerHTML, [...document.querySelectorAll("input")].map(e => e.value)])`
	check := func(when string) {
		content := eval[string](b, contentJS)
		for _, secret := range secrets {
			if strings.Contains(content, secret) {
				b.t.Errorf("after %s, %s has %q", when, eval[string](b, `location.href`), secret)
			}
		}
	}

	history := cdpCall(b, page.GetNavigationHistory, cdp.Empty{})
	check("signing out")
	for _, entry := range history.Entries[1:history.CurrentIndex] { // the first is about:blank
		marker := fmt.Sprint("visited", entry.ID)
		eval[bool](b, `window.`+marker+` = true`)
		cdpCall(b, page.NavigateToHistoryEntry, page.NavigateToHistoryEntryParams{EntryID: entry.ID})
		b.waitAcrossReloads(`!window.` + marker)
		check("Back")
		b.waitNavigation(func() { cdpCall(b, page.Reload, page.ReloadParams{}) })
		check("a reload")
	}
}

func TestSignOutReachesOtherTabsAndHistory(t *testing.T) {
	t.Parallel()
	const token, answer = "open-sesame-open-sesame", "The key expires."
	root := serveWithPrefix(t, "/", "--data", "testdata/class-talk", "--instructor-token", token).address
	lectern := open(t, root+"en/lesson/week-3", desktop)
	lectern.allowErrors("status of 403")
	lectern.fillAndFollow("[name=token]", token)
	lectern.waitForText("main", "What frees the lock")
	lectern.navigate(root + "en/class")
	lectern.fillAndFollow("#class-title", "Locks 101")
	classLink := eval[string](lectern, `document.getElementById("class-link").value`)

	presenter := lectern.openSibling(root + "en/teach")
	presenter.allowErrors("status of 403")
	presenter.follow("[name=talk][value=week-3]")
	presenter.wait(followingJS)
	roomLink := eval[string](presenter, `document.querySelector(".keep input").value`)
	roomPage, roomKey, _ := strings.Cut(roomLink, "/drive#key=")
	_, classKey, _ := strings.Cut(classLink, "#key=")
	ownPhoneView := lectern.openSibling(roomPage)
	ownPhoneView.wait(`document.body.hasAttribute("data-driver")`)

	// Saved links also get into the history of a browser that has their keys.
	lectern.navigate(roomLink)
	lectern.wait(followingJS)
	lectern.navigate(classLink)
	lectern.wait(`location.hash === ""`)

	otherDevice := open(t, roomLink, desktop)
	otherDevice.follow(".join-form button")
	otherDevice.wait(followingJS)

	lectern.follow("#sign-out-link")
	lectern.follow("#sign-out-confirm")
	lectern.waitForText("h1", "You are signed out")

	presenter.waitAcrossReloads(`document.querySelector("[data-room-key]")`)
	ownPhoneView.waitAcrossReloads(followingJS + ` && !document.body.hasAttribute("data-driver")`)
	otherDevice.press(kb.PageDown)
	ownPhoneView.wait(`document.body.hasAttribute("data-poll")`)

	presenter.wantNoSecretsInHistory(answer, "Week 3", "Locks 101", roomKey)
	lectern.wantNoSecretsInHistory(answer, "Locks 101", roomKey, classKey, token)
}
