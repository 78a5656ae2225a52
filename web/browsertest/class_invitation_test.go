//go:build browser

package browsertest

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// A late learner votes first, and the room's code then takes that answer into the class.
func TestATalksRoomInvitesALateLearner(t *testing.T) {
	t.Parallel()
	root := serveWithPrefix(t, "/locks/").address
	instructor, _ := createClass(t, root)
	results := eval[string](instructor.tab, `location.href`)
	instructor.waitNavigation(func() { instructor.activate(`a[href*="teach?class"]`) })
	instructor.waitNavigation(func() { instructor.activate(`[name="talk"][value="failover-and-redlock"]`) })
	instructor.wait(`document.body.dataset.status && Boolean(document.querySelector("[data-room-part=upcoming]").textContent)`)
	room := root + "en/room/" + eval[string](instructor.tab, `document.body.dataset.room`)
	const invitedJS = `document.querySelector(".invitation").open`

	anonymous := editorPage{open(t, room, phone)}
	anonymous.wait(invitedJS)
	if found := anonymous.axeViolations(needAxe(t)); len(found) > 0 {
		t.Errorf("accessibility: %v", found)
	}
	anonymous.press(kb.Escape)
	anonymous.wait(`localStorage["lockstep.invitation.skipped"] !== undefined`)

	eval[bool](instructor.tab, `(document.querySelector('[data-room-do="quiz"][data-id$="/how-long"]').click(), true)`)
	late := editorPage{open(t, room, phone)}
	late.wait(`document.querySelector(".poll input")?.checkVisibility() && document.querySelector("#site-nav [data-room-do=invitation]")?.hidden === false`)
	if eval[bool](late.tab, invitedJS) {
		t.Error("the invitation covers an open vote")
	}
	eval[bool](late.tab, `(document.querySelector(".poll input").click(), true)`)
	late.wait(invitedJS)
	late.fill(".invitation input", "Mei")
	late.wait(`!` + invitedJS)
	eval[bool](instructor.tab, `(document.querySelector('[data-room-do="poll-close"]').click(), true)`)

	anonymous.navigate(room)
	anonymous.wait(followingJS + ` && document.querySelector("#site-nav [data-room-do=invitation]")?.hidden === false && !` + invitedJS)
	instructor.navigate(results)
	instructor.waitText(".class-missed", "1 of 1 missed")
}
