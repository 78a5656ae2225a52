// Package library charges an invoice under a redsync lock.
package library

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

// part lock

// NewMutex returns a lock for acquire, with a TTL of 10 s.
func NewMutex(rs *redsync.Redsync, name string) *redsync.Mutex {
	return rs.NewMutex(name,
		redsync.WithExpiry(10*time.Second), // the TTL
		redsync.WithDriftFactor(0.01),      // 1% of the TTL
	)
}

// Unlike LockContext, acquire uses a new token for each attempt.
func acquire(ctx context.Context, mutex *redsync.Mutex) error {
	for attempt := 1; ; attempt++ {
		err := mutex.TryLockContext(ctx)
		if err == nil || attempt == 11 { // 10 retries
			return err
		}
		jitter := rand.N(200 * time.Millisecond)
		select {
		case <-ctx.Done():
			return redsync.ErrFailed
		case <-time.After(100*time.Millisecond + jitter):
		}
	}
}

// end

// ErrEnding means the lock was lost or is about to expire.
var ErrEnding = errors.New("the lock may expire during the charge")

// Office is your own billing code.
type Office interface {
	Prepare(ctx context.Context, id string) (cents int, err error)
	Charge(ctx context.Context, id string, cents int, key string) error
}

// part charge

// Charge charges an invoice if the lock is valid for at least margin.
// Give each call a new mutex: it stores the token of its holder.
func Charge(
	ctx context.Context, mutex *redsync.Mutex, billing Office,
	invoice string, margin time.Duration,
) error {
	if err := acquire(ctx, mutex); err != nil {
		return err
	}
	defer release(ctx, mutex)

	cents, err := billing.Prepare(ctx, invoice) // the slow part
	if err != nil {
		return err
	}
	// Fails if a quorum no longer has the lock.
	ok, err := mutex.ExtendContext(ctx)
	if !ok || time.Until(mutex.Until()) < margin {
		return errors.Join(ErrEnding, err)
	}
	// A pause can still start here, so make the charge idempotent.
	return billing.Charge(ctx, invoice, cents, "charge:"+invoice)
}

// end

// release logs a failure. The keys then expire with their TTL.
func release(ctx context.Context, mutex *redsync.Mutex) {
	if ok, err := mutex.UnlockContext(context.WithoutCancel(ctx)); !ok {
		slog.Warn("lock expired or release failed", "err", err)
	}
}
