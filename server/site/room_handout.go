package site

import (
	"context"
	"html/template"

	"lockstep/internal/faultanswer"
	"lockstep/internal/picture/timechart"
	"lockstep/server/internal/course/lecture"
	"lockstep/server/internal/course/livedemo"
	"lockstep/server/internal/livepage"
	"lockstep/server/lesson"
	"lockstep/server/room"
	"lockstep/sim/because"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/phrase"
	"lockstep/web/verdict"
)

// A printedPage is a page that stands for a row which is not a slide of text.
type printedPage struct {
	Kind       string // its data-kind
	Title      string // replaces the row's heading
	SlidesOnly bool   // the compact handout leaves it out

	Picture template.HTML

	// The words beside the picture, in order. Any can be empty.
	Premise  template.HTML
	Ask      template.HTML
	Options  []template.HTML
	Captions []template.HTML
	Numbered bool   // the captions have their own numbers, as Redlock's steps do
	Move     string // that won a challenge
	Text     template.HTML
	Signs    []string // the faults that a challenge offers
	Story    template.HTML
}

// printRow returns the pages of a figure's row. A run that fails has none, and is reported when the
// room reaches it.
func (b *roomViewBuilder) printRow(v *roomRequest, page *roomData, row *roomSlide) []printedPage {
	l, s := b.content.sceneIn(v.lang, &v.scenes[row.Scene])
	if s == nil {
		pages, _ := b.printRounds(v, page, row)
		return pages
	}
	pages, _ := remember(&b.printed, printKey{v.lang, s}, func() ([]printedPage, error) { return b.printFigure(v.r.Context(), l, s, page.phrases) })
	return pages
}

// printKey names the pages of a scene or a challenge in [roomViewBuilder.printed].
type printKey struct {
	lang string
	of   any
}

// printFigure returns a figure at its last stop, its time chart if it ends on that, and its flipped switch.
func (b *roomViewBuilder) printFigure(ctx context.Context, l *lesson.Lesson, s *lesson.Scene, say phrase.Catalog) ([]printedPage, error) {
	played, err := b.runs.Trace(ctx, s.Link)
	if err != nil {
		return nil, err
	}
	if s, err = withComparison(ctx, b.runs, s); err != nil {
		return nil, err
	}
	last, figure := *s, l.Slides.Figures[s.ID]
	if n := len(s.Stops); n > 0 {
		last.Start, last.Stops = s.Opening(), s.Stops[max(n-2, 0):] // the earlier ones need not be drawn
	}
	last.ID = "print-" + l.Slug + "-" + s.ID // keeps the picture's ids apart from the page's
	pictures := l.Waypoints(&last, played.Events, say)
	final := pictures[len(pictures)-1]
	if len(s.Stops) > 0 && final.At < 0 { // its only stop is its start
		final = pictures[0]
	}
	pages := []printedPage{{Kind: "figure", Picture: template.HTML(final.Wide)}}
	if figure.ChartAt > 0 {
		pages[0].Picture = template.HTML(pictures[len(pictures)-2].Wide)
		pages = append(pages, printedPage{Kind: "chart", Picture: template.HTML(final.Wide)})
	} else {
		pages[0].Story = printStory(&last, because.Pointers(played.Events), say)
	}
	for _, step := range figure.Steps {
		if step.Kind == lecture.Switch {
			flipped, err := b.runs.Trace(ctx, step.Run)
			if err != nil {
				return nil, err
			}
			variant := *s
			variant.Until = 0
			picture := pictureAt(l, variant, "switch", flipped.Events, step.At, say)
			pages = append(pages, printedPage{Kind: "switch", Title: step.Setting, SlidesOnly: true, Picture: picture, Text: step.Outcome})
			pages[0].Text = step.Caption
		} else if step.Caption != "" {
			pages[0].Captions = append(pages[0].Captions, step.Caption)
			pages[0].Numbered = pages[0].Numbered || step.Kind == lecture.Redlock
		}
	}
	return pages, nil
}

// pictureAt draws a scene at a time. The name keeps the picture's ids apart from those of its other pictures.
func pictureAt(l *lesson.Lesson, s lesson.Scene, name string, events []trace.Event, at trace.Time, say phrase.Catalog) (picture template.HTML) {
	s.ID, s.Start, s.Stops = "print-"+l.Slug+"-"+s.ID+"-"+name, min(s.Opening(), at), []lesson.Stop{{At: at}}
	for i, w := range l.Waypoints(&s, events, say) {
		if i == 0 || 0 <= w.At && w.At <= at {
			picture = template.HTML(w.Wide)
		}
	}
	return picture
}

// printPrediction returns the picture beside which a prediction is asked, or "" if its figure has changed or fails.
func (b *roomViewBuilder) printPrediction(v *roomRequest, say phrase.Catalog, q *room.Question) template.HTML {
	l, s := b.content.sceneIn(v.lang, &v.scenes[q.Scene])
	if s == nil {
		return ""
	}
	played, err := b.runs.Trace(v.r.Context(), s.Link)
	if err == nil {
		s, err = withComparison(v.r.Context(), b.runs, s)
	}
	if err != nil {
		return ""
	}
	return pictureAt(l, *s, blockID(l, q), played.Events, q.At, say)
}

// printDemoPrediction returns the page of a demo's question. The page of its earlier run has the answer.
func printDemoPrediction(say phrase.Catalog, lang string, demo livedemo.Demo) []printedPage {
	question, options := livedemo.Ask(demo.Prediction)
	page := printedPage{Kind: string(predictionRow), SlidesOnly: true, Ask: pollText(say.Say(question))}
	for _, option := range options {
		page.Options = append(page.Options, pollText(say.Say(option)))
	}
	if run, err := livepage.LoadEarlierRun(demo.Name); err == nil { // the demo's own row logs an error
		page.Picture = run.Opening(say, lang, "print-"+demo.Name)
	}
	return []printedPage{page}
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
	reason := func(t room.Text) template.HTML {
		if text(t) == "" {
			return ""
		}
		return `<div class="printed-reason">` + text(t) + "</div>"
	}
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
			answer += reason(q.Feedback[i])
		}
	}
	return answer + reason(q.Explanation)
}
