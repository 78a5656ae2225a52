//go:build samples

package code_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/go-redsync/redsync/v4"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"

	job "lockstep/lessons/code/check-up"
	library "lockstep/lessons/code/using-a-library"
)

// A scriptDelayer makes the first script time out without sending it, and keeps its arguments.
type scriptDelayer struct {
	onDelay func()
	delayed []any
}

func (*scriptDelayer) DialHook(next redis.DialHook) redis.DialHook { return next }

func (*scriptDelayer) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

func (d *scriptDelayer) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		// A new server has no scripts, so the first EVALSHA is followed by an EVAL.
		if d.delayed != nil || !strings.EqualFold(cmd.Name(), "eval") {
			return next(ctx, cmd)
		}
		d.delayed = cmd.Args()
		d.onDelay()
		return context.DeadlineExceeded
	}
}

const jobLock = "lock:job-7"

// redsyncSamples run work under jobLock.
var redsyncSamples = map[string]func(ctx context.Context, rs *redsync.Redsync, work func()) error{
	"Charge": func(ctx context.Context, rs *redsync.Redsync, work func()) error {
		return library.Charge(ctx, library.NewMutex(rs, jobLock), &fakeBilling{during: work}, "42", 0)
	},
	"WithLock": func(ctx context.Context, rs *redsync.Redsync, work func()) error {
		return library.WithLock(ctx, library.NewMutex(rs, jobLock), func(context.Context) error { work(); return nil })
	},
	"Run": func(ctx context.Context, rs *redsync.Redsync, work func()) error {
		return job.Run(ctx, rs, job.Job{
			ID:      "7",
			Prepare: func(context.Context) (string, error) { return "", nil },
			Send:    func(context.Context, string, string) error { work(); return nil },
		}, time.Minute)
	},
}

// The cleanup of a failed attempt reaches Redis after the next attempt has succeeded.
func TestLateCleanupLeavesTheLock(t *testing.T) {
	t.Parallel()
	for name, run := range redsyncSamples {
		t.Run(name, func(t *testing.T) {
			addr := startServers(t, 1)[0]
			rdb, node := dial(t, addr), dial(t, addr)
			set(t, rdb, jobLock, "another owner")
			delayer := &scriptDelayer{onDelay: func() { rdb.Del(t.Context(), jobLock) }}
			node.AddHook(delayer)
			held := false
			err := run(t.Context(), redsync.New(goredis.NewPool(node)), func() {
				must(t, rdb.Do(t.Context(), delayer.delayed...).Err())
				held = get(t, rdb, jobLock) != ""
			})
			if err != nil || !held {
				t.Errorf("held = %v, err = %v", held, err)
			}
		})
	}
}

func TestCancellationEndsTheRetries(t *testing.T) {
	t.Parallel()
	for name, run := range redsyncSamples {
		t.Run(name, func(t *testing.T) {
			node := dial(t, startServers(t, 1)[0])
			set(t, node, jobLock, "another owner")
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			node.AddHook(&scriptDelayer{onDelay: cancel})
			err := run(ctx, redsync.New(goredis.NewPool(node)), func() { t.Error("worked without the lock") })
			if !errors.Is(err, redsync.ErrFailed) {
				t.Errorf("got %v, want ErrFailed", err)
			}
		})
	}
}
