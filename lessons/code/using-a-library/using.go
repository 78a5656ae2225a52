package library

// part using

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/go-redsync/redsync/v4"
)

// ErrLost is the cancellation cause when a renewal fails.
var ErrLost = errors.New("lock lost")

// WithLock runs task once, under a lock that renews itself. redsync has
// no using(), and it measures validity from the successful attempt.
// It makes 24 attempts, whatever retry options mutex has.
// Give each call a new mutex: it stores the token of its holder.
func WithLock(
	ctx context.Context, mutex *redsync.Mutex,
	task func(context.Context) error,
) error {
	// Unlike LockContext, use a new token for each attempt.
	err := mutex.TryLockContext(ctx)
	for attempts := 1; err != nil && attempts < 24; attempts++ {
		jitter := rand.N(200 * time.Millisecond)
		select {
		case <-ctx.Done():
			return redsync.ErrFailed
		case <-time.After(100*time.Millisecond + jitter):
		}
		err = mutex.TryLockContext(ctx)
	}
	if err != nil {
		return err
	}
	// A failed release must not hide the result of the task.
	defer func() {
		ok, err := mutex.UnlockContext(context.WithoutCancel(ctx))
		if !ok {
			slog.Warn("lock expired or release failed", "err", err)
		}
	}()

	taskCtx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	// Renew until task returns: it can be slow to stop after ctx ends.
	// A task that hangs therefore keeps the lock. One failed renewal
	// cancels the task and ends the renewals.
	running, finish := context.WithCancel(context.WithoutCancel(ctx))
	var renewer sync.WaitGroup
	defer renewer.Wait()
	defer finish()
	renewer.Go(func() {
		for {
			select {
			case <-running.Done():
				return
			case <-time.After(time.Until(mutex.Until()) / 3):
			}
			// Give up when the lock expires, even if Redis is frozen.
			ctx, stop := context.WithDeadline(running, mutex.Until())
			ok, err := mutex.ExtendContext(ctx)
			stop()
			if !ok {
				cancel(errors.Join(ErrLost, err))
				return
			}
		}
	})
	return task(taskCtx)
}

// Billing is your own code.
type Billing interface {
	Prepare(ctx context.Context, id string) (cents int, err error)
	// DebitIfUnpaid checks, debits and marks paid in one transaction.
	DebitIfUnpaid(ctx context.Context, id string, cents int) error
}

// Debit charges an invoice. Create rs with NewRedsync, as above.
// To acquire, a node gets 5% of the TTL to connect and reply, here
// 150 ms. For distant nodes, raise that with redsync.WithTimeoutFactor.
//
// After a restart, an eviction or a clock jump, a node can vote twice.
// Limit (closed connection, lost reply, SIGTERM): the keys can stay
// until their TTL ends.
// Any other error, cancellation or crash can have the same effect.
func Debit(
	ctx context.Context, rs *redsync.Redsync, b Billing, id string,
) error {
	mutex := rs.NewMutex("lock:invoice-"+id,
		redsync.WithExpiry(3*time.Second))
	return WithLock(ctx, mutex, func(ctx context.Context) error {
		cents, err := b.Prepare(ctx, id) // the slow part
		if err != nil {
			return err
		}
		if err := context.Cause(ctx); err != nil {
			return err
		}
		// Cancellation can be late, so the database has the last word.
		return b.DebitIfUnpaid(ctx, id, cents)
	})
}

// end
