package site

import "html/template"

// lessonAfterRun names the lesson that takes up the question which each of the stepper's runs leaves open.
var lessonAfterRun = map[string]string{
	"redlock-steps":         "when-redlock-breaks",
	"redlock-steps-pause":   "fencing",
	"redlock-steps-fencing": "locks-and-idempotency",
	"redlock-steps-clock":   "when-redlock-breaks",
}

// NextLesson returns the lesson that the stepper offers at its end, or nil if the course lacks it.
func (x *stageView) NextLesson() *lessonLink {
	v := x.view
	if !x.Stepped || v.course == nil {
		return nil
	}
	l, ok := v.course.Lesson(v.Lang, lessonAfterRun[x.Scenario])
	if !ok {
		return nil
	}

	link := &lessonLink{Title: l.Title, Address: template.URL(v.lessonURL(l.Slug))}
	if l.Lang != v.Lang {
		link.Lang = l.Lang
	}
	return link
}
