package stage

// awaitsTap reports whether the incoming run will continue the shown one without a break.
func (p *playback) awaitsTap() bool { return p.incoming != nil && p.transition.seamless }

// forgetTaps stops drawing the pending taps, and continues the shown run from where they held it.
func (p *playback) forgetTaps() {
	playhead := p.shown.player
	m := playhead.Moment()
	m.Script.ForgetExpected()
	if m.Overrun > 0 {
		playhead.SetPosition(m.At, 0)
	}
	p.figure.Redraw()
}

// continueIn shows l from the frame that is on screen.
func (s *switcher) continueIn(l *loadedRun) {
	old := s.playback.shown.player
	defer old.PendingMove()(l.player)
	from, playing, now := old.Moment(), old.Playing(), old.Time()
	for _, e := range from.Script.Expected() {
		now = e.T
	}
	at := from.ContinueIn(l.player.Moment().Script)
	s.playback.forgetTaps()
	s.replaceShown(l)
	l.player.Pause()
	if !playing {
		l.player.SeekTo(now, -1)
		return
	}
	l.player.SetPosition(min(from.Since, at), 0) // so that the changes under way keep moving
	l.player.Play()
	l.player.SetPosition(at, 0)
}

// abandon cancels the incoming run and all pending edits.
func (s *switcher) abandon() {
	s.cache.remove(s.playback.incoming)
	s.playback.incoming = nil
	s.playback.forgetTaps()
	s.history.rollback()
	s.forgetEdits()
	s.address.write(false)
}
