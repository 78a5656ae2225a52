//go:build browser

package browsertest

import "testing"

func TestRoomScreenTogglesWithinOneRoundTrip(t *testing.T) {
	t.Parallel()
	c := openRoom(t, serve(t), "en/lesson/one-node-is-not-enough")
	eval[bool](c.presenter.tab, `["details", "code", "code", "dark"].forEach(name => document.querySelector("[data-room-do=" + name + "]").click()), true`)
	c.presenter.wait(`document.body.hasAttribute("data-dark") && !document.querySelector(".room-simple, [data-room-do=code][aria-pressed=true]")`)
}
