package cli

import (
	"bytes"
	"cmp"
	"fmt"
	"io"

	"lockstep/sim/trace"
)

// demoOutput prints a demo's text and, with --format json, its events.
type demoOutput struct {
	text    io.Writer
	events  *eventStream // nil without --format json
	onError func()       // called after a failed write
	err     error        // of writing text
}

func newDemoOutput(env *environment, format string, simulated bool, onError func()) *demoOutput {
	if format != "json" {
		return &demoOutput{text: env.stdout, onError: onError}
	}
	lines := jsonLines()
	if simulated {
		lines = markSimulated(lines)
	}
	events := newEventStream(env.stdout, lines, onError)
	events.start()
	return &demoOutput{text: env.stderr, events: events, onError: onError}
}

// markSimulated adds a member to the JSON of the Start event. Its engine has to stay empty, because
// that tells a watched session from a simulator's run.
func markSimulated(write lineWriter) lineWriter {
	return func(out io.Writer, e *trace.Event) error {
		if e.Kind != trace.Start {
			return write(out, e)
		}
		members := bytes.TrimSuffix(e.AppendJSON(nil), []byte("}"))
		_, err := fmt.Fprintf(out, "%s,\"simulated\":true}\n", members)
		return err
	}
}

// event may be called concurrently with print, and never blocks a client.
func (o *demoOutput) event(e *trace.Event) {
	if o.events != nil {
		o.events.add(e)
	}
}

// print shows lines of text at once.
func (o *demoOutput) print(lines ...string) {
	for _, line := range lines {
		fmt.Fprintln(o.text, escape(line))
	}
	if err := flushOutput(o.text); err != nil {
		o.err = fmt.Errorf("cannot write: %w", err)
		o.onError()
	}
}

// close waits for the queued events, and returns any write error.
func (o *demoOutput) close() error {
	if o.events == nil {
		return o.err
	}
	return cmp.Or(o.events.close(), o.err)
}
