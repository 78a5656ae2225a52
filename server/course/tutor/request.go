// Package tutor answers a learner's questions from the product itself: it explains an
// event by its causes and searches the course. README.md describes how it chooses and ranks.
//
// The search uses these words:
//   - A document is what one result links to: a section, a glossary entry or a library's pitfall.
//   - A page is a document's URL without the fragment, which is usually a lesson.
//   - A term is what the index stores for a word: its stem, or one or two Chinese characters.
//   - A query is the keywords of the learner's question.
//   - A listed question is one that lessons/questions gives for a section.
//   - A passage is a part of a document that a result can quote.
package tutor

import (
	"errors"
	"time"

	"lockstep/server/connections/ratelimit"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

const (
	// MaxQuestion is how many characters of a question are read.
	MaxQuestion = 500

	// MaxRequest is the size limit of an encoded Request, in bytes. It has room for a
	// link and for a program in which every byte is escaped.
	MaxRequest = run.MaxLink + 6*run.MaxProgram + 32<<10
)

// Rate limits the questions from one address, which a whole class may share.
var Rate = ratelimit.Rate{Each: 200 * time.Millisecond, Burst: 120}

// ErrNoSuchEvent is the error of a Request about an event that its run lacks.
var ErrNoSuchEvent = errors.New("the run has no such event")

// Request is a question and what the learner was looking at. All fields are optional.
type Request struct {
	Question string `json:"question"` // empty for "Why did this happen?"
	Lesson   string `json:"lesson"`   // slug
	Section  string `json:"section"`  // id of a heading or block in the lesson
	Run      string `json:"run"`      // link form
	Code     string `json:"code"`     // the editor's text

	// OtherCode holds what the page's results may quote besides Code: a driver, and code from before an edit.
	OtherCode []string `json:"otherCode"`

	// The question is about the most significant event from Since to Event, which are
	// sequence numbers. Since defaults to Event, and Event to the end of the run.
	Event *int `json:"event"`
	Since *int `json:"since"`

	Answered []string `json:"answered"` // predictions already made, as SLUG/ID
	Hidden   bool     `json:"hidden"`   // the run has an open prediction: do not reveal its outcome
	Failed   bool     `json:"failed"`   // the page shows a verdict that the run failed
	InView   bool     `json:"inView"`   // the run's picture has not been scrolled away

	Reading string `json:"reading"` // the prose in view, if the screen shows no task
	Task    *Task  `json:"task"`
	Check   *Check `json:"check"`
}

// Check is a failure as the page reports it: a check of an exercise, a finding, an error in the
// program or the goal of a challenge. It can fail although the run's own verdict is good.
type Check struct {
	Name    string      `json:"name"`    // what was required
	Actual  string      `json:"actual"`  // what happened instead
	Message string      `json:"message"` // what the program or the compiler threw
	Cause   string      `json:"cause"`
	Line    int         `json:"line"` // in the learner's program, or 0
	At      *trace.Time `json:"at"`   // nil if no single moment is to blame
}

// ShortenQuestion keeps the start of a long question, such as a pasted stack trace. It reports
// whether it dropped anything.
func (r *Request) ShortenQuestion() bool {
	characters := []rune(r.Question)
	if len(characters) <= MaxQuestion {
		return false
	}
	r.Question = string(characters[:MaxQuestion])
	return true
}
