package pacing

import (
	"lockstep/sim/trace"
	"lockstep/web/wall"
)

// record turns paced beats into flights, cues and ticks.
func (s *Script) record(beats []*beat) {
	if len(beats) == 0 {
		return
	}
	placeUnshown(beats)
	position, latest := -wall.Microsecond, wall.Span(0)
	for i, b := range beats {
		// Time stands still during a rest, unless the next message is already in the air.
		inAir := b.shown && b.lands() && !b.flight.Slow && b.flight.Start+fanGap < position
		if rested := min(s.End, b.at-1); rested > position && i > 0 && !inAir {
			s.clock = append(s.clock, tick{rested, beats[i-1].T})
		}
		position = max(b.at, position+wall.Microsecond)
		s.clock, s.End = append(s.clock, tick{position, b.T}), max(s.End, b.rest, position)
		cue := Cue{b.Event, position, position, b.shown}
		switch {
		case !b.shown:
		case b.Kind == trace.Send:
			s.Flights = append(s.Flights, b.flight)
		case b.at < latest:
			cue.At = b.at
		default:
			latest = b.at
		}
		if !b.derived {
			s.Cues = append(s.Cues, cue)
		}
	}
	s.clock = append(s.clock, tick{s.End, beats[len(beats)-1].T})
}

// placeUnshown spreads the beats that take no time over the quiet time before the next shown one.
func placeUnshown(beats []*beat) {
	free, now, from := wall.Span(0), beats[0].T, 1
	for i, next := range beats {
		if !next.shown {
			next.at = free
			continue
		}
		// A burst, such as a failed retry, passes at once, so that the picture does not flicker.
		burst, previous := now, now
		for _, b := range beats[min(from, i):i] {
			if b.T.Sub(previous) >= slow/2 || b.T.Sub(burst) > 2*slow || b.T == next.T {
				burst = b.T
			}
			previous = b.T
			b.at = min(free+next.wait*wall.Span(burst-now)/wall.Span(max(next.T-now, 1)), next.at)
		}
		free, now, from = max(free, next.rest), next.T, i+1
	}
	for i, b := range beats[1:] {
		follows := b.Kind == trace.Send && b.flight.IsReply || b.Kind == trace.Violation && !b.shown
		if follows && b.T == beats[i].T {
			b.at = beats[i].at // a reply is sent as its request lands, however late it flies
		}
	}
}
