package course

import (
	"slices"

	"lockstep/sim/trace"
	"lockstep/wasm/figures"
	"lockstep/web/playback/pacing"
)

const endOfRun = pacing.EndOfRun

// GuideState is what the controls of a guided scene show.
type GuideState struct {
	Step, Steps int  // the current waypoint, from 1, and how many there are; or else Redlock's step, from 0
	AtStart     bool // the Back button has no earlier waypoint to go to
	Details     bool // the full picture and the event controls are shown
}

// GuideView displays the controls of a guided scene.
type GuideView interface {
	ShowGuide(GuideState)

	// OpensOnChart reports whether the scene opens at its last waypoint.
	OpensOnChart() bool

	// DrawsSteps reports whether the picture lists Redlock's steps.
	DrawsSteps() bool

	// HasDetailsButton reports whether the reader can show the details and hide them again.
	HasDetailsButton() bool
}

// guide moves a scene between its waypoints: the start, the captioned pause points and the
// predictions. The reader presses Continue, watches the run up to the next waypoint, and reads the
// caption there.
type guide struct {
	view      GuideView
	waypoints instants
	step      int  // the current one of Redlock's steps, in a stepwise scene
	details   bool // the reader has asked for the full picture and the event controls
	held      bool // the animation in progress is suspended

	// What the controls were last updated for.
	shown        GuideState
	shownPlaying bool
}

// Guide gives the scene Continue, Back and Show details controls. Call it before
// [Lesson.Begin].
func (s *Scene) Guide(view GuideView) { s.guide = &guide{view: view} }

// Telling returns the words that a guided scene shows now.
func (s *Scene) Telling() pacing.Telling {
	if s.guide.details {
		return pacing.ByEvents
	}
	hasCaptions := len(s.Stops) > 0
	listsRedlockSteps := slices.Contains(s.Steps, trace.PhaseReadClockAgain)
	return pacing.TellingOf(s.stepwise(), hasCaptions, listsRedlockSteps)
}

// beginGuide goes to the first waypoint, or to the last if the scene opens on its chart.
func (s *Scene) beginGuide() {
	var predictionTimes []trace.Time
	for _, q := range s.predictions {
		predictionTimes = append(predictionTimes, q.At)
	}
	s.guide.waypoints = pacing.Waypoints(s.figure.Scene().Start, s.stopTimes, predictionTimes)

	opening := 0
	if s.guide.view.OpensOnChart() {
		opening = len(s.guide.waypoints) - 1
	}
	s.figure.Player().SeekTo(s.guide.waypoints[opening], -1)
}

// captionTime returns the time that the caption describes. During a step, the caption waits for its event.
func (s *Scene) captionTime() trace.Time {
	p := s.figure.Player()
	if p.Underway() {
		t, _ := p.Destination()
		return min(p.Reached(), t-1)
	}
	return s.position()
}

// position returns the time at which the scene is paused or, during a step, will pause.
func (s *Scene) position() trace.Time {
	p := s.figure.Player()
	if t, ok := p.Destination(); ok {
		return t
	}
	if s.guide != nil && p.AtEnd() && !slices.Contains(s.guide.waypoints, p.Reached()) {
		return endOfRun
	}
	return p.Reached()
}

// Do handles the buttons "continue", "previous" and "details" of a guided scene, and
// reports whether name is one of them. After [Scene.ShowVariant], "replay-change" makes the
// variant play from the step in which it first differs. A scene that plays by itself also gets
// "hold" and "resume", which suspend a step, "start-over", and "conclude", which skips to its outcome.
func (s *Scene) Do(name string) bool {
	if s.stepwise() && s.doStep(name) {
		return true
	}
	if s.guide == nil || !s.figure.Player().Ready() {
		return false
	}

	if name == "continue" && s.guide.held {
		name = "resume"
	}
	switch name {
	case "replay-change":
		s.replayChange = true
	case "hold":
		s.hold(s.figure.Player().Playing())
	case "resume":
		s.hold(false)
	case "conclude":
		s.conclude()
		s.asked = s.unansweredAt(s.position())
	case "start-over":
		s.ShowVariant("", 0)
		s.jump(s.guide.waypoints[0])
	default:
		return s.doButton(name)
	}
	return true
}

