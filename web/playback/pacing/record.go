package pacing

import (
	"lockstep/sim/trace"
	"lockstep/web/playback/walltime"
)

// record turns paced items into flights, cues and ticks. The playhead passes events in the order of the
// trace, at least a microsecond apart, even where a volley makes them appear in another order.
func (s *Script) record(items []*item) {
	if len(items) == 0 {
		return
	}
	placeUnshown(items)
	placeWithCauses(items)

	position := -walltime.Microsecond // of the previous item
	var latest walltime.Span          // when the latest shown item appears, not counting sends
	for i, it := range items {
		// Time stands still during a rest, unless the next message is already in the air.
		inAir := it.shown && it.lands() && !it.flight.Slow && it.flight.Start+fanGap < position
		restEnd := min(s.End, it.at-1)
		if i > 0 && restEnd > position && !inAir {
			s.clock = append(s.clock, tick{restEnd, items[i-1].T})
		}

		position = max(it.at, position+walltime.Microsecond)
		s.clock = append(s.clock, tick{position, it.T})
		s.End = max(s.End, it.rest, position)

		cue := Cue{Event: it.Event, Position: position, At: position, Shown: it.shown, Flight: it.flight}
		if it.shown {
			switch {
			case it.Kind == trace.Send:
				s.Flights = append(s.Flights, it.flight)
			case it.at < latest: // it overtakes an earlier event
				cue.At = it.at
			default:
				latest = it.at
			}
		}
		if !it.derived {
			s.Cues = append(s.Cues, cue)
		}
	}
	s.clock = append(s.clock, tick{s.End, items[len(items)-1].T})
}

// placeUnshown gives a wall time to the items that the pacer has not seen, because they take no time.
func placeUnshown(items []*item) {
	var free walltime.Span // when the shown items so far have come to rest
	since := items[0].T
	first := 1 // index of the first item to spread; the run's first item stays at 0
	for i, it := range items {
		if !it.shown {
			it.at = free // final, unless a shown item follows
			continue
		}

		spread(items[min(first, i):i], it, free, since)
		free = max(free, it.rest)
		since = it.T
		first = i + 1
	}
}

// spread distributes unshown items over the quiet time before the next shown one, in proportion to their
// simulated times. The quiet time begins at the position from, and at the simulated time since.
// A burst, such as a failed retry, passes at once, so that the picture does not flicker.
func spread(unshown []*item, next *item, from walltime.Span, since trace.Time) {
	const (
		burstGap = slow / 2 // a gap this long ends a burst
		maxBurst = 2 * slow
	)
	whole := walltime.Span(max(next.T-since, 1))

	burstStart := since
	previous := since
	for _, it := range unshown {
		if it.T.Sub(previous) >= burstGap || it.T.Sub(burstStart) > maxBurst || it.T == next.T {
			burstStart = it.T
		}
		previous = it.T

		elapsed := walltime.Span(burstStart - since)
		it.at = min(from+next.wait*elapsed/whole, next.at)
	}
}

// placeWithCauses moves a reply's Send, and an unshown violation, to the item before it in the same instant.
// A reply is thus sent as its request lands, however late it flies.
func placeWithCauses(items []*item) {
	for i, it := range items[1:] {
		cause := items[i]
		reply := it.Kind == trace.Send && it.flight.IsReply
		unshownViolation := it.Kind == trace.Violation && !it.shown
		if (reply || unshownViolation) && it.T == cause.T {
			it.at = cause.at
		}
	}
}
