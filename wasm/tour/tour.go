// Package tour plays the home page's scene unattended, pausing at each caption, and switches
// between its runs with and without fencing.
package tour

import (
	"lockstep/sim/trace"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/player"
	"lockstep/web/playback/walltime"
)

// readingTime is the pause at each caption, which has already appeared with its event.
const readingTime = 1400 * walltime.Millisecond

// Run is one run of the scene and the times of its captions.
type Run struct {
	Player *player.Player
	Stops  []trace.Time
}

// State is what the controls show.
type State struct {
	Run, Step     int  // indexes of the current run and caption
	Playing       bool // animating, or waiting for the next scheduled step
	Finished      bool
	ReducedMotion bool
}

// Tour moves the playheads of two runs that have the same number of captions.
type Tour struct {
	runs  [2]Run
	after func(walltime.Span, func())

	run, step     int  // indexes of the current run and stop
	playing       bool // the tour advances by itself
	reading       bool // waiting at a stop for readingTime to pass
	reducedMotion bool
}

// New returns a tour at its first caption. The function after schedules a call, replacing any
// pending one. With reduced motion the tour only moves on request.
func New(runs [2]Run, after func(walltime.Span, func()), reducedMotion bool) *Tour {
	t := &Tour{runs: runs, after: after, reducedMotion: reducedMotion}
	t.playFrom(0)
	return t
}

// Ready reports whether both runs have loaded.
func (t *Tour) Ready() bool { return t.runs[0].Player.Loaded() && t.runs[1].Player.Loaded() }

// Frame schedules the next step once the playhead stops moving, and returns the current state.
func (t *Tour) Frame() State {
	animating := t.playing && !t.reading
	if animating && t.Ready() && !t.playhead().Playing() {
		if t.finished() {
			t.playing = false
		} else {
			t.reading = true
			t.after(readingTime, t.advance)
		}
	}

	step := t.step
	if step > 0 && t.Ready() && !t.captionDue() {
		step-- // a caption waits for its event
	}
	return State{
		Run:           t.run,
		Step:          step,
		Playing:       t.playing,
		Finished:      t.finished(),
		ReducedMotion: t.reducedMotion,
	}
}

// Toggle pauses, resumes or replays. With reduced motion it shows the next step.
func (t *Tour) Toggle() {
	switch {
	case t.playing:
		t.pause()
	case t.finished():
		t.playFrom(0)
	case t.reducedMotion:
		t.Seek(t.step + 1)
	default:
		if t.arrived() {
			t.step++
		}
		t.animate()
	}
}

// Seek pauses at a step.
func (t *Tour) Seek(step int) {
	t.pause()
	t.step = min(max(step, 0), t.lastStep())
	t.playhead().SeekTo(t.stopTime(), -1)
}

// Switch continues in the other run, at the same step but no later than the one before the
// last, so that the outcome is animated. With reduced motion it jumps to the outcome.
func (t *Tour) Switch() {
	t.run = 1 - t.run
	if t.reducedMotion {
		t.Seek(t.lastStep())
		return
	}
	t.playFrom(min(t.step, t.lastStep()-1))
}

// SetReducedMotion applies a change of the user's preference.
func (t *Tour) SetReducedMotion(on bool) {
	t.reducedMotion = on
	if on {
		t.Seek(t.step)
	}
}

func (t *Tour) playFrom(step int) {
	t.Seek(step)
	t.playing = !t.reducedMotion
}

func (t *Tour) pause() {
	t.playing = false
	t.reading = false
	t.playhead().Pause()
}

// advance continues to the next stop when the reading time is over.
func (t *Tour) advance() {
	if t.reading { // otherwise the user intervened after the call was scheduled
		t.step++
		t.animate()
	}
}

// animate plays up to the current stop.
func (t *Tour) animate() {
	t.playing = true
	t.reading = false
	t.playhead().PlayTo(t.stopTime(), pacing.Never)
}

func (t *Tour) playhead() *player.Player { return t.runs[t.run].Player }
func (t *Tour) stopTime() trace.Time     { return t.runs[t.run].Stops[t.step] }
func (t *Tour) lastStep() int            { return len(t.runs[t.run].Stops) - 1 }

// captionDue reports whether the current stop's caption has appeared. That stop must not be the first.
func (t *Tour) captionDue() bool {
	m := t.playhead().Moment()
	return m.Arriving(m.Script.PositionOf(t.runs[t.run].Stops[t.step-1]), t.stopTime())
}

// arrived reports whether the playhead has reached the current stop.
func (t *Tour) arrived() bool { return t.playhead().Reached() >= t.stopTime() }

// finished reports whether the playhead has come to rest at the last stop.
func (t *Tour) finished() bool {
	return t.step == t.lastStep() && !t.playhead().Playing() && t.arrived()
}
