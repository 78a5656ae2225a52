package jsruntime

import "lockstep/sim/trace"

// note records a [trace.Note] about the running line.
func (p *process) note(kind, client, call, subject, instead string) {
	defer p.resume()
	p.here().Note(trace.Note{Kind: kind, Client: client, Call: call, Subject: subject, Instead: instead})
}
