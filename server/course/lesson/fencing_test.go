package lesson_test

import (
	"slices"
	"testing"

	"lockstep/server/course/lesson"
	"lockstep/server/testing/coursetest"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// The text says that no pause can damage the data, whether it comes before the token or before the
// write. With tokens from elsewhere and none on reads, some pauses must, or the sweep would prove nothing.
func TestTheTaughtFencingSurvivesEveryPause(t *testing.T) {
	course, engine := builtInCourse(t), world.NewEngine()
	defer engine.Close()
	for slug, id := range map[string]string{"fencing": "numbered", "locks-in-ten-minutes": "fenced"} {
		l, _ := course.Lesson("en", slug)
		scene := l.Scenes[slices.IndexFunc(l.Scenes, func(s *lesson.Scene) bool { return s.ID == id })]
		brokenBy := func(changes ...run.Param) (pauses []trace.Duration) {
			for pause := trace.Second; pause <= 16*trace.Second; pause += trace.Second / 4 {
				r := scene.Run
				r.Params = append([]run.Param{{Name: "faults.0.pause.for", Value: pause.String()}}, changes...)
				for _, p := range scene.Run.Params {
					if !slices.ContainsFunc(changes, func(c run.Param) bool { return c.Name == p.Name }) {
						r.Params = append(r.Params, p)
					}
				}
				events, err := coursetest.Library(t).Play(engine, &r, 0)
				if err != nil {
					t.Fatal(err)
				}
				if events[len(events)-1].Verdict == trace.VerdictBroken {
					pauses = append(pauses, pause)
				}
			}
			return pauses
		}
		for _, phase := range []string{"count", "number", "read", "write"} {
			if pauses := brokenBy(run.Param{Name: "faults.0.when.phase", Value: phase}, run.Param{Name: "lock.stop_at_validity", Value: "false"}); len(pauses) > 0 {
				t.Errorf("%s#%s: pauses of %v in the phase %s break it", slug, id, pauses, phase)
			}
		}
		if len(brokenBy(run.Param{Name: "lock.fence", Value: "consensus"}, run.Param{Name: "lock.fence_on_read", Value: "false"})) == 0 {
			t.Errorf("%s#%s: no pause breaks it, even without tokens on reads", slug, id)
		}
	}
}
