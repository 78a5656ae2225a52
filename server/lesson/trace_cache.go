package lesson

import (
	"errors"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// traceCache holds the traces of one lesson, so that its translations share each simulation.
type traceCache struct {
	play func(*run.Run) ([]trace.Event, error)
	slug string
	runs map[string]runResult

	slow    func(*run.Run) bool // the runs to defer; nil for none
	skipped bool                // a run of the current file was deferred
	linted  bool                // the lesson is built in, so lint has validated its runs
}

type runResult struct {
	events []trace.Event
	err    error
}

// begin empties the cache when slug starts a new lesson. The traces of a whole course would
// use too much memory.
func (p *traceCache) begin(slug string) {
	if p.runs == nil || slug != p.slug {
		p.slug, p.runs = slug, make(map[string]runResult)
	}
}

// get returns the trace of a run, which has at least one event. Callers must not modify it.
func (p *traceCache) get(r *run.Run) ([]trace.Event, error) {
	if p.slow != nil && p.slow(r) {
		p.skipped = true
		return nil, errDeferred
	}
	link := r.Link()
	x, ok := p.runs[link]
	if !ok {
		x.events, x.err = p.play(r)
		p.runs[link] = x
	}
	return x.events, x.err
}

// validate is like get, for a run that no page shows and that is played only to find an author's
// mistakes. It returns no events if the run is deferred or needs no validation.
func (p *traceCache) validate(r *run.Run) ([]trace.Event, error) {
	if p.linted {
		return nil, nil
	}
	events, err := p.get(r)
	if errors.Is(err, errDeferred) {
		return nil, nil
	}
	return events, err
}
