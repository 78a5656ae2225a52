package site

import (
	"html/template"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/lesson"
	"lockstep/sim/run"
	"lockstep/web/phrase"
)

// challengeView is the data for challenge.html. Text from the lesson is in the lesson's
// language, which may differ from the page's.
type challengeView struct {
	*lesson.Challenge
	Lesson        *lesson.Lesson
	Back          string // relative URL of the challenge's block in the lesson
	Attempt       string // the grade of the initial run, as a sentence
	Lang          string // the lesson's language, if it differs from the page's
	NumberedHints []hint
}

// hint is a hint with a label such as "Hint 1 of 3".
type hint struct {
	Label string
	Text  template.HTML
}

func (pp *playgroundPages) serveChallenge(w http.ResponseWriter, r *http.Request) {
	lang := langOf(r)
	slug, id := r.PathValue("slug"), r.PathValue("id")
	l, ok := pp.course.Lesson(lang, slug)
	if !ok {
		pp.errors.serve(w, r, http.StatusNotFound)
		return
	}
	x, ok := l.Challenge(id)
	if !ok {
		pp.errors.serve(w, r, http.StatusNotFound)
		return
	}
	definition, ok := pp.library.Get(x.Run.Scenario)
	if !ok {
		pp.errors.serve(w, r, http.StatusNotFound)
		return
	}
	pp.serveStage(w, r, lang, stageSpec{scenario: definition, run: x.Run, lesson: l, challenge: x})
}

// addChallenge turns a stage page into a challenge page. grade describes the initial run's
// progress toward the goal.
func (v *view) addChallenge(spec *stageSpec, grade string) {
	x := v.Stage
	x.Challenge = newChallengeView(v.Lang, v.phrases, spec, grade)
	x.Title, x.Summary = v.Say("lesson.challenge."+spec.challenge.Kind), ""
	for _, set := range x.Fieldsets {
		for i := range set.Fields {
			for _, p := range spec.run.Params {
				if f := &set.Fields[i]; f.Name == p.Name {
					f.Value = p.Value
				}
			}
		}
	}
	v.Title = x.Title + " · " + spec.lesson.Title + " · Lockstep"
	v.Description = spec.lesson.Summary
	v.Canonical = spec.lesson.Lang + "/" + spec.path()
	v.Translations = v.translationsOf(spec.lesson)
}

func newChallengeView(lang string, say phrase.Catalog, spec *stageSpec, grade string) *challengeView {
	x := &challengeView{Challenge: spec.challenge, Lesson: spec.lesson, Back: "../" + spec.lesson.Slug + "#" + spec.challenge.ID, Attempt: grade}
	if spec.lesson.Lang != lang {
		x.Lang = spec.lesson.Lang
	}
	for i, text := range spec.challenge.Hints {
		x.NumberedHints = append(x.NumberedHints, hint{say.Say("lesson.hint", "n", strconv.Itoa(i+1), "of", strconv.Itoa(len(spec.challenge.Hints))), text})
	}
	return x
}

// Rebased returns text from the lesson with links that work on the challenge's page.
func (x *challengeView) Rebased(text template.HTML) template.HTML {
	return rebaseLinks(text, "../", x.Slug)
}

// Name returns the challenge's identifier, SLUG/ID.
func (x *challengeView) Name() string { return x.Slug + "/" + x.ID }

// Verbs returns the allowed fault verbs, separated by spaces.
func (x *challengeView) Verbs() string {
	var names []string
	for v := run.Crash; v.Valid(); v++ {
		if x.AllowsAllActions() || slices.Contains(x.Allow, v) {
			names = append(names, v.String())
		}
	}
	return strings.Join(names, " ")
}

// Solution returns the link of a run that meets the goal. Like the learner's attempts, it uses
// the current engine.
func (x *challengeView) Solution() string { return x.Link }

// Next returns the relative address of the lesson's next challenge, or "" after the last.
func (x *challengeView) Next() string {
	passed := false
	for _, b := range x.Lesson.Blocks {
		if c, ok := b.Part.(*lesson.Challenge); ok {
			if passed {
				return c.ID
			}
			passed = c.ID == x.ID
		}
	}
	return ""
}
