//go:build browser

package browsertest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/wire"
)

// The challenge under test: sell the last item twice by injecting one pause.
const (
	challengePath       = "lesson/releasing-safely/sell-twice"
	challengeStorageKey = "lockstep.lesson.releasing-safely.challenge.sell-twice"
)

// openChallenge opens the challenge and waits until it can be played.
func openChallenge(t *testing.T, f *frontend, lang string, s screen) stage {
	t.Helper()
	g := waitStage(open(t, f.address+lang+"/"+challengePath, s))
	g.setSpeed("10") // the result waits for a replay, which tells every beat
	return g
}

// solvedJS is true when the page shows the challenge as solved.
const solvedJS = `document.querySelector("[data-part=attempt]").hasAttribute("data-met")`

// offeredTap selects the target of a tap.
func offeredTap(name string) string {
	return fmt.Sprintf(`.host > svg [data-tap] > [data-thing=%q]`, name)
}

func (b *tab) waitPhase(phase string) {
	b.t.Helper()
	b.wait(`document.querySelector("#stage")?.dataset.phase === "` + phase + `"`)
}

// nextMoment goes to a challenge's next moment.
func (b *tab) nextMoment(device inputDevice) {
	b.t.Helper()
	next := eval[string](b, `String(Math.max(Number(document.querySelector("#stage").dataset.moment ?? 0), 0) + 1)`)
	device.activate(b, "[data-do=moment][data-arg=on]")
	b.wait(`(({moment, mode}) => moment === "` + next + `" && mode !== "playing")(document.querySelector("#stage").dataset)`)
}

// skipTo presses Result until an attempt has reached its answer, which must be in the given phase.
func (b *tab) skipTo(phase string) {
	b.t.Helper()
	b.wait(skipJS(`document.querySelector("#stage")`, phase))
}

func skipJS(stage, phase string) string {
	return fmt.Sprintf(`(stage => {
		if (stage.dataset.phase === "playing") stage.querySelector("[data-do=result]").click();
		return stage.dataset.phase === %q && !stage.querySelector(".chosen");
	})(%s)`, phase, stage)
}

// savedChallenge returns the challenge's entry in localStorage.
func (g stage) savedChallenge() string {
	g.t.Helper()
	return eval[string](g.tab, fmt.Sprintf(`localStorage.getItem(%q) ?? ""`, challengeStorageKey))
}

// A challenge can be solved by mouse, touch and keyboard. The result is saved and shown in
// the lesson.
func TestChallenge(t *testing.T) {
	t.Parallel()
	// Storage is per origin, so each subtest has its own frontend.
	for _, c := range []struct {
		device inputDevice
		s      screen
	}{{mouse, desktop}, {touch, phone}, {keyboard, desktop}} {
		runParallel(t, c.device.name, func(t *testing.T) { testSolveChallenge(t, serve(t), c.device, c.s) })
	}
	runParallel(t, "sample solution", func(t *testing.T) { testWatchSolution(t, serve(t), mouse) })
	runParallel(t, "server-side validation", func(t *testing.T) { testServerRejectsForbiddenFault(t, serve(t)) })
	forEachLayout(t, func(t *testing.T, lang string, s screen) { testChallengeLayout(t, serve(t), lang, s) })
}

func testSolveChallenge(t *testing.T, f *frontend, device inputDevice, s screen) {
	g := openChallenge(t, f, "en", s)
	if eval[bool](g.tab, solvedJS) {
		t.Fatal("the challenge is solved before any move")
	}
	g.nextMoment(device)
	g.changeRun(func() { device.activate(g.tab, offeredTap("client:A")) })
	g.waitPhase("solved")
	if got := g.text("attempt-headline"); got != "You broke it." {
		t.Errorf("headline = %q", got)
	}
	g.waitOnScreen(".moves a.btn-main")
	if g.savedChallenge() == "" {
		t.Error("the result is not saved")
	}
	address := g.shareURL()
	g.reload()
	g.wait(solvedJS)
	if n := len(g.run().Actions); n != 1 {
		t.Errorf("after a reload the run has %d actions, want 1", n)
	}
	device.activate(g.tab, "#stage .more")
	g.changeRun(func() { device.activate(g.tab, "#tools [data-do=start-over]") })
	g.wait("!" + solvedJS)

	other := waitStage(open(t, address, s)) // separate storage
	other.wait(solvedJS)
	g.waitNavigation(func() { g.do(chromedp.Navigate(f.address + "en/lesson/releasing-safely")) })
	g.wait(`document.querySelector("#sell-twice [data-part=reply]").textContent !== ""`)
}

