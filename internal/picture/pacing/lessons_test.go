//go:build long

package pacing_test

import (
	"cmp"
	"testing"

	"lockstep/internal/picture/pacing"
	"lockstep/internal/testing/coursetest"
	"lockstep/lessons"
	"lockstep/server/lesson"
	"lockstep/sim/because"
	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/phrase"
	"lockstep/web/wall"
)

// Translations have the same stops, so the English lessons stand for all.
func TestLessonStepsAreShort(t *testing.T) {
	engine := world.NewEngine()
	defer engine.Close()
	play := func(r *run.Run) ([]trace.Event, error) { return coursetest.Library(t).Play(engine, r, 0) }
	phrases := make(map[string]phrase.Catalog)
	for _, lang := range phrase.Languages {
		phrases[lang] = coursetest.Phrases(t, lang)
	}
	course, err := lesson.Load(lessons.FS, lesson.Options{Phrases: phrases, Source: lock.Source, Play: play})
	if err != nil {
		t.Fatal(err)
	}
	steps := 0
	for _, l := range course.Pages("en") {
		for _, s := range l.Scenes {
			if !s.Detail.Simple() || s.Detail.Traffic() {
				continue
			}
			events, err := play(&s.Run)
			if err != nil {
				t.Fatal(err)
			}
			script, from := pacing.New(nil, because.Pointers(events)), s.Opening()
			for _, w := range l.Waypoints(s, events, phrases["en"])[1:] {
				to := w.At
				if to < 0 {
					to = cmp.Or(s.Until, events[len(events)-1].T)
				}
				if took := script.Between(script.PositionOf(from), script.PositionOf(to), pacing.ByAuthor); took > pacing.MaxStep {
					t.Errorf("%s#%s: the step from %v to %v plays for %d ms; add a stop", l.Slug, s.ID, trace.Duration(from), trace.Duration(to), took/wall.Millisecond)
				}
				from = to
				steps++
			}
		}
	}
	if steps == 0 {
		t.Error("no lesson has an animated scene")
	}
}
