package story

import (
	"maps"
	"slices"
	"strconv"

	"lockstep/sim/trace"
)

// A turn is what one client does from its request for the lock until it finishes or gives up.
type turn struct {
	step     *step // in which it requests the lock
	attempt  *row  // its latest attempt, or nil
	write    *row  // or nil
	acquired bool
	paused   bool
	lostLock bool // a row says so
}

func (p *plot) addClientEvent(e *trace.Event) {
	t := p.turns[e.Who]
	if t == nil {
		if e.Kind == trace.Phase && !endsTurn(e) {
			p.beginTurn(e.Who)
		}
		return
	}

	switch e.Kind {
	case trace.Hold:
		t.acquired = true
		t.step.heading = p.attemptHeading(e.Who, "demo.story.step.acquire", "demo.story.step.acquire-same")
	case trace.Read:
		t.step.add(p.readRow(e))
		p.rest(e.Who)
	case trace.Write:
		t.write = p.stepForWrite(e).add(p.writeRow(e))
	case trace.Violation:
		p.markViolation(t, e)
	case trace.Fault:
		t.paused = true
		p.rest(e.Who)
		s := p.begin(otherStep, "demo.story.step.pause", "who", e.Who)
		s.add(row{who: e.Who, action: p.say.Say("demo.story.pauses"), gloss: p.say.Say("demo.story.gloss.pause")})
	case trace.Heal:
		t.paused = false
		p.begin(resumeStep, "demo.story.step.resume", "who", e.Who).acting = []string{e.Who}
	case trace.Phase:
		if endsTurn(e) {
			p.endTurn(t, e)
		}
	}
}

func endsTurn(e *trace.Event) bool { return e.Phase == trace.PhaseDone || e.Phase == trace.PhaseGaveUp }

func (p *plot) beginTurn(client string) {
	heading := p.attemptHeading(client, "demo.story.step.request", "demo.story.step.request-same")
	s := &step{heading: heading, acting: []string{client}}
	p.steps = append(p.steps, s)
	p.turns[client] = &turn{step: s}
}

// attemptHeading says the phrase alone, or the phrase contended if another client has acquired the lock.
func (p *plot) attemptHeading(client, alone, contended string) string {
	if slices.ContainsFunc(p.holders(), func(holder string) bool { return holder != client }) {
		return p.say.Say(contended, "who", client)
	}
	return p.say.Say(alone, "who", client)
}

func (p *plot) endTurn(t *turn, e *trace.Event) {
	switch {
	case !t.acquired:
		t.step.add(row{who: e.Who, action: p.say.Say("demo.story.gives-up")})
	case t.write == nil:
		p.last().add(row{who: e.Who, action: p.say.Say("demo.story.no-write")})
	}
	delete(p.turns, e.Who)
	p.rest(e.Who)
}

// rest records that a client keeps no step open.
func (p *plot) rest(client string) {
	for _, s := range p.steps {
		s.acting = slices.DeleteFunc(s.acting, func(c string) bool { return c == client })
	}
}

// holders returns the clients that have acquired the lock and not finished, although they may have lost it.
func (p *plot) holders() []string {
	clients := slices.Sorted(maps.Keys(p.turns))
	return slices.DeleteFunc(clients, func(c string) bool { return !p.turns[c].acquired })
}

// markLoss returns the mark for a key that is missing, if a client relies on it. A client loses its lock
// only once: a key that goes missing after that was another client's.
func (p *plot) markLoss() string {
	holders := p.holders()
	if len(holders) != 1 || p.turns[holders[0]].lostLock {
		return ""
	}

	p.turns[holders[0]].lostLock = true
	return p.say.Say("demo.story.mark.gone", "who", holders[0])
}

// stepForWrite returns the step that a write belongs to. A new one stays open for every holder that is
// able to write, so that two sales share a step.
func (p *plot) stepForWrite(e *trace.Event) *step {
	one, both := "demo.story.step.write", "demo.story.step.write-both"
	if p.sellsStock() {
		one, both = "demo.story.step.sell", "demo.story.step.sell-both"
	}

	last := p.last()
	isAwaited := slices.Contains(last.acting, e.Who)
	switch {
	case isAwaited && last.kind == resumeStep:
		return last
	case isAwaited && last.kind == writeStep:
		last.heading = p.say.Say(both)
		return last
	}

	s := p.begin(writeStep, one, "who", e.Who)
	s.acting = slices.DeleteFunc(p.holders(), func(c string) bool { return p.turns[c].paused })
	return s
}

func (p *plot) sellsStock() bool { return p.start.Resources[0].Kind == stockKind }

func (p *plot) readRow(e *trace.Event) row {
	if p.sellsStock() {
		return p.accessRow(e, p.say.Say("demo.story.read-stock"), p.say.Say("demo.story.left", "n", e.Value))
	}
	return p.accessRow(e, p.say.Say("demo.story.read", "resource", e.Resource), p.describeVersion())
}

func (p *plot) writeRow(e *trace.Event) row {
	if p.sellsStock() {
		sold := p.say.Say("demo.story.sold", "n", decimal(e.Version), "stock", p.start.Resources[0].Value)
		return p.accessRow(e, p.say.Say("demo.story.sell"), sold)
	}
	return p.accessRow(e, p.say.Say("demo.story.write", "resource", e.Resource), p.describeVersion())
}

func (p *plot) describeVersion() string {
	return p.say.Say("demo.story.version", "n", decimal(p.state.Resources[0].Version))
}

// accessRow returns the row of a read or a write, with its fencing token. result applies if the resource
// accepted the access.
func (p *plot) accessRow(e *trace.Event, action, result string) row {
	if e.Fence != 0 {
		action = p.say.Say("demo.story.with-token", "action", action, "n", decimal(e.Fence))
	}

	switch {
	case e.Why == trace.WhyStaleNumber:
		result = p.say.Say("demo.story.rejected.stale", "n", decimal(e.Fence), "highest", decimal(p.state.Resources[0].Fence))
	case !e.OK:
		result = p.say.Say("demo.story.rejected")
	}
	return row{who: e.Who, action: action, result: result}
}

// markViolation marks the row that broke a rule. A sale that oversells is also a lost update.
func (p *plot) markViolation(t *turn, e *trace.Event) {
	switch {
	case e.Rule == trace.RuleTwoBelievers && t.attempt != nil:
		p.lostInFailover = p.promoted && !p.keyChanged
		t.attempt.mark = p.say.Say("demo.story.mark.two-holders")
	case e.Rule == trace.RuleOversold && t.write != nil:
		t.write.mark = p.say.Say("demo.story.mark.oversold")
	case e.Rule == trace.RuleLostUpdate && t.write != nil && !p.sellsStock():
		t.write.mark = p.say.Say("demo.story.mark.overwritten", "who", e.With)
	}
}

func decimal(n int64) string { return strconv.FormatInt(n, 10) }
