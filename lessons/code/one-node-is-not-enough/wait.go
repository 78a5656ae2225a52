// Package wait acquires a lock on a primary and waits for a replica to
// acknowledge it. A failover is then less likely to lose the lock, but still can.
package wait

// part setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"os"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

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

// part wait

// Acquire succeeds only if a replica acknowledges the key in time.
// If no replica is online, as after a failover, it skips the wait.
// The Redis user needs INFO, which the ACL rule -@dangerous removes.
// Keep timeout between 1 ms and the TTL: WAIT treats 0 as no limit.
func Acquire(
	ctx context.Context, rdb *redis.Client, key string,
	ttl, timeout time.Duration,
) (token string, ok bool, err error) {
	if ttl < time.Millisecond { // 0 would set a key that never expires
		return "", false, errors.New("ttl must be at least 1 ms")
	}
	// WAIT only covers writes made on the same connection.
	conn := rdb.Conn()
	defer conn.Close()

	token, ok, err = tryAcquire(ctx, conn, key, ttl)
	if err != nil || !ok {
		return "", false, err
	}
	if ok, err = confirm(ctx, conn, timeout); ok {
		return token, true, nil
	}
	// A failed WAIT does not roll back the SET.
	conn.Close() // or a full pool has no connection for the release
	release(ctx, rdb, key, token)
	return "", false, err
}

func confirm(
	ctx context.Context, conn *redis.Conn, timeout time.Duration,
) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout+time.Second)
	defer cancel()
	info, err := conn.Info(ctx, "replication").Result()
	if err != nil {
		return false, err
	}
	if !strings.Contains(info, "state=online") {
		slog.Warn("no replica is online; the lock has only one copy")
		return true, nil
	}
	replicas, err := conn.Wait(ctx, 1, timeout).Result()
	return replicas > 0, err
}

// end

// part usage

// Run calls work while holding the lock. It connects to REDIS_URL,
// or else to addr (host:port).
//
// A failover, restart, eviction or clock jump can end the lock early.
// Limit (closed connection, lost reply, SIGTERM): the key can stay
// until its TTL ends.
// Any other error, cancellation or crash can have the same effect.
// Limit (slow work): after 30 s, another client can get the lock.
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

	const key, ttl = "lock:stock-7", 30 * time.Second
	token, ok, err := Acquire(ctx, rdb, key, ttl, time.Second)
	if err != nil {
		return err
	}
	if !ok {
		return errors.New("lock is busy, or no replica acknowledged it")
	}
	defer release(ctx, rdb, key, token)
	return work(ctx)
}

// end
