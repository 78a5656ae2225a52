package stage

import "lockstep/web/tree"

// orUpgradeNotice returns problem or, if that is empty, the notice for a run that was
// saved with an earlier engine or scenario edition.
func (s *Stage) orUpgradeNotice(problem string) string {
	key := tree.UpgradeNotice(s.history.current().Run, s.history.defaultRun)
	if problem != "" || key == "" {
		return problem
	}
	return s.phrases.Say(key)
}
