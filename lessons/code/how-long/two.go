// Package lease keeps a lock's TTL separate from the acquire timeout.
package lease

// part setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	mathrand "math/rand/v2"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

// ErrBusy means the lock was still held when the wait ended.
var ErrBusy = errors.New("lock is busy; try again later")

// Lease is a lock with its expiry time on the local monotonic clock.
type Lease struct {
	Key, Token string
	Until      time.Time
}

// tryAcquire makes one attempt, as in lesson 2.
func tryAcquire(
	ctx context.Context, rdb redis.Cmdable, key string, ttl time.Duration,
) (token string, ok bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	token = rand.Text()
	ok, err = rdb.SetNX(ctx, key, token, ttl).Result()
	if ok || err != nil {
		return token, ok, err
	}
	// After a lost reply and a retry, the key may be our own.
	owner, err := rdb.Get(ctx, key).Result()
	if errors.Is(err, redis.Nil) {
		return token, false, nil
	}
	return token, owner == token, err
}

var releaseScript = redis.NewScript(`
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`)

// end

// part two

// Acquire gets a lock that lasts for ttl, retrying for up to wait.
func Acquire(
	ctx context.Context, rdb redis.Cmdable, key string,
	ttl, wait time.Duration,
) (Lease, error) {
	if ttl < time.Millisecond { // 0 would set a key that never expires
		return Lease{}, errors.New("ttl must be at least 1 ms")
	}
	deadline := time.Now().Add(wait)
	for {
		start := time.Now() // before the TTL starts
		token, ok, err := tryAcquire(ctx, rdb, key, ttl)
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
		jitter := mathrand.N(100 * time.Millisecond)
		select {
		case <-ctx.Done():
			return Lease{}, ctx.Err()
		case <-time.After(min(left, 200*time.Millisecond+jitter)):
		}
	}
}

// end

// part work

// Work calls work with a context that expires with the lease, then
// releases the lock. It reports whether the lock had already expired.
// A release that go-redis has resent also looks like an expiry.
// A context cannot stop a write that a pause or the network delays.
func Work(
	ctx context.Context, rdb redis.Cmdable, l Lease,
	work func(context.Context) error,
) (expired bool, err error) {
	defer func() { // also after a panic
		ctx, stop := context.WithTimeout(
			context.WithoutCancel(ctx), time.Second)
		defer stop()
		n, err := releaseScript.Run(
			ctx, rdb, []string{l.Key}, l.Token).Int()
		if err != nil {
			slog.Warn("release failed", "err", err)
		}
		expired = err == nil && n == 0
	}()
	workCtx, cancel := context.WithDeadline(ctx, l.Until)
	defer cancel() // runs before the release
	return false, work(workCtx)
}

// end

// part usage

// Run calls work while holding the lock. It connects to REDIS_URL,
// or else to addr (host:port).
//
// A failover, restart, eviction or clock jump can end the lock early.
// Limit (lost reply, SIGTERM): the key stays until its TTL ends.
// Any other error, cancellation or crash can have the same effect.
func Run(
	ctx context.Context, addr string, work func(context.Context) error,
) error {
	// The URL must follow the primary. With Sentinel, use
	// redis.NewFailoverClient. Neither client supports Redis Cluster.
	// Open connections stay on an old primary that is not demoted.
	// Calls then fail, or each server has a holder.
	url := cmp.Or(os.Getenv("REDIS_URL"), "redis://"+addr)
	options, err := redis.ParseURL(url)
	if err != nil { // it can quote the password
		return err
	}
	// Otherwise commands ignore the context's deadline.
	options.ContextTimeoutEnabled = true
	rdb := redis.NewClient(options)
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
