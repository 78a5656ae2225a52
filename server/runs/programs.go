package runs

import (
	"context"
	"runtime"
	"time"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// ProgramSlots returns how many programs are played at once. They get half of the
// processors, so that runaway programs leave the rest to lessons.
func ProgramSlots() int { return min(max(runtime.GOMAXPROCS(0)/2, 1), 4) }

// programRun is what a world returns instead of playing a program. The pool then frees
// the world and calls play from the programs' own queue.
type programRun struct {
	play func() ([]trace.Event, error)
}

func (*programRun) Error() string { return "runs: a program must be played through a Pool" }

func (r *programRun) Play(*run.Run) ([]trace.Event, error) { return r.play() }

func (*programRun) Close() {}

type deferProgramsKey struct{}

// DeferPrograms returns a context in which [Pool.Trace] returns a [*DeferredError] instead
// of waiting for a program. Use it while holding anything that lessons also need.
func DeferPrograms(ctx context.Context) context.Context {
	return context.WithValue(ctx, deferProgramsKey{}, true)
}

// DeferredError names a run that was not played because of [DeferPrograms].
type DeferredError struct{ Link string }

func (*DeferredError) Error() string { return "runs: the program has not been played yet" }

func (p *Pool) traceProgram(ctx context.Context, g *generation, link string, r *programRun) (Trace, error) {
	if ctx.Value(deferProgramsKey{}) != nil {
		return Trace{}, &DeferredError{link}
	}
	done, err := p.programTurns.Take(ctx)
	if err != nil {
		return Trace{}, err
	}
	defer done()
	if t, ok := g.cache.get(link); ok {
		p.metrics.cacheHits.Inc()
		return t, nil
	}
	start := time.Now()
	events, err := play(r, nil)
	p.metrics.observe(start, err)
	p.rest.Reset(restAfter)
	if err != nil {
		return Trace{}, err
	}
	t := newTrace(events)
	g.cache.put(link, t)
	return t, nil
}
