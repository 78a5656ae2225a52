package stage

import "lockstep/sim/trace"

// repairStart returns where to begin playing a repair to someone who has seen another run: at the last
// acquisition or fault before the two differ, or before the first violation if they do not. Another kind of
// lock differs from the beginning.
func repairStart(seen, repair []*trace.Event) (start trace.Time) {
	if len(seen) == 0 || len(seen[0].Clients) == 0 || seen[0].Clients[0].Lock != repair[0].Clients[0].Lock {
		return 0
	}
	const tolerance = 100 * trace.Millisecond // other latencies are no difference
	acquired := false
	for {
		seen, repair = nextMilestone(seen[1:]), nextMilestone(repair[1:])
		if len(seen) == 0 || len(repair) == 0 {
			return start
		}
		a, b := seen[0], repair[0]
		switch gap := a.T.Sub(b.T); {
		case a.Kind != b.Kind || a.Who != b.Who || a.OK != b.OK || max(gap, -gap) > tolerance || b.Kind == trace.Violation:
			return start
		case b.Kind == trace.Hold:
			start, acquired = b.T, true
		case b.Kind == trace.Fault && !acquired: // it has met the acquisition
			return 0
		case b.Kind == trace.Fault:
			start = b.T - 1
		}
	}
}

// nextMilestone skips the events that a story would not show.
func nextMilestone(events []*trace.Event) []*trace.Event {
	for i, e := range events {
		switch e.Kind {
		case trace.Hold, trace.Extend, trace.Lost, trace.Release, trace.Fault, trace.Promote, trace.Write, trace.Violation:
			return events[i:]
		}
	}
	return nil
}
