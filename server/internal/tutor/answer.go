package tutor

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/phrase"
	"lockstep/web/verdict"
)

// Below an explanation, there are fewer search results.
const (
	maxRelated       = 3
	maxHitsOnFailure = 2
)

// Answer replies to a typed question. If the screen shows a failure, the answer starts with its
// cause, unless the question is about the picture's symbols. The search results follow.
func (x *Index) Answer(r Request, c *Context) Answer {
	found := x.Search(c.Lang, r)
	say := x.phrases[c.Lang]
	if note := explainControl(say, r.Question); note != "" {
		return Answer{Title: say.Say("legend"), Note: note}
	}
	if note := explainPicture(say, r.Question); note != "" {
		answer := Answer{Title: say.Say("legend"), Note: note}
		if !found.Nearest && len(found.Hits) > 0 {
			answer.HitsTitle, answer.Hits = say.Say("ask.search.related"), found.Hits[:min(len(found.Hits), maxRelated)]
		}
		return answer
	}
	if !r.showsFailure(c.Events) {
		return found
	}
	answer := explainFailure(say, c)
	if found.Nearest {
		found.Hits = nil
	}
	if len(found.Hits) == 0 || !x.namesTopic(r.Question) {
		answer.Hits = x.hitsOnFailure(r, c, answer.Title+" "+answer.Note)
	}
	for _, hit := range found.Hits {
		listed := slices.ContainsFunc(answer.Hits, func(h Hit) bool { return h.URL == hit.URL })
		if !listed && len(answer.Hits) < maxRelated {
			answer.Hits = append(answer.Hits, hit)
		}
	}
	if len(answer.Hits) > 0 {
		answer.HitsTitle = say.Say("ask.search.related")
	}
	return answer
}

// hitsOnFailure searches for a cause in the lesson that the task belongs to, or else in those that
// play the run's scenario. The words of a cause are too common for a search of the whole course.
func (x *Index) hitsOnFailure(r Request, c *Context, cause string) []Hit {
	pages := []string{"lesson/" + r.Lesson}
	if r.Lesson == "" && c.Run != nil {
		pages = x.scenarioPages[c.Run.Scenario]
	}
	r.Question = truncate(cause, MaxQuestion)
	query := x.parse(c.Lang, r.Question)
	scores, _ := x.score(c.Lang, r, query)
	urls := slices.DeleteFunc(bestFirst(scores), func(url string) bool {
		page, _, _ := strings.Cut(url, "#")
		return !slices.Contains(pages, page)
	})
	return x.hits(c.Lang, urls[:min(len(urls), maxHitsOnFailure)], query, r)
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
		answer.Title, answer.Note, answer.Source = c.Check.Actual, c.Check.Cause, c.sourceLine(say, c.Check.Line)
	}
	if aboutWholeRun := c.Check == nil || c.Check.At == nil; aboutWholeRun && c.Events != nil {
		answer.Note = verdict.Judge(say, c.Events).Why
	}
	return answer
}
