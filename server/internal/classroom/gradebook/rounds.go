package gradebook

import "lockstep/server/lesson"

// AddRounds adds the challenges of the playground's rounds. A room can set them as tasks, but they
// are in none of a class's tables.
func (o *Outline) AddRounds(source *lesson.Lesson) {
	o.Rounds = NewOutline([]*lesson.Lesson{source}).Tasks
}
