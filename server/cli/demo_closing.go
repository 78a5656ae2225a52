package cli

import (
	"slices"

	"lockstep/server/course/deck"
	"lockstep/server/course/lesson"
	"lockstep/server/live/livepage"
	"lockstep/web/text/phrase"
)

// The table "Which lock do you need?" closes a talk, and a standalone failover demo too.
const (
	closingTalk  = "talk-failover-and-redlock"
	closingSlide = "in-short~list"
)

// closingSlides returns that table by language. An author's own version of the talk may lack it.
func closingSlides(course *lesson.Course) map[string]livepage.ClosingSlide {
	slides := make(map[string]livepage.ClosingSlide)
	for _, lang := range phrase.Languages {
		talk, ok := course.Lesson(lang, closingTalk)
		if !ok {
			continue
		}
		if i := slices.IndexFunc(talk.Slides.Deck, func(s deck.Slide) bool { return s.Place == closingSlide }); i >= 0 {
			slide := talk.Slides.Deck[i]
			slides[lang] = livepage.ClosingSlide{Heading: slide.Heading, Body: slide.Whole}
		}
	}
	return slides
}
