package course

import (
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/web/text/phrase"
	"lockstep/web/text/phrasefiles"
)

// fakePage is a Page whose storage outlives a lesson, unless it is disabled.
type fakePage struct {
	storage         map[string]string
	storageDisabled bool
}

func (b *fakePage) Load(name string) string { return b.storage[name] }
func (b *fakePage) Update()                 {}

func (b *fakePage) Save(name, text string) {
	switch {
	case b.storageDisabled:
	case text == "":
		delete(b.storage, name)
	default:
		b.storage[name] = text
	}
}

// fakeQuestionView records what a question shows.
type fakeQuestionView struct {
	enabled    bool
	filled     string
	marks      map[int]string // each option's style and label
	headline   string
	feedback   []string
	watch      string
	validation string
	label      string
	answers    bool
	announced  string
	replies    int
}

func (v *fakeQuestionView) Enable(on bool)       { v.enabled = on }
func (v *fakeQuestionView) Fill(answer string)   { v.filled = answer }
func (v *fakeQuestionView) Label(text string)    { v.label = text }
func (v *fakeQuestionView) Answers(on bool)      { v.answers = on }
func (v *fakeQuestionView) Tell(sentence string) { v.announced = sentence }

func (v *fakeQuestionView) Mark(option int, m Mark, label string) {
	if v.marks == nil {
		v.marks = make(map[int]string)
	}
	delete(v.marks, option)
	if m != Unmarked {
		v.marks[option] = [...]string{Incorrect: "outlined ≠ ", Missed: "filled ≠ ", Correct: "filled = "}[m] + label
	}
}

func (v *fakeQuestionView) Reply(correct bool, headline string, feedback []string, watch string) {
	sign := "≠ "
	if correct {
		sign = "= "
	}
	v.headline, v.feedback, v.watch = sign+headline, feedback, watch
	v.replies++
}

func (v *fakeQuestionView) Ask(message string) {
	v.validation, v.headline, v.feedback, v.watch = message, "", nil, ""
}

func english(t *testing.T) phrase.Catalog {
	t.Helper()
	return phrasefiles.ForPlayer(coursetest.Phrases(t, "en"))
}

// quizFixture is a lesson of four questions.
type quizFixture struct {
	lesson *Lesson
	views  map[string]*fakeQuestionView
}

func questions() []*Question {
	return []*Question{
		{ID: "one", Kind: Single, Options: []string{"proves", "hides"}, After: "So it does.",
			Keys: []Key{{"0", true, ""}, {"1", false, "No: GET shows it."}}},
		{ID: "some", Kind: Multiple, Options: []string{"n1", "n2", "A"},
			Keys: []Key{{"0", true, "It said OK."}, {"1", true, "It may have."}, {"2", false, "It holds no key."}}},
		{ID: "steps", Kind: Order, Options: []string{"read", "ask", "count"}, After: "The clock comes first.",
			Keys: []Key{{"0", true, ""}, {"1", true, ""}, {"2", true, ""}}},
		{ID: "left", Kind: Number, Unit: "ms",
			Keys: []Key{{"9848", true, "So long."}, {"10000", false, "That is the TTL."}, {"else", false, "Take time off."}}},
	}
}

func (b *fakePage) open(t *testing.T, edition string) *quizFixture {
	t.Helper()
	if b.storage == nil {
		b.storage = make(map[string]string)
	}
	p := &quizFixture{lesson: New(b, english(t), "first", edition), views: make(map[string]*fakeQuestionView)}
	for _, q := range questions() {
		p.views[q.ID] = new(fakeQuestionView)
		p.lesson.AddQuestion(q, p.views[q.ID])
	}
	p.lesson.Begin()
	p.lesson.ReadOn()
	return p
}
