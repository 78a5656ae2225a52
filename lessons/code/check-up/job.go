// Package job runs a job with Redlock, an ownership check and an idempotency key.
package job

// part setup

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"time"

	"github.com/go-redsync/redsync/v4"

	"lockstep/lessons/code/internal/pools"
)

// NewRedsync connects to three or five independent Redis servers.
func NewRedsync(addrs []string) *redsync.Redsync {
	return redsync.New(pools.MustDialPools(addrs)...)
}

// end

// acquire makes up to 32 attempts, each with a new token. LockContext
// keeps one token, so the delayed cleanup of a failed attempt could
// delete the lock of the next one.
func acquire(ctx context.Context, mutex *redsync.Mutex) error {
	for attempt := 1; ; attempt++ {
		err := mutex.TryLockContext(ctx)
		if err == nil || attempt == 32 {
			return err
		}
		jitter := rand.N(200 * time.Millisecond)
		select {
		case <-ctx.Done():
			return redsync.ErrFailed
		case <-time.After(50*time.Millisecond + jitter):
		}
	}
}

// ErrLost means the lock was lost and nothing was sent.
var ErrLost = errors.New("the lock was lost")

// Job is your own code. Send is the irreversible step.
type Job struct {
	ID      string
	Prepare func(context.Context) (message string, err error)
	Send    func(ctx context.Context, key, message string) error
}

// part job

// Run runs a job under a lock with the given TTL.
func Run(
	ctx context.Context, rs *redsync.Redsync, j Job, ttl time.Duration,
) error {
	mutex := rs.NewMutex("lock:job-"+j.ID, redsync.WithExpiry(ttl))
	if err := acquire(ctx, mutex); err != nil {
		return err
	}
	defer release(ctx, mutex)

	message, err := j.Prepare(ctx) // the slow part
	if err != nil {
		return err
	}
	// Fails if the lock was lost, before the irreversible step.
	if ok, err := mutex.ExtendContext(ctx); !ok {
		return errors.Join(ErrLost, err)
	}
	// The receiver discards duplicates by this idempotency key.
	return j.Send(ctx, "job:"+j.ID, message)
}

// end

// release logs a failure. The keys then expire with their TTL.
func release(ctx context.Context, mutex *redsync.Mutex) {
	if ok, err := mutex.UnlockContext(context.WithoutCancel(ctx)); !ok {
		slog.Warn("lock expired or release failed", "err", err)
	}
}
