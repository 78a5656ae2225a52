package stage

import (
	"strconv"
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/wasm/viewer"
	"lockstep/web/phrase"
	"lockstep/web/words"
)

// challengeCard holds the controls beside a challenge's picture: the time, the parameters, the
// count of actions, and the buttons that start over and show the solution.
type challengeCard struct {
	view     View
	phrases  phrase.Catalog
	figure   *viewer.Figure
	playback *playback
	history  *history
	names    *branchNames
	editor   *editor
	replay   *replay
	params   *paramsForm
	console  *console
	solution string // link of the sample solution

	// What the card shows.
	run  *loadedRun
	time string
}

func (c *challengeCard) draw() {
	l := c.playback.shown
	if !l.player.Playing() {
		t := l.player.Reached()
		if text := words.Seconds(t); text != c.time {
			c.time = text
			c.view.SetValue(TimeValue, text)
			c.view.SetAttr(Attempt, "data-time", strconv.FormatInt(int64(t), 10))
		}
	}
	if c.run == l || !l.complete {
		return
	}
	untouched := c.run == nil && l.link == c.figure.Scene().Run
	c.run = l
	if !untouched { // keep anything typed while the viewer was loading
		c.params.fill()
		c.view.SetText(ActionsUsed, strconv.Itoa(l.run.Interventions()))
	}
}

// goToMoment jumps to a time given in microseconds.
func (c *challengeCard) goToMoment(arg string) {
	if t := parseIndex(arg); t >= 0 && !c.playback.deferUntilShown(c.goToMoment, arg) {
		c.jumpTo(trace.Time(t))
	}
}

// submitTime jumps to a typed time. A bare number is in seconds, like the clock.
func (c *challengeCard) submitTime(text string) {
	l := c.playback.shown
	if !l.player.Ready() || c.playback.deferUntilShown(c.submitTime, text) {
		return
	}
	text = strings.ToLower(strings.Join(strings.Fields(text), ""))
	if strings.Trim(text, "0123456789.") == "" {
		text += "s"
	}
	d, err := trace.ParseDuration(text)
	end := l.events[len(l.events)-1].T
	if err != nil || l.complete && trace.Time(d) > end {
		c.view.SetText(TimeProblem, c.phrases.Say("card.time.wrong", "end", words.Seconds(end)))
		return
	}
	c.jumpTo(trace.Time(d))
}

func (c *challengeCard) jumpTo(t trace.Time) {
	c.view.SetText(TimeProblem, "")
	c.time = ""
	c.replay.cancel()
	c.playback.pauseAt(t)
}

// startOver returns to the page's original run. Other branches are kept.
func (c *challengeCard) startOver() {
	if err := c.history.open(c.history.defaultRun, ""); err != nil {
		c.editor.showError(err)
		return
	}
	c.console.clearLog()
	start := c.figure.Scene().Start
	c.jumpTo(start)
	c.editor.showEdit(&transition{at: start, happened: -1, push: true})
}

// watchSolution opens the sample solution as a separate branch and plays it from just before
// its first action.
func (c *challengeCard) watchSolution(arg string) {
	if c.playback.deferUntilShown(c.watchSolution, arg) {
		return
	}
	r, err := run.Parse(c.solution)
	if err == nil {
		err = c.history.open(r, c.phrases.Say("viewer.challenge.solution"))
	}
	if err != nil {
		c.editor.showError(err)
		return
	}
	var at trace.Time
	if len(r.Actions) > 0 {
		at = max(r.Actions[0].At-1, 0)
	}
	c.editor.showEdit(&transition{at: at, happened: -1, play: true, announcement: c.names.announcement(), push: true})
	c.replay.request(c.history.current().Link, at, false)
}
