package stage

import (
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// OpenVariant shows a run chosen with a lesson's control, paused at the given time. It
// replaces the branch of the previous choice, so dragging a slider adds only one.
func (s *Stage) OpenVariant(link string, at trace.Time) {
	r, err := run.Parse(link)
	if err != nil {
		s.figure.SetError(errorText(s.phrases, err))
		return
	}
	link = r.Link()
	if i := s.history.tree.IndexOf(s.variant); i >= 0 && s.variant != link {
		s.history.tree.Delete(i)
	}
	if s.history.tree.IndexOf(link) < 0 {
		s.variant = link
	}
	if err := s.history.tree.Open(r, ""); err != nil {
		s.showError(err)
		return
	}
	s.dialogs.close()
	s.history.compared = ""
	s.outcome.before = nil
	s.history.forgetEdits()
	s.playback.shown.player.Pause()
	s.show(transition{at: at, happened: -1})
}
