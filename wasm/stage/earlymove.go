package stage

// earlyMove is a tap, a card or a part of the panel that was chosen before the first run had loaded.
type earlyMove struct{ name, arg string }

// keepIfEarly keeps a move that cannot be played yet, and reports whether it did.
func (s *Stage) keepIfEarly(name, arg string) bool {
	isMove := name == "tap" || name == "card" || name == "adjust" || name == "lock" || name == "row"
	if s.enabled && s.early.name == "" || !isMove {
		return false
	}
	s.early = earlyMove{name, arg}
	return true
}

// playEarlyMove plays the kept move once the run has loaded. In an untouched shop, it applies at the
// moment at which the shop would have waited for it.
func (s *Stage) playEarlyMove() {
	move, l := s.early, s.playback.shown
	if move.name == "" || !l.complete {
		return
	}
	s.early = earlyMove{}
	if at, ok := s.shop.invitation(); ok && showsShop(s.view, &s.playback) && len(l.run.Actions) == 0 {
		s.playback.pauseAt(at)
	}
	s.Do(move.name, move.arg)
}
