package grading_test

import (
	"testing"

	"lockstep/internal/testing/testenv"
	"lockstep/server/internal/course/grading"
	"lockstep/server/lesson"
	"lockstep/sim/because"
	"lockstep/sim/trace"
	"lockstep/web/verdict"
)

func TestEveryStarterOpensOnItsBug(t *testing.T) {
	testenv.NeedGenerated(t)
	c := loadCourse(t)
	for _, l := range c.course.Lessons("en") {
		for _, b := range l.Blocks {
			x, ok := b.Part.(*lesson.Exercise)
			if !ok {
				continue
			}
			opening := must(grading.Opening(c.play, x))
			judge := func(source string) (outcome, headline string) {
				events := must(grading.Play(c.play, grading.WithProgram(opening, source))).Events
				return events[len(events)-1].Verdict, verdict.Judge(c.phrases["en"], because.Pointers(events)).Headline
			}
			outcome, headline := judge(x.Starter)
			if solved, _ := judge(x.Solution); outcome == trace.VerdictOK || outcome == solved {
				t.Errorf("%s opens on %q, which is %s; the solution is %s there", x.ID, headline, outcome, solved)
			}
		}
	}
}
