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
	inRoom      bool

	opened     bool
	wasPlaying bool // in the last frame
}

// showsShop reports whether the page has the shop's controls, and its run is a shop.
func showsShop(v View, p *playback) bool {
	return v.Has(labpart.Story) && p.shown.puzzle == nil && len(p.shown.events) > 0 && shop.Is(p.shown.events[0])
}

// chooseSetup replays the shop in the named setup, with the faults that still apply.
func (c *shopControls) chooseSetup(name string) {
	setup := shop.Setup(name)
	if !slices.Contains(shop.Setups[:], setup) {
		return
	}
	next := run.Run{Actions: c.history.current().Run.Actions}
	setup.Apply(&next)
	order := 0 // a fault in the first order also shows how this setup grants the lock
	if len(next.Actions) > 0 && next.Actions[0].When != nil && next.Actions[0].When.Nth > 1 {
		order = next.Actions[0].When.Nth
	}
	c.replay(order, setup.Apply)
}

// reopen opens a new shop with the same settings.
func (c *shopControls) reopen() { c.replay(0, func(r *run.Run) { r.Actions = nil }) }

// toggle flips the switch "watchdog" or "fencing", and replays the order of the last fault.
// Fencing changes nothing until a rival acquires the lock, so its replay starts there.
func (c *shopControls) toggle(name string) {
	if c.playback.deferUntilShown(c.toggle, name) {
		return
	}
	l := c.playback.shown
	if hasStaleWrite := l.hasAnswer() && l.answer.Rests; !hasStaleWrite && c.playback.deferUntilComplete(func() { c.toggle(name) }) {
		return
	}
	which, on := shop.Fencing, c.experiments.fenced()
	if name == "watchdog" {
		which, on = shop.Watchdog, c.playback.shown.events[0].Clients[0].Watchdog > 0
	}
	order, _ := c.playback.lastFaultsOrder()
	if write := c.playback.lastStaleWrite(); write != nil && which == shop.Fencing {
		order, _ = tap.Acquisition(c.playback.shown.events, write.T)
	}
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

// lastFaultsOrder returns the number and time of the acquisition before the last fault that led to
// a stale write. Failing that, it uses the last fault, or else the playhead.
func (p *playback) lastFaultsOrder() (nth int, at trace.Time) {
	before, write := p.now()+1, p.lastStaleWrite()
	for _, e := range p.shown.events {
		if e == write {
			break
		}
		if e.Kind == trace.Fault && e.Why == "" {
			before = e.T
		}
	}
	return tap.Acquisition(p.shown.events, before)
}

// lastStaleWrite returns the first write that overwrote a sale or was rejected, after the last fault
// that has one. It returns nil if there is none.
func (p *playback) lastStaleWrite() (write *trace.Event) {
	afterFault := false
	for _, e := range p.shown.events {
		stale := shop.IsSale(e) && shop.Overwrites(e) || e.Why == trace.WhyStaleNumber
		if e.Kind == trace.Fault {
			afterFault = true
		} else if stale && afterFault {
			write, afterFault = e, false
		}
	}
	return write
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
