package stage

import (
	"lockstep/sim/trace"
	"lockstep/wasm/viewer"
	"lockstep/web/phrase"
	"lockstep/web/wire"
	"lockstep/web/words"
)

// verdictPanel shows the verdict of the shown run.
type verdictPanel struct {
	view     View
	phrases  phrase.Catalog
	figure   *viewer.Figure
	playback *playback
	result   *challengeResult

	// What the panel shows. run is nil while that is the verdict that the server rendered.
	run     *loadedRun
	outcome *wire.Outcome
}

// invalidate makes the next draw replace whatever the panel shows.
func (v *verdictPanel) invalidate() { v.run, v.outcome = new(loadedRun), nil }

// draw shows the verdict, or a pending notice. The default run's verdict is rendered by the
// server and stays until the socket delivers one.
func (v *verdictPanel) draw() {
	l := v.playback.shown
	o, branched := l.verdict, l.link != v.figure.Scene().Run
	serverRendered := v.run == nil && !branched
	if v.run == l && v.outcome == o || serverRendered && o == nil {
		return
	}
	if v.run != l {
		v.view.SetText(VerdictChange, "")
	}
	v.run, v.outcome = l, o
	setFlag(v.view, Whole, "data-branched", branched) // the page marks text that describes only the default run
	if !serverRendered {
		v.result.draw(l, branched)
	}
	if o == nil {
		o = &wire.Outcome{Headline: v.phrases.Say("viewer.pending"), Seq: -1}
	}
	v.view.SetAttr(Verdict, "data-outcome", o.Verdict)
	v.view.SetText(VerdictHeadline, o.Headline)
	v.view.SetText(VerdictWhy, o.Why)
	v.view.SetText(VerdictPromise, o.Promise)
	setFlag(v.view, VerdictButton, "hidden", o.Seq < 0)
	if o.Seq >= 0 {
		label := v.phrases.Say("stage.go", "t", words.Reading(v.phrases, trace.Local(o.At)))
		v.view.SetText(VerdictGo, label)
		v.view.SetAttr(VerdictButton, "title", v.phrases.Say("figure.keyed", "what", label, "key", v.phrases.Say("stage.key.verdict")))
	}
}

// seek moves the playhead to the event that decides the outcome.
func (v *verdictPanel) seek() {
	if o := v.playback.shown.verdict; o != nil && o.Seq >= 0 {
		v.playback.pauseAtEvent(o.Seq)
	}
}
