//go:build browser

package browsertest

import "testing"

func TestRoomReloadsOnceForAnotherBuild(t *testing.T) {
	t.Parallel()
	c := openRoom(t, serve(t), "en/play/redlock")
	presenter, viewer := c.presenter.tab, c.join(t, "en", phone).tab
	const (
		reconnectAsOld = `(document.body.dataset.build = "old", dispatchEvent(new Event("online")))`
		isOld          = `document.body?.dataset.build === "old"`
		reloaded       = `!(` + isOld + `) && document.body?.dataset.status === "open"`
		form           = `document.querySelector("[data-room-part=ask-form]")`
	)

	eval[bool](presenter, `[...`+form+`.querySelectorAll("input")].slice(0, 3).every((input, i) =>
		(input.value = "Draft " + i, input.dispatchEvent(new Event("input", {bubbles: true}))))`)
	eval[bool](presenter, reconnectAsOld)
	presenter.waitAcrossReloads(reloaded)
	eval[bool](presenter, `(`+form+`.requestSubmit(), true)`)
	viewer.waitForText(".poll-form", "Draft 2")

	// The reload does not lose a tap that is waiting for the connection.
	eval[bool](viewer, `(`+reconnectAsOld+`, document.querySelectorAll(".poll-form input")[1].click(), true)`)
	viewer.waitAcrossReloads(reloaded)
	viewer.waitForText(".poll-form .recorded", "Draft 2")

	// As if an old server had answered that reload.
	eval[bool](viewer, reconnectAsOld)
	viewer.wait(isOld + ` && document.querySelector("[data-room-part=outdated]").checkVisibility()`)
}
