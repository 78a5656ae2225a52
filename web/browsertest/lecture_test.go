//go:build browser

package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// One room presents the overview with a "what if", and then the shop, to a member of a class.
func TestLectureUnderOneCode(t *testing.T) {
	t.Parallel()
	c := openRoom(t, serve(t), "en/lesson/locks-in-ten-minutes")
	instructor, invitation := createClass(t, c.frontend.address)
	viewer := open(t, "about:blank", screen{width: 390, height: 700, touch: true, reducedMotion: true})
	editorPage{viewer}.joinClass(invitation, "Mei")
	eval[bool](viewer, `(localStorage.clear(), true)`) // as Safari does after a break
	viewer.navigate(c.frontend.address + "zh/room/" + c.code)
	projector := waitStage(open(t, c.frontend.address+"en/room/"+c.code+"/screen", screen{width: 1024, height: 768, reducedMotion: true}))
	choose := func(selector, text string) {
		eval[bool](c.presenter.tab, fmt.Sprintf(`([...document.querySelectorAll(%q)].find((b) => b.textContent.includes(%q)).click(), true)`, selector, text))
	}

	for _, name := range eval[[]string](projector.tab, `[...document.querySelectorAll(".slide[data-name]")].map((s) => s.dataset.name)`) {
		choose(fmt.Sprintf(".lecture-outline [data-name=%q]", name), "")
		for _, b := range []*tab{projector.tab, viewer} {
			b.wait(fmt.Sprintf(`(s => s.checkVisibility() && s.scrollHeight <= s.clientHeight + 1 && s.scrollWidth <= s.clientWidth + 1)(document.querySelector('.slide[data-name=%q]'))`, name))
		}
	}
	c.goToRow("~title")
	viewer.waitForText(".slide-title", "锁")

	choose("[data-room-do=scene]", "13 s of work")
	projector.waitRoomText("heading", "13 s of work")
	c.presenter.waitRoomText("heading", "13 s of work")
	c.pressNextUntil(`document.querySelector(".control-switch")?.ariaChecked === "true"`)
	projector.waitForText(".control-outcome", "Charged once")

	choose("[data-room-do=scene]", "with five nodes")
	c.presenter.waitRoomText("heading", "with five nodes")
	for _, caption := range []string{"needs three", "five votes"} {
		c.presenter.waitForText(".room-caption > :not([hidden])", caption)
		c.presenter.wait(`"captionTime" in document.getElementById("stage").dataset`)
		c.presenter.waitMode("paused")
		if caption != "five votes" {
			c.presenter.press(kb.PageDown)
		}
	}
	eval[bool](c.presenter.tab, `(document.querySelector('[data-tap] > [data-thing="node:n2"]').focus(), true)`)
	c.presenter.press(kb.Enter)
	projector.waitRoomText("what-if", "What if n2 crashes?")
	for _, beat := range []string{"n1 crashes", "3 nodes refuse"} {
		c.presenter.press(kb.PageDown)
		projector.waitForText(".captions > .now", beat)
	}
	projector.waitForText("[data-answer] .answer", "3 of 5 nodes still have A’s key")
	c.presenter.press(kb.Escape)
	projector.wait(`(e => e.checkVisibility() && e.innerText.includes("five votes"))(document.querySelector(".room-caption"))`)

	csv := func(b *tab, name string) string {
		return eval[string](b, fmt.Sprintf(`(r => (r.open("GET", %q, false), r.send(), r.responseText))(new XMLHttpRequest)`, name))
	}
	columns, _, _ := strings.Cut(csv(instructor.tab, "results.csv"), "\n")
	for range 2 {
		choose("[data-room-do=scene]", "A pause before")
		c.presenter.waitRoomText("heading", "A pause before") // Next on the title would fold Prepare
		c.pressNextUntil(`document.body.hasAttribute("data-poll")`)
		projector.waitRoomText("poll-join", "Join at")
		viewer.wait(`document.querySelector(".poll-form input:enabled")?.checkVisibility()`)
		eval[bool](viewer, `(document.querySelectorAll(".poll-form input")[1].click(), true)`)
		c.presenter.waitRoomText("poll-answered", "1")
		c.presenter.clickRoomButton("start-over")
		c.presenter.clickRoomButton("start-over-yes")
		c.presenter.waitRoomText("heading", "ten minutes")
	}
	instructor.waitForText(`td[data-lesson="locks-in-ten-minutes"]`, "1/1")
	if got := csv(instructor.tab, "results.csv"); !strings.HasPrefix(got, strings.TrimSpace(columns)+",lesson locks-in-ten-minutes completed") {
		t.Errorf("the overview's columns do not follow the others:\n%s", got)
	}

	c.presenter.clickRoomButton("shop")
	for _, b := range []*tab{c.presenter.tab, viewer} {
		b.waitAcrossReloads(`document.querySelector("#stage[data-shop]") && ` + followingJS)
	}
	if got := csv(c.presenter.tab, "answers.csv"); !strings.Contains(got, "\n1,") || !strings.Contains(got, "\n2,") {
		t.Errorf("the room's answers lack a poll:\n%s", got)
	}
}

func TestProjectorShowsNoPlaceholderWhileItLoads(t *testing.T) {
	t.Parallel()
	c := openRoom(t, serve(t), "en/lesson/locks-in-ten-minutes")
	projector := open(t, "about:blank", screen{width: 1024, height: 768, reducedMotion: true})
	const pictureJS = `document.querySelector(".topology").checkVisibility({opacityProperty: true})`
	projector.injectScript(`window.shownWhen = {};
		new MutationObserver(() => { shownWhen[document.body.dataset.status] ??= ` + pictureJS + `; })
			.observe(document, {subtree: true, attributeFilter: ["data-status"]})`)
	projector.navigate(c.frontend.address + "en/room/" + c.code + "/screen")
	projector.wait(`shownWhen.connecting === false && shownWhen.open`)

	c.presenter.clickRoomButton("shop")
	projector.waitAcrossReloads(`document.querySelector("[data-shop][data-mode=paused]") && ` + pictureJS)
	if eval[bool](projector, `(delete document.getElementById("stage").dataset.mode, `+pictureJS+`)`) {
		t.Error("the shop is shown without its viewer")
	}
}

func TestLeavingAndErasingClearTheMembershipCookie(t *testing.T) {
	t.Parallel()
	f := serve(t)
	_, invitation := createClass(t, f.address)
	b := open(t, "about:blank", phone)
	b.allowErrors("410") // the page asks for the class's room on joining, and leaving can overtake that
	restorable := func() int {
		return eval[int](b, `(r => (r.open("POST", "/en/classwork/restore", false), r.send("{}"), JSON.parse(r.responseText).memberships.length))(new XMLHttpRequest)`)
	}
	for _, action := range []string{"leave(lockstepProgress.classes.list()[0].token)", "forget()"} {
		editorPage{b}.joinClass(invitation, "Mei")
		if n := restorable(); n != 1 || eval[bool](b, `document.cookie.includes("lockstep-member")`) {
			t.Fatalf("the cookies hold %d memberships, or scripts can read them", n)
		}
		eval[bool](b, `(lockstepProgress.classes.`+action+`.then(() => { window.cleared = true; }), true)`)
		b.wait(`window.cleared === true`)
		if n := restorable(); n != 0 {
			t.Errorf("after %s, the cookies hold %d memberships", action, n)
		}
	}
}
