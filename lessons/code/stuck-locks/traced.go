// Package traced holds a lock whose token and log lines identify the holder.
package traced

// part setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

// Connect returns a client for REDIS_URL.
func Connect() (*redis.Client, error) {
	// The URL must follow the primary. With Sentinel, use
	// redis.NewFailoverClient. Neither client supports Redis Cluster.
	// Open connections stay on an old primary that is not demoted.
	// Calls then fail, or each server has a holder.
	url := cmp.Or(os.Getenv("REDIS_URL"), "redis://localhost:6379")
	options, err := redis.ParseURL(url)
	if err != nil { // it can quote the password
		return nil, err
	}
	options.ReadTimeout = time.Second
	options.ContextTimeoutEnabled = true
	return redis.NewClient(options), nil
}

var release = redis.NewScript(`
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`)

// end

// part lock

// WithLock returns false, without working, if the lock is held.
//
// A failover, restart, eviction or clock jump can end the lock early.
// Limit (slow work): nothing renews the lock; "lock lost" reports it.
// Limit (SIGTERM, lost reply): the key can stay until its TTL ends.
// Any other error, cancellation or crash can have the same effect.
// Limit (lost reply): a resent release also logs "lock lost".
func WithLock(
	ctx context.Context, rdb redis.Cmdable, key string,
	ttl time.Duration, work func(context.Context) error,
) (ran bool, err error) {
	if ttl < time.Millisecond { // 0 would set a key that never expires
		return false, errors.New("ttl must be at least 1 ms")
	}
	// The prefix is for people. The random part keeps it unique.
	host, _ := os.Hostname()
	token := fmt.Sprintf("%s:%d:%s", host, os.Getpid(), rand.Text())
	start := time.Now()
	// Get returns the holder, if there is one. It needs Redis 7.
	args := redis.SetArgs{Mode: "NX", TTL: ttl, Get: true}
	holder, err := rdb.SetArgs(ctx, key, token, args).Result()
	switch {
	case errors.Is(err, redis.Nil): // the key was free
	case err != nil:
		return false, err
	case holder != token: // after a retry, the key may be our own
		slog.Info("lock is busy", "key", key, "holder", holder)
		return false, nil
	}
	log := slog.With("key", key, "token", token)
	log.Info("lock acquired")
	defer func() {
		log := log.With("held", time.Since(start))
		deleted, err := release.Run(context.WithoutCancel(ctx), rdb,
			[]string{key}, token).Bool()
		switch {
		case err != nil:
			log.Warn("release failed", "err", err)
		case deleted:
			log.Info("lock released")
		default:
			log.Error("lock lost") // alert on this
		}
	}()
	return true, work(ctx)
}

// end
