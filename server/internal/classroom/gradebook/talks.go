package gradebook

import "lockstep/server/lesson"

// AddTalk adds the polls of a talk. A talk has the number 0, and cannot be completed.
func (o *Outline) AddTalk(source *lesson.Lesson) {
	o.Talks = append(o.Talks, o.addUnnumbered(source))
}
