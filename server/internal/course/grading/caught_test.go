package grading_test

import (
	"testing"

	"lockstep/server/internal/course/grading/feedback"
	"lockstep/server/lesson"
)

const renewWithNumber = ".eval(RENEW, { keys: [key], arguments: [token, 3000] })"

func TestRenewalThatThrowsIsNotCalledMissing(t *testing.T) {
	c := loadCourse(t)
	l, _ := c.course.Lesson("en", "the-watchdog")
	var x *lesson.Exercise
	for _, b := range l.Blocks {
		if b.ID == "write-watchdog" {
			x = b.Part.(*lesson.Exercise)
		}
	}
	source := edited(t, x.Solution, []string{evalRenew, renewWithNumber})
	results := must(c.grader.Grade(t.Context(), c.play, []lesson.Check{x.Checks[0], x.Checks[6]}, source))
	if got, want := feedback.WhyUnverified(c.phrases["en"], results[1].Unverified), "Fix the failed checks first."; got != want {
		t.Errorf("the check of renewals says %q, want %q", got, want)
	}
}
