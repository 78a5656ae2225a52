package site

import (
	"net/http"

	"lockstep/server/course/lesson"
)

// A Classroom adds the pages of rooms, classes and talks to mux. Package classpages implements it. That
// package imports this one, so [New] takes it as an argument.
type Classroom func(mux *http.ServeMux, c *Config, shared Shared) TalkGuard

// Shared holds the collaborators that a [Classroom] shares with the site's own features.
type Shared struct {
	Layout    *PageLayout
	Errors    *ErrorPages
	Stage     *StageBuilder
	Cache     *PageCache // of the pages that have a stage
	Exercises *ExerciseGrader
}

// A TalkGuard keeps an instructor's own talks, which have the speaker's notes, from learners.
type TalkGuard interface {
	// IsPrivate reports whether l, which may be nil, is such a talk.
	IsPrivate(l *lesson.Lesson) bool

	// TakesToken reports whether a talk's page accepts a form with the instructor token.
	TakesToken() bool

	// Guard passes a request to next if it may see the lesson with the given slug, and otherwise responds
	// with the refusal.
	Guard(w http.ResponseWriter, r *http.Request, slug string, next http.Handler)
}
