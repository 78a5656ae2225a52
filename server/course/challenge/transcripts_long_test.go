//go:build long

package challenge

import (
	"fmt"
	"html"
	"html/template"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/server/course/lecture"
	"lockstep/server/course/lesson"
	"lockstep/server/testing/coursetest"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/testing/golden"
	"lockstep/sim/trace"
	"lockstep/web/picture/timechart"
	"lockstep/web/playground/faultanswer"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
	"lockstep/web/text/words"
)

// A lesson's transcript puts its author's words beside the generated ones. If it changes, read the
// difference, and check that they still agree.
func TestLessonTranscripts(t *testing.T) {
	t.Parallel()
	const dir = "testdata/lessons"
	l := newLearner(t)
	stale := must(filepath.Glob(dir + "/*.txt"))
	rounds, _ := l.course.Lesson("en", l.course.Rounds())
	for _, source := range append(slices.Concat(l.course.Lessons("en"), l.course.Talks()), rounds) {
		if source.Lang != "en" {
			continue
		}
		w := &transcriber{learner: l, say: coursetest.Phrases(t, "en")}
		if w.lesson(must(source.Played())); w.text.Len() == 0 {
			continue
		}
		file := filepath.Join(dir, source.Slug+".txt")
		stale = slices.DeleteFunc(stale, func(name string) bool { return name == file })
		golden.Compare(t, file, strings.TrimPrefix(w.text.String(), "\n"))
	}
	if len(stale) > 0 {
		t.Errorf("delete the transcripts that have no lesson: %v", stale)
	}
}

type transcriber struct {
	*learner
	say  phrase.Catalog
	text strings.Builder
	seen map[string]bool // the verdicts and stories of the current figure or challenge
}

var htmlTag = regexp.MustCompile(`<[^>]*>`)

func withoutTags(text template.HTML) string {
	return html.UnescapeString(htmlTag.ReplaceAllString(string(text), ""))
}

// line writes a labeled text, unless that is empty.
func (w *transcriber) line(label, text string) {
	if text = strings.Join(strings.Fields(text), " "); text != "" {
		fmt.Fprintf(&w.text, "%s: %s\n", label, text)
	}
}

// generated is like line, but does not repeat a text within a challenge.
func (w *transcriber) generated(label, text string) {
	if w.seen[text] {
		text = "as above"
	} else {
		w.seen[text] = true
	}
	w.line(label, text)
}

func (w *transcriber) heading(name, title string) {
	w.seen = map[string]bool{}
	w.line("\n# "+name, title)
}

func (w *transcriber) lesson(l *lesson.Lesson) {
	for _, s := range l.Scenes {
		w.figure(s, l.Slides.Figures[s.ID])
	}
	for _, b := range l.Blocks {
		if x, ok := b.Part.(*lesson.Challenge); ok {
			w.challenge(x)
		}
		if p, ok := b.Part.(*lesson.Predict); ok && l.Talk != nil { // the speaker's notes assume its answer
			w.heading("prediction "+p.ID, withoutTags(p.Ask))
			right := slices.IndexFunc(p.Answers, func(a lesson.Answer) bool { return a.Right })
			w.line("right", withoutTags(p.Answers[right].Text))
		}
	}
}

func (w *transcriber) figure(s *lesson.Scene, f lecture.Figure) {
	w.heading("figure "+s.ID, s.Title+" ("+s.Run.Scenario+")")
	for _, step := range f.Steps {
		if step.Kind == lecture.Switch {
			w.line("switch", withoutTags(step.Caption))
		} else {
			w.line("at "+words.Clocked(step.At), withoutTags(step.Caption))
		}
	}
	var lastStop trace.Time
	if n := len(s.Stops); n > 0 {
		lastStop = s.Stops[n-1].At
	}
	if s.Until > 0 {
		w.line("ends at", words.Clocked(s.Until))
	}
	events := causality.Pointers(w.play(&s.Run))
	v := verdict.Judge(w.say, events)
	w.generated("verdict", verdict.Join(w.say, v.Headline, v.Why))
	w.story(timechart.FigureStory(w.say, timechart.Run{Events: events, Answer: faultanswer.OrVerdict(w.say, events, v)}, lastStop, s.Until))
}

func (w *transcriber) challenge(x *lesson.Challenge) {
	w.heading("challenge "+x.ID, withoutTags(x.Ask))
	if x.Kind == lesson.ChallengeRepair {
		w.attempt("start", x, &x.Run, "")
	}
	for _, card := range x.Cards {
		if card.Link != x.Link {
			w.attempt("card "+card.Name, x, &card.Run, card.After)
		}
	}
	w.attempt("solution", x, &x.Solved, x.After)
}

func (w *transcriber) attempt(name string, x *lesson.Challenge, r *run.Run, reply template.HTML) {
	played := w.play(r)
	events := causality.Pointers(played)
	v := verdict.Judge(w.say, events)
	answer := Answer(w.say, x, r, played, Judge(w.say, x, r, played), faultanswer.OrVerdict(w.say, events, v))
	w.line("## "+name, faultanswer.Text(w.say, answer))
	w.line("author", withoutTags(reply))
	w.generated("verdict", verdict.Join(w.say, v.Headline, v.Why))
	if timechart.HasStory(events[0]) {
		w.story(&timechart.Story{Words: w.say, Runs: []timechart.Run{{Events: events, Answer: answer}}})
	}
}

func (w *transcriber) story(s *timechart.Story) {
	if s != nil {
		w.generated("story", s.Describe(1<<62))
	}
}