func TestUpgradeNoticeInAChallenge(t *testing.T) {
	t.Parallel()
	f := serve(t)
	small := screen{width: 375, height: 553, touch: true, reducedMotion: true}
	g := waitStage(open(t, f.address+"en/"+challengePath, small))
	saved := *g.run()
	saved.Engine = "8"
	key, start := strings.Replace(challengeStorageKey, ".challenge.", ".attempt.", 1), saved.Link()
	reopen := func() {
		b := blankTab(t, small)
		b.injectScript(fmt.Sprintf("localStorage.setItem(%q, %q)", key, start+" #r="+saved.Link()+"&t=0&h=1"))
		b.navigate(f.address + "en/" + challengePath)
		g = waitStage(b)
	}
	if reopen(); g.run().Engine == saved.Engine {
		t.Error("a challenge without a move was restored")
	}
	saved.Actions = []run.Action{{Verb: run.Pause, Of: run.OfClient, Target: "B", At: 1, For: trace.Second}}
	if reopen(); len(g.run().Actions) != 1 {
		t.Fatalf("the attempt was not restored: %s", g.fragment())
	}
	g.waitForText("#stage .status", "has been updated")
	g.wait(`document.querySelector("#stage .status").getBoundingClientRect().top >= document.querySelector(".frame-text").getBoundingClientRect().bottom`)
	g.waitInViewport(".frame-title", ".frame-controls")
}

// Watching the sample solution reaches the goal, but is not saved as the learner's result.
func testWatchSolution(t *testing.T, f *frontend, device inputDevice) {
	g := openChallenge(t, f, "en", desktop)
	device.activate(g.tab, "#stage .more")
	g.changeRun(func() { device.activate(g.tab, "#tools [data-do=solution]") })
	g.waitPhase("watched")
	if got := g.branches(); len(got) != 2 || got[1] != "Solution" || g.selectedBranch() != 1 {
		t.Errorf("branches = %q, selected = %d; want Solution selected", got, g.selectedBranch())
	}
	if got := g.savedChallenge(); got != "" {
		t.Errorf("saved = %q, want nothing", got)
	}
}

// The server validates what it receives, regardless of what the page offers. The second
// run adds a flush, which the challenge forbids, to the pause that reaches the goal.
func testServerRejectsForbiddenFault(t *testing.T, f *frontend) {
	b := open(t, f.address+"en/"+challengePath, desktop)
	base := run.Run{
		Scenario: "foreign-release", Params: []run.Param{{Name: "clients.A.work.takes", Value: "5s"}},
		Actions: []run.Action{{At: 2_000_000, Verb: run.Pause, Of: run.OfClient, Target: "A", For: 10 * trace.Second}},
	}
	for _, c := range []struct {
		more []run.Action
		met  bool
	}{{nil, true}, {[]run.Action{{At: 60_000_000, Verb: run.Flush, Of: run.OfNode, Target: "n1"}}, false}} {
		r := base
		r.Actions = append(slices.Clone(base.Actions), c.more...)
		v := b.requestVerdict(wire.Ask{ID: 1, Run: r.Link(), Until: 1 << 60, Lang: "en", Challenge: strings.TrimPrefix(challengePath, "lesson/")})
		if v.Met != c.met || !c.met && v.Judge != "Invalid solution: you cannot flush a node in this challenge." {
			t.Errorf("with %+v: %+v", c.more, v.Attempt)
		}
	}
}

// requestVerdict sends a request on a new WebSocket from the page's origin and returns the
// verdict.
func (b *tab) requestVerdict(request wire.Ask) *wire.Verdict {
	b.t.Helper()
	frame := wire.AppendAsk(nil, request)
	numbers := make([]string, len(frame))
	for i, n := range frame {
		numbers[i] = fmt.Sprint(n)
	}
	replies := eval[[][]int](b, fmt.Sprintf(`new Promise((done) => {
		const socket = new WebSocket(new URL("/ws", location.href.replace(/^http/, "ws"))), all = [];
		socket.binaryType = "arraybuffer";
		socket.onopen = () => socket.send(new Uint8Array([%s]));
		socket.onmessage = ({ data }) => {
			const bytes = [...new Uint8Array(data)];
			all.push(bytes);
			if (bytes[1] === "v".charCodeAt(0) || bytes[1] === "p".charCodeAt(0)) { socket.close(); done(all); }
		};
	})`, strings.Join(numbers, ",")))
	last := replies[len(replies)-1]
	frame = make([]byte, len(last))
	for i, n := range last {
		frame[i] = byte(n)
	}
	reply, err := wire.ReadAnswer(frame)
	v, ok := reply.(*wire.Verdict)
	if err != nil || !ok {
		b.t.Fatalf("server reply = %+v, %v; want a verdict", reply, err)
	}
	return v
}

// The challenge fits on screen, and is accessible.
func testChallengeLayout(t *testing.T, f *frontend, lang string, s screen) {
	g := openChallenge(t, f, lang, s)
	if got := g.texts("#tools [data-do=solution]"); !slices.Equal(got, []string{phrases(t, lang).Say("challenge.watch")}) {
		t.Errorf("solution button label = %q", got)
	}
	g.checkWidth(s)
	if s == desktop {
		if got := eval[int64](g.tab, "document.documentElement.scrollHeight"); got > s.height {
			t.Errorf("the page is %d px high in a %d px viewport", got, s.height)
		}
	}
	if n := g.count(".hint-asked[open]"); n != 0 {
		t.Errorf("%d hints are open initially, want 0", n)
	}
	for i := range 3 {
		g.clickOn(".moves [data-hint-button]")
		if n := g.count(".hint-asked[open]"); n != i+1 {
			t.Errorf("after %d clicks, %d hints are open", i+1, n)
		}
	}
	g.checkWidth(s)
	for _, found := range g.axeViolations(needAxe(t)) {
		t.Error(found)
	}
}
