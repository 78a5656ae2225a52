package playground

import (
	"lockstep/sim/trace"
	"lockstep/wasm/figures"
	"lockstep/web/playback/keyevents"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/walltime"
	"lockstep/web/playground/shop"
)

// answerPanel shows the answer: the server's sentences about what the last fault did, such as that
// a paused client has overwritten a sale.
//
// The answer would spoil the run if it came early, so it appears when the playhead reaches the event
// that it describes. If that event is damage or a rejected write, playback also pauses there.
type answerPanel struct {
	view     View
	figure   *figures.Figure
	playback *playback
	verdict  *verdictPanel

	reached       *loadedRun // the run whose answer the playhead has reached, or nil
	shown         *loadedRun // the run whose answer is on the page, or nil
	besideCaption bool       // a later caption is shown beside the answer

	lastApproach approach // zero unless the playhead was before the answer in the last frame
}

// approach identifies a stretch of playback without a step or a seek. It tells playing into the
// answer, which may pause, from jumping past it, which does not.
type approach struct {
	run   *loadedRun
	moves int // see player.Player.Moves
}

// update shows or hides the answer for the playhead's position, and pauses playback that has just
// arrived at damage or a rejected write.
func (a *answerPanel) update() {
	l := a.playback.shown
	current := approach{l, l.player.Moves()}
	uninterrupted := a.lastApproach == current
	a.lastApproach = approach{}
	a.reached = nil
	a.playback.pausedOnAnswer = false

	m := l.player.Moment()
	if !l.hasAnswer() || a.playback.incoming != nil || a.verdict.revealedByUser() || m.Telling != pacing.ByBeats {
		a.clear()
		return
	}

	due := l.answerPosition()
	if l.isBeforeAnswer(due, m.Happened) {
		a.lastApproach = current
		a.clear()
		return
	}

	a.reached = l
	if uninterrupted && l.answer.Rests {
		a.pauseOnAnswer(due)
	}

	beat := m.Caption()
	if beat.Kind == keyevents.Closed && !l.failsUntouched() {
		a.clear() // the shop's final sum replaces the answer
		return
	}
	a.setBesideCaption(beat.From > due && !m.Told() && !shop.Is(l.events[0]))
	a.show(l)
}

// pauseOnAnswer stops playback at the answer's position. A step to a beat stops by itself.
func (a *answerPanel) pauseOnAnswer(position walltime.Span) {
	p := a.playback.shown.player
	if _, stepping := p.BeatDestination(); stepping || !p.Playing() {
		return
	}

	p.StopAtBeat(position)
	a.playback.pausedOnAnswer = true
	a.figure.Update()
}

// hide takes the place of update while another feature has the caption.
func (a *answerPanel) hide() {
	a.lastApproach = approach{}
	a.reached = nil
	a.clear()
}

// show puts l's answer on the page and announces it, unless it is there already.
func (a *answerPanel) show(l *loadedRun) {
	if l == a.shown {
		return
	}
	a.shown = l

	var h html
	h.write(`<b>%</b> %`, l.answer.Headline, l.answer.Reason)
	a.view.SetHTML(Answer, h)
	a.view.SetAttr(Whole, "data-answer", l.answer.Class)
	a.figure.Announce(l.answer.Headline + " " + l.answer.Reason)
}

// clear takes the answer off the page.
func (a *answerPanel) clear() {
	a.setBesideCaption(false)
	if a.shown != nil {
		a.shown = nil
		a.view.DropAttr(Whole, "data-answer")
	}
}

func (a *answerPanel) setBesideCaption(beside bool) {
	if beside != a.besideCaption {
		a.besideCaption = beside
		setFlag(a.view, Whole, "data-goes-on", beside)
	}
}

// hasAnswer reports whether l has an answer to show, and the event that it describes has loaded.
func (l *loadedRun) hasAnswer() bool {
	if len(l.run.Actions) == 0 && !l.failsUntouched() {
		return false
	}
	if l.verdict != nil && l.verdict.Evidence != "" {
		return false // a program's verdict, with its evidence, says more
	}
	return l.answer.Headline != "" && l.player.StepOf(l.answer.Seq) >= 0
}

// failsUntouched reports whether l is a shop that goes wrong, or reaches a limit, because of its
// parameters alone.
func (l *loadedRun) failsUntouched() bool {
	untouchedShop := len(l.run.Actions) == 0 && l.isPlaygroundShop()
	return untouchedShop && l.verdict != nil && l.verdict.Verdict != trace.VerdictOK
}

// answerPosition returns the playhead position at which the answer is due.
func (l *loadedRun) answerPosition() walltime.Span {
	return l.restingPosition(l.events[l.answer.Seq].T)
}

// restingPosition returns the playhead position at which the events at time t have been shown. That is
// where the last beat at that time ends or, without such a beat, where that time is drawn.
func (l *loadedRun) restingPosition(t trace.Time) walltime.Span {
	script := l.player.Moment().Script
	position := min(script.PositionOf(t), l.player.Length())
	for i := range script.Captions {
		if c := &script.Captions[i]; l.events[c.Event].T == t {
			position = c.Rest
		}
	}
	return position
}

// isBeforeAnswer reports whether the playhead, which has passed happened events, has yet to reach
// the answer at position due.
func (l *loadedRun) isBeforeAnswer(due walltime.Span, happened int) bool {
	p := l.player
	position, atBeat := p.BeatStop()
	if _, stepping := p.BeatDestination(); stepping {
		position = p.Position() // BeatStop gave the destination
	}
	if position >= due {
		return false
	}

	// A playhead that is paused between beats only has to be past the answer's event.
	return p.Playing() || atBeat || happened <= l.answer.Seq
}
