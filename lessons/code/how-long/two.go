// Package lease keeps a lock's TTL separate from the acquire timeout.
package lease

// part setup

import (
	"context"
	"errors"
	"log/slog"
	mathrand "math/rand/v2"
	"time"

	"github.com/redis/go-redis/v9"

	"lockstep/lessons/code/internal/connect"
	"lockstep/lessons/code/internal/trylock"
	"lockstep/lessons/code/internal/unlock"
)

// ErrBusy means the lock was still held when the wait ended.
var ErrBusy = errors.New("lock is busy; try again later")

// Lease is a lock with its expiry time on the local monotonic clock.
type Lease struct {
	Key, Token string
	Until      time.Time
}

// end

// part two

// Acquire gets a lock that lasts for ttl, retrying for up to wait.
func Acquire(
	ctx context.Context, rdb redis.Cmdable, key string,
	ttl, wait time.Duration,
) (Lease, error) {
	deadline := time.Now().Add(wait)
	for {
		start := time.Now() // before the TTL starts
		token, ok, err := trylock.TryLock(ctx, rdb, key, ttl)
		if err != nil {
			return Lease{}, err
		}
		if ok {
			return Lease{key, token, start.Add(ttl)}, nil
		}
		left := time.Until(deadline)
		if left <= 0 {
			return Lease{}, ErrBusy
		}
		if err := backOff(ctx, left); err != nil {
			return Lease{}, err
		}
	}
}

// end

// backOff waits 200 ms with jitter, but no longer than limit.
func backOff(ctx context.Context, limit time.Duration) error {
	jitter := mathrand.N(100 * time.Millisecond)
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(min(limit, 200*time.Millisecond+jitter)):
		return nil
	}
}

// part work

// Work calls work with a context that expires with the lease, then
// releases the lock. It reports whether the lock had already expired.
func Work(
	ctx context.Context, rdb redis.Cmdable, l Lease,
	work func(context.Context) error,
) (expired bool, err error) {
	defer func() { // also after a panic
		deleted, err := unlock.Delete(ctx, rdb, l.Key, l.Token)
		if err != nil {
			slog.Warn("release failed", "err", err)
		}
		expired = err == nil && !deleted
	}()
	workCtx, cancel := context.WithDeadline(ctx, l.Until)
	defer cancel() // runs before the release
	return false, work(workCtx)
}

// end

// part usage

// Run calls work while holding the lock.
func Run(
	ctx context.Context, addr string, work func(context.Context) error,
) error {
	rdb, err := connect.Dial(addr)
	if err != nil {
		return err
	}
	defer rdb.Close()

	const ttl, wait = 6 * time.Second, time.Second
	l, err := Acquire(ctx, rdb, "lock:stock-7", ttl, wait)
	if err != nil {
		return err
	}
	expired, err := Work(ctx, rdb, l, work)
	if expired {
		slog.Warn("lock expired before release")
	}
	return err
}

// end
