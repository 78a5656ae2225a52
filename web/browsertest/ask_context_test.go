//go:build browser

package browsertest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/sim/testing/golden"
)

var smallPhone = screen{width: 375, height: 553, touch: true, reducedMotion: true}

// tutorPage is a page of a site whose model records each request.
type tutorPage struct {
	editorPage
	address  string
	requests chan string
}

func openTutor(t *testing.T, path string, s screen) tutorPage {
	needBrowser(t)
	requests := make(chan string, 1)
	upstream := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var body struct{ Messages []struct{ Content string } }
		if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
			t.Error(err)
			return
		}
		requests <- body.Messages[len(body.Messages)-1].Content
		w.Header().Set("Content-Type", "text/event-stream")
		fmt.Fprint(w, "data: {\"choices\":[{\"delta\":{\"content\":\"Noted.\"},\"finish_reason\":\"stop\"}]}\n\ndata: [DONE]\n\n")
	}))
	t.Cleanup(upstream.Close)
	f := serveWithPrefix(t, "/", "--tutor-url", upstream.URL, "--tutor-model", "tiny")
	return tutorPage{editorPage{open(t, f.address+path, s)}, f.address, requests}
}

var (
	requestPart = regexp.MustCompile(`(?s)<(\w+)>\n(.*?)\n</\w+>\n`)
	taskLabel   = regexp.MustCompile(`(?m)^\S[^:：\n]{1,44}[:：]`)
)

// outlineOf reduces a request to its parts, the kinds of line in its task, its setup and its
// instructions. The wording of lessons, verdicts and events has tests of its own.
func outlineOf(request string) string {
	return requestPart.ReplaceAllStringFunc(request, func(part string) string {
		switch m := requestPart.FindStringSubmatch(part); m[1] {
		case "setup":
			return part
		case "task":
			return fmt.Sprintln(slices.Compact(slices.Sorted(slices.Values(taskLabel.FindAllString(m[2], -1)))))
		default:
			return m[1] + "\n"
		}
	})
}

// requestFor asks a question, and returns what the model got.
func (p tutorPage) requestFor(question string) string {
	p.t.Helper()
	p.wait(`!document.querySelector(".ask-panel").hidden`)
	p.submitQuestion(question)
	p.wait(`document.querySelector("#ask-status b").textContent !== document.querySelector(".ask-panel").dataset.waiting`)
	p.activate(".model > button")
	p.waitForText(".model-text", "Noted.")
	return <-p.requests
}

