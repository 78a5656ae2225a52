package course

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/picture/pacing"
	"lockstep/sim/trace"
	"lockstep/wasm/viewer"
	"lockstep/web/running"
)

// Scene is a figure in a lesson. It implements viewer.Companion.
type Scene struct {
	ID    string
	Stops []Stop
	Steps []string // for each item of the step list, the space-separated phases that highlight it

	lesson      *Lesson
	view        SceneView
	figure      *viewer.Figure
	guide       *guide // nil unless the scene is guided
	stops       instants
	predictions []*Question // in page order

	variantAt    trace.Time // the time at which the displayed variant is paused
	replayChange bool       // the variant that is loading will play

	playing         bool      // whether the figure was playing in the last frame
	stop            int       // index of the visible caption
	step            int       // index of the highlighted step
	asked           *Question // the open prediction, or nil
	shownPrediction *Question // the prediction that the view shows
}

// Stop is a time at which playback pauses, and its caption as plain text.
type Stop struct {
	At  trace.Time
	Say string
}

// begin attaches the scene to its figure and restores a saved position.
func (s *Scene) begin(saved string) {
	for _, stop := range s.Stops {
		s.stops = s.stops.with(stop.At)
	}
	s.stop, s.step = -1, -1
	s.view.Stop(-1)
	s.figure.SetCompanion(s)
	s.updateHalts()
	if s.guide != nil {
		s.beginGuide()
	}
	s.restorePosition(saved)
}

// updateHalts makes playback pause at the captioned pause points and at unanswered
// predictions.
func (s *Scene) updateHalts() {
	at := append(instants(nil), s.stops...)
	for _, q := range s.predictions {
		if !q.Answered() {
			at = at.with(q.At)
		}
	}
	s.figure.Player().SetHalts(at)
}

// Framed updates the caption, the step list and the prediction for the figure's time.
func (s *Scene) Framed() {
	p := s.figure.Player()
	if !p.Ready() {
		return
	}
	now := s.position()
	stop := s.stops.passed(s.captionTime()) - 1
	if s.figure.ShowsVariant() {
		now, stop = endOfRun, -1
	}
	if s.stepwise() {
		s.followSteps()
	} else if s.guide != nil {
		s.guide.show(now, p.Playing())
	}
	if stop != s.stop {
		s.stop = stop
		s.view.Stop(stop)
	}
	s.highlightStep(p.State())
	s.showPrediction(now)
	if s.playing && !p.Playing() { // playback has just paused
		var sentences []string
		if stop >= 0 && s.stops[stop] == now {
			sentences = append(sentences, s.Stops[stop].Say)
		}
		if s.shownPrediction != nil {
			sentences = append(sentences, s.lesson.phrases.Say("course.waits", "ask", s.shownPrediction.Ask))
		}
		switch {
		case len(sentences) > 0 && s.guide != nil && !s.guide.details:
			s.figure.Announce(strings.Join(sentences, " "))
		case len(sentences) > 0 || s.guide != nil:
			s.figure.Refresh(strings.Join(sentences, " "))
		}
	}
	s.playing = p.Playing()
}

// highlightStep highlights the step of the followed client's phase.
func (s *Scene) highlightStep(state *trace.State) {
	if len(s.Steps) == 0 {
		return
	}
	step := -1
	if n, ok := s.figure.Player().Moment().Step(); ok && len(s.Steps) == pacing.LastStep {
		step = n - 1
	} else if c := state.Client(trace.ClientID(running.Client(state))); c != nil && c.Line != 0 {
		for i, phases := range s.Steps {
			if step < 0 && strings.Contains(" "+phases+" ", " "+c.Phase+" ") {
				step = i
			}
		}
	}
	if step != s.step {
		s.step = step
		s.view.Light(step)
	}
}

// watch resumes playback from t.
func (s *Scene) watch(t trace.Time) {
	s.ShowVariant("", 0)
	p := s.figure.Player()
	p.SeekTo(t, -1)
	s.asked = nil
	if s.guide != nil {
		s.advance()
	} else {
		p.Play()
	}
	s.view.Approach()
	s.figure.Update()
}

// Retry does nothing, because a scene makes no requests of its own.
func (s *Scene) Retry() {}

// encodePosition returns the position to save, or "" if the playhead was never moved.
func (s *Scene) encodePosition() string {
	p := s.figure.Player()
	if !p.Ready() || !p.Moved() || s.figure.ShowsVariant() {
		return ""
	}
	if s.stepwise() {
		return s.lesson.edition + " step " + strconv.Itoa(s.guide.step)
	}
	at := p.Time()
	if s.guide != nil {
		at = s.position() // with reduced motion, p.Time is the time of the last event before the pause point
	}
	return s.lesson.edition + " " + strconv.Itoa(int(at)) + " " + strconv.Itoa(p.Happened())
}

// restorePosition seeks to a saved position, unless the lesson's edition has changed.
func (s *Scene) restorePosition(saved string) {
	edition, saved, _ := strings.Cut(saved, " ")
	t, happened, _ := strings.Cut(saved, " ")
	at, ok := trace.ParseWhole(t, math.MaxInt64)
	n, _ := trace.ParseWhole(happened, math.MaxInt32)
	if t == "step" && edition == s.lesson.edition && s.stepwise() {
		s.guide.step = min(int(n), pacing.LastStep)
	} else if ok && edition == s.lesson.edition {
		s.figure.Player().SeekTo(trace.Time(at), int(n))
	}
}

// instants is a sorted set of times.
type instants []trace.Time

func (list instants) with(t trace.Time) instants {
	i := list.passed(t)
	if i > 0 && list[i-1] == t {
		return list
	}
	return slices.Insert(list, i, t)
}

// passed returns the number of times at or before t.
func (list instants) passed(t trace.Time) int {
	n := 0
	for n < len(list) && list[n] <= t {
		n++
	}
	return n
}
