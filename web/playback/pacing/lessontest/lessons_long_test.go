//go:build long

package lessontest

import (
	"cmp"
	"regexp"
	"slices"
	"testing"

	"lockstep/lessons"
	"lockstep/server/course/lesson"
	"lockstep/server/testing/coursetest"
	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/player"
	"lockstep/web/playback/walltime"
	"lockstep/web/text/phrase"
)

// playedCourse is loaded by the first test that needs it.
var playedCourse *lesson.Course

func loadCourse(t *testing.T) (*lesson.Course, func(*run.Run) ([]trace.Event, error)) {
	engine := world.NewEngine()
	t.Cleanup(engine.Close)
	play := func(r *run.Run) ([]trace.Event, error) { return coursetest.Library(t).Play(engine, r, 0) }
	if playedCourse != nil {
		return playedCourse, play
	}
	phrases := make(map[string]phrase.Catalog)
	for _, lang := range phrase.Languages {
		phrases[lang] = coursetest.Phrases(t, lang)
	}
	course, err := lesson.Load(lessons.FS, lesson.Options{Phrases: phrases, Source: lock.Source, Play: play})
	if err != nil {
		t.Fatal(err)
	}
	playedCourse = course
	return course, play
}

// Translations have the same stops, so the English lessons stand for all.
func TestLessonStepsAreShort(t *testing.T) {
	course, play := loadCourse(t)
	steps, phrases := 0, coursetest.Phrases(t, "en")
	for _, l := range append(course.Pages("en"), course.Talks()...) {
		if l.Lang != "en" {
			continue
		}
		for _, s := range l.Scenes {
			if !s.Detail.Simple() || s.Detail.Traffic() {
				continue
			}
			events, err := play(&s.Run)
			if err != nil {
				t.Fatal(err)
			}
			p, from := authored(events), s.Opening()
			for _, w := range l.Waypoints(s, events, phrases)[1:] {
				to := w.At
				if to < 0 {
					to = cmp.Or(s.Until, events[len(events)-1].T)
				}
				p.SeekTo(from, -1)
				if _, took := playTo(p, to); took > pacing.MaxStep {
					t.Errorf("%s#%s: the step from %v to %v plays for %d ms; add a stop", l.Slug, s.ID, trace.Duration(from), trace.Duration(to), took/walltime.Millisecond)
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

func authored(events []trace.Event) *player.Player {
	p := player.New(0, 0)
	p.Add(events, true)
	p.SetTelling(pacing.ByAuthor)
	return p
}

// playTo plays to a stop, and returns when its caption appears and when the playhead arrives.
func playTo(p *player.Player, stop trace.Time) (caption, arrival walltime.Span) {
	const frame = 5 * walltime.Millisecond
	for p.PlayTo(stop, pacing.Never); p.Playing(); p.Tick(frame) {
		arrival += frame
		if p.Underway() {
			caption = arrival
		}
	}
	return caption, arrival
}

// With -v, this lists the time from each figure's start to its outcome.
func TestOverviewGetsToThePoint(t *testing.T) {
	course, play := loadCourse(t)
	for _, lang := range phrase.Languages {
		l, _ := course.Lesson(lang, "locks-in-ten-minutes")
		var times []walltime.Span
		for _, s := range l.Scenes {
			events, err := play(&s.Run)
			if err != nil {
				t.Fatal(err)
			}
			captions := autoplay(t, s, authored(events))
			if l.Slides.Figures[s.ID].ChartAt > 0 { // it follows the outcome
				captions = captions[:len(captions)-1]
			}
			took := captions[len(captions)-1]
			t.Logf("%s, %s: %d ms", lang, s.ID, took.Milliseconds())
			if took > 20*walltime.Second || len(captions) > 5 {
				t.Errorf("%s, %s: want the outcome within 20 s and five stops", lang, s.ID)
			}
			times = append(times, took)
		}
		slices.Sort(times)
		if median := (times[(len(times)-1)/2] + times[len(times)/2]) / 2; median > 15*walltime.Second {
			t.Errorf("%s: the median is %d ms", lang, median.Milliseconds())
		}
	}
}

var tag = regexp.MustCompile(`<[^>]*>`)

// autoplay returns when each of a scene's captions appears, and checks that there is time to read them.
func autoplay(t *testing.T, s *lesson.Scene, p *player.Player) []walltime.Span {
	var stops []trace.Time
	for _, stop := range s.Stops {
		stops = append(stops, stop.At)
	}
	p.SeekTo(stops[0], -1)
	var now walltime.Span
	shown := []walltime.Span{0}
	for i, next := range stops[1:] {
		text := tag.ReplaceAllString(string(s.Stops[i].Say), "")
		now += p.Moment().Script.RestAt(stops, i, text)
		caption, arrival := playTo(p, next)
		if had := now + caption - shown[i]; had+50*walltime.Millisecond < keyevents.TimeToRead(keyevents.CountWords(text)) {
			t.Errorf("%q shows for only %d ms", text, had.Milliseconds())
		}
		shown, now = append(shown, now+caption), now+arrival
	}
	return shown
}
