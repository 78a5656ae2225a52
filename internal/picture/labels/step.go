package labels

import (
	"strconv"

	"lockstep/sim/trace"
	"lockstep/web/truth"
	"lockstep/web/words"
)

// phaseSteps maps the phases of acquiring and using a lock to phrases. number is the Redlock
// step as the lessons count it, or 0. singleNodeKey, if set, replaces key for locks without a
// quorum.
var phaseSteps = [...]struct {
	phase         string
	number        int
	key           string
	singleNodeKey string
	holding       bool // the client holds the lock in this phase
}{
	{trace.PhaseReadClock, 1, "scene.reads-clock", "", false},
	{trace.PhaseAsk, 2, "scene.asks", "scene.asks-for-it", false},
	{trace.PhaseReadClockAgain, 3, "scene.reads-clock-again", "", false},
	{trace.PhaseCount, 4, "scene.counts", "scene.decides", false},
	{trace.PhaseWork, 5, "scene.works", "", true},
	{trace.PhaseLetGo, 5, "scene.lets-go", "scene.takes-back", false},
	{trace.PhaseNumber, 5, "scene.takes-number", "", false},
	{trace.PhaseRead, 5, "scene.reads", "", true},
	{trace.PhaseWrite, 5, "scene.writes", "", true},
	{trace.PhaseLocate, 0, "scene.asks-sentinels", "", false},
	{trace.PhaseExpire, 0, "scene.sets-ttl", "", false},
	{trace.PhaseConfirm, 0, "scene.waits-for-copies", "", false},
	{trace.PhaseEnterAgain, 0, "scene.takes-again", "", true},
	{trace.PhaseLeaveAgain, 0, "scene.gives-one-back", "", true},
}

// Step says where c is in its algorithm. The title may be empty, and the subtitle may
// leave {time} for its [Countdown].
func (v *Reader) Step(c *trace.ClientState) (title, subtitle Text) {
	switch {
	case c.Down:
		return Say("scene.crashed"), Say("scene.since", "time", words.Seconds(c.DownAt))
	case c.Paused && c.Returns > v.t:
		return Say("scene.paused"), Say("scene.back-in")
	case c.Paused:
		return Say("scene.paused"), Say("scene.stands-still")
	case c.Stalled && c.Recovers > v.t:
		return Say("scene.stalled"), Say("scene.back-in")
	case c.Stalled:
		return Say("scene.stalled"), Say("scene.stands-still")
	case c.Phase == trace.PhaseWait && c.PhaseWhy == trace.WhySubscribed:
		return Say("scene.waits"), Say("scene.subscribed")
	case c.Phase == trace.PhaseWait:
		return Say("scene.waits"), Say("scene.again-in")
	case RunsProgram(c):
		return v.programStep(c)
	}
	switch c.Phase {
	case "":
		return Text{}, Say("scene.not-begun")
	case trace.PhaseGiveBack:
		if truth.Votes(c) {
			return Say("scene.gives-back"), Say("scene.lets-go")
		}
		return Say("scene.gives-back"), Say("scene.lets-go-of-it")
	case trace.PhaseDone:
		return Say("scene.done"), Say("scene.gave-it-back")
	case trace.PhaseUndecided:
		if c.Waits > 0 {
			return Say("scene.undecided"), Say("scene.ends-in")
		}
		return Say("scene.undecided"), Say("scene.for-ever")
	case trace.PhaseGaveUp:
		return Say("scene.gave-up"), Say("scene.no-tries-left")
	}
	for i := range phaseSteps {
		if step := &phaseSteps[i]; step.phase == c.Phase {
			return stepTitle(c, step.number, step.holding), Say(stepPhrase(c, step.key, step.singleNodeKey))
		}
	}
	return Text{}, Say(c.Phase)
}

// stepTitle returns the step number for Redlock, or the client's progress for other locks.
func stepTitle(c *trace.ClientState, number int, holding bool) Text {
	switch {
	case truth.Votes(c) && number > 0:
		return Say("scene.step", "n", strconv.Itoa(number), "of", "5")
	case holding:
		return Say("scene.working")
	case c.Phase == trace.PhaseLetGo:
		return Say("scene.not-had")
	}
	return Say("scene.wants-in")
}

func stepPhrase(c *trace.ClientState, key, singleNodeKey string) string {
	if singleNodeKey != "" && !truth.Votes(c) {
		return singleNodeKey
	}
	return key
}

// programStep shows a program's source line where a built-in lock shows its step.
func (v *Reader) programStep(c *trace.ClientState) (title, subtitle Text) {
	key, _ := v.programTitle(c)
	if c.Phase == trace.PhaseConnected || c.Phase == trace.PhaseDisconnected {
		return Text{}, Say(key)
	}
	at := c.Line
	if c.Failure != nil {
		at = c.Failure.Line
	}
	if at == 0 {
		return Say(key), Say("scene.program.exited")
	}
	return Say(key), Say("scene.program.line", "n", strconv.Itoa(at))
}

// Countdown returns how much longer c is paused, stalled or waiting at a time, or nil if it is none
// of those.
func Countdown(c *trace.ClientState) func(trace.Time) trace.Duration {
	switch {
	case c.Paused:
		return c.Returns.Sub
	case c.Stalled:
		return c.Recovers.Sub
	case c.Phase == trace.PhaseWait, c.Phase == trace.PhaseUndecided && c.Waits > 0:
		return func(t trace.Time) trace.Duration { return c.Waits - c.Clock.At(t).Sub(c.Clock.At(c.Since)) }
	}
	return nil
}
