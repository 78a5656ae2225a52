package playground

// earlyMove is a command that the user gave before the first run had loaded. The server's still
// picture looks ready, so a visitor may tap a node while the events are on their way. The stage
// keeps the latest such command, and runs it once it can.
type earlyMove struct {
	name string // "" if no command is waiting
	arg  string
}

func (m earlyMove) waiting() bool { return m.name != "" }

// isMove reports whether a command is worth keeping: a tap on the picture, a challenge's card or
// slider, or a choice in the lock panel.
func isMove(command string) bool {
	switch command {
	case "tap", "card", "adjust", "lock", "linked-lock", "row":
		return true
	}
	return false
}

// keepIfEarly keeps a move that cannot be played yet, and reports whether it did. A move also
// replaces one that is still waiting, so that it does not overtake that.
func (s *Stage) keepIfEarly(name, arg string) bool {
	early := !s.enabled || s.early.waiting()
	if !early || !isMove(name) {
		return false
	}

	s.early = earlyMove{name, arg}
	return true
}

// playEarlyMove plays the kept move once the whole run has loaded.
func (s *Stage) playEarlyMove() {
	move := s.early
	if !move.waiting() || !s.playback.shown.complete {
		return
	}

	s.early = earlyMove{}
	s.shop.skipToFirstTap()
	s.Do(move.name, move.arg)
}
