package course

import "lockstep/sim/trace"

// AwaitsPrediction reports whether the scene has a prediction that has not been made.
func (s *Scene) AwaitsPrediction() bool {
	for _, q := range s.predictions {
		if !q.Answered() {
			return true
		}
	}
	return false
}

// CaptionSpan finishes any animation and returns the time of the previous waypoint, or -1 at
// the first one. The current caption of a guided scene describes everything after that time.
// ok is false if the learner is looking at a single event instead.
func (s *Scene) CaptionSpan() (after trace.Time, ok bool) {
	if s.guide == nil || s.guide.details {
		return 0, false
	}
	if t, animating := s.figure.Player().Destination(); animating {
		s.jump(t)
	}
	points := s.guide.waypoints
	passed := points.passed(s.position())
	if passed > 1 && points[passed-1]-points[passed-2] == 1 { // a chart is about the outcome just before it
		passed--
	}
	if passed > 1 {
		return points[passed-2], true
	}
	return -1, true
}
