package talks

import (
	"errors"
	"slices"

	"lockstep/server/internal/course/livedemo"
	"lockstep/server/lesson"
	"lockstep/sim/strictyaml"
	"lockstep/web/phrase"
)

// DemoPrefix starts the name of a live demo's row.
const DemoPrefix = "demo:"

// row is something that a talk can include. A slide's name covers all its pages.
type row struct {
	name   string
	slide  bool
	extra  bool   // it is in a "Going deeper" section, or is another lesson's demo
	figure string // for a prediction, the figure that it is about
}

func rowsOf(l *lesson.Lesson) (rows []row) {
	if l.IsRounds {
		return nil
	}
	for _, s := range l.Slides.Deck {
		rows = append(rows, row{name: s.ID, slide: true, extra: s.Folded})
	}
	for _, b := range l.Blocks {
		switch q := b.Part.(type) {
		case *lesson.Predict:
			rows = append(rows, row{name: q.ID, figure: q.Scene.ID})
		case *lesson.Quiz:
			if q.Kind != lesson.QuizNumber || len(q.Near) > 0 { // otherwise it has no poll
				rows = append(rows, row{name: q.ID, extra: b.Folded})
			}
		}
	}
	for _, demo := range livedemo.Names() {
		rows = append(rows, row{name: DemoPrefix + demo, extra: !slices.Contains(l.LiveDemos, demo)})
	}
	return rows
}

func has(list []name, text string) bool {
	return slices.ContainsFunc(list, func(n name) bool { return n.text == text })
}

// Choice reports, for each row of the part's lesson, whether the talk includes it. A prediction
// follows its figure, unless the talk skips it.
func (p *Part) Choice(l *lesson.Lesson) map[string]bool {
	chosen := make(map[string]bool)
	for _, r := range rowsOf(l) {
		switch {
		case has(p.skip, r.name):
			chosen[r.name] = false
		case r.figure != "":
			chosen[r.name] = chosen[r.figure]
		case p.only != nil:
			chosen[r.name] = has(p.only, r.name)
		default:
			chosen[r.name] = !r.extra
		}
	}
	return chosen
}

// Check returns an error for each lesson and row that the talk names and the course lacks.
func (t *Talk) Check(course *lesson.Course) error {
	var problems []error
	for _, p := range t.Parts {
		problems = append(problems, p.check(course))
	}
	return errors.Join(problems...)
}

// check tries every translation, because a room has the slides of its own language.
func (p *Part) check(course *lesson.Course) error {
	for _, lang := range phrase.Languages {
		l, ok := course.Lesson(lang, p.Lesson)
		if !ok || l.IsReference() {
			var slugs []string
			for _, l := range course.Lessons(lang) {
				slugs = append(slugs, l.Slug)
			}
			return p.at.Errorf("%q: unknown lesson; %s", p.Lesson, strictyaml.Suggest(p.Lesson, slugs))
		}
		if err := p.checkRows(l); err != nil {
			return err
		}
	}
	return nil
}

func (p *Part) checkRows(l *lesson.Lesson) error {
	if l.IsRounds {
		if p.only != nil || len(p.skip)+len(p.notes) > 0 {
			return p.at.Errorf("%q: the rounds are played whole; remove only, skip and notes", p.Lesson)
		}
		return nil
	}
	var all, slides []string
	var problems []error
	chosen := p.Choice(l)
	for _, r := range rowsOf(l) {
		if all = append(all, r.name); r.slide {
			slides = append(slides, r.name)
		}
	}
	for _, n := range slices.Concat(p.only, p.skip) {
		if !slices.Contains(all, n.text) {
			problems = append(problems, n.at.Errorf("%q: %s has no such slide, poll or demo; %s", n.text, l.File, strictyaml.Suggest(n.text, all)))
		}
	}
	for _, n := range p.notes {
		if !slices.Contains(slides, n.text) {
			problems = append(problems, n.at.Errorf("%s has no such slide; %s", l.File, strictyaml.Suggest(n.text, slides)))
		}
	}
	for _, n := range p.only {
		if has(p.skip, n.text) {
			problems = append(problems, n.at.Errorf("%q: it is also under skip; remove one entry", n.text))
		} else if slices.Contains(all, n.text) && !chosen[n.text] {
			problems = append(problems, n.at.Errorf("%q: a prediction needs its figure; add that too", n.text))
		}
	}
	if len(problems) == 0 && !slices.ContainsFunc(all, func(name string) bool { return chosen[name] }) {
		return p.at.Errorf("%q: the talk includes nothing of this lesson; remove it, or name a slide under only", p.Lesson)
	}
	return errors.Join(problems...)
}
