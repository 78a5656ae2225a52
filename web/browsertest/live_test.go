package browsertest

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"lockstep/server/cli"
	"lockstep/server/real"
	"lockstep/server/real/realtest"
)

// openLiveRoom runs a command with --room and opens both of its links.
func openLiveRoom(t *testing.T, args ...string) (presenter, viewer *tab) {
	t.Helper()
	needBrowser(t)
	ctx, cancel := context.WithCancel(context.Background())
	out, in := io.Pipe()
	status := make(chan int, 1)
	go func() {
		status <- cli.Run(ctx, append(args, "--room", "--addr", "127.0.0.1:0"), in, in)
		in.Close()
	}()
	t.Cleanup(func() {
		cancel()
		select {
		case got := <-status:
			if got != 0 {
				t.Errorf("%v exited with %d", args, got)
			}
		case <-time.After(timeouts.timeout()):
			t.Errorf("%v did not exit", args)
		}
	})
	stalled := time.AfterFunc(timeouts.timeout(), func() { out.Close() }) // ends the scan
	var printed strings.Builder
	var links []string
	link := regexp.MustCompile(`http://\S+#\w+`)
	for lines := bufio.NewScanner(out); len(links) < 2 && lines.Scan(); {
		fmt.Fprintln(&printed, lines.Text())
		links = append(links, link.FindAllString(lines.Text(), 1)...)
	}
	stalled.Stop()
	if len(links) < 2 {
		t.Fatalf("%v printed no links:\n%s", args, &printed)
	}
	go io.Copy(io.Discard, out)
	presenter, viewer = open(t, links[0], desktop), open(t, links[1], phone)
	for _, b := range []*tab{presenter, viewer} {
		b.waitAcrossReloads(`document.querySelector("#live-status")?.textContent === "Live" && !!document.querySelector("#live-picture svg")`)
	}
	return presenter, viewer
}

func (b *tab) waitForText(selector, text string) {
	b.t.Helper()
	b.wait(fmt.Sprintf("[...document.querySelectorAll(%q)].some(e => e.textContent.includes(%q))", selector, text))
}

// pressButton waits for a button with the label and clicks it.
func (b *tab) pressButton(container, label string) {
	b.t.Helper()
	b.wait(fmt.Sprintf("[...document.querySelectorAll(%q)].some(e => e.textContent === %q && !e.disabled && e.checkVisibility() && !e.click())", container+" button", label))
}

// clickRoomAction waits for any visible room button with the action and clicks it.
func (b *tab) clickRoomAction(action string) {
	b.t.Helper()
	b.wait(fmt.Sprintf(`[...document.querySelectorAll('[data-room-do=%q]')].some(e => e.checkVisibility() && !e.click())`, action))
}

// A class predicts, watches a real primary die, sees the lock granted twice, and then solves
// an exercise that appears in the instructor's table.
func TestLiveFailoverInClass(t *testing.T) {
	t.Parallel()
	_, err := real.Program()
	realtest.Must(t, err)
	presenter, viewer := openLiveRoom(t, "demo", "failover", "--web")
	if hash := eval[string](presenter, "location.hash"); hash != "" {
		t.Errorf("the address bar shows the key: %s", hash)
	}
	presenter.clickRoomAction("predict")
	viewer.waitForText("#poll-ask", "does B get the same lock?")
	eval[bool](viewer, `(document.querySelectorAll(".poll-form input")[1].click(), document.querySelector(".poll-form").requestSubmit(), true)`)
	presenter.waitForText("[data-room-part=poll-answered]", "1")
	presenter.clickRoomAction("poll-close")
	presenter.clickRoomAction("poll-show")
	if presenter.exists("[data-room-do=poll-reveal]:not([hidden])") {
		t.Error("the answer can be revealed before the demo has run")
	}

	presenter.enterOn("#live-next")
	presenter.pressButton("#live-guide", "A: Acquire the lock")
	if eval[bool](viewer, `[...document.querySelectorAll("[data-command]")].some(e => e.checkVisibility())`) {
		t.Error("a viewer without control sees controls")
	}
	viewer.clickRoomAction("wheel-ask")
	presenter.clickRoomAction("wheel-give")
	viewer.pressButton("#live-guide", "n1: Kill")
	presenter.waitForText("#live-events [data-kind=fault]", "n1 crashes")
	presenter.clickRoomAction("wheel-take")
	presenter.pressButton("#live-guide", "B: Acquire the lock")
	viewer.waitForText("#live-conflict", "granted to both A and B")
	viewer.wait(`!!document.querySelector("#live-picture .believer") && !!document.querySelector("#live-picture .holder")`)
	presenter.clickRoomAction("poll-reveal")
	viewer.waitForText("[data-room-part=poll-bars] .right", "both clients believe")
	presenter.clickRoomAction("poll-end")

	presenter.pressButton("#live-guide", "B: Write and release")
	presenter.pressButton("#live-guide", "A: Write and release")
	viewer.waitForText("#live-picture", "sold 2 of 1")
	viewer.waitForText("#live-conclusion [data-outcome=broken]", "stock-7")
	viewer.waitForText("#live-decisive [data-kind=violation]", "stock-7")
	viewer.checkWidth(phone)
	if found := presenter.axeViolations(needAxe(t)); len(found) > 0 {
		t.Errorf("accessibility: %v", found)
	}
	solveExerciseInClass(t, presenter, viewer)
}

func TestLiveSessionOnOwnServer(t *testing.T) {
	t.Parallel()
	server := realtest.Server(t, real.Settings{})
	presenter, viewer := openLiveRoom(t, "live", "--web", "--redis", server.Addr(), "--clients", "1", "--work", "10ms", "--set", "lock.node_timeout=5s")
	if presenter.exists("#live-machines button") {
		t.Error("the page offers control of a server that it did not start")
	}
	presenter.pressButton("#live-guide", "Start the clients")
	viewer.waitForText("#live-status", "Finished")
	viewer.waitForText("#live-events [data-kind=write]", "stock-7")
	viewer.waitForText("#live-conclusion [data-outcome=ok]", "stock-7")
	presenter.enterOn("#live-back")
	viewer.waitForText("#live-status", "Rewound")
}

// The projector view has none of the presenter's buttons, but its clicker takes the same
// steps.
func TestLiveClickerOnTheProjector(t *testing.T) {
	t.Parallel()
	_, err := real.Program()
	realtest.Must(t, err)
	projector, viewer := openLiveRoom(t, "demo", "redlock", "--web")
	projector.navigate(eval[string](projector, `new URL("screen", location).href`))
	projector.waitForText("[data-room-part=here]", "1")
	projector.waitForText("#live-status", "Live")
	projector.press(kb.PageDown)
	viewer.waitForText("[data-room-part=asked]", "when A resumes?")
	viewer.wait(`scrollY > 0`)
	projector.waitForText("#poll-ask", "when A resumes?")
	projector.clickRoomAction("poll-close")
	viewer.wait(`scrollY === 0`) // the page scrolls back to the picture, where the demo continues
	projector.clickRoomAction("poll-end")
	viewer.wait(`!document.querySelector("[data-room-part=asked]").textContent`)
}
