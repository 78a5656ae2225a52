package lockcheck

import (
	"slices"
	"strings"
	"testing"

	"lockstep/lessons"
	"lockstep/server/lesson"
	"lockstep/sim/lock"
	"lockstep/sim/world"
)

// shownAsWrong lists the findings of the samples that demonstrate a flaw on purpose.
var shownAsWrong = map[string]ID{
	"why-a-distributed-lock/charge.mjs": MutualExclusion,  // it has no lock
	"the-first-lock/lock.mjs":           ReleaseAfterWork, // releasing is the next lesson
	"do-you-need-redlock/cache.mjs":     FailClosed,       // "A lock that fails open"
	"when-redlock-breaks/invoice.mjs":   TTLCoversWork,    // its driver blocks past the TTL
	"fencing/report.mjs":                TTLCoversWork,    // its driver also blocks past the TTL
}

func TestCourseIsClean(t *testing.T) {
	if testing.Short() {
		t.Skip("loads and checks the whole course")
	}
	engine := world.NewEngine()
	defer engine.Close()
	course := must(lesson.Load(lessons.FS, lesson.Options{Phrases: catalogs(), Source: lock.Source, Play: lesson.Playing(library(), engine)}))
	programs := map[string]string{"default": lessons.DefaultProgram}
	for _, l := range course.Lessons("en") {
		if l.Part == "patterns" {
			continue // request handlers are not locks; the grading package tests them
		}
		for _, b := range l.Blocks {
			switch part := b.Part.(type) {
			case *lesson.Exercise:
				programs[part.ID] = part.Solution
			case *lesson.Code:
				if part.Program != nil { // SQL samples have no driver
					programs[part.Program.File] = part.Program.Source
				}
			}
		}
	}
	for name, source := range programs {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var got, want []ID
			var r *Report
			if name == "shared-locks/semaphore.mjs" {
				r = checkWith(t, source, Options{Workers: 2, Permits: 2})
			} else {
				r = check(t, source)
			}
			for _, f := range r.Findings {
				got = append(got, f.ID)
			}
			if id, ok := shownAsWrong[name]; ok {
				want = []ID{id}
			}
			if !slices.Equal(got, want) {
				t.Errorf("got %v, want %v", summarize(r), want)
			}
			if isSample := strings.HasSuffix(name, ".mjs"); !isSample && len(r.NotChecked) > 0 {
				t.Errorf("did not check %v", r.NotChecked)
			}
		})
	}
}
