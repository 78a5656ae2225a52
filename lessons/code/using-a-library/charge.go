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
	rsredis "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
)

// NewRedsync connects to three or five independent Redis servers.
func NewRedsync(addrs []string) *redsync.Redsync {
	var pools []rsredis.Pool
	for _, addr := range addrs {
		client := redis.NewClient(&redis.Options{
			Addr:                  addr,
			MaxRetries:            -1,   // redsync retries
			ContextTimeoutEnabled: true, // obey its node timeout
		})
		pools = append(pools, goredis.NewPool(client))
	}
	return redsync.New(pools...)
}

// end

// part lock

// NewMutex returns a lock with explicit retry and drift settings.
func NewMutex(rs *redsync.Redsync, name string) *redsync.Mutex {
	return rs.NewMutex(name,
		redsync.WithExpiry(10*time.Second), // the TTL
		redsync.WithTries(11),              // including the first
		redsync.WithRetryDelayFunc(func(int) time.Duration {
			return 100*time.Millisecond +
				rand.N(200*time.Millisecond)
		}),
		redsync.WithDriftFactor(0.01), // 1% of the TTL
	)
}

// end

// part charge

// ErrEnding means the lock was lost or is about to expire.
var ErrEnding = errors.New("the lock may expire during the charge")

// Office is your own billing code.
type Office interface {
	Prepare(ctx context.Context, id string) (cents int, err error)
	Charge(ctx context.Context, id string, cents int, key string) error
}

// Charge charges an invoice if the lock is valid for at least margin.
//
// Limit (closed connection, lost reply, SIGTERM): the keys can stay
// until their TTL ends.
func Charge(
	ctx context.Context, mutex *redsync.Mutex, billing Office,
	invoice string, margin time.Duration,
) error {
	if err := mutex.LockContext(ctx); err != nil {
		return err
	}
	// If the release fails, the keys expire with their TTL.
	defer func() {
		ok, err := mutex.UnlockContext(context.WithoutCancel(ctx))
		if !ok {
			slog.Warn("lock expired or release failed", "err", err)
		}
	}()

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
