package course

import (
	"slices"

	"lockstep/wasm/figures"
	"lockstep/web/text/phrase"
)

// A storage key is lessonPrefix, the lesson's slug, one of these suffixes and the id of a
// block. Every value has its own key, so that tabs do not overwrite each other.
const (
	lessonPrefix = "lockstep.lesson."

	keyAnswer    = ".answer."    // the latest submitted answer
	keyFirst     = ".first."     // the first answer to a quiz
	keyDraft     = ".draft."     // the current selection, submitted or not
	keyFigure    = ".figure."    // the lesson's edition, the time and the number of applied events
	keyChallenge = ".challenge." // set once solved
	keyPlace     = ".place"      // the last heading read
	keyDone      = ".done"       // see Lesson.checkDone
)

// Lesson is the state of a lesson's questions and scenes. Add them all, then call Begin.
type Lesson struct {
	page    Page
	phrases phrase.Catalog
	slug    string
	edition string

	questions []*Question
	scenes    []*Scene

	revisited bool // the lesson was done before this visit
	worked    bool // a question has been answered during it
	readOn    bool // no figure after the last question is still unseen
}

// New returns a lesson without blocks.
func New(page Page, phrases phrase.Catalog, slug, edition string) *Lesson {
	return &Lesson{page: page, phrases: phrases, slug: slug, edition: edition}
}

// AddQuestion adds a quiz or a prediction.
func (l *Lesson) AddQuestion(q *Question, view QuestionView) {
	q.view = view
	q.phrases = l.phrases
	l.questions = append(l.questions, q)
}

// AddScene adds a scene and the figure that plays it.
func (l *Lesson) AddScene(s *Scene, view SceneView, figure *figures.Figure) {
	s.lesson = l
	s.view = view
	s.figure = figure
	l.scenes = append(l.scenes, s)
}

// Begin restores the saved state and enables the blocks.
func (l *Lesson) Begin() {
	l.arrive()
	for _, q := range l.questions {
		l.checkEdition(q)
		l.restoreAnswer(q, q.rubric().Decode(l.load(keyDraft, q.ID)))
	}

	for _, s := range l.scenes {
		for _, q := range l.questions {
			if q.Scene == s.ID {
				s.predictions = append(s.predictions, q)
			}
		}
		s.begin(l.load(keyFigure, s.ID))
	}

	l.page.Update()
}

// ReadOn notes that the learner has passed the figures that follow the last question, such as the
// one that shows the fix for a predicted failure. If there are none, the page calls it at once.
func (l *Lesson) ReadOn() {
	l.readOn = true
	l.checkDone()
	l.page.Update()
}

func (l *Lesson) load(key, id string) string { return l.page.Load(lessonPrefix + l.slug + key + id) }

func (l *Lesson) save(key, id, text string) { l.page.Save(lessonPrefix+l.slug+key+id, text) }

// Changed loads the answers that another tab has saved.
func (l *Lesson) Changed() {
	for _, q := range l.questions {
		answer := q.rubric().Decode(l.load(keyAnswer, q.ID))
		if answer != q.answer && q.rubric().Valid(answer) {
			l.restoreAnswer(q, "")
			l.answered(q)
		}
	}
	l.page.Update()
}

// Leave saves the position of each figure, and the heading that the learner has read on to. An empty
// heading keeps the one that was saved before.
func (l *Lesson) Leave(heading string) {
	l.savePlace(heading)
	for _, s := range l.scenes {
		if saved := s.encodePosition(); saved != "" {
			l.save(keyFigure, s.ID, saved)
		}
	}
}

// Do handles an action on a question: "check", "draft" or "watch". answer is the current
// selection on the page.
func (l *Lesson) Do(block, action, arg, answer string) {
	for _, q := range l.questions {
		if q.ID == block {
			l.handleAction(q, action, arg, answer)
		}
	}
	l.page.Update()
}

func (l *Lesson) handleAction(q *Question, action, arg, answer string) {
	switch {
	case action == "watch":
		for _, s := range l.scenes {
			if s.ID == q.Scene {
				s.watch(q.At)
			}
		}
	case action == "check" && q.checked:
		q.open()
	case action == "check":
		if l.submit(q, answer) {
			l.worked = true
			l.answered(q)
		}
	case action == "draft":
		q.announceMove(arg, answer)
		l.save(keyDraft, q.ID, q.rubric().Encode(answer))
	}
}

// answered removes the pause at a prediction that has been made, and checks whether the lesson
// is done.
func (l *Lesson) answered(q *Question) {
	for _, s := range l.scenes {
		if s.ID == q.Scene {
			s.updateHalts()
			s.figure.Update()
		}
	}
	l.checkDone()
}

// checkDone marks the lesson as done if the learner has read on, and only optional questions are left.
func (l *Lesson) checkDone() {
	if !l.readOn {
		return
	}
	pending := func(q *Question) bool { return !q.Answered() && !q.Optional }
	if slices.ContainsFunc(l.questions, (*Question).Answered) && !slices.ContainsFunc(l.questions, pending) {
		l.save(keyDone, "", "yes")
	}
}
