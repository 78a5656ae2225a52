package site

import (
	"html/template"

	"lockstep/internal/faultanswer"
	"lockstep/internal/picture/timechart"
	"lockstep/server/internal/evidence"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/phrase"
	"lockstep/web/verdict"
	"lockstep/web/words"
)

// runExplanation holds the text that the command line prints below a run's headline, and the run's story.
type runExplanation struct {
	Why, Promise string
	Evidence     []evidence.Line
	Story        template.HTML // empty if the run has none
}

func explainRun(say phrase.Catalog, lang string, events []*trace.Event) runExplanation {
	const width, height = 400, 260
	v := verdict.Judge(say, events)
	why := verdict.Join(say, faultanswer.Skipped(say, events), v.Why)
	x := runExplanation{Why: words.Unbroken(why), Promise: v.Promise, Evidence: evidence.Of(say, events)}
	if timechart.HasStory(events[0]) {
		story := timechart.VerdictStory(say, timechart.Run{Events: events, Answer: faultanswer.ForVerdict(say, events, v)}, v.At)
		x.Story = template.HTML(story.Picture(width, height, draw.Options{Lang: lang, ID: "run-story"}).SVG())
	}
	return x
}
