package playground

import (
	"lockstep/sim/trace"
	"lockstep/wasm/figures"
)

// replay plays a changed run once its verdict has arrived, so that the user sees the effect of
// the change.
type replay struct {
	view     View
	figure   *figures.Figure
	playback *playback
	dialogs  *dialogs

	link          string // the run to play, or "" if no replay is requested
	from          trace.Time
	skipsToResult bool
}

// request schedules a replay, replacing any earlier request.
func (r *replay) request(link string, from trace.Time) {
	r.link = link
	r.from = from
	r.skipsToResult = false
}

// requestResult is like request, but jumps to where the replay would stop.
func (r *replay) requestResult(link string) {
	r.link = link
	r.skipsToResult = true
}

func (r *replay) cancel() { r.link = "" }

// startIfReady starts the requested replay if its verdict has arrived.
func (r *replay) startIfReady() {
	link, l := r.link, r.playback.shown
	if link == "" || r.playback.incoming != nil || l.verdict == nil || !l.complete {
		return
	}
	r.cancel()
	if link != l.link || r.dialogs.current != Whole {
		return
	}

	result := lastDecisiveTime(l.events)
	if r.skipsToResult {
		r.playback.pauseAt(result)
		return
	}

	l.player.SeekTo(r.from, -1)
	l.player.PlayTo(max(result, r.from), l.player.Moment().StepLimit())
	r.view.SetAttr(Whole, "data-replay", "") // the page scrolls to the picture
	r.figure.Update()
}

// lastDecisiveTime returns the time of the last event that affects the outcome.
func lastDecisiveTime(events []*trace.Event) trace.Time {
	for i := len(events) - 1; i >= 0; i-- {
		e := events[i]
		progress := e.Kind == trace.Write || e.Kind == trace.Hold || e.Kind == trace.Answer
		violation := e.Rule != "" && e.Rule != trace.RuleOrphanKey
		if progress || violation || e.Phase == trace.PhaseGaveUp {
			return e.T
		}
	}
	return events[len(events)-1].T
}
