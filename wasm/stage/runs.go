package stage

func (s *Stage) eventsArrived(l *loadedRun) {
	if l == s.playback.incoming {
		s.finishTransition()
	}
}

// handleLoadErrors reports runs that failed to load. A permanent error rolls the tree back to
// the shown run; after a temporary one, the request stays open for Retry.
func (s *Stage) handleLoadErrors() {
	s.redirect.handleLoadError()
	if s.playback.incoming == nil {
		s.fallBackToDefault()
		return
	}
	feed := s.playback.incoming.feed
	if feed.Problem() == "" {
		return
	}
	problem := loadErrorText(s.phrases, feed)
	if isTemporary(feed) {
		s.dialogs.showError(problem)
		return
	}
	s.cache.remove(s.playback.incoming)
	s.playback.incoming = nil
	s.outcome.before = nil
	if s.history.rollback() {
		problem = "" // retrying will find the faulty edit
	} else {
		s.dialogs.showError(problem)
		s.setReply(problem)
	}
	s.retryEdits(problem)
	if s.playback.incoming == nil {
		s.figure.Hold(false)
		s.address.write(false)
	}
}

// fallBackToDefault shows the default run if the run in the initial URL failed permanently.
func (s *Stage) fallBackToDefault() {
	l, fallback := s.playback.shown, s.fragments.parse("")
	if l.player.Ready() || l.feed.Problem() == "" || isTemporary(l.feed) || l.link == fallback.tree.Branches()[0].Link {
		return
	}
	s.cache.remove(l)
	s.address.invalid = true
	fallback.view.Tab = s.tabs.selected
	s.initialize(fallback)
	s.figure.SetError(s.phrases.Say("sentence.and", "sentence", loadErrorText(s.phrases, l.feed), "more", s.phrases.Say("viewer.own")))
}

// show starts a transition to the tree's current branch. The old picture stays, paused, until
// enough events have arrived.
func (s *Stage) show(to transition) {
	b := s.history.current()
	to.play = to.play || s.playback.shown.player.Playing()
	s.playback.incoming, s.playback.transition = s.cache.load(b, s.playback.shown), to
	s.figure.Hold(true)
	s.finishTransition()
}

// finishTransition shows the incoming run if its events have reached the target time.
func (s *Stage) finishTransition() {
	l, to := s.playback.incoming, s.playback.transition
	if !l.player.Ready() || !l.player.LoadedThrough(to.at) {
		return
	}
	s.playback.incoming = nil
	s.figure.SetError(s.orUpgradeNotice(to.problem))
	s.history.commit()
	s.setShown(l)
	l.player.Pause()
	l.player.SeekTo(to.at, to.happened)
	if to.view != nil {
		s.diagram.restore(to.view)
	}
	if to.play {
		s.dialogs.play()
	}
	s.dialogs.acceptForm()
	s.figure.Hold(false)
	s.address.write(to.push)
	s.figure.Refresh(to.announcement)
	if to.onShown != nil {
		to.onShown()
	}
	s.retryEdits(to.problem)
}
