package site

import (
	"context"
	"fmt"
	"slices"

	"lockstep/internal/playground/tap"
	"lockstep/server/attempt"
	"lockstep/server/internal/course/moves"
	"lockstep/server/lesson"
	"lockstep/server/room"
	"lockstep/sim/run"
	"lockstep/web/phrase"
)

// ballot holds the moves of a challenge, which take many runs to derive.
type ballot struct {
	options []ballotOption
	right   int // -1 if none wins
}

type ballotKey struct {
	lang      string
	challenge *lesson.Challenge
}

// ballotOf returns a challenge's ballot, which all rooms share. A failure is not cached.
func (c *roomContent) ballotOf(ctx context.Context, lang string, x *lesson.Challenge) (_ *ballot, err error) {
	if cached, ok := c.ballots.Load(ballotKey{lang, x}); ok {
		return cached.(*ballot), nil
	}
	b := new(ballot)
	if b.options, err = c.ballotOptions(ctx, lang, x); err != nil {
		return nil, err
	}
	if b.right, err = c.winningOption(ctx, x, b.options); err != nil {
		return nil, err
	}
	c.ballots.Store(ballotKey{lang, x}, b)
	return b, nil
}

// ballotQuestion returns the poll in which a room chooses its move in x. It returns nil if no
// single tap or card wins, and the presenter then plays alone.
//
// The question has no [room.SavedAnswer], because a class's win is not a learner's progress.
func (c *roomContent) ballotQuestion(ctx context.Context, x *lesson.Challenge) (*room.Question, error) {
	b, err := c.ballotOf(ctx, x.Lang, x)
	if err != nil || b.right < 0 {
		return nil, err
	}
	q := &room.Question{ID: challengeName(x), Ask: make(room.Text), Right: b.right}
	for _, o := range b.options {
		q.Options = append(q.Options, room.Text{moveEntry: o.key})
	}
	for _, lang := range phrase.Languages {
		translated, ok := attempt.Find(c.course, lang, q.ID)
		if !ok {
			translated = x
		}
		labeled, err := c.ballotOf(ctx, lang, translated)
		if err != nil {
			return nil, err
		}
		if !slices.EqualFunc(labeled.options, b.options, func(a, b ballotOption) bool { return a.key == b.key }) {
			labeled = b
		}
		q.Ask[lang] = string(translated.Ask)
		for i, o := range labeled.options {
			q.Options[i][lang] = o.label()
		}
	}
	return q, nil
}

// ballotOptions returns the taps and cards of x's page. It returns none if a move needs more than
// one tap, or a typed command.
func (c *roomContent) ballotOptions(ctx context.Context, lang string, x *lesson.Challenge) (options []ballotOption, err error) {
	if x.Solved.Interventions() > 1 {
		return nil, nil
	}
	page, err := c.puzzle(ctx, lang, x)
	if err != nil {
		return nil, err
	}
	played, err := c.stage.runs.Trace(ctx, page.Link)
	if err != nil {
		return nil, err
	}
	for i, moment := range x.Moments {
		for _, m := range moves.Taps(c.phrases[lang], x, &x.Run, played.Events, moment.At) {
			if m.Kind == tap.Console {
				return nil, nil
			}
			o := ballotOption{key: fmt.Sprint(i, " ", m.Target.String()), name: m.Name, run: m.Run}
			if len(x.Moments) > 1 {
				o.detail = moment.Name
			}
			options = append(options, o)
		}
	}
	for i, card := range page.Cards {
		options = append(options, ballotOption{fmt.Sprint("card ", i), card.Name, card.Text, card.Run})
	}
	return options, nil
}

// isOutdated reports whether q is a ballot whose options are no longer the moves of its challenge.
func (c *roomContent) isOutdated(v *roomRequest, q *room.Question) bool {
	if !isBallot(q) || !v.scenes[v.topic].SameTopic(v.scenes[q.Scene]) {
		return false
	}
	x, ok := attempt.Find(c.course, v.roomLang, q.ID)
	if !ok {
		return true
	}
	b, err := c.ballotOf(v.r.Context(), v.roomLang, x)
	return err == nil && !slices.EqualFunc(q.Options, b.options, func(stored room.Text, o ballotOption) bool {
		return sameMove(readOption(stored, v.roomLang), o)
	})
}

// winningOption returns the index of an option that meets x's goal, or -1. It tries those that
// resemble the author's solution first, so it rarely plays the others.
func (c *roomContent) winningOption(ctx context.Context, x *lesson.Challenge, options []ballotOption) (int, error) {
	for _, similar := range []bool{true, false} {
		for i, o := range options {
			if sameChange(&o.run, &x.Solved) != similar {
				continue
			}
			played, err := c.stage.runs.Trace(ctx, c.library.Link(&o.run))
			if err != nil {
				return -1, err
			}
			if attempt.Judge(c.phrases[x.Lang], x, &o.run, played.Events).Met {
				return i, nil
			}
		}
	}
	return -1, nil
}

// sameChange reports whether two runs have the same parameters, and the same faults at any times.
func sameChange(a, b *run.Run) bool {
	return slices.Equal(a.Params, b.Params) && slices.EqualFunc(a.Actions, b.Actions, func(a, b run.Action) bool {
		return a.Verb == b.Verb && a.Target == b.Target && a.Msg == b.Msg
	})
}
