//go:build browser

package browsertest

import (
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"lockstep/server/live/realredis"
	"lockstep/server/live/realredis/realtest"
)

// talkWithAPrediction asks one question, to which the second option is the right answer.
const talkWithAPrediction = "---\ntitle: Week 3\ntalk: {id: week-3}\n---\n## Two workers\n" +
	"```scene\n{id: workers, scenario: first-lock, title: One key, detail: keys, start: 50ms, stops: [{at: 50ms, say: First.}, {at: 1.1s, say: Last.}]}\n```\n" +
	"```predict\n{id: charges, at: 50ms, ask: How many charges, answers: [{text: Twice, when: violated(double-charge), reply: It waits.}, {text: Once, when: otherwise}]}\n```\n" +
	"## Summary\n\n- Take turns.\n"

// writeTalk saves the talk week-3 in a data folder.
func writeTalk(t *testing.T, data, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Join(data, "lessons"), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(data, "lessons", "week-3.md"), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// presentTalk opens a room for the talk week-3 of the server at root.
func presentTalk(t *testing.T, root string) hall {
	t.Helper()
	p := open(t, root+"en/teach", desktop)
	p.waitNavigation(func() { p.clickOn(`[name="talk"][value="week-3"]`) })
	address, _, _ := strings.Cut(eval[string](p, "location.href"), "/drive")
	return hall{p, address}
}

// joinAsMember creates a class, and opens the room on the phone of its only member.
func (h hall) joinAsMember(t *testing.T) (instructor, member *tab) {
	t.Helper()
	root, _, _ := strings.Cut(h.address, "en/room/")
	table, invitation := createClass(t, root)
	member = h.join(t, "")
	editorPage{member}.joinClass(invitation, "Mei")
	member.navigate(h.address)
	member.wait(followingJS)
	return table.tab, member
}

// goToSlide chooses the entry of "Go to a slide" that has a text.
func (h hall) goToSlide(text string) {
	h.presenter.t.Helper()
	h.presenter.waitAcrossReloads(`document.body.dataset.clicker === "ready"`)
	h.presenter.wait(fmt.Sprintf(`((menu) => {
		const option = [...menu.options].find(({text}) => text.includes(%q));
		return option && (menu.value = option.value, menu.dispatchEvent(new Event("change")));
	})(document.querySelector("[data-room-part=slide-menu]"))`, text))
}

const offersExploreJS = `[...document.querySelectorAll("[data-room-do=wander]")].some((e) => e.checkVisibility())`

func TestAPhoneCannotPlayTheOutcomeOfAnOpenPoll(t *testing.T) {
	t.Parallel()
	h := presentTalkFile(t, talkWithAPrediction)
	viewer := h.join(t, "")
	h.next("One key")
	viewer.wait(`document.querySelector("#stage").dataset.captionTime === "50000"`)
	viewer.clickRoomAction("wander")
	viewer.press(kb.End)
	viewer.wait(`document.querySelector("#stage").dataset.mode === "ended"`)

	// The poll brings an exploring phone back, and it stays.
	const atQuestion = followingJS + ` && document.querySelector("#stage").dataset.captionTime === "50000"`
	h.next("How many charges")
	viewer.wait(atQuestion + ` && !` + offersExploreJS)
	eval[bool](viewer, `(window.moves = 0, new MutationObserver(() => window.moves++)
		.observe(document.querySelector("#stage"), {attributeFilter: ["data-caption-time"]}), true)`)
	for _, key := range []string{"f", kb.End, "n"} {
		viewer.press(key)
	}
	viewer.tapOn(`#stage [data-thing="node:n1"]`)
	vote(h.presenter, viewer, 0)
	if viewer.exists("dialog[open], :popover-open") {
		t.Error("a tap on the picture offers faults")
	}
	if moves := eval[int](viewer, "window.moves"); moves > 0 {
		t.Errorf("keys moved the picture %d times", moves)
	}

	// A move that reaches the viewer in another way is taken back.
	eval[bool](viewer, `(lockstepViewer.send("present", document.querySelector("#stage"), 1100000, false), true)`)
	h.next("End the vote")
	viewer.waitForText("[data-room-part=poll-said]", "ended")
	viewer.wait(atQuestion + ` && !` + offersExploreJS)

	h.presenter.press(kb.PageDown)
	viewer.waitForText(".bars .right", "Once")
	viewer.wait(offersExploreJS)
}

func TestTheScoreHidesTheSolutionDuringAnotherVote(t *testing.T) {
	t.Parallel()
	h := openHall(t)
	viewer := h.join(t, "")
	viewer.waitBallot("open")
	viewer.enterOn(offeredTap("client:B"))
	h.presenter.waitForText(".ballot-turnout", "1 of 1")
	h.play("Crash B", "missed")
	h.next("Vote again")
	viewer.waitBallot("open")

	for _, path := range []string{"/score", "/score?total"} {
		score := eval[string](viewer, fmt.Sprintf(`fetch(%q).then((reply) => reply.text())`, h.address+path))
		if strings.Contains(score, "solution") {
			t.Errorf("%s has the solution: %s", path, score)
		}
	}
}

func TestStartingOverReplacesNoVote(t *testing.T) {
	t.Parallel()
	h := presentTalkFile(t, talkWithAPrediction)
	p := h.presenter
	instructor, member := h.joinAsMember(t)
	h.next("One key")
	h.next("How many charges")
	vote(p, member, 0)
	if member.visible("[data-room-part=first-vote]") {
		t.Error("a first vote is said not to count")
	}

	p.clickRoomAction("layout")
	p.clickRoomAction("start-over")
	p.clickRoomAction("start-over-yes")
	h.next("One key")
	h.next("How many charges")
	vote(p, member, 1)
	member.waitForText("[data-room-part=first-vote]", "Your class keeps your first vote")

	h.goToSlide("Summary")
	member.waitForText(".slide:not([hidden]) .score-total", "0 of 1")
	member.waitForText(".slide:not([hidden]) .score-total", "Your class keeps your first vote")
	p.waitForText(".slide:not([hidden]) .score-average", "0.0 of 1")
	instructor.waitForText("td[data-talk]", "0 / 1")
	if answers := eval[string](p, `fetch("answers.csv").then((reply) => reply.text())`); strings.Count(answers, "How many charges") != 2 {
		t.Errorf("the room's answers lack a poll:\n%s", answers)
	}
}

func TestPhonesShowASlideThatWasAddedMeanwhile(t *testing.T) {
	t.Parallel()
	const talk = "---\ntitle: Week 3\ntalk: {id: week-3}\n---\n## One\n\n- First point\n"
	data := t.TempDir()
	writeTalk(t, data, talk)
	target, stop, err := startServerInPlace("--data", data, "--watch", "--addr", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { stop() })
	h := presentTalk(t, newFrontend(t, target, "/").address)
	viewer := h.join(t, "")
	h.next("First point")
	viewer.waitForText(".slide:not([hidden])", "First point")

	writeTalk(t, data, talk+"\n## Two\n\n- Added point\n")
	h.presenter.wait(`((r) => (r.open("GET", location.pathname, false), r.send(), r.responseText.includes("Added point")))(new XMLHttpRequest)`)
	h.presenter.reload()
	h.next("Added point")
	viewer.waitAcrossReloads(`document.querySelector(".slide:not([hidden])")?.innerText.includes("Added point")`)
}

// presentDemo opens a talk with the failover demo, whose presenter may start it.
func presentDemo(t *testing.T) (hall, *frontend) {
	t.Helper()
	_, err := realredis.Program()
	realtest.Must(t, err)
	data := t.TempDir()
	writeTalk(t, data, "---\ntitle: Week 3\ntalk: {id: week-3}\n---\n## Failover\n```demo\nname: failover\n```\n\n## Summary\n\n- Two holders.\n")
	printed := runUntilPrinted(t, `http://\S+|\b[A-Z2-7]{26}$`, 2, "serve", "--demos", "--watch", "--data", data, "--addr", "localhost:0")
	server, err := url.Parse(printed[0])
	if err != nil {
		t.Fatal(err)
	}

	f := newFrontend(t, server, "/")
	h := presentTalk(t, f.address)
	eval[bool](h.presenter, fmt.Sprintf(`fetch("demo", {method: "POST", body: new URLSearchParams({do: "key", key: %q})}).then((reply) => reply.ok)`, printed[1]))
	h.presenter.reload()
	return h, f
}

func TestAVoteOnADemoThatEndsEarlyHasOneGrade(t *testing.T) {
	t.Parallel()
	h, _ := presentDemo(t)
	p := h.presenter
	instructor, member := h.joinAsMember(t)
	h.next("Live demo")
	for _, b := range []*tab{p, member} {
		b.waitAcrossReloads(liveJS)
	}
	p.waitForText("[data-room-part=here]", "1")
	p.press(kb.PageDown)
	vote(p, member, 0)

	p.clickRoomAction("demo-stop")
	p.waitAcrossReloads(`!document.querySelector("[data-live]") && ` + followingJS)
	h.goToSlide("Summary")
	member.waitAcrossReloads(`document.querySelector(".slide:not([hidden]) .score-total")?.innerText.includes("1 of 1")`)
	p.waitForText(".slide:not([hidden]) .score-average", "1.0 of 1")
	instructor.waitForText("td[data-talk]", "1 / 1")
}

func TestADemoRunsAgainAlthoughItsReplyIsLate(t *testing.T) {
	t.Parallel()
	h, f := presentDemo(t)
	p := h.presenter

	// Some browsers abort a page's requests as soon as it starts to reload, and others a little later.
	p.injectScript(`{
		const unloading = new AbortController(), send = fetch;
		addEventListener("beforeunload", () => unloading.abort());
		window.fetch = (url, request) => send(url, {signal: unloading.signal, ...request});
	}`)
	h.next("Live demo")
	p.waitAcrossReloads(liveJS)
	p.clickRoomAction("demo-stop")
	p.waitAcrossReloads(`!document.querySelector("[data-live]") && ` + followingJS)

	p.allowErrors("ERR_ABORTED")
	f.modifyResponses("/demo", func(r *http.Response) { <-r.Request.Context().Done() })
	h.goToSlide("Live demo")
	p.waitAcrossReloads(liveJS)
	p.waitForText("[data-room-part=upcoming]", "Predict")
}
