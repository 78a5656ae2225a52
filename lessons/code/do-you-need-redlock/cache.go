// Package cache prevents a cache stampede with a lock that fails open.
package cache

// part setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"log/slog"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

// NewClient connects to REDIS_URL, or else to addr (host:port). The
// client fails fast when Redis is down.
func NewClient(addr string) *redis.Client {
	// The URL must follow the primary. With Sentinel, use
	// redis.NewFailoverClient. Neither client supports Redis Cluster.
	// Open connections stay on an old primary that is not demoted.
	// Calls then fail, or each server has a holder.
	url := cmp.Or(os.Getenv("REDIS_URL"), "redis://"+addr)
	options, err := redis.ParseURL(url)
	if err != nil { // it can quote the password
		panic(err) // call this at start-up
	}
	options.DialTimeout, options.ReadTimeout = time.Second, time.Second
	options.DialerRetries, options.MaxRetries = 1, -1
	options.ContextTimeoutEnabled = true
	return redis.NewClient(options)
}

var releaseScript = redis.NewScript(`
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`)

// release runs even if ctx was canceled, and logs a failure.
func release(
	ctx context.Context, rdb *redis.Client, key, token string,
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

// part rebuild

// Refresh rebuilds a page, or returns the stale copy if another worker
// is already rebuilding it. rebuild renders and stores the page.
//
// Limit (lost reply, SIGTERM): the key stays until its TTL ends.
// Any other error, cancellation or crash can have the same effect.
// Limit (fails open): after any Redis error or timeout, even one that
// a paused process causes, every worker rebuilds.
// A frozen Redis takes 1 s of the deadline of ctx before the rebuild,
// so allow for that. The release takes another second.
// Limit (slow work): after 30 s, another worker rebuilds the page too.
func Refresh(
	ctx context.Context, rdb *redis.Client, name, stale string,
	rebuild func(context.Context) (string, error),
) (string, error) {
	key, token := "lock:"+name, rand.Text()
	setCtx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	acquired, err := rdb.SetNX(
		setCtx, key, token, 30*time.Second).Result()
	if err == nil && !acquired {
		return stale, nil
	}
	// The lock only saves work, so continue after an error. Release
	// in that case too: the SET may have been applied.
	defer release(ctx, rdb, key, token)
	return rebuild(ctx)
}

// end
