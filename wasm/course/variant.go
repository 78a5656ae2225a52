package course

import (
	"slices"

	"lockstep/sim/trace"
	"lockstep/web/player"
)

// ShowVariant replaces the scene's run with another, paused at the given time or, if
// that is negative, at its end. The captions are hidden, since they describe the
// original. An empty run returns to the original.
func (s *Scene) ShowVariant(run string, at trace.Time) {
	if run == "" {
		s.figure.ShowOriginal()
		s.updateHalts()
		s.moved()
		return
	}
	if at < 0 {
		at = endOfRun
	}
	before := s.figure.Player()
	s.replayChange = false
	s.figure.ShowVariant(run, at, func() {
		s.hold(false)
		s.variantAt = at
		if s.stepwise() {
			s.jumpToStep(s.guide.step)
		} else if s.replayChange {
			p, points := s.figure.Player(), s.guide.waypoints
			p.Home()
			if step := points.passed(min(firstDifference(before, p), at) - 1); step > 0 {
				p.SeekTo(points[step-1], -1)
			}
			p.PlayTo(at, p.Moment().StepLimit())
		}
	})
}

// firstDifference returns the time at which two runs part.
func firstDifference(a, b *player.Player) trace.Time {
	alike := func(x, y *trace.Event) bool {
		return x.Kind == y.Kind && x.T == y.T && x.OK == y.OK && x.Who+x.Why == y.Who+y.Why
	}
	for step := range min(a.Steps(), b.Steps()) {
		if !slices.EqualFunc(a.StepEvents(step), b.StepEvents(step), alike) {
			return min(a.StepTime(step), b.StepTime(step))
		}
	}
	return endOfRun
}

// doVariant handles the guide's buttons while a variant is displayed: Back returns to
// the original, and Replay animates the variant from the start of the scene.
func (s *Scene) doVariant(name string) bool {
	switch p := s.figure.Player(); {
	case name == "previous":
		s.ShowVariant("", 0)
	case name == "continue" && p.Playing():
		s.jump(s.variantAt)
	case name == "continue":
		p.SeekTo(s.guide.waypoints[0], -1)
		p.PlayTo(s.variantAt, 2*p.Moment().StepLimit())
		s.moved()
	case name == "details":
		s.guide.details = !s.guide.details
		s.figure.Update()
	default:
		return false
	}
	return true
}
