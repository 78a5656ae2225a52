package viewer

import (
	"lockstep/sim/trace"
	"lockstep/web/words"
)

// maxMillisecondSpeed is the highest speed, in percent, at which a running clock's milliseconds
// are legible.
const maxMillisecondSpeed = 25

// updateClock shows time t. During fast playback it shows only tenths of a second. With
// reduced motion the clock pauses at every step, so it always shows milliseconds.
func (f *Figure) updateClock(t trace.Time) {
	clock := words.Clocked(t)
	const tenth = trace.Time(100 * trace.Millisecond)
	switch {
	case !f.moving():
		f.rendered.pausedAt = t
	case t >= f.rendered.pausedAt && t-t%tenth < f.rendered.pausedAt: // dropping the milliseconds would set the clock back
	case !f.viewer.reducedMotion && f.player.Speed() > maxMillisecondSpeed:
		clock = words.Tenths(t)
	}
	if clock != f.rendered.clock {
		f.view.SetText(Clock, clock)
		f.rendered.clock = clock
	}
}