// doButton handles the reader's three buttons, and reports whether name is one of them.
func (s *Scene) doButton(name string) bool {
	s.hold(false)
	if s.figure.ShowsVariant() {
		return s.doVariant(name)
	}

	switch name {
	case "continue":
		s.advance()
	case "previous":
		s.goBack()
	case "details":
		s.toggleDetails()
	default:
		return false
	}
	return true
}

// advance animates to the next waypoint. It finishes an animation in progress instead,
// opens an unanswered prediction, and starts over after the last waypoint.
func (s *Scene) advance() {
	p := s.figure.Player()
	if destination, animating := p.Destination(); animating {
		s.jump(destination)
		return
	}
	if q := s.unansweredAt(s.position()); q != nil {
		s.asked = q
		s.moved()
		return
	}

	points := s.guide.waypoints
	next := points.passed(s.position())
	finished := next == len(points) || (p.AtEnd() && points[next] == endOfRun)
	if finished {
		s.jump(points[0])
		return
	}
	p.PlayTo(points[next], p.Moment().StepLimit())
	s.moved()
}

// goBack returns from a prediction to the caption that it replaced, or else to the previous waypoint.
func (s *Scene) goBack() {
	if s.asked != nil && s.captionFirst(s.asked.At) {
		s.asked = nil
		s.moved()
		return
	}
	s.jump(s.guide.waypointAt(s.position() - 1))
}

func (s *Scene) toggleDetails() {
	s.guide.details = !s.guide.details
	if !s.guide.details {
		// The learner may have moved to a time that the caption does not describe.
		s.jump(s.guide.waypointAt(s.position()))
	}
	s.figure.Update()
}

// waypointAt returns the last waypoint at or before t, or else the first one.
func (g *guide) waypointAt(t trace.Time) trace.Time {
	return g.waypoints[max(g.waypoints.passed(t)-1, 0)]
}

// conclude skips to the last waypoint, or to an unanswered prediction before it.
func (s *Scene) conclude() {
	switch points := s.guide.waypoints; {
	case s.stepwise():
		s.jumpToStep(pacing.LastStep)
	case s.figure.ShowsVariant():
		s.jump(s.variantAt)
	default:
		s.jump(s.limit(points[len(points)-1]))
	}
}

// hold suspends or resumes the step in progress.
func (s *Scene) hold(on bool) {
	if s.guide != nil {
		s.guide.held = on
		s.figure.Hold(on)
	}
}

func (s *Scene) jump(t trace.Time) {
	p := s.figure.Player()
	p.Pause()
	p.SeekTo(t, -1)
	s.moved()
}

// moved redraws the figure, and has screen readers announce the caption once the playhead
// stops moving.
func (s *Scene) moved() {
	s.hold(false)
	s.announceOnPause = true
	s.figure.Use()
}

// Pressed makes the playback keys move between waypoints while details are hidden.
func (s *Scene) Pressed(k figures.Key) bool {
	if s.guide == nil || s.guide.details || !s.figure.Player().Ready() {
		return false
	}

	command := k.Command()
	hasPausePoints := len(s.Stops) > 0 || len(s.predictions) > 0 || s.stepwise()
	if !hasPausePoints && (command == figures.Step || command == figures.Back) {
		return false // the figure moves by beats
	}

	switch command {
	case figures.Toggle, figures.Step, figures.Next:
		s.Do("continue")
	case figures.Back:
		s.Do("previous")
	case figures.Home:
		s.guide.step = 0
		s.jump(s.guide.waypoints[0])
	case figures.End:
		s.conclude()
	case figures.Keys:
		if s.guide.view.HasDetailsButton() {
			s.Do("details") // the list of keys is part of the details
		}
		return false
	default:
		return false
	}
	return true
}

// show updates the controls for the position t.
func (g *guide) show(t trace.Time, playing bool) {
	state := GuideState{
		Step:    max(g.waypoints.passed(t), 1),
		Steps:   len(g.waypoints),
		AtStart: t <= g.waypoints[0],
		Details: g.details,
	}
	g.update(state, playing)
}

// update passes a changed state to the view. Its labels also depend on whether the figure is playing.
func (g *guide) update(state GuideState, playing bool) {
	if state != g.shown || playing != g.shownPlaying {
		g.shown = state
		g.shownPlaying = playing
		g.view.ShowGuide(state)
	}
}
