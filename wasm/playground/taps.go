package playground

import (
	"slices"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/wasm/figures"
	"lockstep/wasm/socket"
	"lockstep/web/playback/walltime"
	"lockstep/web/playground/runtree"
	"lockstep/web/playground/shop"
	"lockstep/web/playground/tap"
	"lockstep/web/playground/taptarget"
	"lockstep/web/text/phrase"
	"lockstep/web/wire"
)

// tapTimeout is how long playback waits for a tap's run.
const tapTimeout = 8000 * walltime.Millisecond

// taps injects the fault that a tap on the picture stands for: a tap on a node crashes it, for
// example. Playback is not interrupted. The shown run draws the fault at once, and the tap's run
// takes over when it has loaded (see switcher.continueIn).
type taps struct {
	phrases  phrase.Catalog
	figure   *figures.Figure
	link     *socket.Link
	playback *playback
	history  *history
	switcher *switcher
	editor   *editor
	replay   *replay
	faults   *faultMenu
	stepper  *stepControls
	inRoom   bool

	toShorten string // link of the last tap's run, until shortenLastPause has seen it
}

// tap handles a tap on the named object.
func (t *taps) tap(name string) {
	target, ok := taptarget.Parse(name)
	if !ok {
		return
	}
	if t.stepper.stepping() {
		t.tapInStepper(target)
		return
	}
	if !t.playback.shown.player.Ready() {
		return
	}

	// A tap can join other taps whose run is loading. It waits for any other kind of edit.
	if !t.playback.awaitsTap() && t.playback.deferUntilShown(t.tap, name) {
		return
	}
	t.tapAtPlayhead(target, name)
}

// tapAtPlayhead injects the tap's fault. If the tap stands for none, it opens the object's menu.
func (t *taps) tapAtPlayhead(target taptarget.Thing, name string) {
	l := t.playback.shown
	p := l.player
	inShop := shop.In(p.State())
	if inShop && p.State().Stopped != nil {
		t.figure.SetError(t.phrases.Say("shop.tap.closed"))
		return
	}

	frame := p.Moment()
	at := max(tap.Instant(l.events, p.Happened(), p.Time()), frame.LastTap()+1)
	actions, fault := t.current().Tap(target, at)
	if fault == nil {
		if inShop && target.Kind == taptarget.Resource {
			t.figure.SetError(t.phrases.Say("shop.tap.idle"))
		} else {
			t.faults.openTarget(name)
		}
		return
	}
	if err := t.setActions(actions); err != nil {
		t.editor.showError(err)
		return
	}

	if l.isEmptyCluster() { // it may be paused at its end, where nothing can be drawn ahead
		t.editor.playEditFrom(fault.T)
		return
	}
	if inShop {
		t.keepShopPlaying()
	}
	if t.switcher.upToDate() { // the run already has this tap, just ahead
		t.history.commit()
		p.SeekTo(fault.T, allEvents)
		return
	}

	frame.Expect(fault) // the shown run draws it until the tap's run has loaded
	t.replay.cancel()
	t.toShorten = t.history.current().Link
	t.editor.showEdit(&transition{at: fault.T, happened: allEvents, push: true, seamless: true})
	t.figure.Redraw()
}

// keepShopPlaying lets the shop play on after a tap, to show what the fault does.
func (t *taps) keepShopPlaying() {
	l := t.playback.shown
	if !t.inRoom && !l.player.Playing() { // a presenter steps through the fault instead
		t.playback.playUnlessStill()
	}
	if len(l.run.Actions) == 0 {
		l.player.SetHalts(nil) // the shop no longer waits for a first tap
	}
}

// tapInStepper makes the tap's fault the very next event, and pauses on it.
func (t *taps) tapInStepper(target taptarget.Thing) {
	if t.playback.queueUntilShown(func() { t.tap(target.String()) }) {
		return
	}
	t.stepper.finishPress()

	happened := t.playback.shown.player.Happened()
	actions, fault := t.current().TapAfter(target, happened)
	var params []run.Param
	if shortened, length, resumed := t.current().EndScriptedPause(target, happened); resumed != nil {
		actions = shortened
		fault = resumed
		params = append(params, length)
	}
	if fault == nil {
		t.faults.openTarget(target.String())
		return
	}
	if err := t.setActions(actions, params...); err != nil {
		t.editor.showError(err)
		return
	}

	t.replay.cancel()
	t.editor.showEdit(&transition{at: fault.T, happened: fault.Seq + 1, push: true})
	if t.playback.incoming == nil { // the run may already have had this tap, just ahead
		t.playback.shown.player.SeekTo(fault.T, fault.Seq+1)
	}
}

// setActions replaces the current run's actions, and sets the given parameters.
func (t *taps) setActions(actions []run.Action, params ...run.Param) error {
	return t.history.revise(t.playback.shown.keepingSleepEnds(func(r *run.Run) {
		r.Actions = actions
		for _, p := range params {
			setParam(r, p)
		}
	}))
}

func setParam(r *run.Run, p run.Param) {
	r.Params = append(slices.DeleteFunc(r.Params, func(old run.Param) bool { return old.Name == p.Name }), p)
}

// current returns the current branch with the shown trace, which is valid up to the pending taps.
func (t *taps) current() tap.Run {
	l := t.playback.shown
	return tap.Run{
		Actions:  t.history.current().Run.Actions,
		Events:   l.events,
		Expected: l.player.Moment().Script.Expected(),
		State:    l.player.State(),
	}
}

// shortenLastPause ends the pause of a tapped holder just after the other client has written, since
// nothing new happens after that. Only the tap's run shows when that write is, so this is a second
// edit, made once that run is shown.
func (t *taps) shortenLastPause() {
	if t.toShorten == "" || t.playback.incoming != nil {
		return
	}
	stillShown := t.toShorten == t.playback.shown.link
	t.toShorten = ""
	if !stillShown {
		return
	}

	notBefore := t.playback.now().Add(trace.Second)
	actions := t.current().ResumeEarly(notBefore)
	if actions == nil {
		return
	}

	// The user made one tap, so the edit replaces the tap's step in the undo history.
	err := t.history.edit(func(branches *runtree.Tree) error {
		branches.Undo()
		return branches.Revise(func(r *run.Run) { r.Actions = actions })
	})
	if err != nil {
		t.history.rollback()
		return
	}
	t.editor.showEdit(&transition{at: t.playback.now(), happened: allEvents, seamless: true})
}

// undoIfFailed takes back the pending taps if their run cannot be loaded.
func (t *taps) undoIfFailed() {
	if !t.playback.awaitsTap() {
		return
	}
	problem, failed := t.loadFailure()
	if !failed {
		return
	}

	// Without a pending tap, the run was that of shortenLastPause, and the pause keeps its full length.
	if t.playback.shown.player.Moment().Expected > 0 {
		t.figure.SetError(t.phrases.Say("tap.undone", "problem", problem))
	}
	t.switcher.abandon()
}

// loadFailure reports whether the incoming run has failed or timed out, and says why.
func (t *taps) loadFailure() (problem string, failed bool) {
	feed := t.playback.incoming.feed
	if feed.Reason() == wire.ReasonBusy {
		return t.phrases.Say("tap.busy"), true // the usual text offers to retry the request
	}
	if feed.Problem() != "" {
		return figures.Problem(t.phrases, feed), true
	}

	status := t.link.Status()
	reachable := status == socket.Open || status == socket.Connecting // a room connects on demand
	waited := t.playback.shown.player.Moment().Overrun
	if !reachable || waited >= tapTimeout {
		return t.phrases.Say("tap.unreachable"), true
	}
	return "", false
}
