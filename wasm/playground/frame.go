package playground

import (
	"lockstep/web/playback/pacing"
	"lockstep/web/playground/shop"
)

// Framed implements figures.Companion. It updates the stage after the figure draws a frame.
//
// A view is not told when the shown run or the playhead changes. In each frame, it compares them
// with what it drew last. The steps that settle which run is shown therefore come first, and those
// that report the resulting state come last.
func (s *Stage) Framed() {
	s.updateLoading()

	if s.playback.shown.player.Ready() && !s.enabled {
		s.enabled = true
		s.view.Enable()
	}
	s.branches.draw(s.enabled)
	s.verdict.draw()
	if !s.enabled {
		return // the rest needs the run's first events
	}

	s.playback.runDeferredCalls()
	s.prefetch.update()

	s.syncViews()
	s.compare.draw()
	s.terminal.draw()
	s.console.resume() // selects a node in the menu that the terminal has drawn
	s.replay.startIfReady()
	s.timeline.drawVisited(s.playback.shown)
	s.timeline.drawPins(s.playback.shown, s.compare.divergence()) // only in the visited part

	s.updateMode()
	s.stepper.update()
	s.story.update() // follows the answer and the challenge's phase, which updateMode has set

	s.playEarlyMove()
	s.publishState()
}

// updateLoading handles the runs that have arrived, failed or stalled, and sends the edits that
// were waiting for them.
func (s *Stage) updateLoading() {
	s.redirect.handleLoadError()
	s.navigation.fallBackToDefault()
	s.navigation.placeUntimedRun()

	// Taps handle the failure of their own run, so they come before the switcher.
	s.taps.undoIfFailed()
	s.taps.shortenLastPause()
	if rejection := s.switcher.handleLoadError(); rejection != "" {
		s.console.abandon(rejection)
	}

	s.console.update()
	s.switcher.saveIfStalled()
}

// updateMode updates the features that explain the shown run. Several modes can apply, such as a
// shop that is open in the stepper, and the first one wins.
func (s *Stage) updateMode() {
	switch {
	case s.rules.active():
		s.result.update()
		s.panel.draw()
		s.panel.announceCaption()
	case s.playback.shown.isEmptyCluster():
		s.cluster.draw()
	case s.stepper.stepping():
		// The stepper's caption replaces the verdict and the answer.
		s.shop.skipOpening()
		s.verdict.hide()
		s.answer.hide()
	case showsShop(s.view, &s.playback):
		s.updateShop()
	default:
		s.shopPanel.clear()
		s.verdict.stopAtHarm()
		s.verdict.drawProgress()
		s.answer.update()
		s.experiments.draw()
		s.faultList.draw()
		s.scenario.draw()
	}
}

func (s *Stage) updateShop() {
	// In a room, a page that started playback by itself would stop following the presenter.
	if !s.reporter.inRoom && !s.stepper.visible() {
		s.shop.open()
		s.shop.loop()
	}

	s.verdict.hide() // the shop's final sum replaces it
	s.answer.update()
	s.shopPanel.draw()
}

// publishState passes the frame's result on to the lock panel, the server, the URL and the room.
func (s *Stage) publishState() {
	if !s.early.waiting() { // or the panel would return to the lock that the user has just changed
		s.lock.publish()
	}
	s.outcome.request()
	s.address.scheduleWrite()
	s.reporter.update()
}

// syncViews moves the event list and the diagram to the playhead.
func (s *Stage) syncViews() {
	switch {
	case s.showsOnlyShopPicture():
		return // narrating the shop's retries would slow every tap
	case s.playback.shown.player.Hurried():
		if !s.figure.SkipsText() {
			s.events.draw(scrubSteps)
		}
		s.diagram.draw()
	case s.figure.Scrubbing():
		s.syncViewsInTurns()
	default:
		s.events.draw(s.events.capacity())
		s.diagram.draw()
	}
}

// showsOnlyShopPicture reports whether a shop, in the playground or in a challenge, is shown
// without the event list and the diagram.
func (s *Stage) showsOnlyShopPicture() bool {
	l := s.playback.shown
	if l.player.Moment().Telling != pacing.ByBeats || s.tabs.index != 0 {
		return false
	}

	shopChallenge := s.rules.active() && shop.Is(l.events[0])
	return shopChallenge || showsShop(s.view, &s.playback)
}

// manyMessages is the number of in-flight messages above which the picture is slow to draw.
const manyMessages = 60

// syncViewsInTurns updates the event list and the diagram on alternate frames, or each on every
// fourth frame if the picture is slow, so that the picture keeps up with the scrubber.
func (s *Stage) syncViewsInTurns() {
	period := 2
	if len(s.playback.shown.player.State().Messages) > manyMessages {
		period = 4
	}

	switch s.figure.ScrubTurn(period) {
	case 0:
		s.events.draw(scrubSteps)
	case period / 2:
		s.diagram.draw()
	}
}

// Redraw redraws everything after a resize.
func (s *Stage) Redraw() {
	s.compare.invalidate()
	s.events.invalidate()
	s.figure.Redraw()
}
