//go:build samples

package code_test

import (
	"context"
	"log"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/go-redsync/redsync/v4"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"

	job "lockstep/lessons/code/check-up"
	cache "lockstep/lessons/code/do-you-need-redlock"
	report "lockstep/lessons/code/fencing"
	lease "lockstep/lessons/code/how-long"
	idempotency "lockstep/lessons/code/locks-and-idempotency"
	wait "lockstep/lessons/code/one-node-is-not-enough"
	redlock "lockstep/lessons/code/redlock-in-five-steps"
	release "lockstep/lessons/code/releasing-safely"
	watchdog "lockstep/lessons/code/the-watchdog"
	library "lockstep/lessons/code/using-a-library"
)

// Not parallel: it captures the default logger.
func TestSamplesLogALostLock(t *testing.T) {
	primary, _ := startPrimary(t)
	ctx, addr, rdb := t.Context(), primary.Addr(), dial(t, primary.Addr())
	rs := redsync.New(goredis.NewPool(rdb))
	var logged strings.Builder
	log.SetOutput(&logged)
	defer log.SetOutput(os.Stderr)

	for name, run := range map[string]func(work func(context.Context) error){
		"lesson 3": func(work func(context.Context) error) { release.Run(ctx, addr, work) },
		"lesson 4": func(work func(context.Context) error) { lease.Run(ctx, addr, work) },
		"lesson 5": func(work func(context.Context) error) { watchdog.Run(ctx, addr, work) },
		"lesson 6": func(work func(context.Context) error) { wait.Run(ctx, addr, work) },
		"lesson 7": func(work func(context.Context) error) {
			r := redlock.Redlock{Nodes: []*redis.Client{rdb}, Timeout: generousTimeout}
			token, _ := r.Lock(ctx, invoiceLock, time.Hour)
			work(ctx)
			r.Unlock(ctx, invoiceLock, token)
		},
		"lesson 8": func(work func(context.Context) error) {
			library.Charge(ctx, library.NewMutex(rs, invoiceLock), &fakeBilling{during: func() { work(ctx) }}, "42", 0)
		},
		"lesson 8, renewing": func(work func(context.Context) error) {
			library.WithLock(ctx, library.NewMutex(rs, invoiceLock), work)
		},
		"lesson 9": func(work func(context.Context) error) {
			hooked := dial(t, addr)
			hooked.AddHook(beforeReport{run: func() { work(ctx) }})
			report.Append(ctx, hooked, "line")
		},
		"lesson 10": func(work func(context.Context) error) {
			provider := &cardProvider{results: map[string]error{}, beforeReply: func() error { return work(ctx) }}
			(&idempotency.Worker{Redis: rdb, DB: paymentsDB(t), Provider: provider}).Charge(ctx, "42", 1)
		},
		"lesson 12": func(work func(context.Context) error) {
			cache.Refresh(ctx, rdb, "page", "", func(ctx context.Context) (string, error) { return "", work(ctx) })
		},
		"lesson 13": func(work func(context.Context) error) {
			job.Run(ctx, rs, job.Job{
				Prepare: func(context.Context) (string, error) { return "", nil },
				Send:    func(ctx context.Context, _, _ string) error { return work(ctx) },
			}, time.Hour)
		},
	} {
		for _, lose := range []bool{false, true} {
			logged.Reset()
			run(func(context.Context) error {
				if lose {
					return rdb.FlushAll(ctx).Err()
				}
				return nil
			})
			if strings.Contains(logged.String(), "lock expired") != lose {
				t.Errorf("%s, lock lost %t: logged %q", name, lose, logged.String())
			}
		}
	}
}

// beforeReport is a hook that runs before each script that uses the report.
type beforeReport beforeExec

func (beforeReport) DialHook(next redis.DialHook) redis.DialHook { return next }

func (beforeReport) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}

func (b beforeReport) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		if strings.Contains(cmd.String(), "{report}:fence") {
			b.run()
		}
		return next(ctx, cmd)
	}
}

func TestSamplesLogALostLockInJavaScript(t *testing.T) {
	t.Parallel()
	runNode(t, "tests/js/release-log.test.mjs", startServers(t, 3)...)
}
