package cli

import (
	"html/template"
	"slices"
	"strings"

	"lockstep/server/course/deck"
	"lockstep/server/course/demolist"
	"lockstep/server/course/lesson"
	"lockstep/server/live/livepage"
	"lockstep/server/site"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
)

// A standalone failover demo borrows these from the course. An author's own version of a file may lack them.
const (
	waitLesson = "one-node-is-not-enough"
	waitFigure = "not-closed" // in which WAIT fails

	closingTalk = "talk-failover-loses-a-lock"
)

// decisionSlides are the places of the statement that saves the shop, of the failover that it
// survives, and of the table that says whether to keep the lock.
var decisionSlides = []string{"update~code", "updated-failover", "in-short~list"}

// failoverClosings returns what follows the result of each variant of the failover demo.
func (p *pageServer) failoverClosings() map[demolist.Change]*livepage.Closing {
	decision := p.closingOf(p.decision)
	return map[demolist.Change]*livepage.Closing{
		demolist.Wait:    p.closingOf(p.waitSlides),
		demolist.Fencing: decision,
		demolist.Planned: decision,
	}
}

// closingOf returns nil if the presenter's language has no slides. Those slides also stand in for a
// translation that has more or fewer, so that every screen stays in step.
func (p *pageServer) closingOf(slidesIn func(lang string) []livepage.ClosingSlide) *livepage.Closing {
	presenters := slidesIn(p.options.Lang)
	if len(presenters) == 0 {
		return nil
	}

	closing := &livepage.Closing{Slides: make(map[string][]livepage.ClosingSlide)}
	for _, lang := range phrase.Languages {
		slides := slidesIn(lang)
		if len(slides) != len(presenters) {
			slides = presenters
		}
		closing.Slides[lang] = slides
	}
	return closing
}

func (p *pageServer) decision(lang string) (slides []livepage.ClosingSlide) {
	talk, ok := p.course.Lesson(lang, closingTalk)
	if !ok {
		return nil
	}
	for _, s := range site.PlayedLesson(p.services.log, talk).Slides.Deck { // with highlighted code
		if !slices.Contains(decisionSlides, s.Place) {
			continue
		}
		// Only the presenter's page, /LANG/room/CODE/drive, has notes. It is one level deeper than a lesson.
		notes := template.HTML(strings.ReplaceAll(string(s.Notes), `<a href="../../`, `<a href="../../../`))
		if s.Kind == deck.Figure {
			slides = append(slides, p.figureSlides(talk, s.ID, notes)...)
		}

		pages := s.Pages
		if s.Kind == deck.List {
			pages = []template.HTML{s.Whole}
		}
		for _, body := range pages {
			slides = append(slides, livepage.ClosingSlide{Heading: s.Heading, Body: body, Notes: notes})
		}
	}
	return slides
}

func (p *pageServer) waitSlides(lang string) []livepage.ClosingSlide {
	l, ok := p.course.Lesson(lang, waitLesson)
	if !ok {
		return nil
	}
	notes := "<p>" + lesson.EscapeHTML(p.options.Catalogs[lang].Say("demo.figure.notes")) + "</p>"
	return p.figureSlides(l, waitFigure, notes)
}

// figureSlides returns a slide for each stop of a figure, or none if the lesson lacks it or it cannot be played.
func (p *pageServer) figureSlides(l *lesson.Lesson, id string, notes template.HTML) (slides []livepage.ClosingSlide) {
	i := slices.IndexFunc(l.Scenes, func(s *lesson.Scene) bool { return s.ID == id })
	if i < 0 {
		return nil
	}
	scene := l.Scenes[i]
	played, err := p.services.pool.Trace(p.ctx, scene.Link)
	if err != nil {
		p.services.log.Warn("the demo leaves out a figure", "figure", id, "err", err)
		return nil
	}

	var times []trace.Time
	for _, stop := range scene.Stops {
		times = append(times, stop.At)
	}
	for i, stop := range livepage.FigureStops(played.Events, times) {
		slides = append(slides, livepage.ClosingSlide{Heading: scene.Title, Body: scene.Stops[i].Say, Notes: notes, Stop: stop})
	}
	return slides
}