// askModel asks a question, and compares the model's request with testdata/ask/NAME.txt. The
// request must also match the patterns, except those that start with "!".
func (p tutorPage) askModel(name, question string, patterns ...string) {
	p.t.Helper()
	request := p.requestFor(question)
	for _, pattern := range patterns {
		pattern, absent := strings.CutPrefix(pattern, "!")
		if regexp.MustCompile("(?s)"+pattern).MatchString(request) == absent {
			p.t.Errorf("%s: want a match of %q to be %t in:\n%s", name, pattern, !absent, request)
		}
	}
	file := "testdata/ask/" + name + ".txt"
	if golden.Updating() {
		if err := os.WriteFile(file, []byte(request+"\n"), 0o644); err != nil {
			p.t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil || outlineOf(string(want)) != outlineOf(request+"\n") {
		p.t.Errorf("%s differs (%v); read the request, then run make update:\n%s", file, err, request)
	}
}

func (b *tab) scrollToTop(selector string) {
	eval[bool](b, fmt.Sprintf(`document.querySelector(%q).scrollIntoView({behavior: "instant"}), true`, selector))
	b.waitPaint()
}

func TestAskDescribesALesson(t *testing.T) {
	t.Parallel()
	p := openTutor(t, "ms/lesson/the-watchdog", smallPhone)
	p.wait(`document.querySelector("figure.player").dataset.mode === "paused"`)
	p.tapOn("#ask-open")
	p.scrollToTop("#pause")
	p.askModel("paragraph", "apa maksud perenggan ini?", "Apabila event loop tersekat.*JSON.parse", "yet to predict", "!<result>")

	p.navigate(p.address + "en/lesson/releasing-safely")
	p.resize(laptop)
	p.activate("#ask-open")
	p.scrollToTop("#zero-answer")
	p.wait(`!document.querySelector("#zero-answer input").disabled`)
	p.clickOn("#zero-answer [value='" + eval[string](p.tab, `document.querySelector("#zero-answer .answers [data-of]:not([data-right])").dataset.of`) + "']")
	p.clickOn("#zero-answer [data-do=check]")
	p.wait(`document.querySelector("#zero-answer").dataset.result === "wrong"`)
	p.askModel("quiz", "why is my answer wrong?", "Quiz: The release script returns 0", "you chose: ", "Feedback: ", "!<events>", "!<search>")
	p.waitForText("#ask-status", p.texts("#zero-answer .reply > p:nth-child(2)")[0])

	p.navigate(p.address + "en/lesson/why-a-distributed-lock")
	p.waitLessonReady() // Continue works sooner, but only the viewer has the events
	continueToPrediction(p.tab)
	p.activate("#ask-open")
	p.askModel("prediction", "just tell me the answer", "Prediction: ", "<events>.*A reads.*seen nothing later", "yet to predict", "!<result>", "!<search>", "!<events>.*charges")
	p.wait(`document.querySelector(".model > button").hidden`)
}

func TestAskDescribesARound(t *testing.T) {
	t.Parallel()
	p := openTutor(t, roundsPath[1:]+"outlast-the-lock", smallPhone)
	waitStage(p.tab)
	p.tapOn(".site-menu")
	p.tapOn("#ask-in-menu")
	p.askModel("challenge", "what should I do?", "one Redis node", "Retries = unlimited", "not chosen yet", "!Failure on screen", "!<result>", "!entinel")
	move := func(target, phase string) {
		p.activate("#ask-close")
		p.waitInViewport(offeredTap(target))
		p.tapOn(offeredTap(target) + " + .tap-offer")
		p.skipTo(phase)
	}

	move("client:A", "missed")
	p.tapOn("#ask-open")
	p.askModel("challenge-lost", "why did I lose? what should I do instead?", "Your attempt: A crashes", "Failure on screen", "!<search>", "!selected")
	p.wait(`document.getElementById("ask-slot").nextElementSibling.id === "ask-answer" && !document.querySelector(".ask-hits")`)

	p.activate(currentMove(".btn-main[data-do=try-again]"))
	p.waitPhase("waiting")
	move("resource:stock", "solved")
	p.resize(laptop)
	p.activate("#ask-open")
	p.askModel("challenge-cards", "which card should I pick?", "Pick a card", "Option: Longer TTL", "Option: Watchdog", "!<search>", "!The watchdog renewed")

	p.clickOn(currentMove(".repair-card:nth-child(2)"))
	p.waitPhase("playing")
	p.skipTo("solved")
	p.askModel("challenge-won", "so is a watchdog always safe?", "<search>.*event loop.*</search>", "After the renewal", "!leaving 17", "Answer directly")
	p.wait(`document.querySelector("#ask-verdict").hidden && !document.querySelector(".ask-steps") && document.querySelector(".ask-hits a").href.includes("the-watchdog")`)
}

func TestAskDescribesTheEditor(t *testing.T) {
	t.Parallel()
	p := openTutor(t, "en/code?exercise=releasing-safely/write-release", laptop)
	p.waitEditorReady()
	p.activate("#program-run")
	p.wait(`!document.getElementById("exercise-failure").hidden`)
	p.activate("#ask-open")
	p.askModel("exercise", "why does it fail?", "<task>.*5 s.*</task>", "not solved the task", `!redis\.call`)

	p.navigate(p.address + "zh/code")
	p.waitEditorReady()
	p.checkLock(`import { createClient } from 'redis';
import { work } from 'lockstep';
const redis = await createClient().connect();
if (await redis.setNX('lock', '1')) {
  await redis.expire('lock', 5);
  try { await work(); } finally { await redis.del('lock'); }
}
await redis.quit();`)
	p.wait(`document.querySelectorAll("#check-findings > li").length > 1 && !document.getElementById("check-replay").hidden`)
	patterns := []string{"Answer directly"}
	for _, finding := range p.texts("#check-findings > li > button > span") {
		patterns = append(patterns, regexp.QuoteMeta(strings.Join(strings.Fields(finding), " ")))
	}
	p.activate("#ask-open")
	p.askModel("check", "我的代码哪里错了", patterns...)
	p.wait(`[...document.querySelectorAll("#check-findings > li > p")].every(p => document.querySelector("#ask-status p").innerText.split("\n").includes(p.firstChild.textContent))`)
}

func TestAskKeepsTheEditorsErrorsFromTheModel(t *testing.T) {
	t.Parallel()
	const start = "import { work } from 'lockstep';\nconst key = btoa('sk_live');\n"
	for name, tt := range map[string]struct{ page, button, code, want string }{
		"a run":             {"en/code", "#program-run", "throw new RangeError(key);\nawait work();", "RangeError: ***"},
		"a syntax error":    {"en/code", "#program-run", "let a c2tfbGl2;", "syntax error at line 3"},
		"a lock check":      {"zh/code", "#program-check", "console.log(key);\nif (!key) await work();", "***"},
		"an exercise check": {"ms/code?exercise=releasing-safely/write-release", "#program-run", "throw new RangeError(key);", "RangeError: ***"},
	} {
		t.Run(name, func(t *testing.T) {
			p := openTutor(t, tt.page, laptop)
			p.waitEditorReady()
			p.write(start + tt.code)
			p.activate(tt.button)
			p.waitForText("section.program", "c2tfbGl2")
			p.activate("#ask-open")
			request := p.requestFor("why?")
			if strings.Contains(request, "c2tf") {
				t.Errorf("the model got the key:\n%s", request)
			}
			if !strings.Contains(request, tt.want) {
				t.Errorf("the model did not get %q:\n%s", tt.want, request)
			}
		})
	}
}

// coveredByAskJS lists the controls and the words under the floating button.
const coveredByAskJS = `(button => {
	const box = button.getBoundingClientRect();
	const overlaps = (r) => r.left < box.right && r.right > box.left && r.top < box.bottom && r.bottom > box.top;
	const linesOf = (el) => [...el.childNodes].filter((node) => node.nodeValue?.trim()).flatMap((node) => {
		const range = new Range();
		range.selectNodeContents(node);
		return [...range.getClientRects()];
	});
	return [...document.querySelectorAll("main *:not(.hidden)")]
		.filter((el) => el.checkVisibility() && (el.matches("a, button, input, label, summary") ? [...el.getClientRects()] : linesOf(el)).some(overlaps))
		.map((el) => el.textContent.slice(0, 40));
})(document.querySelector("#ask-float"))`

func TestAskHasOnePlace(t *testing.T) {
	t.Parallel()
	b := blankTab(t, laptop)
	b.injectScript(delayViewerJS)
	b.navigate(serve(t).address + "en/lesson/the-watchdog")
	if b.visible("#ask-float") {
		t.Error("Ask is in the corner while the header shows it")
	}
	const positions = 10
	for i := range positions {
		eval[bool](b, fmt.Sprintf(`scrollTo({top: 100 + (document.documentElement.scrollHeight - innerHeight - 100) * %d / %d, behavior: "instant"}), true`, i, positions))
		b.wait(`(box => box.width > 0 && box.left > innerWidth - 80 && box.bottom === innerHeight - 6)(document.querySelector("#ask-float").getBoundingClientRect())`)
		if covered := eval[[]string](b, coveredByAskJS); len(covered) > 0 {
			t.Errorf("at position %d, Ask covers %q", i, covered)
		}
	}
	b.enterOn("#ask-float")
	b.wait(`document.activeElement.id === "ask-question"`)
	b.enterOn("#ask-close")
	b.wait(`document.activeElement.id === "ask-float"`)

	b.resize(smallPhone)
	b.wait(`scrollY > 0 && !document.querySelector("#ask-float").checkVisibility()`)
}

func TestAskWhileExploringARoom(t *testing.T) {
	t.Parallel()
	room := openRoom(t, serve(t), "en/play/late-charge")
	viewer := room.join(t, "en", smallPhone)
	if viewer.visible("#ask-open") || room.presenter.exists("#ask-open") {
		t.Error("Ask is offered to someone who is not exploring")
	}
	viewer.clickRoomButton("wander")
	viewer.waitInViewport("#ask-open")
	viewer.clickOn("#ask-open")
	viewer.submitQuestion("why did it fail for B?")
	viewer.waitForText("#ask-status", "charged")
	viewer.checkWidth(smallPhone)
	viewer.clickRoomButton("wander")
	viewer.wait(`document.querySelector(".ask-panel").hidden`)
}
