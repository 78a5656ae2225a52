package playground

import (
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/playback/pacing"
	"lockstep/web/playground/shop"
	"lockstep/web/playground/tap"
)

// firstTapDelay is how long after the first acquisition an untouched shop waits for a tap. The holder
// is working then, and its key has not reached the replica.
const firstTapDelay = 750 * trace.Millisecond

// shopControls starts the playback of the shop, the scenario in which two clients keep selling from
// one stock.
//
// Unlike other runs, a shop plays by itself. An untouched one, which has no faults, plays until a tap
// would do damage and waits there. After a change of settings, the shop replays from the acquisition
// that the last fault hit, so that the visitor sees the same fault with the new lock.
type shopControls struct {
	view     View
	playback *playback
	history  *history
	editor   *editor
	inRoom   bool

	opened  bool // open has had its one chance to start playback
	mayLoop bool // the last frame showed the last event, outside a step and without reduced motion
}

// showsShop reports whether the page has the shop's controls, and its run is a shop.
func showsShop(v View, p *playback) bool {
	return v.Has(Story) && p.shown.isPlaygroundShop()
}

// isPlaygroundShop reports whether l is a shop outside a challenge.
func (l *loadedRun) isPlaygroundShop() bool {
	return l.puzzle == nil && len(l.events) > 0 && shop.Is(l.events[0])
}

// open starts the shop that the page has loaded, once enough of it has arrived. One with faults
// plays from just before them. One whose address names a moment stays there.
func (c *shopControls) open() {
	if c.opened {
		return
	}
	l := c.playback.shown
	untouched := len(l.run.Actions) == 0
	_, known := c.firstTapTime()
	loaded := l.complete || (untouched && known)
	if !loaded {
		return
	}
	c.opened = true

	namesMoment := l.player.Time() > 0
	showsDetails := l.player.Moment().Telling != pacing.ByBeats
	alreadyChanged := c.playback.incoming != nil || c.playback.switches > 0
	if namesMoment || showsDetails || alreadyChanged {
		return
	}

	if untouched {
		l.player.SeekTo(0, 0)
	} else {
		_, at := c.playback.acquisitionBeforeFault()
		l.player.SeekTo(at, allEvents)
	}
	c.play()
	c.playback.figure.Update()
}

// skipOpening keeps open from starting playback later.
func (c *shopControls) skipOpening() { c.opened = true }

// firstTapTime returns when an untouched shop waits for a tap, and reports whether the first
// acquisition has loaded.
func (c *shopControls) firstTapTime() (trace.Time, bool) {
	firstHold := &run.Trigger{Kind: trace.Hold, Nth: 1}
	return tap.TimeOf(c.playback.shown.events, &run.Action{When: firstHold, After: firstTapDelay})
}

// skipToFirstTap pauses an untouched shop where it would wait for a tap. It leaves other runs alone.
func (c *shopControls) skipToFirstTap() {
	at, known := c.firstTapTime()
	if known && showsShop(c.view, c.playback) && len(c.playback.shown.run.Actions) == 0 {
		c.playback.pauseAt(at)
	}
}

// play starts playback. Outside a room, an untouched shop stops to wait for the first tap, and with
// reduced motion it jumps there.
func (c *shopControls) play() {
	l := c.playback.shown
	firstTap, known := c.firstTapTime()
	waitsForTap := known && !c.inRoom && len(l.run.Actions) == 0 && l.player.Time() < firstTap
	if waitsForTap {
		l.player.SetHalts([]trace.Time{firstTap})
	}

	playing := c.playback.playUnlessStill()
	if !playing && waitsForTap {
		c.playback.pauseAt(firstTap)
	}
}

// resume plays the shown run if it is a shop, once it has loaded.
func (c *shopControls) resume() {
	if !showsShop(c.view, c.playback) || c.playback.deferUntilComplete(c.resume) {
		return
	}
	c.play()
}

// loop restarts an untouched shop that has played to its end without going wrong.
func (c *shopControls) loop() {
	l := c.playback.shown
	ended := c.mayLoop && l.player.AtEnd() && c.playback.incoming == nil
	if ended && len(l.run.Actions) == 0 && !l.failsUntouched() {
		l.player.Play()
		c.playback.figure.Update()
	}

	m := l.player.Moment()
	_, stepping := l.player.Destination()
	c.mayLoop = !m.Still && !stepping && m.Happened == len(l.events)
}

// reopen opens a new shop with the same settings.
func (c *shopControls) reopen() {
	if err := c.history.revise(func(r *run.Run) { r.Actions = nil }); err != nil {
		c.editor.showError(err)
		return
	}
	c.playFrom(0)
}

// playFrom plays the current branch from its nth acquisition, or from the start for 0.
func (c *shopControls) playFrom(nth int) {
	c.editor.showEdit(&transition{acquisition: nth, happened: allEvents, push: true, onShown: c.play})
	if c.playback.incoming == nil && nth == 0 { // the run may be the one that was shown
		c.playback.pauseAt(0)
		c.play()
	}
}

// acquisitionToReplay returns the argument of playFrom for next, which is the shown shop with other
// settings. newSetup says that those deploy Redis differently, for example as Redlock.
func (c *shopControls) acquisitionToReplay(next *run.Run, newSetup bool) int {
	if len(next.Actions) == 0 {
		return 0
	}

	if newSetup {
		if when := next.Actions[0].When; when != nil && when.Nth > 1 {
			return when.Nth
		}
		return 0 // from the start, which also shows how this setup grants the lock
	}

	// Fencing changes nothing until a rival acquires the lock, so its replay starts there.
	l := c.playback.shown
	if write := lastStaleWrite(l.events); write != nil && switchesFencing(l.run, next) {
		nth, _ := tap.Acquisition(l.events, write.T)
		return nth
	}

	nth, _ := c.playback.acquisitionBeforeFault()
	return nth
}
