package stage

import (
	"slices"

	"lockstep/internal/playground/shop"
	"lockstep/internal/playground/tap"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/wasm/internal/labpart"
)

// shopControls changes the shop's setup and switches, and opens it again.
type shopControls struct {
	view        View
	playback    *playback
	history     *history
	editor      *editor
	experiments *experiments

	wasPlaying bool // in the last frame
}

// showsShop reports whether the page has the shop's controls, and its run is a shop.
func showsShop(v View, p *playback) bool {
	return v.Has(labpart.Story) && len(p.shown.events) > 0 && shop.Is(p.shown.events[0])
}

// chooseSetup opens a new shop with the named setup.
func (c *shopControls) chooseSetup(name string) {
	if setup := shop.Setup(name); slices.Contains(shop.Setups[:], setup) {
		c.replay(0, setup.Apply)
	}
}

// reopen opens a new shop with the same settings.
func (c *shopControls) reopen() { c.replay(0, func(r *run.Run) { r.Actions = nil }) }

// toggle flips the switch "watchdog" or "fencing", and replays the order of the last fault.
func (c *shopControls) toggle(name string) {
	if c.playback.deferUntilShown(c.toggle, name) {
		return
	}
	which, on := shop.Fencing, c.experiments.fenced()
	if name == "watchdog" {
		which, on = shop.Watchdog, c.playback.shown.events[0].Clients[0].Watchdog > 0
	}
	order, _ := c.playback.lastFaultsOrder()
	c.replay(order, func(r *run.Run) { which.Set(r, !on) })
}

// replay changes the run, and plays it from its nth acquisition, or from the start for 0.
func (c *shopControls) replay(nth int, change func(*run.Run)) {
	if err := c.history.revise(change); err != nil {
		c.editor.showError(err)
		return
	}
	c.editor.showEdit(&transition{happened: -1, push: true, order: nth, onShown: c.play})
	if c.playback.incoming == nil && nth == 0 { // the run may be the one that was shown
		c.playback.pauseAt(0)
		c.play()
	}
}

// play starts playback, unless the user prefers reduced motion.
func (c *shopControls) play() {
	p := c.playback.shown.player
	p.Play()
	if p.Moment().Still {
		p.Pause()
	}
}

// loop reopens an untouched shop that has played to its end.
func (c *shopControls) loop() {
	l := c.playback.shown
	if c.wasPlaying && l.player.AtEnd() && len(l.run.Actions) == 0 && c.playback.incoming == nil {
		l.player.Play()
		c.playback.figure.Update()
	}
	m := l.player.Moment()
	_, stepping := l.player.Destination()
	c.wasPlaying = !m.Still && !stepping && m.Happened == len(l.events)
}

// lastFaultsOrder returns the number and time of the acquisition before the last injected fault, or
// else of the one before the playhead.
func (p *playback) lastFaultsOrder() (nth int, at trace.Time) {
	before := p.now() + 1
	for _, e := range p.shown.events {
		if e.Kind == trace.Fault && e.Why == "" {
			before = e.T
		}
	}
	return tap.Acquisition(p.shown.events, before)
}

// rewindFor returns the time from which to show a run that undoes a change to the shown one.
func (p *playback) rewindFor(earlier *run.Run) trace.Time {
	l := p.shown
	if !slices.Equal(l.run.Params, earlier.Params) {
		_, at := p.lastFaultsOrder()
		return at
	}
	return min(p.now(), tap.Run{Actions: l.run.Actions, Events: l.events}.SharedUntil(earlier.Actions))
}
