package challenge

import (
	"html/template"
	"slices"

	"lockstep/server/course/lesson"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/picture/animation"
	"lockstep/web/picture/draw"
	"lockstep/web/picture/still"
	"lockstep/web/playback/player"
	"lockstep/web/playground/tap"
	"lockstep/web/playground/taptarget"
	"lockstep/web/text/phrase"
)

// A Move is a tap or a card, with the run that it leads to.
type Move struct {
	Name string // such as "Crash n1", or the card's name
	Run  run.Run

	Reply template.HTML // the author's reason for the result of a first move; may be empty

	// Only a tap has these.
	At     trace.Time      // where time has stopped; the fault applies a microsecond later
	Target taptarget.Thing // what is tapped
	Kind   tap.Kind        // for tap.Console, Run has the solution's command in place of the learner's
}

// IsTap reports whether m is a tap rather than a card.
func (m *Move) IsTap() bool { return m.Kind != "" }

// Rules returns the rules for the taps of x.
func Rules(x *lesson.Challenge) *tap.Rules {
	rules := &tap.Rules{Solution: x.Solved.Actions}
	for v := run.Crash; v.Valid(); v++ {
		if x.AllowsAllActions() || slices.Contains(x.Allow, v) {
			rules.Allow = append(rules.Allow, v)
		}
	}
	return rules
}

// FirstMoves returns the moves that x opens with: the taps of each moment, in time order, and then the
// author's cards. events is the trace of x.Run. Only the names depend on the language.
func FirstMoves(say phrase.Catalog, x *lesson.Challenge, events []trace.Event) (all []Move) {
	for _, moment := range x.Moments {
		for _, m := range Taps(say, x, &x.Run, events, moment.At) {
			for _, reply := range x.Replies {
				if m.Kind != tap.Console && reply.Covers(lesson.TapName(m.Target), m.At) {
					m.Reply = reply.After
				}
			}
			all = append(all, m)
		}
	}
	for _, card := range x.Cards {
		all = append(all, Move{Name: card.Name, Run: card.Run, Reply: card.After})
	}
	return all
}

// Taps returns the taps that x offers at a time of run r, whose trace is events. They come from the
// picture that the page draws, so the two cannot disagree.
func Taps(say phrase.Catalog, x *lesson.Challenge, r *run.Run, events []trace.Event, at trace.Time) (taps []Move) {
	if len(x.Solved.Actions) == 0 { // the page shows no signs
		return nil
	}

	p := player.New(0, 0)
	p.Add(events, true)
	p.SeekTo(at, -1)

	rules := Rules(x)
	picture := new(draw.Picture)
	picture.Reset(at, draw.Options{})
	frame := animation.New(picture, p.State(), at, animation.Options{
		Words:    say,
		Mutexes:  x.Detail == still.DetailMutex,
		Detailed: !x.Detail.Simple(),
		Playback: animation.Playback{Moment: p.Moment(), Taps: true, Rules: rules},
	})
	frame.Draw() // a message is a target only once it has been drawn

	for _, target := range linksFirst(frame.Targets()) {
		t := rules.On(p.State(), target.Thing)
		if t.Kind == "" {
			continue
		}
		m := Move{Name: frame.TapName(target), Run: *r, At: at, Target: target.Thing, Kind: t.Kind}
		action := t.Action()
		action.At = at + 1
		m.Run.Actions = append(slices.Clip(r.Actions), action)
		taps = append(taps, m)
	}
	return taps
}

// linksFirst puts the links before the machines. A room stores a ballot's moves in that order, so it
// must not depend on which sign the picture draws on top.
func linksFirst(targets []animation.Target) []animation.Target {
	var links, others []animation.Target
	for _, t := range targets {
		if t.Thing.Kind == taptarget.Link {
			links = append(links, t)
		} else {
			others = append(others, t)
		}
	}
	return append(links, others...)
}
