package demo

import (
	"context"
	"errors"

	"lockstep/server/real"
	"lockstep/sim/trace"
)

// Hooks observe a demo. Any of them may be nil.
type Hooks struct {
	// Started is called once all processes are ready.
	Started func([]Process)

	// Step is called before each step. It may block until its context ends, and an error
	// aborts the demo. Set [Config.Lease] high enough that no lock expires meanwhile.
	Step func(ctx context.Context, step string) error

	// Tell is called with every event, like [live.Config.Tell].
	Tell func(*trace.Event)
}

// The steps of [Config.Failover], in order.
const (
	StepStart  = "start"  // start the processes
	StepHold   = "hold"   // block replication
	StepLink   = "link"   // replaces StepHold if Config.Linked is set
	StepFirst  = "first"  // the first client acquires the lock
	StepCrash  = "crash"  // kill the primary
	StepElect  = "elect"  // wait for the sentinels to promote the replica
	StepAgain  = "again"  // only after a split vote: the sentinels retry
	StepSecond = "second" // the second client requests the lock
	StepFinish = "finish" // the first client finishes its work
)

// Result is the outcome of a demo.
type Result struct {
	Verdict string
	Events  []trace.Event

	// Differs describes the first difference between the [Outline] of Events and that of
	// [Config.Simulated]. It is empty if they match.
	Differs string
}

// Failover performs the script of [Config.FailoverLab] and compares the trace with the
// simulator's. A client acquires the lock on the primary, which dies before replicating
// the key. The sentinels promote the replica, where a second client acquires the same
// lock. Both sell the last item.
//
// It returns an error if the demo could not finish: Redis is not installed
// ([real.ErrNotInstalled]), no replica was promoted in time, or ctx ended. An unexpected
// outcome is reported in [Result.Differs] instead.
func (cfg Config) Failover(ctx context.Context, hooks Hooks) (*Result, error) {
	result, err := cfg.failover(ctx, hooks)
	if err != nil && ctx.Err() != nil {
		return nil, ctx.Err() // any other error was caused by the cancellation
	}
	return result, err
}

func (cfg Config) failover(ctx context.Context, hooks Hooks) (*Result, error) {
	compiled, err := cfg.compile()
	if err != nil {
		return nil, err
	}
	simulated, err := cfg.Simulated()
	if err != nil {
		return nil, err
	}
	if _, err := real.Program(); err != nil {
		return nil, err // fail before announcing the start
	}
	if err := hooks.step(ctx, StepStart); err != nil {
		return nil, err
	}
	l, err := cfg.deployLab(ctx, compiled)
	if err != nil {
		return nil, err
	}
	defer l.Close()
	if hooks.Started != nil {
		hooks.Started(l.pair.deployment.describe())
	}
	r := &failoverRun{replicaPair: l.pair, cfg: cfg, hooks: hooks}
	if err := r.perform(); err != nil {
		return nil, err
	}
	verdict := l.session.Close().Verdict
	if err := ctx.Err(); err != nil {
		return nil, err // the trace is incomplete: onEvent dropped its last events
	}
	return &Result{verdict, r.events, firstDifference(Outline(r.events), Outline(simulated))}, nil
}

// failoverRun performs a failover lab's script and reports its progress to hooks.
type failoverRun struct {
	*replicaPair
	cfg    Config
	hooks  Hooks
	events []trace.Event // complete once the session is closed
}

// hookSteps translates the script's steps for [Hooks.Step].
var hookSteps = map[string]string{
	blockStep: StepHold, firstStep: StepFirst, killPrimaryStep: StepCrash, promotionStep: StepSecond, firstWritesStep: StepFinish,
}

func (r *failoverRun) perform() error {
	l, config := r.lab, r.sessionConfig(r.cfg.Lease)
	holder := &config.Clients[0] // this client keeps working until the last step
	holder.Job.Takes, holder.Job.WriteAt = holder.Lock.TTL, holder.Lock.TTL-trace.Second
	if err := l.connectTimed(config, r.onEvent); err != nil {
		return err
	}
	if err := r.start(); err != nil {
		return err
	}
	l.script = r.script()
	if r.cfg.Linked {
		if err := r.hooks.step(l.ctx, StepLink); err != nil {
			return err
		}
	}
	if err := l.play(r.prepare); err != nil {
		return err
	}
	first, _ := r.clientIDs()
	return r.deployment.await(l.ctx, first+" to finish", func(context.Context) bool { return l.idle() })
}

// onEvent drops the events of an aborted demo, including End.
func (r *failoverRun) onEvent(e *trace.Event) {
	if r.lab.ctx.Err() != nil {
		return
	}
	if holder, _ := r.clientIDs(); e.Who == holder && e.Phase == trace.PhaseWork {
		e = new(*e)
		e.Lasts = 0 // the last step ends this work
	}
	r.events = append(r.events, *e)
	if r.hooks.Tell != nil {
		r.hooks.Tell(e)
	}
}

// prepare waits until a step is ready, and announces it.
func (r *failoverRun) prepare(step string, ready func(context.Context) bool) (err error) {
	first, second := r.clientIDs()
	switch ctx := r.lab.ctx; {
	case step == killPrimaryStep && r.cfg.Linked:
		err = r.awaitReplication(first, ready)
	case step == killPrimaryStep:
		err = r.deployment.await(ctx, first+" to start working", ready)
	case step == promotionStep:
		err = r.awaitPromotion(ready)
	case step == firstWritesStep:
		err = r.deployment.await(ctx, second+" to finish", ready)
	default:
		err = r.deployment.await(ctx, "step "+step, ready)
	}
	if err != nil {
		return err
	}
	return r.hooks.step(r.lab.ctx, hookSteps[step])
}

// awaitReplication looks for the key on the replica only after the holder has started
// working, which puts the Replicate event where the simulator has it.
func (r *failoverRun) awaitReplication(holder string, ready func(context.Context) bool) error {
	replica, working := r.lab.server(firstReplica), r.lab.can(verbWrite, holder)
	return r.deployment.await(r.lab.ctx, "the key to reach the replica", func(ctx context.Context) bool {
		if working() {
			r.lab.operating.Lock()
			r.lab.refresh(replica)
			r.lab.operating.Unlock()
		}
		return ready(ctx)
	})
}

// awaitPromotion announces the election and any retry.
func (r *failoverRun) awaitPromotion(ready func(context.Context) bool) error {
	if err := r.hooks.step(r.lab.ctx, StepElect); err != nil {
		return err
	}
	retryAnnounced := false
	err := r.deployment.await(r.lab.ctx, "the sentinels to promote the replica", func(ctx context.Context) bool {
		if r.watcher.lastAbort() != nil && !retryAnnounced {
			retryAnnounced = r.hooks.step(ctx, StepAgain) == nil
		}
		return ready(ctx)
	})
	if err != nil {
		return errors.Join(err, r.watcher.lastAbort())
	}
	return nil
}

func (hooks *Hooks) step(ctx context.Context, name string) error {
	if hooks.Step == nil {
		return ctx.Err()
	}
	return hooks.Step(ctx, name)
}
