//go:build samples

package code_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	lease "lockstep/lessons/code/how-long"
	wait "lockstep/lessons/code/one-node-is-not-enough"
	redlock "lockstep/lessons/code/redlock-in-five-steps"
	release "lockstep/lessons/code/releasing-safely"
	once "lockstep/lessons/code/run-once"
	lock "lockstep/lessons/code/the-first-lock"
	watchdog "lockstep/lessons/code/the-watchdog"
)

// Each Run creates its own client, so this covers the settings that lessons show.
func TestRunHoldsTheLockDuringWork(t *testing.T) {
	t.Parallel()
	type work = func(context.Context) error
	p, _ := startPrimary(t)
	addr := p.Addr()
	rdb := dial(t, addr)
	errWork := errors.New("work failed")
	for _, c := range []struct {
		name     string
		run      func(context.Context, string, work) error
		releases bool // false if there is no release, or it is best effort
	}{
		{"lock", lock.Run, false},
		{"release", release.Run, true},
		{"lease", lease.Run, true},
		{"watchdog", watchdog.Run, true},
		{"wait", wait.Run, true},
		{"redlock", func(ctx context.Context, addr string, w work) error {
			return redlock.Run(ctx, append(startServers(t, 2), addr), w)
		}, false},
	} {
		must(t, rdb.FlushAll(t.Context()).Err())
		var during int64
		err := c.run(t.Context(), addr, func(ctx context.Context) error {
			during = rdb.DBSize(ctx).Val()
			return errWork
		})
		after := rdb.DBSize(t.Context()).Val()
		if !errors.Is(err, errWork) || during != 1 || c.releases && after != 0 {
			t.Errorf("%s: error %v, %d keys during the work, %d after", c.name, err, during, after)
		}
	}
}

// beforeCommand is a hook that runs before each command is sent.
type beforeCommand func()

func (beforeCommand) DialHook(next redis.DialHook) redis.DialHook { return next }

func (beforeCommand) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

func (f beforeCommand) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		f()
		return next(ctx, cmd)
	}
}

// A goroutine that the work has left behind must not outlive the lock.
func TestWorkIsCanceledBeforeTheRelease(t *testing.T) {
	t.Parallel()
	type work = func(context.Context) error
	for name, run := range map[string]func(*redis.Client, work) error{
		"RunLocked": func(rdb *redis.Client, w work) error { return once.RunLocked(t.Context(), rdb, invoiceLock, w) },
		"Work": func(rdb *redis.Client, w work) error {
			_, err := lease.Work(t.Context(), rdb, lease.Lease{Key: invoiceLock, Until: time.Now().Add(time.Hour)}, w)
			return err
		},
	} {
		rdb, canceled := newServerClient(t), false
		must(t, run(rdb, func(ctx context.Context) error {
			rdb.AddHook(beforeCommand(func() { canceled = ctx.Err() != nil }))
			return nil
		}))
		if !canceled {
			t.Errorf("%s releases the lock before it cancels the work", name)
		}
	}
}
