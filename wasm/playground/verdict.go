package playground

import (
	"slices"

	runhistory "lockstep/sim/analysis/history"
	"lockstep/sim/trace"
	"lockstep/wasm/figures"
	"lockstep/web/playback/pacing"
	"lockstep/web/text/phrase"
	"lockstep/web/text/words"
	"lockstep/web/wire"
)

// verdictPanel shows the verdict, which is the outcome of the whole run, such as a lost update.
//
// It writes the verdict as soon as that arrives, and separately tells the page whether playback has
// reached the outcome. Beside the simple picture, the page hides the verdict until then.
type verdictPanel struct {
	view     View
	phrases  phrase.Catalog
	figure   *figures.Figure
	playback *playback
	result   *challengeResult

	// What the panel shows.
	replaced bool // the verdict that the server rendered into the page is gone, or out of date
	run      *loadedRun
	outcome  *wire.Outcome // nil while the verdict is pending
	progress verdictProgress

	decidedAt trace.Time // when the last event that affects the outcome happens
	jumpedTo  bool       // the user has jumped to the verdict, and has not played since

	// See stopAtHarm.
	harmAt        trace.Time
	nearingHarm   approach // zero unless playback was on its way to the harm in the last frame
	stoppedAtHarm approach // zero unless it has stopped there, and has not played since
}

// verdictProgress says where playback is in relation to the outcome.
type verdictProgress uint8

const (
	undecided verdictProgress = iota
	deciding                  // playback is on its way to the outcome
	decided                   // the playhead has reached it
)

// invalidate makes the next draw replace whatever the panel shows.
func (v *verdictPanel) invalidate() {
	v.replaced = true
	v.run = nil
	v.outcome = nil
}

// draw shows the verdict, or a pending notice. The default run's verdict is rendered by the
// server and stays until the socket delivers one.
func (v *verdictPanel) draw() {
	l := v.playback.shown
	branched := l.link != v.figure.Scene().Run
	serverRendered := !v.replaced && !branched
	unchanged := v.run == l && v.outcome == l.verdict
	if unchanged || (serverRendered && l.verdict == nil) {
		return
	}

	if v.run != l {
		v.view.SetText(VerdictChange, "")
	}
	v.replaced = true
	v.run = l
	v.outcome = l.verdict
	v.jumpedTo = false
	if v.outcome != nil && len(l.events) > 0 {
		v.decidedAt = lastDecisiveTime(l.events)
		v.harmAt = l.harmTime()
	}

	setFlag(v.view, Whole, "data-branched", branched) // the page marks text that describes only the default run
	if !serverRendered {
		v.result.draw(l)
	}
	setFlag(v.view, Verdict, "data-undone", len(l.events) > 0 && runhistory.Undone(l.events))
	v.drawOutcome(v.outcome)
}

// drawOutcome writes the verdict's text and the button that jumps to it. o is nil while it is pending.
func (v *verdictPanel) drawOutcome(o *wire.Outcome) {
	if o == nil {
		o = &wire.Outcome{Headline: v.phrases.Say("viewer.pending"), Seq: -1}
	}
	v.view.SetAttr(Verdict, "data-outcome", o.Verdict)
	setFlag(v.view, Whole, "data-guarded", o.Verdict == trace.VerdictGuarded)
	v.view.SetText(VerdictHeadline, o.Headline)
	v.view.SetText(VerdictWhy, o.Why)
	v.view.SetText(VerdictPromise, o.Promise)
	v.view.SetHTML(VerdictEvidence, []byte(o.Evidence))

	hasEvent := o.Seq >= 0
	setFlag(v.view, VerdictButton, "hidden", !hasEvent)
	if hasEvent {
		label := v.phrases.Say("stage.go", "t", words.Reading(v.phrases, trace.Local(o.At)))
		key := v.phrases.Say("stage.key.verdict")
		v.view.SetText(VerdictGo, label)
		v.view.SetAttr(VerdictButton, "title", v.phrases.Say("figure.keyed", "what", label, "key", key))
	}
}

