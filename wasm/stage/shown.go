package stage

import "lockstep/sim/run"

// Shown returns the run in the picture and its link.
func (s *Stage) Shown() (*run.Run, string) { return s.playback.shown.run, s.playback.shown.link }
