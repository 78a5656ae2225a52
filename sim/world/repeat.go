package world

import (
	"cmp"
	"slices"

	"lockstep/sim/lock"
	"lockstep/sim/resource"
	"lockstep/sim/trace"
)

// repeat does the client's work again and again, until its closing time or until no work is left.
// At closing time, a client that waits for the lock gives up, and one that holds it finishes.
func (p *process) repeat(lockEnv lock.Env) {
	e, round := lockEnv.(*env), *p.client
	for p.hasWorkAt(p.w.now) {
		open := p.client.RepeatUntil.Sub(p.w.now)
		round.Lock.Deadline = min(cmp.Or(p.client.Lock.Deadline, open), open)
		round.run(e)
		if !p.hasWorkAt(p.w.now.Add(p.client.RepeatAfter)) {
			return
		}
		e.idle(p.client.RepeatAfter)
	}
}

// hasWorkAt reports whether a repeating client would start a round at time t. No more orders
// arrive for a stock that has sold out.
func (p *process) hasWorkAt(t trace.Time) bool {
	if t >= p.client.RepeatUntil || p.signals.received {
		return false
	}
	return slices.ContainsFunc(p.client.jobs(), func(job lock.Job) bool {
		server, ok := find[*resourceServer](p.w, job.Resource)
		return !ok || job.Kind != resource.Stock.String() || server.resource.Value() != "0"
	})
}
