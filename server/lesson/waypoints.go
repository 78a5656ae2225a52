package lesson

import (
	"slices"

	"lockstep/internal/picture/depiction"
	"lockstep/internal/picture/motion"
	"lockstep/internal/picture/pacing"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
	"lockstep/web/player"
	"lockstep/web/scene"
	"lockstep/web/words"
)

// Waypoint is a static picture of a time at which the "Continue" button pauses playback. Pages
// step through these pictures until the viewer has loaded.
type Waypoint struct {
	At     trace.Time `json:"at"` // -1 for the end of the scene
	Clock  string     `json:"clock"`
	Narrow string     `json:"narrow"`         // SVG
	Wide   string     `json:"wide,omitempty"` // SVG
	Step   string     `json:"step,omitempty"` // its caption, if it is one of Redlock's steps
}

// Waypoints draws a guided scene at its start, its captions and its predictions, and at its
// end if no caption follows the last prediction. events is the scene's complete trace.
func (l *Lesson) Waypoints(s *Scene, events []trace.Event, c phrase.Catalog) []Waypoint {
	times := []trace.Time{s.Opening()}
	for _, stop := range s.Stops {
		times = append(times, stop.At)
	}
	lastQuestion := s.Opening()
	for _, b := range l.Blocks {
		if p, ok := b.Part.(*Predict); ok && p.Scene.ID == s.ID {
			times, lastQuestion = append(times, p.At), max(lastQuestion, p.At)
		}
	}
	slices.Sort(times)
	if times = slices.Compact(times); times[len(times)-1] == lastQuestion {
		times = append(times, -1)
	}
	p := player.New(s.Opening(), s.Until)
	p.Add(events, true)
	p.SetTelling(s.telling())
	timeline := s.Timeline(p, s.Detail, c)
	var list []Waypoint
	add := func(at trace.Time, step string) {
		if timeline != nil {
			timeline.Whole = s.Detail.Traffic() && timeline.Chart.Concludes(p)
		}
		draw := func(layout scene.Layout) string {
			o := scene.Options{Layout: layout, ID: s.ID, Detail: s.Detail, Words: c, Lang: s.Lang, Timeline: timeline}
			o.Playback = motion.Playback{Moment: p.Moment(), MaxWidth: motion.WideWidth}
			return string(scene.Draw(p.State(), p.Reached(), o).SVG())
		}
		list = append(list, Waypoint{At: at, Clock: words.Clocked(p.Reached()), Narrow: draw(scene.Figure), Wide: draw(scene.Stage), Step: step})
	}
	if s.telling() == pacing.BySteps {
		for _, step := range p.Moment().Script.Steps {
			p.StopAtBeat(step.Rest)
			add(p.Reached(), captionOf(s, p, c))
		}
		return list
	}
	for _, at := range times {
		if at < 0 {
			p.End()
		} else {
			p.SeekTo(at, -1)
		}
		add(at, "")
	}
	return list
}

// telling returns the words that accompany the scene's stills.
func (s *Scene) telling() pacing.Telling {
	if s.Detail == depiction.Steps {
		return pacing.BySteps
	}
	if len(s.Stops) > 0 {
		return pacing.ByAuthor
	}
	return pacing.ByEvents
}

// FirstGuided returns the scene whose static pictures the lesson's page preloads, or nil.
func (l *Lesson) FirstGuided() *Scene {
	if i := slices.IndexFunc(l.Scenes, (*Scene).Guided); i >= 0 {
		return l.Scenes[i]
	}
	return nil
}
