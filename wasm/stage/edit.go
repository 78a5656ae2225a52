package stage

import (
	"lockstep/sim/run"
	"lockstep/web/tree"
)

// addAction adds an action at the displayed time, if the challenge allows it.
func (s *Stage) addAction(a run.Action) error {
	now := s.playback.now()
	if err := s.rules.check(&a); err != nil {
		return err
	}
	return s.history.edit(func(t *tree.Tree) error { return t.Act(now, a) })
}

// retryEdits reapplies queued edits until one has to wait for its run. problem describes an
// earlier rejection, and is displayed when that run is shown.
func (s *Stage) retryEdits(problem string) {
	for s.playback.incoming == nil {
		next := s.history.reapplyNext()
		if next == nil {
			return
		}
		if problem != "" {
			next.to.problem = problem
		}
		if t := s.playback.now(); next.to.at < t { // do not move the playhead backward
			next.to.at, next.to.happened = t, -1
		}
		if s.history.current().Link == s.playback.shown.link {
			s.history.commit()
			continue
		}
		before := s.playback.shown
		if s.show(next.to); next.newBranch {
			s.outcome.before = before
		}
	}
}
