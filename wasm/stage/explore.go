package stage

import (
	"strconv"
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// showFailure adds the result of a failure search as a branch. arg holds the decisive
// instant and the run's link, separated by a space.
func (s *Stage) showFailure(arg string) {
	if s.playback.deferUntilShown(s.showFailure, arg) {
		return
	}
	instant, link, _ := strings.Cut(arg, " ")
	at, _ := strconv.ParseInt(instant, 10, 64)
	s.playback.shown.player.Pause() // otherwise the failure would play behind the dialog
	if link == s.history.current().Link {
		s.playback.shown.player.SeekTo(trace.Time(at), -1)
		s.figure.Refresh("")
		return
	}
	found, err := run.Parse(link)
	if err == nil {
		err = s.history.restart(func(r *run.Run) { *r = *found })
	}
	if err != nil {
		s.editor.showError(err)
		return
	}
	s.editor.showNewBranch(&transition{at: trace.Time(at), happened: -1, announcement: s.names.announcement()})
}
