// Package release releases a Redis lock with an atomic compare-and-delete.
package release

// part setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"os"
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

// end

// part release

var release = redis.NewScript(`
if redis.call("get",KEYS[1]) == ARGV[1] then
  return redis.call("del",KEYS[1])
else
  return 0
end`)

// Release deletes the key if it holds our token, and reports whether
// it did. False means the lock had expired or, rarely, that go-redis
// retried a release that had already succeeded.
func Release(
	ctx context.Context, rdb redis.Cmdable, key, token string,
) (released bool, err error) {
	n, err := release.Run(ctx, rdb, []string{key}, token).Int()
	return n == 1, err
}

// end

// part delex

// Delex is Release without a script. It requires Redis 8.4 or later.
func Delex(
	ctx context.Context, rdb *redis.Client, key, token string,
) (released bool, err error) {
	n, err := rdb.Do(ctx, "DELEX", key, "IFEQ", token).Int()
	return n == 1, err
}

// end

// part usage

// Run calls work while holding the lock. It connects to REDIS_URL,
// or else to addr (host:port).
//
// A failover, restart, eviction or clock jump can end the lock early.
// Limit (lost reply, SIGTERM): the key stays until its TTL ends.
// Any other error, cancellation or crash can have the same effect.
// Limit (slow work): after 10 s, another client can get the lock.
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

	const key = "lock:stock-7"
	token, ok, err := tryAcquire(ctx, rdb, key, 10*time.Second)
	if err != nil {
		return err
	}
	if !ok {
		return errors.New("lock is busy")
	}
	defer func() {
		// Release even if ctx was canceled.
		ctx, cancel := context.WithTimeout(
			context.WithoutCancel(ctx), time.Second)
		defer cancel()
		ok, err := Release(ctx, rdb, key, token)
		if !ok {
			slog.Warn("lock expired or release failed", "err", err)
		}
	}()
	return work(ctx)
}

// end
