package site

import (
	"context"
	"slices"
	"strconv"
	"sync"

	lru "github.com/hashicorp/golang-lru/v2"

	"lockstep/server/internal/checking/jobqueue"
	"lockstep/server/internal/classroom/gradebook"
	"lockstep/server/internal/course/codediff"
	"lockstep/server/internal/course/modulecall"
	"lockstep/server/lesson"
	"lockstep/sim/run"
)

// maxShownGrades is how many grades of shown runs a server keeps, for all its rooms.
const maxShownGrades = 64

// shownGrade is the grade of the run that a room shows, in the words that its author read.
type shownGrade struct {
	Link    string            `json:"link"`
	Check   string            `json:"check"`   // the name of the check that the run belongs to
	Reply   programReply      `json:"reply"`   // with that check alone
	Words   map[string]string `json:"words"`   // see web/static/room/grade.js
	Changed codediff.Block    `json:"changed"` // from the starter
}

// shownGrader grades shown runs again, because a room stores only their links.
type shownGrader struct {
	exercises *exerciseGrader

	// A whole room asks at once. The queue would start several gradings, and it never caches
	// that of a program that does not end.
	gradings *lru.Cache[jobqueue.Key, func() (gradedProgram, error)]
}

func newShownGrader(exercises *exerciseGrader) *shownGrader {
	gradings, _ := lru.New[jobqueue.Key, func() (gradedProgram, error)](maxShownGrades) // fails only for a size below 1
	return &shownGrader{exercises, gradings}
}

// describe returns nil unless link is the run that illustrates its program's grade in the task.
func (g *shownGrader) describe(ctx context.Context, lang string, task *gradebook.Task, link string) (*shownGrade, error) {
	x, source := task.Exercise, sourceIn(link)
	if x == nil || task.Disabled() || source == "" {
		return nil, nil
	}
	graded, err := g.gradeOnce(ctx, lang, x, source)
	reply := graded.Reply
	isShown := reply.Run != nil && reply.Run.Link == link
	if !isShown && reply.Solved { // the lesson may have illustrated a pass with another check when it was offered
		reply.Shown = slices.IndexFunc(reply.Checks, func(c checkResult) bool { return c.Run != nil && c.Run.Link == link })
		isShown = reply.Shown >= 0
	}
	if err != nil || !isShown {
		return nil, err
	}
	c, check := g.exercises.phrases[lang], reply.Checks[reply.Shown]
	result, pass := "editor.shown.failed", "editor.solved"
	if check.Passed {
		result = "editor.shown.passed"
	}
	if isSampleSolution(x, source) {
		pass = "editor.sample.passed"
	}
	return &shownGrade{
		Link: link, Check: checkName(c, task, reply.Shown), Changed: codediff.Largest(x.Starter, source),
		Reply: programReply{Checks: []checkResult{check}, Problem: reply.Problem, Await: g.exercises.cachedAwait(x, reply.Shown, source)},
		Words: map[string]string{
			"result": c.Say(result, "n", strconv.Itoa(reply.Shown+1)), "pass": c.Say(pass),
			"awaitLine": c.Say("editor.await.line", "n", "{n}"), "unchecked": c.Say("grading.not-checked"),
		},
	}, nil
}

// gradeOnce shares one grading among its callers, and finishes it even if the first one leaves.
func (g *shownGrader) gradeOnce(ctx context.Context, lang string, x *lesson.Exercise, source string) (gradedProgram, error) {
	key := jobqueue.NewKey(lang, x.Name(), source)
	grading := sync.OnceValues(func() (gradedProgram, error) {
		graded, err := g.exercises.grade(context.WithoutCancel(ctx), lang, x, source)
		if err != nil {
			g.gradings.Remove(key)
		}
		return graded, err
	})
	if earlier, ok, _ := g.gradings.PeekOrAdd(key, grading); ok {
		return earlier()
	}
	return grading()
}

// sourceIn returns the program in a link as its author wrote it, or "".
func sourceIn(link string) string {
	r, err := run.Parse(link)
	if err != nil {
		return ""
	}
	return modulecall.Detach(r.Program())
}
