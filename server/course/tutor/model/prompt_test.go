package model

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/lessons"
	"lockstep/server/course/tutor"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

func (f *fixture) promptFor(req request) string {
	f.ask(req)
	sent := f.upstream.Requests()
	return sent[len(sent)-1].Prompt()
}

func TestPrompt(t *testing.T) {
	f := start(t, says("Yes"))
	req := about("late-charge")
	req.Section, req.Event = "section-text", new(5)
	wantContains(t, f.promptFor(req), req.Question, "section-text", "TTL = 10", "A pauses", "charged twice", answerPrompt, "in English")
	req.Task = &tutor.Task{Kind: tutor.Exercise, Open: true, Text: "task-text"}
	wantContains(t, f.promptFor(req), "task-text", hintPrompt)

	req.Solution, req.History = true, []turn{{"", "an earlier hint"}}
	f.site.Lang, f.site.Phrases = "zh", catalogs["zh"]
	wantContains(t, f.promptFor(req), "an earlier hint", solutionPrompt, "停顿", "Simplified Chinese")

	req.Code = "let a;\nlet = = 1;"
	prompt := f.promptFor(req)
	wantContains(t, prompt, "does not compile: syntax error at line 2")
	if strings.Contains(prompt, "</events>") {
		t.Error("the prompt has the events of different code")
	}
}

func TestPromptHasNoPassword(t *testing.T) {
	const url = "redis://:hunter2@cache"
	req := about("late-charge")
	req.Question = "Why does " + url + " fail?"
	req.Code = "console.log('" + url + "');\nconst options = { password: 'hunter2' };\n" + lessons.DefaultProgram
	req.Task = &tutor.Task{Kind: tutor.LockCheck, Text: "Errors", Feedback: []string{url}}
	req.History = []turn{{url, url}}

	prompt := start(t, says("Yes")).promptFor(req)
	wantContains(t, prompt, "Why does redis://:***@cache fail?")
	if strings.Contains(prompt, "hunter2") {
		t.Errorf("the prompt has the password:\n%s", prompt)
	}
}

func TestPromptIsBounded(t *testing.T) {
	req := about("late-charge")
	long := strings.Repeat("锁", 4000)
	req.Code = "for (let i = 0; i < 40; i++) console.log('x'.repeat(400));\n" + lessons.DefaultProgram + "let " + long
	req.Task = &tutor.Task{Kind: tutor.LockCheck, Text: "Errors", Feedback: []string{long, long, "last error " + long}}
	req.History = append([]turn{{"oldest", "oldest"}}, slices.Repeat([]turn{{long, long}}, maxTurns)...)
	prompt := start(t, says("Yes")).promptFor(req)
	if len(prompt) > 28<<10 || strings.Contains(prompt, "oldest") || strings.Contains(prompt, "\uFFFD") {
		t.Errorf("prompt of %d bytes:\n%s", len(prompt), prompt)
	}
	wantContains(t, prompt, "(20 of ", "A pauses", "last error")
}

func TestPromptHasTheDecidingEvents(t *testing.T) {
	f := start(t, says("Yes"))
	for _, c := range []struct {
		scenario     string
		params       []run.Param
		want, absent string
	}{
		{"shop", []run.Param{{Name: "faults", Value: "[{at: 750ms, stall: {client: A, for: 8.5s}}]"}, {Name: "lock.watchdog", Value: "3s"}}, "stalls(.*After the renewal, A){3}.*leaving 18", "leaving 17"},
		{"shop", []run.Param{{Name: "faults", Value: "[{at: 1439ms, crash: {node: n1}}]"}}, "promotes n2.*B had read version 0", "leaving 18"},
		{"setnx-crash", []run.Param{{Name: "faults", Value: "[]"}}, "with no TTL.*n1 sets the TTL.*n1 deletes", " events)"},
		{"clock-jump", nil, `A believes[^\n]*\[n1 n2 n3\].*expires on n3.*B believes[^\n]*\[n3 n4 n5\]`, "n1 sets"},
	} {
		req := about(c.scenario)
		req.Run = library.Link(&run.Run{Scenario: c.scenario, Params: c.params})
		if prompt := f.promptFor(req); !regexp.MustCompile("(?s)"+c.want).MatchString(prompt) || strings.Contains(prompt, c.absent) {
			t.Errorf("%s: want %q without %q in:\n%s", c.scenario, c.want, c.absent, prompt)
		}
	}
}

func TestPromptForTraffic(t *testing.T) {
	suggestion := block(`{"set": {"network.latency": "20ms"` + trafficSettings + `}}`)
	f := start(t, says(suggestion))
	prompt := f.promptFor(about("stampede"))
	wantContains(t, prompt, handlerPrompt, "export async function handle(", "must keep: ", "Requests ")
	if strings.Contains(prompt, "work.takes") || strings.Contains(prompt, "lock.ttl") {
		t.Errorf("the prompt offers a lock's settings:\n%s", prompt)
	}
	linkedRun(t, f.ask(about("stampede")).Experiment)
}

func TestPromptHasTheFailedCheckAndTheSearchResults(t *testing.T) {
	req := about("late-charge")
	req.Check = &tutor.Check{Name: "B keeps the lock.", Actual: "A deleted the key.", Line: 16, At: new(trace.Time(1))}
	prompt := start(t, says("Yes")).promptFor(req)
	wantContains(t, prompt, "16", req.Check.Name, req.Check.Actual, "hit-title: hit-excerpt")
	if strings.Contains(prompt, "</result>") {
		t.Error("the prompt has the run's verdict beside the check")
	}
}

// Each prefix of a run is a possible playhead, and must not show what follows it.
func TestOpenPredictionHidesTheEnding(t *testing.T) {
	f := start(t, says("Look.\n"+block(`{set: {fencing: on}}`)))
	req := about("late-charge")
	req.Hidden = true
	events := must(pool.Trace(t.Context(), req.Run)).Events
	for seq := 0; events[seq].Kind != trace.Violation; seq += 3 {
		req.Event = &seq
		if prompt := f.promptFor(req); strings.Contains(prompt, "twice") || strings.Contains(prompt, "Faults:") || !strings.Contains(prompt, hiddenPrompt) {
			t.Fatalf("at event %d:\n%s", seq, prompt)
		}
	}
	if a := f.ask(req); a.Experiment != nil || a.Text != "Look." {
		t.Errorf("got %q, %+v", a.Text, a.Experiment)
	}
}
