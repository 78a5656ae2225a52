// Package rounds reads a lesson as a game: each section with challenges is a round, and a last
// section without any is the ending.
package rounds

import (
	"html/template"
	"strings"

	"lockstep/server/lesson"
)

// A Game is a lesson whose challenges are played one after another.
type Game struct {
	Lesson *lesson.Lesson
	Rounds []Round
	Ending template.HTML // may be empty
}

// A Round is one section's challenges.
type Round struct {
	Title      string
	Challenges []*lesson.Challenge
}

// Front returns the game that the playground opens with, or nil.
func Front(course *lesson.Course, lang string) *Game {
	l, _ := course.Lesson(lang, course.Rounds())
	return Of(l)
}

// Of returns a lesson's game. It returns nil if l is nil, is an ordinary lesson or has no challenge.
func Of(l *lesson.Lesson) *Game {
	if l == nil || !l.IsRounds {
		return nil
	}
	g, last := &Game{Lesson: l}, lesson.Heading{Line: -1}
	for _, b := range l.Blocks {
		x, ok := b.Part.(*lesson.Challenge)
		if !ok {
			continue
		}
		if section := sectionAt(l, b.Line); section != last {
			g.Rounds, last = append(g.Rounds, Round{Title: section.Text}), section
		}
		round := &g.Rounds[len(g.Rounds)-1]
		round.Challenges = append(round.Challenges, x)
	}
	if len(g.Rounds) == 0 {
		return nil
	}
	if n := len(l.Headings); n > 0 && sectionAt(l, l.Headings[n-1].Line).Line > l.Blocks[len(l.Blocks)-1].Line {
		g.Ending = l.Body[strings.LastIndex(string(l.Body), `<div class="chapter">`):]
	}
	return g
}

// sectionAt returns the heading of the section that contains a line.
func sectionAt(l *lesson.Lesson, line int) lesson.Heading {
	section := lesson.Heading{Text: l.Title}
	for _, h := range l.Headings {
		if h.Level == 2 && h.Line <= line {
			section = h
		}
	}
	return section
}

// Challenges returns the challenges of all rounds, in order.
func (g *Game) Challenges() (all []*lesson.Challenge) {
	for _, round := range g.Rounds {
		all = append(all, round.Challenges...)
	}
	return all
}
