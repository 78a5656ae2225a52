package attempt

import (
	"slices"
	"testing"

	"lockstep/internal/testing/coursetest"
	"lockstep/lessons"
	"lockstep/server/internal/course/rounds"
	"lockstep/server/lesson"
	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// learner plays the built-in challenges with what their pages offer.
type learner struct {
	*testing.T
	course *lesson.Course
	engine *world.Engine
}

func newLearner(t *testing.T) *learner {
	l := &learner{T: t, engine: world.NewEngine()}
	t.Cleanup(l.engine.Close)
	l.course = must(lesson.Load(lessons.FS, lesson.Options{Phrases: catalogs(t), Source: lock.Source, BuiltIn: lessons.FS, Defer: new(lesson.Deferral)}))
	return l
}

func (l *learner) rounds() []*lesson.Challenge { return rounds.Front(l.course, "en").Challenges() }

func (l *learner) lessonChallenges() (all []*lesson.Challenge) {
	for _, source := range l.course.Lessons("en") {
		for _, b := range source.Blocks {
			if x, ok := b.Part.(*lesson.Challenge); ok {
				all = append(all, x)
			}
		}
	}
	if len(all) < 39 {
		l.Fatalf("the lessons have only %d challenges", len(all))
	}
	return all
}

func (l *learner) play(r *run.Run) []trace.Event {
	events, err := coursetest.Library(l).Play(l.engine, r, 0)
	if err != nil {
		l.Fatalf("%s with %v: %v", r.Scenario, r.Params, err)
	}
	return events
}

func (l *learner) wins(x *lesson.Challenge, r *run.Run) bool {
	return Judge(coursetest.Phrases(l, "en"), x, r, l.play(r)).Met
}

// A built-in card has a reply of its own exactly if it loses.
func TestCardsWinOrLoseAsTheirTextSays(t *testing.T) {
	l := newLearner(t)
	for _, x := range slices.Concat(l.rounds(), l.lessonChallenges()) {
		winners := 0
		for _, card := range x.Cards {
			won := l.wins(x, &card.Run)
			if won {
				winners++
			}
			if b := x.Breach(&card.Run); b != nil || won != (card.After == "") {
				t.Errorf("%s, %s: won = %t, breach = %v, reply = %q", x.ID, card.Name, won, b, card.After)
			}
		}
		if len(x.Cards) > 0 && (winners == 0 || winners == len(x.Cards)) {
			t.Errorf("%s: %d of %d cards win", x.ID, winners, len(x.Cards))
		}
	}
}
