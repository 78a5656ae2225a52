//go:build browser

package browsertest

import "testing"

// The figure's long notes compete with the poll for the height of the side column.
func TestSecondVoteDoesNotCoverTheCounts(t *testing.T) {
	t.Parallel()
	c := openRoom(t, serve(t), "en/lesson/streams")
	viewer := c.join(t, "en", phone)
	p := c.presenter
	p.emulate(laptopScreen)
	c.goToRow("twice")
	p.wait(`document.body.dataset.scene !== "0"`)
	p.clickRoomButton("predict")
	vote(p.tab, viewer.tab, 0)
	eval[bool](p.tab, `(document.querySelector("[data-room-do=layout]").click(), true)`)
	p.wait(`"present" in document.body.dataset`)
	p.waitInViewport("[data-room-do=poll-again]", ".poll .bars")
	p.wait(`document.querySelector(".poll .bars").getBoundingClientRect().bottom <= document.querySelector("[data-room-do=poll-again]").getBoundingClientRect().top`)
}
