package gradebook

import (
	"slices"

	"lockstep/server/lesson"
)

// AddRounds adds the challenges of the playground's rounds. They are reported and graded like
// any task, but do not count towards the course's totals.
func (o *Outline) AddRounds(source *lesson.Lesson) {
	game := NewOutline([]*lesson.Lesson{source})
	game.Lessons[0].Number, o.Rounds = 0, game.Tasks
}

// RoundsFor returns the rounds to report for some learners: all of them, once any has a result.
func (o *Outline) RoundsFor(records ...*Record) []*Task {
	for _, t := range o.Rounds {
		if slices.ContainsFunc(records, func(r *Record) bool { return r.Status(t.Name()) != NotStarted }) {
			return o.Rounds
		}
	}
	return nil
}
