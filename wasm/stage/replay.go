package stage

import (
	"slices"

	"lockstep/sim/trace"
	"lockstep/web/wall"
)

// replayLength limits how long a replay takes at normal speed.
const replayLength = 7 * wall.Second

// replay is a pending request to play a changed run, so that the user sees the effect of the
// change. Playback starts when the run's verdict arrives.
type replay struct {
	link   string
	from   trace.Time
	always bool // if false, play only if the run solves the challenge
}

// playConsequence starts the requested replay as soon as its verdict has arrived.
func (s *Stage) playConsequence() {
	r, l := s.replay, s.playback.shown
	if r.link == "" || s.playback.incoming != nil || l.verdict == nil {
		return
	}
	s.replay = replay{}
	if r.link != l.link || !l.attempt.Met && (!r.always || s.dialogs.current != Whole) {
		return
	}
	s.dialogs.close() // the console would hide the successful result
	l.player.SeekTo(r.from, -1)
	l.player.PlayTo(max(consequence(l.events), r.from), replayLength)
	s.view.SetAttr(Whole, "data-replay", "") // the page scrolls to the picture
	s.figure.Update()
}

// consequence returns the time of the last event that affects the outcome.
func consequence(events []*trace.Event) trace.Time {
	for _, e := range slices.Backward(events) {
		if e.Kind == trace.Write || e.Kind == trace.Hold || e.Rule != "" && e.Rule != trace.RuleOrphanKey || e.Phase == trace.PhaseGaveUp {
			return e.T
		}
	}
	return events[len(events)-1].T
}
