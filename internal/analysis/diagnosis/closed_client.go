package diagnosis

import (
	"strings"

	"lockstep/sim/trace"
)

// ForgottenTimer reports whether a program failed because a timer used a closed Redis client after the
// work and the release.
func ForgottenTimer(events []*trace.Event, failure *trace.Event) bool {
	// These are the errors of node-redis and of ioredis.
	if !strings.Contains(failure.Detail, "The client is closed") && !strings.Contains(failure.Detail, "Connection is closed") {
		return false
	}
	var worked, released, woken bool
	for _, e := range events {
		if e == failure {
			break
		}
		switch {
		case e.Kind == trace.Send && e.From == failure.Who && e.Purpose == trace.ToRelease:
			released = worked
		case e.Who != failure.Who:
		case e.Kind == trace.Enter:
			worked, released = true, false
		case e.Kind == trace.Deliver, e.Kind == trace.Heal:
			woken = e.T == failure.T // by a reply or the end of a pause, so perhaps not by a timer
		}
	}
	return released && !woken
}
