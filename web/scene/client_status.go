package scene

import (
	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/truth"
)

// filledPhrase is a phrase key with up to two placeholder values.
type filledPhrase struct {
	key  string
	a, b draw.Fill
}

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

// clientStatus returns a title and a subtitle that describe what c is doing.
func (d *drawing) clientStatus(c *trace.ClientState) (title, subtitle filledPhrase) {
	switch {
	case c.Down:
		return filledPhrase{key: "scene.crashed"}, filledPhrase{key: "scene.since", a: draw.Seconds("time", int64(c.DownAt))}
	case c.Paused && c.Returns > d.t:
		return filledPhrase{key: "scene.paused"}, d.resumesIn(c.Returns)
	case c.Paused:
		return filledPhrase{key: "scene.paused"}, filledPhrase{key: "scene.stands-still"}
	case c.Stalled && c.Recovers > d.t:
		return filledPhrase{key: "scene.stalled"}, d.resumesIn(c.Recovers)
	case c.Stalled:
		return filledPhrase{key: "scene.stalled"}, filledPhrase{key: "scene.stands-still"}
	case c.Phase == trace.PhaseWait && c.PhaseWhy == trace.WhySubscribed:
		return filledPhrase{key: "scene.waits"}, filledPhrase{key: "scene.subscribed"}
	case c.Phase == trace.PhaseWait:
		return filledPhrase{key: "scene.waits"}, filledPhrase{key: "scene.again-in", a: draw.TimeLeft(remainingWait(c))}
	case labels.RunsProgram(c):
		return programStatus(c)
	}
	switch c.Phase {
	case "":
		return filledPhrase{key: "scene.client", a: draw.Word("client", string(c.ID))}, filledPhrase{key: "scene.not-begun"}
	case trace.PhaseGiveBack:
		if usesQuorum(c) {
			return filledPhrase{key: "scene.gives-back"}, filledPhrase{key: "scene.lets-go"}
		}
		return filledPhrase{key: "scene.gives-back"}, filledPhrase{key: "scene.lets-go-of-it"}
	case trace.PhaseDone:
		return filledPhrase{key: "scene.done"}, filledPhrase{key: "scene.gave-it-back"}
	case trace.PhaseUndecided:
		if c.Waits > 0 {
			return filledPhrase{key: "scene.undecided"}, filledPhrase{key: "scene.ends-in", a: draw.TimeLeft(remainingWait(c))}
		}
		return filledPhrase{key: "scene.undecided"}, filledPhrase{key: "scene.for-ever"}
	case trace.PhaseGaveUp:
		return filledPhrase{key: "scene.gave-up"}, filledPhrase{key: "scene.no-tries-left"}
	}
	for i := range phaseSteps {
		if step := &phaseSteps[i]; step.phase == c.Phase {
			return stepTitle(c, step.number, step.holding), filledPhrase{key: stepPhrase(c, step.key, step.singleNodeKey)}
		}
	}
	return filledPhrase{key: "scene.client", a: draw.Word("client", string(c.ID))}, filledPhrase{key: c.Phase}
}

// resumesIn returns a countdown to the end of a pause or stall.
func (d *drawing) resumesIn(at trace.Time) filledPhrase {
	d.Until(at)
	return filledPhrase{key: "scene.back-in", a: draw.TimeLeft(at.Sub)}
}

// remainingWait returns how much longer c waits by its own clock, as a function of time.
func remainingWait(c *trace.ClientState) func(t trace.Time) trace.Duration {
	return func(t trace.Time) trace.Duration { return c.Waits - c.Clock.At(t).Sub(c.Clock.At(c.Since)) }
}

// hasCountdown reports whether the subtitle of c's status may be a countdown.
func hasCountdown(c *trace.ClientState) bool {
	return c.Paused || c.Stalled || c.Phase == trace.PhaseWait || c.Phase == trace.PhaseUndecided && c.Waits > 0
}

// stepTitle returns the step number for Redlock, or the client's progress for other locks.
func stepTitle(c *trace.ClientState, number int, holding bool) filledPhrase {
	switch {
	case usesQuorum(c) && number > 0:
		return filledPhrase{key: "scene.step", a: draw.Count("n", number), b: draw.Count("of", 5)}
	case holding:
		return filledPhrase{key: "scene.working"}
	case c.Phase == trace.PhaseLetGo:
		return filledPhrase{key: "scene.not-had"}
	}
	return filledPhrase{key: "scene.wants-in"}
}

func stepPhrase(c *trace.ClientState, key, singleNodeKey string) string {
	if singleNodeKey != "" && !usesQuorum(c) {
		return singleNodeKey
	}
	return key
}

// usesQuorum reports whether c needs a majority of nodes to acquire its lock.
func usesQuorum(c *trace.ClientState) bool { return truth.Votes(c) }
