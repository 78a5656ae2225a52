package stage

import (
	"lockstep/wasm/link"
	"lockstep/wasm/viewer"
	"lockstep/web/wire"
)

// outcomeChange reports how the last edit changed the run's outcome.
type outcomeChange struct {
	view     View
	figure   *viewer.Figure
	link     *link.Link
	playback *playback

	before *loadedRun // the run before the edit; nil once the request is sent
	call   *link.Comparing
}

// request compares the shown run with the one before the edit, then displays the result and
// announces it to screen readers.
func (o *outcomeChange) request() {
	before, now := o.before, o.playback.shown
	if before == nil || o.playback.incoming != nil {
		return
	}
	o.before = nil
	if before == now {
		return
	}
	o.cancel()
	o.call = o.link.Compare(wire.Compare{A: before.link, B: now.link, Lang: o.figure.Scene().Lang}, func(c *wire.Comparison) {
		o.view.SetText(VerdictChange, c.Changed)
		o.figure.Refresh(c.Changed)
	})
}

// cancel abandons the request, if any.
func (o *outcomeChange) cancel() {
	if o.call != nil {
		o.call.Cancel()
		o.call = nil
	}
}

// retry resends the request if a busy server rejected it.
func (o *outcomeChange) retry() {
	if o.call != nil {
		o.call.Retry()
	}
}
