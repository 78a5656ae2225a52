package site

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"lockstep/internal/playground/tap"
	"lockstep/server/attempt"
	"lockstep/server/internal/course/moves"
	"lockstep/server/lesson"
	"lockstep/server/room"
	"lockstep/sim/run"
	"lockstep/web/phrase"
)

// remember returns the value that cache holds for key, or else computes and stores it. A failure is not stored.
func remember[V any](cache *sync.Map, key any, compute func() (V, error)) (V, error) {
	if v, ok := cache.Load(key); ok {
		return v.(V), nil
	}
	v, err := compute()
	if err == nil {
		cache.Store(key, v)
	}
	return v, err
}

// ballotQuestion returns the poll in which a room chooses its move in x. It returns nil if no
// single tap or card wins, and the presenter then plays alone.
//
// The question has no [room.SavedAnswer], because a class's win is not a learner's progress.
func (c *roomContent) ballotQuestion(ctx context.Context, x *lesson.Challenge) (*room.Question, error) {
	options, err := c.ballotOptions(ctx, x.Lang, x)
	if err != nil {
		return nil, err
	}
	right, err := remember(&c.winners, x, func() (int, error) { return c.winningOption(ctx, x, options) })
	if right < 0 {
		return nil, err
	}
	q := &room.Question{ID: challengeName(x), Ask: make(room.Text), Right: right}
	for _, o := range options {
		q.Options = append(q.Options, room.Text{moveEntry: o.key})
	}
	for _, lang := range phrase.Languages {
		translated, ok := attempt.Find(c.course, lang, q.ID)
		if !ok {
			translated = x
		}
		labeled, err := c.ballotOptions(ctx, lang, translated)
		if err != nil {
			return nil, err
		}
		if !slices.EqualFunc(labeled, options, func(a, b ballotOption) bool { return a.key == b.key }) {
			labeled = options
		}
		q.Ask[lang] = string(translated.Ask)
		for i, o := range labeled {
			q.Options[i][lang] = o.label()
		}
	}
	return q, nil
}

// ballotOptions returns the taps and cards of x's page. It returns none if a move needs more than
// one tap, or a typed command.
func (c *roomContent) ballotOptions(ctx context.Context, lang string, x *lesson.Challenge) ([]ballotOption, error) {
	type key struct {
		lang      string
		challenge *lesson.Challenge
	}
	return remember(&c.options, key{lang, x}, func() ([]ballotOption, error) { return c.deriveOptions(ctx, lang, x) })
}

func (c *roomContent) deriveOptions(ctx context.Context, lang string, x *lesson.Challenge) (options []ballotOption, err error) {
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
	options, err := c.ballotOptions(v.r.Context(), v.roomLang, x)
	return err == nil && !slices.EqualFunc(q.Options, options, func(stored room.Text, o ballotOption) bool {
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
