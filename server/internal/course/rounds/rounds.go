// Package rounds reads a lesson as a game: each section with challenges is a round, and a last
// section without any is the ending.
package rounds

import (
	"html/template"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/lesson"
	"lockstep/web/phrase"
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

// Label names the round that has challenge x, such as "Round 1 of 4".
func (g *Game) Label(say phrase.Catalog, x *lesson.Challenge) string {
	i := slices.IndexFunc(g.Rounds, func(r Round) bool { return slices.Contains(r.Challenges, x) })
	return say.Say("challenge.rounds.round", "n", strconv.Itoa(i+1), "of", strconv.Itoa(len(g.Rounds)))
}

// Pages groups the consecutive challenges that one page can play. A page has one scenario, one
// level of detail, and the form fields of at most one challenge.
func (g *Game) Pages() (pages [][]*lesson.Challenge) {
	var last *lesson.Challenge
	for _, x := range g.Challenges() {
		if last == nil || x.Run.Scenario != last.Run.Scenario || x.Detail != last.Detail || len(x.Knobs)+len(last.Knobs) > 0 {
			pages = append(pages, nil)
		}
		pages[len(pages)-1], last = append(pages[len(pages)-1], x), x
	}
	return pages
}

// PageOf returns the challenges that share a page with x, including x.
func (g *Game) PageOf(x *lesson.Challenge) []*lesson.Challenge {
	pages := g.Pages()
	return pages[slices.IndexFunc(pages, func(page []*lesson.Challenge) bool { return slices.Contains(page, x) })]
}
