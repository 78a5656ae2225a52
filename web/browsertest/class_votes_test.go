//go:build browser

package browsertest

import (
	"os"
	"strings"
	"testing"
)

func TestAClassRecordsFirstVotesCastAfterItsNotice(t *testing.T) {
	t.Parallel()
	h := openHall(t)
	root, _, _ := strings.Cut(h.address, "en/room/")
	instructor, invitation := createClass(t, root)
	const noticeJS = `document.getElementById("votes-notice").open`

	// A member who joined under an earlier release declines, and votes.
	member := editorPage{h.join(t, "")}
	member.joinClass(invitation, "Mei")
	eval[bool](member.tab, `delete localStorage["lockstep.class.votes"]`)
	member.navigate(h.address)
	member.wait(noticeJS)
	member.enterOn(`#votes-notice [value=""]`)
	member.waitBallot("open")
	member.enterOn(offeredTap("client:B"))
	h.presenter.waitForText(".ballot-turnout", "1 of 1")

	// After accepting, neither that vote nor a retry counts.
	eval[bool](member.tab, `sessionStorage.clear(), true`)
	member.reload()
	member.wait(noticeJS)
	member.enterOn(`#votes-notice [value="yes"]`)
	h.play("Crash B", "missed")
	h.next("Vote again")
	member.waitBallot("open")
	member.enterOn(offeredTap("resource:stock"))
	h.presenter.waitForText(".ballot-turnout", "1 of 1")
	h.play("Slow", "solved")

	// The final choice of the next vote does.
	h.next("Stock correct")
	h.next("Sold twice")
	h.next("Repair")
	member.waitForText(".ballot-status", "Tap a card")
	member.enterOn(currentMove(".repair-card"))
	instructor.waitForText(".class-missed", "Longer TTL")
	eval[bool](member.tab, `[...document.querySelectorAll(".repair-card")].find((card) => card.checkVisibility() && card.textContent.includes("Watchdog")).click(), true`)
	instructor.waitForText("td[data-game]", "1 / 1")
}

func TestAClassRecordsATalkAsItsRoomDoes(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	if err := os.CopyFS(data, os.DirFS("testdata/class-talk")); err != nil {
		t.Fatal(err)
	}
	root := serveWithPrefix(t, "/", "--data", data, "--watch", "--addr", "127.0.0.1:0").address
	instructor, invitation := createClass(t, root)
	const csvJS = `fetch("results.csv").then((reply) => reply.text())`
	header := strings.TrimSpace(eval[string](instructor.tab, csvJS))

	presenter := open(t, root+"en/class", desktop)
	address := eval[string](presenter, `fetch("room/open", {method: "POST", body: new URLSearchParams({talk: "week-3"})}).then((reply) => reply.url)`)
	presenter.navigate(address)
	h := hall{presenter, strings.TrimSuffix(address, "/drive?present")}
	member := editorPage{h.join(t, "")}
	member.joinClass(invitation, "Mei")
	member.navigate(h.address)

	h.next("What frees")
	member.tapOn(".poll-form label:first-child")
	member.tapOn(".poll-form label:last-child")
	member.waitForText("[data-room-part=poll-said]", "Answer recorded")
	h.next("show the counts")
	h.next("Reveal answer")
	instructor.waitForText(".class-missed", "The watchdog")

	h.next("One node")
	member.waitBallot("open")
	member.enterOn(offeredTap("client:B"))
	member.waitForText(".ballot-status", "Your vote")
	member.reload()
	member.waitBallot("open")
	member.enterOn(offeredTap("node:n1"))
	member.waitForText(".ballot-status", "Your vote: Crash Redis")
	h.play("Crash Redis", "solved")
	member.wait(`Boolean(document.querySelector(".score-verdict.right"))`)
	instructor.waitForText("td[data-game]", "1 / 1")

	// Nobody has voted on the repair, so it counts in neither total.
	instructor.waitForText("td[data-talk]:last-child", "1 / 2")
	const totalJS = `fetch("score?total").then((reply) => reply.json()).then(({average, choices}) => average + " / " + choices.length)`
	if got := eval[string](presenter, totalJS); got != "1 / 2" {
		t.Errorf("the projector's average is %s, want 1 / 2", got)
	}

	csv := strings.TrimSpace(eval[string](instructor.tab, csvJS))
	if !strings.HasPrefix(csv, header+",votes break-the-shop answered") || !strings.HasSuffix(csv, ",1,1,1,0,1") {
		t.Errorf("the CSV does not end with one right vote, one wrong answer and their score:\n%s", csv)
	}
	if !instructor.exists(`tr[data-lessons="0"][data-rounds="0"]`) {
		t.Error("a talk counts as a completed lesson, or a vote as a passed round")
	}
}
