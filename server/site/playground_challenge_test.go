package site

import (
	"html"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/server/lesson"
	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/world"
	"lockstep/web/phrase"
)

const challengeLesson = `---
title: Breaking things
lede: One.
summary: How things break.
order: 3
---

` + "```challenge" + `
id: apart
scenario: S1.D
params: {clients.A.work.takes: 14s}
seed: 4
kind: repair
ask: Keep *A* and B apart.
goal: never(mutual-exclusion)
allow: []
knobs: [lock.ttl, clients.A.work.takes]
most: 2
hints: [Look at the TTL., Make it longer.]
solution: {set: {lock.ttl: 30s}}
after: It lived long enough.
` + "```\n"

// newChallengeSite returns a site with one English lesson that has a challenge.
func newChallengeSite(t *testing.T) *testSite {
	t.Helper()
	s, _ := newSite(t)
	engine := world.NewEngine()
	defer engine.Close()
	course, err := lesson.Load(fstest.MapFS{"breaking.en.md": {Data: []byte(challengeLesson)}}, lesson.Options{
		Phrases: s.config.Phrases, Source: lock.Source, Play: lesson.Playing(s.config.Library, engine), Link: s.config.Library.Link,
	})
	if err != nil {
		t.Fatal(err)
	}
	c := s.config
	c.Course = course
	return buildSite(t, c)
}

// A challenge page shows the task, the goal and the initial grade in the page's language, and
// the lesson's text in the lesson's language.
func TestChallengePage(t *testing.T) {
	s := newChallengeSite(t)
	want := run.Run{Scenario: "S1.D", Seed: 4, Params: []run.Param{{Name: "clients.A.work.takes", Value: "14s"}}}
	solved := want
	solved.Params = append(slices.Clone(want.Params), run.Param{Name: "lock.ttl", Value: "30s"})
	for _, lang := range phrase.Languages {
		w := get(s, "/"+lang+"/lesson/breaking/apart")
		body := w.Body.String()
		list := parseHTML(t, body)
		figure, _ := find(list, "figure", "id", "stage")
		for name, value := range map[string]string{
			"data-run": s.currentLink(want.Link()), "data-seed": "4", "data-challenge": "breaking/apart", "data-allow": "", "data-most": "2",
			"data-solution": s.currentLink(solved.Link()), "data-lang": lang,
		} {
			if figure.attr[name] != value {
				t.Errorf("%s: the figure's %s is %q, want %q", lang, name, figure.attr[name], value)
			}
		}
		say := s.config.Phrases[lang]
		for _, text := range []string{
			"Keep <em>A</em> and B apart.", html.EscapeString(say.Say("goal.violated.mutual-exclusion.not")),
			"Look at the TTL.", "Make it longer.", "It lived long enough.", `href="../breaking#apart"`, `name="lock.ttl"`,
			`name="clients.A.work.takes" data-default="15s"`, `value="14s"`,
			`<input type="hidden" name="seed" value="4">`, `href="../../run/` + s.config.Library.Link(&want) + `"`,
		} {
			if !strings.Contains(body, text) {
				t.Errorf("%s: the page lacks %q", lang, text)
			}
		}
		for _, text := range []string{"never(mutual-exclusion)", `data-do="hands"`, `data-do="fault"`, `data-do="seed"`, `name="lock.kind"`, "challenge.unmet", "view-code"} {
			if strings.Contains(body, text) {
				t.Errorf("%s: the page contains %q", lang, text)
			}
		}
		said, _ := find(list, "span", "data-part", "attempt-said")
		if begin, _, _ := strings.Cut(say["challenge.unmet"], "{"); said.text == "" || !strings.HasPrefix(said.text, begin) {
			t.Errorf("%s: the initial grade is %q", lang, said.text)
		}
		if foreign := strings.Contains(body, `id="challenge-ask" lang="en"`); foreign != (lang != "en") {
			t.Errorf("%s: the lesson's text is marked as English: %t", lang, foreign)
		}
	}
	for _, path := range []string{"/en/lesson/breaking/nothing", "/en/lesson/nothing/apart", "/en/lesson/breaking/apart/more"} {
		if w := get(s, path); w.Code != 404 {
			t.Errorf("%s: %d", path, w.Code)
		}
	}
}
