package challenge

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/server/course/lesson"
	"lockstep/server/testing/coursetest"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/testing/golden"
	"lockstep/sim/trace"
	"lockstep/web/playground/faultanswer"
	"lockstep/web/text/verdict"
	"lockstep/web/text/words"
)

// answer returns when a move is answered, and the generated words.
func (l *learner) answer(x *lesson.Challenge, r *run.Run) (trace.Time, string) {
	english, events := coursetest.Phrases(l, "en"), l.play(r)
	general := faultanswer.OrVerdict(english, causality.Pointers(events), verdict.Judge(english, causality.Pointers(events)))
	a := Answer(english, x, r, events, Judge(english, x, r, events), general)
	return events[a.Seq].T, faultanswer.Text(english, a)
}

// transcript lists the answer to every first tap and every card of some challenges.
func (l *learner) transcript(challenges []*lesson.Challenge) string {
	var b strings.Builder
	for _, x := range challenges {
		write := func(name string, r *run.Run) {
			at, text := l.answer(x, r)
			fmt.Fprintf(&b, "%s | %s | %s\n", name, words.Clocked(at), text)
		}
		fmt.Fprintf(&b, "# %s\n", x.ID)
		for _, moment := range x.Moments {
			for _, m := range l.taps(x, &x.Run, moment.At) {
				write(m.Name+" at "+words.Clocked(moment.At), &m.Run)
			}
		}
		for _, card := range x.Cards {
			write(card.Name, &card.Run)
		}
	}
	return b.String()
}

// If the transcript changes, read the rounds' own texts against it.
func TestAnswersOfTheRounds(t *testing.T) {
	l := newLearner(t)
	golden.Compare(t, "testdata/rounds.txt", l.transcript(l.rounds()))
}

func TestAnswerComesOnceTheGoalIsDecided(t *testing.T) {
	l := newLearner(t)
	all := l.lessonChallenges()
	for id, want := range map[string]struct {
		by       trace.Duration
		headline string
	}{
		"nobody-gets-in":     {100 * trace.Millisecond, "You broke it."},
		"let-the-queue-move": {20 * trace.Second, "Repaired."},
		"right-release":      {20 * trace.Second, "Repaired."},
	} {
		x := all[slices.IndexFunc(all, func(x *lesson.Challenge) bool { return x.ID == id })]
		if at, text := l.answer(x, &x.Solved); trace.Duration(at) > want.by || !strings.HasPrefix(text, want.headline) {
			t.Errorf("%s: %q at %v, want %q by %v", id, text, trace.Duration(at), want.headline, want.by)
		}
	}
}
