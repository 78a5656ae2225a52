// Package watchdog renews a lock in the background and cancels the work if the
// lock is lost.
package watchdog

// part setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"os"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
)

// ErrLost is the cancellation cause when the lock is lost.
var ErrLost = errors.New("lock lost")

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

// release runs even if ctx was canceled, and logs a failure.
func release(
	ctx context.Context, rdb redis.Cmdable, key, token string,
) {
	ctx, cancel := context.WithTimeout(
		context.WithoutCancel(ctx), time.Second)
	defer cancel()
	n, err := releaseScript.Run(ctx, rdb, []string{key}, token).Int()
	if n == 0 {
		slog.Warn("lock expired or release failed", "err", err)
	}
}

// end

// part renew

var renew = redis.NewScript(`
if redis.call("get",KEYS[1]) == ARGV[1] then
  return redis.call("pexpire",KEYS[1],ARGV[2])
else
  return 0
end`)

// Renew resets the TTL if the key holds our token.
func Renew(
	ctx context.Context, rdb redis.Cmdable, key, token string,
	ttl time.Duration,
) (renewed bool, err error) {
	if ttl < time.Millisecond { // PEXPIRE 0 would delete the key
		return false, errors.New("ttl must be at least 1 ms")
	}
	n, err := renew.Run(
		ctx, rdb, []string{key}, token, ttl.Milliseconds()).Int()
	return n == 1, err
}

// end

// part watchdog

// Watchdog renews a lock in the background.
type Watchdog struct {
	TTL   time.Duration // set by each renewal
	Bound int           // maximum number of renewals
	Renew func(context.Context) (renewed bool, err error)
}

// watch renews the lock every TTL/3, at most Bound times.
// Start it right after acquiring, or the first renewal comes too late.
func (w Watchdog) watch(
	ctx context.Context, expiry *time.Timer, cancel func(cause error),
) {
	for range w.Bound {
		select {
		case <-ctx.Done():
			return
		case <-time.After(w.TTL / 3):
		}
		start := time.Now()
		renewed, err := w.Renew(ctx)
		switch {
		case err != nil: // retry on the next tick
		case renewed:
			expiry.Reset(time.Until(start.Add(w.TTL)))
		default:
			cancel(ErrLost)
			return
		}
	}
}

// end

// part keep

// Keep calls work while renewing a lock that is valid until the given
// time. If the lock is lost, it cancels the context passed to work.
// A context cannot stop a write that a pause or the network delays.
// It waits for a renewal in progress, about 5 s if Redis is frozen.
func (w Watchdog) Keep(
	ctx context.Context, until time.Time,
	work func(context.Context) error,
) error {
	ctx, cancel := context.WithCancelCause(ctx)
	// Keep renewing after ctx ends, because work can be slow to stop.
	held, stop := context.WithCancel(context.WithoutCancel(ctx))
	expiry := time.AfterFunc(time.Until(until), func() {
		cancel(ErrLost)
		stop()
	})
	var wg sync.WaitGroup
	wg.Go(func() { w.watch(held, expiry, cancel) })

	// Stop the watchdog before the caller releases the lock, even
	// after a panic.
	defer func() {
		cancel(nil)
		stop()
		wg.Wait()
		expiry.Stop()
	}()
	return work(ctx)
}

// end

// part usage

// Run calls work while holding the lock. It connects to REDIS_URL,
// or else to addr (host:port).
//
// Renewals end after an hour. Work that hangs keeps the lock that long.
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

	const key, ttl = "lock:job-7", 9 * time.Second
	start := time.Now()
	token, ok, err := tryAcquire(ctx, rdb, key, ttl)
	if err != nil {
		return err
	}
	if !ok {
		return errors.New("lock is busy")
	}
	defer release(ctx, rdb, key, token)

	w := Watchdog{TTL: ttl, Bound: 1200}
	w.Renew = func(ctx context.Context) (bool, error) {
		return Renew(ctx, rdb, key, token, ttl)
	}
	return w.Keep(ctx, start.Add(ttl), work)
}

// end
