package stage

import (
	"lockstep/wasm/link"
	"lockstep/web/wire"
)

// outcomeChange tracks the request for how the last edit changed the outcome.
type outcomeChange struct {
	before *loadedRun // the run before the edit; nil once the request is sent
	call   *link.Comparing
}

// cancel abandons the request, if any.
func (o *outcomeChange) cancel() {
	if o.call != nil {
		o.call.Cancel()
		o.call = nil
	}
}

// requestOutcomeChange compares the shown run with the one before the edit, then displays the
// result and announces it to screen readers.
func (s *Stage) requestOutcomeChange() {
	before, now := s.outcome.before, s.playback.shown
	if before == nil || s.playback.incoming != nil {
		return
	}
	s.outcome.before = nil
	if before == now {
		return
	}
	s.outcome.cancel()
	s.outcome.call = s.link.Compare(wire.Compare{A: before.link, B: now.link, Lang: s.figure.Scene().Lang}, func(c *wire.Comparison) {
		s.view.SetText(VerdictChange, c.Changed)
		s.figure.Refresh(c.Changed)
	})
}
