package jsruntime

import (
	"github.com/grafana/sobek"

	"lockstep/sim/world"
)

// keepUp keeps the event loop running for the process's minimum uptime, so that
// unreferenced timers fire as they would in a server.
func (p *process) keepUp() {
	if d := p.client.Options().MinUptime; d > 0 {
		idle := p.vm.ToValue(func(sobek.FunctionCall) sobek.Value { return sobek.Undefined() })
		p.timers.add(&timer{due: p.client.Now().Add(d), callback: idle, line: 1}, true)
	}
}

// traceTimer reports a timer that is about to fire, if the scenario asks for that.
func (p *process) traceTimer(t *timer) {
	if t.delay > 0 && p.client.Options().TraceTimers && p.timers.traced < world.MaxTimerNotes {
		p.timers.traced++
		p.client.At(t.line).TimerFired(t.delay)
	}
}
