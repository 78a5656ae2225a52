package stage

import (
	"lockstep/sim/trace"
	"lockstep/wasm/viewer"
	"lockstep/web/tree"
)

// playback holds the run in the picture and the run that is about to replace it, and moves the
// playhead. Only the switcher changes the two runs.
type playback struct {
	figure    *viewer.Figure
	exactTime bool // report the exact time while paused, because a challenge's actions depend on it

	shown      *loadedRun
	incoming   *loadedRun // the run to show once it has loaded, or nil
	transition transition // how to show the incoming run
	switches   int        // how many times the shown run has been replaced
	rested     bool       // playback has stopped on an answer in this frame

	whenComplete []func() // see deferUntilComplete
}

// transition describes where to put the playhead, and what else to do, when the incoming run
// is shown.
type transition struct {
	at           trace.Time
	happened     int // number of events applied, to choose among events with the same time; or -1 for all
	play         bool
	announcement string // text for screen readers
	problem      string // error that explains why this run is shown
	push         bool   // whether a browser history entry still has to be added
	onShown      func() // may be nil

	seamless bool // playback goes on while the run loads, and continues in it from the same frame
	order    int  // if not 0, at is the time of this acquisition in the incoming run

	view *tree.View // the view to restore from the URL, or nil
}

// now returns the simulated time shown in the picture.
func (p *playback) now() trace.Time {
	playhead := p.shown.player
	if p.exactTime && !playhead.Playing() {
		return playhead.Reached() // may lie between events, even with reduced motion
	}
	return playhead.Time()
}

// deferUntilShown reports whether a run is loading and, if so, schedules do(arg) to be called
// once that run is shown. A later call replaces the scheduled one.
func (p *playback) deferUntilShown(do func(arg string), arg string) bool {
	if p.incoming == nil {
		return false
	}
	p.transition.onShown = func() { do(arg) }
	return true
}

// queueUntilShown is like deferUntilShown, but keeps the calls that are already scheduled.
func (p *playback) queueUntilShown(do func()) bool {
	earlier := p.transition.onShown
	return p.deferUntilShown(func(string) {
		if earlier != nil {
			earlier()
		}
		do()
	}, "")
}

// resume starts playback unless the playhead is at the end.
func (p *playback) resume() {
	if playhead := p.shown.player; !playhead.AtEnd() {
		playhead.Play()
	}
}

// pauseAt pauses at time t, after the events at that time.
func (p *playback) pauseAt(t trace.Time) {
	playhead := p.shown.player
	playhead.Pause()
	playhead.SeekTo(t, -1)
	p.figure.Refresh("")
}

// pauseAtEvent pauses at the step that contains event seq.
func (p *playback) pauseAtEvent(seq int) {
	playhead := p.shown.player
	playhead.Pause()
	playhead.SeekEvent(seq)
	p.figure.Refresh("")
}
