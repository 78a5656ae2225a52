// Package once runs a scheduled job once per tick, and releases a lock
// on SIGTERM.
package once

// part setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/redis/go-redis/v9"
)

// setOnce sets the key unless it exists, as in lesson 2.
func setOnce(
	ctx context.Context, rdb redis.Cmdable, key, token string,
	ttl time.Duration,
) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	ok, err := rdb.SetNX(ctx, key, token, ttl).Result()
	if ok || err != nil {
		return ok, err
	}
	// After a lost reply and a retry, the key may be our own.
	owner, err := rdb.Get(ctx, key).Result()
	if errors.Is(err, redis.Nil) {
		return false, nil
	}
	return owner == token, err
}

// end

// part tick

// ClaimTick claims the tick that was scheduled for due.
// The key is never released: it records that the tick is taken.
// It expires after a day, and a replay then runs the tick again.
func ClaimTick(
	ctx context.Context, rdb redis.Cmdable, job string, due time.Time,
) (bool, error) {
	key := fmt.Sprintf("cron:%s:%d", job, due.UnixMilli())
	return setOnce(ctx, rdb, key, rand.Text(), 24*time.Hour)
}

// end

// part shutdown

var release = redis.NewScript(`
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`)

var renew = redis.NewScript(`
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("pexpire", KEYS[1], 30000)
end
return 0`)

var stopping atomic.Bool

// RunLocked runs work under the lock, or returns nil if it is held.
// SIGTERM or a lost lock cancels its context; the work must then end.
// A job that hangs keeps the lock; a long pause can still lose it.
// So can a failover, restart, eviction or clock jump, and two jobs can
// then overlap for up to 25 s, until the first job is canceled.
// Create rdb as Run does, or commands ignore their timeouts.
//
// After SIGINT, a crash or an error, the key can stay for its TTL.
// Limit (lost reply): after a timeout, the key can stay for its TTL.
func RunLocked(
	ctx context.Context, rdb redis.Cmdable, key string,
	work func(context.Context) error,
) error {
	if stopping.Load() {
		return errors.New("the process is shutting down")
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer deferSIGTERM(cancel)()

	token := rand.Text()
	run := func(script *redis.Script) (int, error) {
		ctx, cancel := context.WithTimeout(
			context.WithoutCancel(ctx), time.Second)
		defer cancel()
		return script.Run(ctx, rdb, []string{key}, token).Int()
	}
	defer func() { // only once the work has returned
		cancel()
		if _, err := run(release); err != nil {
			slog.Warn("release failed", "err", err)
		}
	}()

	// Stop 5 s before the key expires, unless it has been renewed.
	expiry := time.AfterFunc(25*time.Second, cancel)
	defer expiry.Stop()
	if ok, err := setOnce(ctx, rdb, key, token, 30*time.Second); !ok {
		return err
	}
	done := make(chan struct{})
	defer close(done)
	go func() {
		for {
			select {
			case <-done:
				return
			case <-time.After(10 * time.Second):
			}
			if n, err := run(renew); n == 1 {
				expiry.Reset(25 * time.Second)
			} else if err == nil {
				cancel()
			}
		}
	}()
	return work(ctx)
}

// deferSIGTERM turns SIGTERM into a call of cancel. The function that
// it returns sends the signal again, which ends the process unless
// another job or handler is still listening. A handler gets it twice.
// The caller can run on briefly before that signal arrives.
func deferSIGTERM(cancel func()) (resume func()) {
	signals, received := make(chan os.Signal, 1), make(chan bool)
	signal.Notify(signals, syscall.SIGTERM)
	go func() {
		_, ok := <-signals
		if ok {
			stopping.Store(true)
			cancel()
		}
		received <- ok
	}()
	return func() {
		signal.Stop(signals)
		close(signals)
		if <-received {
			self, _ := os.FindProcess(os.Getpid())
			self.Signal(syscall.SIGTERM)
		}
	}
}

// end

// part usage

// Run does the work if no other client has claimed this tick.
// It connects to REDIS_URL, or else to addr (host:port).
//
// If a failover, restart, eviction or clock jump loses the key, the
// tick can run twice.
// Limit (failed work, lost reply, SIGTERM): the key stays, so nobody
// retries a tick that was claimed and not finished. Alert on that.
// Limit (slow work): a run of over a minute overlaps the next one.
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
	// The scheduler passes the tick, as in 2026-01-01T09:00:00Z. Without
	// it, use the latest tick: right from 5 s early to 55 s late.
	due := time.Now().Add(5 * time.Second).Truncate(time.Minute)
	if at := os.Getenv("SCHEDULED_AT"); at != "" {
		if err := due.UnmarshalText([]byte(at)); err != nil {
			return err
		}
	}
	ok, err := ClaimTick(ctx, rdb, "digest", due)
	if !ok {
		return err
	}
	return work(ctx)
}

// end
