package site

import (
	"cmp"
	"html/template"
	"slices"

	"lockstep/server/internal/course/deck"
	"lockstep/server/lesson"
	"lockstep/server/room"
)

// The rows of an outline that are not slides.
const (
	predictionRow deck.Kind = "predict"
	quizRow       deck.Kind = "quiz"
	demoRow       deck.Kind = deck.Demo
)

// completeOutline adds what only the owner's pages need: the polls, the demos, the figures as they
// are printed, and the steps of all these.
func (b *roomViewBuilder) completeOutline(v *roomRequest, page *roomData) {
	x := page.Room
	for i, s := range x.Slides {
		if s.Kind == deck.Figure && v.demo == nil {
			x.Slides[i].Printed = b.printRow(v, page, &s)
		}
	}
	l, _ := b.content.sceneIn(v.roomLang, &v.scenes[v.topic])
	state := room.State{Questions: v.questions}
	for _, q := range state.WholeQuestions() {
		if v.scenes[v.topic].SameTopic(v.scenes[q.Scene]) && !isBallot(&q) {
			row := pollRow(v.lang, l, &q)
			if x.Lesson != nil {
				row.Printed[0].Premise = x.Lesson.Premises[q.ID]
			}
			if q.Predict && v.demo == nil {
				row.Printed[0].Picture = b.printPrediction(v, page.phrases, &q)
			}
			x.Slides = slices.Insert(x.Slides, pollPosition(x.Slides, l, &q), row)
		}
	}
	x.Slides = b.content.placeDemos(v, x.Slides, x.Demos)
	x.Slides = slices.DeleteFunc(x.Slides, func(s roomSlide) bool { return s.Kind == demoRow && s.Demo == "" }) // placed, but not offered
	current := *v
	current.questions = slices.DeleteFunc(slices.Clone(v.questions), func(q room.Question) bool { return b.content.isOutdated(v, &q) })
	x.Changed = x.Changed || len(current.questions) < len(v.questions)
	x.Steps = b.content.steps(&current, x.Slides)
}

func pollRow(lang string, l *lesson.Lesson, q *room.Question) roomSlide {
	text := func(t room.Text) template.HTML { return template.HTML(cmp.Or(t[lang], t["en"])) }
	row := roomSlide{Slide: deck.Slide{Kind: quizRow, Lead: text(q.Ask), Folded: questionFolded(l, q)}, Key: q.ID, Scene: q.Scene}
	if q.Predict {
		row.Kind = predictionRow
	}
	page := printedPage{Kind: string(row.Kind), Ask: row.Lead}
	for _, option := range q.Options {
		page.Options = append(page.Options, text(option))
	}
	row.Title, row.Printed, row.Answer = stripTags(string(row.Lead)), []printedPage{page}, printAnswer(q, text)
	return row
}

// pollPosition puts a quiz after the slide that precedes it in the lesson, which may be nil. Any
// other question follows its figure.
func pollPosition(rows []roomSlide, l *lesson.Lesson, q *room.Question) int {
	at := slices.IndexFunc(rows, func(s roomSlide) bool { return l != nil && slices.Contains(s.Quizzes, blockID(l, q)) })
	if at < 0 {
		at = slices.IndexFunc(rows, func(s roomSlide) bool { return s.Kind == deck.Figure && s.Scene == q.Scene })
	}
	if at < 0 {
		return len(rows)
	}
	at++
	for at < len(rows) && (rows[at].Kind == predictionRow || (rows[at].Kind == quizRow && !q.Predict)) {
		at++
	}
	return at
}

// Tag returns the key of the phrase that names the row's kind, or "" if its text is enough.
func (s roomSlide) Tag() string {
	if s.showsEarlierRun() {
		return "room.slide.earlier"
	}
	switch s.Kind {
	case predictionRow, quizRow:
		return "room.slide.poll"
	case deck.Code, deck.Sample:
		return "room.slide.code"
	case deck.Figure, deck.Image, deck.List, demoRow:
		return "room.slide." + string(s.Kind)
	}
	return ""
}

// Action returns the data-room-do of the row's button.
func (s roomSlide) Action() string {
	switch {
	case s.IsText(), s.showsEarlierRun():
		return "slide"
	case s.Demo != "":
		return "demo-start"
	case s.Kind == deck.Figure:
		return "scene"
	}
	return string(s.Kind)
}
