package stage

import (
	"strconv"
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/words"
)

// cardView records what the challenge or experiment card currently shows.
type cardView struct {
	run  *loadedRun
	time string
}

// drawCard updates the controls beside the picture.
func (s *Stage) drawCard() {
	l := s.playback.shown
	if s.challenge.Name != "" && !l.player.Playing() {
		if now := words.Seconds(l.player.Reached()); now != s.card.time {
			s.card.time = now
			s.view.SetValue(TimeValue, now)
			s.view.SetAttr(Attempt, "data-time", strconv.FormatInt(int64(l.player.Reached()), 10))
		}
	}
	if s.card.run == l || !l.complete {
		return
	}
	untouched := s.card.run == nil && l.link == s.figure.Scene().Run
	s.card.run = l
	if s.challenge.Name == "" {
		s.drawExperiments()
	} else if !untouched { // keep anything typed while the viewer was loading
		s.params.fill()
		s.view.SetText(ActionsUsed, strconv.Itoa(l.run.Interventions()))
	}
}

// goToMoment jumps to a time given in microseconds.
func (s *Stage) goToMoment(arg string) {
	if t := parseIndex(arg); t >= 0 && !s.playback.deferUntilShown(s.goToMoment, arg) {
		s.jumpTo(trace.Time(t))
	}
}

// submitTime jumps to a typed time. A bare number is in seconds, like the clock.
func (s *Stage) submitTime(text string) {
	if !s.playback.shown.player.Ready() || s.playback.deferUntilShown(s.submitTime, text) {
		return
	}
	text = strings.ToLower(strings.Join(strings.Fields(text), ""))
	if strings.Trim(text, "0123456789.") == "" {
		text += "s"
	}
	d, err := trace.ParseDuration(text)
	end := trace.Duration(s.playback.shown.events[len(s.playback.shown.events)-1].T)
	if err != nil || s.playback.shown.complete && d > end {
		s.view.SetText(TimeProblem, s.phrases.Say("card.time.wrong", "end", words.Seconds(trace.Time(end))))
		return
	}
	s.jumpTo(trace.Time(d))
}

func (s *Stage) jumpTo(t trace.Time) {
	s.view.SetText(TimeProblem, "")
	s.card.time = ""
	s.replay.cancel()
	s.playback.shown.player.Pause()
	s.playback.shown.player.SeekTo(t, -1)
	s.figure.Refresh("")
}

// startOver returns to the page's original run. Other branches are kept.
func (s *Stage) startOver(string) {
	if err := s.history.open(s.history.defaultRun, ""); err != nil {
		s.editor.showError(err)
		return
	}
	start := s.figure.Scene().Start
	s.jumpTo(start)
	s.editor.showEdit(&transition{at: start, happened: -1, push: true})
}

// watchSolution opens the sample solution as a separate branch and plays it from just before
// its first action.
func (s *Stage) watchSolution(arg string) {
	if s.playback.deferUntilShown(s.watchSolution, arg) {
		return
	}
	r, err := run.Parse(s.challenge.Solution)
	if err == nil {
		err = s.history.open(r, s.phrases.Say("viewer.challenge.solution"))
	}
	if err != nil {
		s.editor.showError(err)
		return
	}
	var at trace.Time
	if len(r.Actions) > 0 {
		at = max(r.Actions[0].At-1, 0)
	}
	s.editor.showEdit(&transition{at: at, happened: -1, play: true, announcement: s.names.announcement(), push: true})
	s.replay.request(s.history.current().Link, at, false)
}
