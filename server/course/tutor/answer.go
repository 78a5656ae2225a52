package tutor

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
	"lockstep/sim/truncate"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
)

// Below an explanation, there are fewer search results.
const (
	maxRelated       = 3
	maxHitsOnFailure = 2
)

// Answer replies to a typed question. It starts with the cause of a failure on screen, and the search
// results follow. A question that names no topic is about the screen, if that shows something to explain.
func (x *Index) Answer(r Request, c *Context) Answer {
	say := c.Wording(x.phrases[c.Lang])
	if note := explainControl(say, r.Question); note != "" {
		return Answer{Title: say.Say("legend"), Note: note}
	}

	found := x.Search(c.Lang, r)
	related := found.Hits
	if found.Nearest {
		related = nil
	}
	if note := explainPicture(say, r.Question); note != "" {
		return Answer{Title: say.Say("legend"), Note: note}.withRelated(say, related)
	}

	aboutScreen := !x.namesTopic(c.Lang, r.Question, c.Task)
	if aboutScreen {
		related = nil
	}

	var answer Answer
	switch {
	case aboutScreen && r.isAboutTask(c):
		answer = explainTask(say, c)
	case r.showsFailure(c.Events):
		answer = explainFailure(say, c)
		if len(related) == 0 {
			related = x.hitsOnFailure(r, c, answer.Title+" "+answer.Note)
		}
	case aboutScreen && found.Nearest && r.asksAboutText():
		return x.explainText(c.Lang, r)
	case aboutScreen && r.showsEvent(c) && (found.Nearest || clientName.MatchString(r.Question)):
		answer = explainEvent(say, c)
	default:
		return found
	}
	answer.Screen = slices.Concat(c.DescribeTask(say), c.Setup)
	answer.Inexact = found.Inexact
	return answer.withRelated(say, related)
}

// isAboutTask reports whether a question about the screen refers to its task. A failed check takes
// precedence over any task, and a failed run over a quiz that the learner has not attempted.
func (r Request) isAboutTask(c *Context) bool {
	if c.Check != nil || c.Task == nil || c.Task.Text == "" {
		return false
	}
	untriedQuiz := c.Task.Kind == Quiz && !c.Task.attempted()
	return !untriedQuiz || !r.showsFailure(c.Events)
}

// showsEvent reports whether the run's picture is in view, and has moved on from its start.
func (r Request) showsEvent(c *Context) bool {
	return r.InView && c.Selected != nil && c.Selected.Kind != trace.Start
}

// explainText defines the first terms of the prose in view, which is all that a search can do for it.
func (x *Index) explainText(lang string, r Request) Answer {
	say := x.phrases[lang]
	var urls []string
	for _, use := range x.glossary.Uses(lang, r.Reading) {
		if url := "glossary#" + use.ID; len(urls) < maxHits && !slices.Contains(urls, url) {
			urls = append(urls, url)
		}
	}
	answer := Answer{Title: say.Say("ask.text"), Hits: x.hits(lang, urls, nil, r), Nearest: true, Inexact: true}
	if len(urls) > 0 {
		answer.HitsTitle = say.Say("ask.text.terms")
	}
	if r.InView {
		answer.Note = say.Say("ask.search.figure.advice")
	}
	return answer
}

func (a Answer) withRelated(say phrase.Catalog, hits []Hit) Answer {
	if len(hits) > 0 {
		a.HitsTitle = say.Say("ask.search.related")
		a.Hits = firstN(hits, maxRelated)
	}
	return a
}

// hitsOnFailure searches for a cause in the lesson that the task belongs to, or else in those that
// play the run's scenario. The words of a cause are too common for a search of the whole course.
func (x *Index) hitsOnFailure(r Request, c *Context, cause string) []Hit {
	pages := []string{"lesson/" + r.Lesson}
	if r.Lesson == "" && c.Run != nil {
		pages = x.scenarioPages[c.Run.Scenario]
	}

	r.Question = truncate.Runes(cause, MaxQuestion)
	query := x.parse(c.Lang, r.Question)
	scores := x.score(c.Lang, r, query)
	urls := slices.DeleteFunc(bestFirst(scores), func(url string) bool {
		return !slices.Contains(pages, pageOf(url))
	})
	return x.hits(c.Lang, firstN(urls, maxHitsOnFailure), query, r)
}

// showsFailure reports whether the learner can see a failed check or a failed run. A lesson's scene
// shows no verdict, so it counts once it has been played as far as its failure.
func (r Request) showsFailure(events []*trace.Event) bool {
	switch {
	case r.Check != nil:
		return true
	case len(events) == 0:
		return false
	case r.Failed:
		return true
	}
	broken := events[len(events)-1].Verdict == trace.VerdictBroken
	return broken && r.InView && !r.AsksWhy() && r.Event != nil && *r.Event >= decisive(events).Seq
}

// explainFailure states what failed and why, above the events that led there. A failed check
// takes precedence over the run's verdict, which can be about something else.
func explainFailure(say phrase.Catalog, c *Context) Answer {
	answer := explainEvent(say, c)
	answer.Decisive = true
	if c.Check != nil {
		answer.Title = c.Check.Actual
		answer.Note = strings.TrimSpace(c.Check.Message + "\n" + c.Check.Cause)
		answer.Source = c.sourceLine(say, c.Check.Line)
	}

	aboutWholeRun := c.Check == nil || c.Check.At == nil
	switch {
	case c.Task != nil && c.Task.Kind == LockCheck && len(c.Task.Feedback) > 1:
		answer.Note = strings.Join(c.Task.Feedback, "\n\n")
	case aboutWholeRun && c.Events != nil:
		answer.Note = verdict.Judge(say, c.Events).Why
	}
	return answer
}
