package stage

import (
	"strings"

	"lockstep/sim/trace"
	"lockstep/wasm/course"
	"lockstep/web/phrase"
)

// challengeResult shows whether the learner's run solves the challenge, and saves a success.
// Outside a challenge, it does nothing.
type challengeResult struct {
	view      View
	page      Page
	phrases   phrase.Catalog
	challenge *Challenge
	history   *history
	replay    *replay

	reproduced bool // the learner has made the same changes as the sample solution
}

// recordAttempt records that the learner changed the challenge's run. The run is replayed from
// the given time if the change solves the challenge or is the last one allowed.
func (r *challengeResult) recordAttempt(from trace.Time) {
	c, b := r.challenge, r.history.current()
	if c.Name == "" {
		return
	}
	r.reproduced = r.reproduced || b.Link == c.Solution
	r.replay.request(b.Link, from, c.exhausted(b.Run))
}

// draw shows the result of run l. changed is false for the run that the challenge starts with.
func (r *challengeResult) draw(l *loadedRun, changed bool) {
	c := r.challenge
	if c.Name == "" {
		return
	}
	graded, watched := l.verdict != nil, r.onlyWatched(l.link)
	status := r.phrases.Say("viewer.challenge.pending")
	if graded {
		status = l.attempt.Judge
	}
	setFlag(r.view, Attempt, "data-missed", graded && changed && !l.attempt.Met && c.exhausted(l.run))
	if graded && changed && !watched {
		r.view.SetAttr(Attempt, "data-graded", l.link)
	}
	switch {
	case !l.attempt.Met:
		r.view.DropAttr(Attempt, "data-met")
	case watched:
		r.view.SetAttr(Attempt, "data-met", "watched")
		status = r.phrases.Say("viewer.challenge.watched")
	default:
		r.view.SetAttr(Attempt, "data-met", "")
		slug, id, _ := strings.Cut(c.Name, "/")
		course.MarkSolved(r.page, slug, id)
	}
	r.view.SetText(AttemptSaid, status)
}

// onlyWatched reports whether link is the sample solution, which the learner opened instead of
// finding. That does not count as solving the challenge. An opened branch has no parent.
func (r *challengeResult) onlyWatched(link string) bool {
	if link != r.challenge.Solution || r.reproduced {
		return false
	}
	t := r.history.tree
	i := t.IndexOf(link)
	return i >= 0 && t.Branches()[i].Parent < 0
}
