package stage

import (
	"lockstep/sim/trace"
	"lockstep/web/wire"
	"lockstep/web/words"
)

// verdictView records which verdict is displayed.
type verdictView struct {
	run     *loadedRun
	outcome *wire.Outcome
}

// drawVerdict shows the displayed run's verdict, or a pending notice. The default run's
// verdict is rendered by the server and stays until the socket delivers one.
func (s *Stage) drawVerdict() {
	now := verdictView{s.playback.shown, s.playback.shown.verdict}
	isDefault := s.verdict.run == nil && s.playback.shown.link == s.figure.Scene().Run
	if s.verdict == now || isDefault && now.outcome == nil {
		return
	}
	if s.verdict.run != now.run {
		s.view.SetText(VerdictChange, "")
	}
	s.verdict = now
	s.markBranched()
	if !isDefault {
		s.drawAttempt()
	}
	o := now.outcome
	if o == nil {
		o = &wire.Outcome{Headline: s.phrases.Say("viewer.pending"), Seq: -1}
	}
	s.view.SetAttr(Verdict, "data-outcome", o.Verdict)
	s.view.SetText(VerdictHeadline, o.Headline)
	s.view.SetText(VerdictWhy, o.Why)
	s.view.SetText(VerdictPromise, o.Promise)
	if o.Seq < 0 {
		s.view.SetAttr(VerdictButton, "hidden", "")
		return
	}
	s.view.DropAttr(VerdictButton, "hidden")
	label := s.phrases.Say("stage.go", "t", words.Reading(s.phrases, trace.Local(o.At)))
	s.view.SetText(VerdictGo, label)
	s.view.SetAttr(VerdictButton, "title", s.phrases.Say("figure.keyed", "what", label, "key", s.phrases.Say("stage.key.verdict")))
}

// markBranched sets data-branched while a run other than the default is shown, so that the
// page can mark text that describes only the default run.
func (s *Stage) markBranched() {
	if s.playback.shown.link == s.figure.Scene().Run {
		s.view.DropAttr(Whole, "data-branched")
	} else {
		s.view.SetAttr(Whole, "data-branched", "")
	}
}

// seekVerdict moves the playhead to the event that decides the outcome.
func (s *Stage) seekVerdict(string) {
	if o := s.playback.shown.verdict; o != nil && o.Seq >= 0 {
		s.playback.pauseAtEvent(o.Seq)
	}
}
