package playground

import (
	"slices"
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/playground/runtree"
	"lockstep/web/playground/shop"
)

// lockPanel shows the runs that are chosen in the panel "Your lock". The server computes their
// links, and web/static/panel draws the panel.
//
// The panel has a form with the lock's settings, such as its TTL, and a row for each kind of fault.
// Changing a setting replays the visitor's own run. Opening a row shows that row's run instead, as a
// child of the own branch (see lockrows.go).
type lockPanel struct {
	view     View
	playback *playback
	history  *history
	editor   *editor
	replay   *replay
	shop     *shopControls

	published *runtree.Branch // the branch that data-lock and data-row describe; nil to publish again
}

// publish sets data-lock to the lock's run without its faults, and data-row to the open row. It waits
// until the server has accepted a change, and repeats the old values if that was refused.
func (p *lockPanel) publish() {
	if p.playback.incoming != nil {
		p.published = nil
		return
	}
	if p.published == p.history.current() || !p.view.Has(Panel) {
		return
	}
	p.published = p.history.current()

	own, row := p.history.lock()
	withoutFaults := *own.Run
	withoutFaults.Actions = nil
	p.view.SetAttr(Whole, "data-lock", withoutFaults.Link())

	if row == "" {
		p.view.DropAttr(Whole, "data-row")
	} else {
		p.view.SetAttr(Whole, "data-row", row)
	}
}

// refuse reports why a change failed, and returns the panel to the shown lock.
func (p *lockPanel) refuse(err error) {
	p.published = nil
	p.editor.showError(err)
}

// lockSettings are the values of the panel's form.
type lockSettings struct {
	params     []run.Param
	setup      shop.Setup // how the shop's Redis is deployed, such as with Sentinel; "" outside the shop
	shownSetup shop.Setup // that of the run which was shown when the form changed
}

// parseSettings reads "LINK" or, in the shop, "LINK SETUP". The link carries the parameters.
func (p *lockPanel) parseSettings(arg string) (lockSettings, error) {
	link, setupName, _ := strings.Cut(arg, " ")
	r, err := run.Parse(link)
	if err != nil {
		return lockSettings{}, err
	}

	settings := lockSettings{params: r.Params, shownSetup: shop.SetupOf(p.playback.shown.events[0])}
	if setup := shop.Setup(setupName); slices.Contains(shop.Setups[:], setup) {
		settings.setup = setup
	}
	return settings, nil
}

func (s lockSettings) changesSetup() bool { return s.setup != "" && s.setup != s.shownSetup }

// apply gives the current branch's run these settings, and keeps the faults that still apply.
func (s lockSettings) apply(t *runtree.Tree) error {
	return t.Revise(func(r *run.Run) {
		if s.setup != "" {
			shop.Reconfigure(r, s.shownSetup, s.setup, s.params)
		} else {
			r.Params = slices.Clone(s.params)
		}
	})
}

// showLock closes the open row, and replays the lock's own run with the settings in arg.
func (p *lockPanel) showLock(arg string) {
	if p.playback.deferUntilShown(p.showLock, arg) {
		return
	}
	settings, err := p.parseSettings(arg)
	if err != nil {
		p.refuse(err)
		return
	}

	// A shop replays from before its last stale write, which may be in a part that has not loaded.
	l := p.playback.shown
	inShop := showsShop(p.view, p.playback)
	if inShop && !settings.changesSetup() {
		writeHasLoaded := l.hasAnswer() && l.answer.Rests
		if !writeHasLoaded && p.playback.deferUntilComplete(func() { p.showLock(arg) }) {
			return
		}
	}

	_, closedRow := p.history.lock()
	if err := p.history.editLock(settings.apply); err != nil {
		p.refuse(err)
		return
	}

	next := p.history.current()
	switch {
	case inShop:
		p.shop.playFrom(p.shop.acquisitionToReplay(next.Run, settings.changesSetup()))
	case closedRow != "":
		l.player.Pause()
		p.editor.showEdit(&transition{happened: allEvents, push: true, onShown: p.shop.resume})
	default:
		p.replayChange(next)
	}
}

// showLinkedLock shows the lock that the page's address names, without playing it. A scenario shows its
// result, and the shop waits for a tap.
func (p *lockPanel) showLinkedLock(arg string) {
	if p.playback.deferUntilShown(p.showLinkedLock, arg) {
		return
	}
	settings, err := p.parseSettings(arg)
	if err == nil {
		err = p.history.editLock(settings.apply)
	}
	if err != nil {
		p.refuse(err)
		return
	}

	if !showsShop(p.view, p.playback) {
		p.replay.requestResult(p.history.current().Link)
	}
	p.playback.shown.player.Pause()
	p.editor.showEdit(&transition{happened: allEvents, push: true, onShown: p.shop.skipToFirstTap})
}

// replayChange shows and plays next, which is the shown run with other settings.
func (p *lockPanel) replayChange(next *runtree.Branch) {
	var from trace.Time
	if l := p.playback.shown; switchesFencing(l.run, next.Run) {
		from = beforeFirstWrite(l.events)
	}

	p.editor.showNewBranch(&transition{at: from, happened: allEvents})
	p.replay.request(next.Link, from)
}

// switchesFencing reports whether two runs differ in the Fencing switch.
func switchesFencing(a, b *run.Run) bool {
	on := run.Param{Name: fencingParam, Value: "on"}
	return slices.Contains(a.Params, on) != slices.Contains(b.Params, on)
}

// showRow opens a row, and shows the end of its run. arg is "ID LINK SETTINGS": the row's id, the
// link of its run, and the form's settings as parseSettings reads them.
func (p *lockPanel) showRow(arg string) {
	if p.playback.deferUntilShown(p.showRow, arg) {
		return
	}
	id, rest, _ := strings.Cut(arg, " ")
	link, rest, _ := strings.Cut(rest, " ")
	settings, err := p.parseSettings(rest)
	if err != nil {
		p.refuse(err)
		return
	}

	own, oldRow := p.history.lock()
	oldLock := own.Link
	err = p.history.editLock(func(t *runtree.Tree) error {
		if err := settings.apply(t); err != nil {
			return err
		}
		return addRow(t, id, link)
	})
	if err != nil {
		p.refuse(err)
		return
	}

	// Dragging a row's slider shows many runs of one row. Back in the browser skips those.
	own, _ = p.history.lock()
	onlySliderMoved := id == oldRow && own.Link == oldLock
	p.showEnd(!onlySliderMoved)
}

// showEnd shows the current branch, paused at its end. push adds a browser history entry.
func (p *lockPanel) showEnd(push bool) {
	p.replay.cancel()
	p.playback.cancelDeferredCalls() // an earlier showLock would close the row
	p.playback.shown.player.Pause()

	const end = trace.Time(run.TimeLimit)
	p.editor.showEdit(&transition{at: end, happened: allEvents, push: push})
	if p.playback.incoming == nil { // the run may be the one that was shown
		p.playback.pauseAt(end)
	}
}

// watchRow plays the open row's run from its start. If the slider has just moved, it waits for the new run.
func (p *lockPanel) watchRow() {
	if p.playback.queueUntilShown(p.watchRow) {
		return
	}
	p.playback.pauseAt(0)
	p.playback.playUnlessStill()
}