// stopAtHarm pauses a scenario's playback that has just arrived at its harm, such as a second charge,
// and announces the verdict. The rest of the run would erase the evidence: nodes restart, keys expire and
// clients finish. Play continues from there.
func (v *verdictPanel) stopAtHarm() {
	l := v.playback.shown
	p := l.player
	current := approach{l, p.Moves()}
	uninterrupted := v.nearingHarm == current
	v.nearingHarm = approach{}
	if !p.Playing() {
		return
	}
	v.stoppedAtHarm = approach{}

	_, hasDestination := p.Destination() // a step and a replay stop by themselves
	if hasDestination || !v.endsOnHarm() {
		return
	}

	harm := l.restingPosition(v.harmAt)
	if p.Position() < harm {
		v.nearingHarm = current
	} else if uninterrupted {
		p.StopAtBeat(harm)
		v.stoppedAtHarm = approach{l, p.Moves()}
		v.figure.Announce(v.outcome.Headline + " " + v.outcome.Why)
		v.figure.Update()
	}
}

// harmTime returns the time of the last violation, such as a lost update. For traffic, and where a guard has kept the
// data intact, the verdict sums up more than one event, and it returns the time of the last of them.
func (l *loadedRun) harmTime() trace.Time {
	if l.verdict.Verdict == trace.VerdictBroken && !l.events[0].HasTraffic() {
		for _, e := range slices.Backward(l.events) {
			if e.Kind == trace.Violation && e.Rule != trace.RuleOrphanKey {
				return e.T
			}
		}
	}
	return lastDecisiveTime(l.events)
}

// endsOnHarm reports whether the shown run is a scenario's in which mutual exclusion fails, and whether it
// is up to the verdict to stop it. Only a scenario's page lists captions: a room, for one, has its own stops.
func (v *verdictPanel) endsOnHarm() bool {
	l := v.playback.shown
	if !v.view.Has(Captions) || v.outcome == nil || l.player.Moment().Telling != pacing.ByBeats {
		return false
	}
	if l.hasAnswer() && l.answer.Rests {
		return false
	}
	return v.outcome.Verdict == trace.VerdictBroken || v.outcome.Verdict == trace.VerdictGuarded
}

// drawProgress tells the page whether playback has reached the outcome.
func (v *verdictPanel) drawProgress() {
	playing := v.playback.shown.player.Playing()
	if playing {
		v.jumpedTo = false
	}

	switch {
	case v.outcomeReached():
		v.setProgress(decided)
	case playing:
		v.setProgress(deciding)
	default:
		v.setProgress(undecided)
	}
}

func (v *verdictPanel) outcomeReached() bool {
	p := v.playback.shown.player
	if v.outcome == nil || !p.Ready() {
		return false
	}
	atHarm := v.stoppedAtHarm == approach{v.playback.shown, p.Moves()}
	if v.jumpedTo || atHarm || p.AtEnd() {
		return true
	}

	_, atBeat := p.BeatStop()
	wouldReplaceBeat := (p.Playing() || atBeat) && !p.Moment().Told()
	return !wouldReplaceBeat && p.StepTime(p.Shown()) >= v.decidedAt
}

// hide takes the place of drawProgress while another feature explains the run.
func (v *verdictPanel) hide() { v.setProgress(undecided) }

func (v *verdictPanel) setProgress(progress verdictProgress) {
	if progress != v.progress {
		v.progress = progress
		setFlag(v.view, Whole, "data-deciding", progress == deciding)
		setFlag(v.view, Whole, "data-decided", progress == decided)
	}
}

// revealedByUser reports whether the verdict is on display because the user has jumped to it.
func (v *verdictPanel) revealedByUser() bool { return v.jumpedTo && v.progress == decided }

// seek moves the playhead to the event that decides the outcome, and reveals the verdict.
func (v *verdictPanel) seek() {
	if v.playback.deferUntilComplete(v.seek) {
		return
	}
	l := v.playback.shown
	if l.verdict == nil {
		return
	}

	if l.verdict.Seq >= 0 {
		v.playback.pauseAtEvent(l.verdict.Seq)
	} else {
		v.playback.pauseAt(lastDecisiveTime(l.events))
	}
	v.jumpedTo = true
}

// seekEvidence moves the playhead to a command of the evidence, and keeps the verdict in view.
func (v *verdictPanel) seekEvidence(seq int) {
	if seq >= 0 && seq < len(v.playback.shown.events) {
		v.playback.pauseAtEvent(seq)
		v.jumpedTo = true
	}
}
