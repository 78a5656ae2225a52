package jsruntime

import "lockstep/sim/trace"

// unsupported ends the process because it used something that Lockstep lacks. It does not
// throw: a catch block would skip code that runs in production, and the verdict would be
// about a different program. The interpreter stops when the calling host function returns.
func (p *process) unsupported(message string) { p.failNow("Error: " + message) }

func (p *process) unsupportedGlobal(name string) {
	p.lacks("ReferenceError: " + name + " " + trace.NotSupported)
}

func (p *process) failNow(text string) {
	p.fail(p.lines.current(), text)
	p.vm.Interrupt(nil)
}
