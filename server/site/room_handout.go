package site

import (
	"context"
	"html/template"

	"lockstep/internal/faultanswer"
	"lockstep/internal/picture/timechart"
	"lockstep/server/lesson"
	"lockstep/server/room"
	"lockstep/sim/because"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/phrase"
	"lockstep/web/verdict"
)

// printedFigure is a figure's pages in the handout.
type printedFigure struct {
	Picture  template.HTML // at its last stop
	Story    template.HTML // can be empty
	Chart    template.HTML // a second page, if the figure ends on its time chart
	Captions []template.HTML
}

func (b *roomViewBuilder) printFigure(ctx context.Context, l *lesson.Lesson, s *lesson.Scene, say phrase.Catalog) (*printedFigure, error) {
	played, err := b.runs.Trace(ctx, s.Link)
	if err != nil {
		return nil, err
	}
	if s, err = withComparison(ctx, b.runs, s); err != nil {
		return nil, err
	}
	last, charted := *s, l.Slides.Figures[s.ID].ChartAt > 0
	if n := len(s.Stops); n > 0 {
		last.Start, last.Stops = s.Opening(), s.Stops[max(n-2, 0):] // the earlier ones need not be drawn
	}
	last.ID = "print-" + l.Slug + "-" + s.ID // keeps the picture's ids apart from the page's
	pictures := l.Waypoints(&last, played.Events, say)
	final := pictures[len(pictures)-1]
	if len(s.Stops) > 0 && final.At < 0 { // its only stop is its start
		final = pictures[0]
	}
	page := &printedFigure{Picture: template.HTML(final.Wide)}
	if charted {
		page.Picture, page.Chart = template.HTML(pictures[len(pictures)-2].Wide), template.HTML(final.Wide)
	} else {
		page.Story = printStory(&last, because.Pointers(played.Events), say)
	}
	for _, step := range l.Slides.Figures[s.ID].Steps {
		if step.Caption != "" {
			page.Captions = append(page.Captions, step.Caption)
		}
	}
	return page, nil
}

// printStory draws the story of a figure's run, if it has one.
func printStory(s *lesson.Scene, events []*trace.Event, say phrase.Catalog) template.HTML {
	const width, height = 400, 220
	var lastStop trace.Time
	if n := len(s.Stops); n > 0 {
		lastStop = s.Stops[n-1].At
	}
	run := timechart.Run{Events: events, Answer: faultanswer.OrVerdict(say, events, verdict.Judge(say, events))}
	story := timechart.FigureStory(say, run, lastStop, s.Until)
	if story == nil {
		return ""
	}
	return template.HTML(story.Picture(width, height, draw.Options{Lang: s.Lang, ID: s.ID + "-story"}).SVG())
}

// printAnswer returns a poll's correct options with their reasons. text chooses the language.
func printAnswer(q *room.Question, text func(room.Text) template.HTML) (answer template.HTML) {
	for i, option := range q.Options {
		correct := i == q.Right
		if len(q.Parts) > 0 {
			correct = q.Right&(1<<i) != 0
		}
		if !correct {
			continue
		}
		answer += "<div><b>" + text(option) + "</b></div>"
		if i < len(q.Feedback) {
			answer += "<div>" + text(q.Feedback[i]) + "</div>"
		}
	}
	return answer + text(q.Explanation)
}
