package stage

import (
	"strings"

	"lockstep/web/tree"
)

// Restore shows the state in the URL after the user has edited it or navigated back or
// forward.
func (s *Stage) Restore() {
	f := fragmentOf(s.page.Address())
	if f == s.address.fragment {
		return
	}
	if f != "" && !strings.Contains(f, "=") { // an in-page anchor
		s.address.record(f, false)
		s.address.write(false)
		return
	}
	parsed := s.fragments.parse(f)
	s.address.record(f, parsed.unusable())
	if parsed.redirectURL != "" {
		s.redirect.start(parsed)
		return
	}
	s.redirect.cancel()
	s.dialogs.close()
	if !s.history.tree.Recall(parsed.tree) {
		s.history.tree = parsed.tree
	}
	s.applyView(parsed.view)
	s.outcome.before = nil
	s.history.forgetEdits()
	s.figure.SetError(s.orUpgradeNotice(parsed.problem))
	if s.history.current().Link != s.playback.shown.link || s.playback.incoming != nil {
		s.show(transition{at: parsed.view.At, happened: parsed.view.Happened, problem: parsed.problem, view: &parsed.view})
		return
	}
	s.history.commit()
	s.playback.shown.player.SeekTo(parsed.view.At, parsed.view.Happened)
	s.diagram.restore(&parsed.view)
	s.figure.Refresh("")
}

// Leave saves the stage's state when the user may be leaving the page. It updates the URL at
// once. The undo history is too long for a URL, so it goes to session storage.
func (s *Stage) Leave() {
	s.fragments.saveUndoHistory()
	if s.playback.incoming == nil {
		s.address.write(false)
	}
}

// applyView restores the selected tab and the comparison.
func (s *Stage) applyView(v tree.View) {
	s.history.compareWith(v.Compared)
	s.tabs.choose(v.Tab)
}
