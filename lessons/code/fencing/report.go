// Package report protects a shared report with fencing tokens.
package report

// part setup

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"time"

	"github.com/redis/go-redis/v9"
)

// NewClient connects to Redis. Automatic retries are off, because a
// command whose reply was lost may already have run.
func NewClient(addr string) *redis.Client {
	return redis.NewClient(&redis.Options{Addr: addr, MaxRetries: -1})
}

// end

// part acquire

// ErrBusy means another client holds the lock.
var ErrBusy = errors.New("the lock is already held")

// One script, so that no pause can come between SET and INCR.
// The hash tag {report} puts both keys in one Redis Cluster slot.
var acquireScript = redis.NewScript(`
if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
  return redis.call("incr", KEYS[2])
end
return false`)

// Acquire returns the lock's owner token and its fencing token.
func Acquire(
	ctx context.Context, rdb *redis.Client, ttl time.Duration,
) (owner string, fence int64, err error) {
	owner = rand.Text()
	keys := []string{"lock:{report}", "fence:lock:{report}"}
	fence, err = acquireScript.Run(
		ctx, rdb, keys, owner, ttl.Milliseconds()).Int64()
	if errors.Is(err, redis.Nil) {
		return "", 0, ErrBusy
	}
	return owner, fence, err
}

// end

// part write

// ErrStale means the store has seen a higher token.
var ErrStale = errors.New("stale fencing token")

// The store rejects a lower token and accepts an equal or higher one.
var writeScript = redis.NewScript(`
local highest = tonumber(redis.call("get", KEYS[2]) or "0")
if tonumber(ARGV[1]) < highest then
  return false
end
redis.call("set", KEYS[2], ARGV[1])
return redis.call("set", KEYS[1], ARGV[2])`)

// Write replaces the report unless the token is stale.
func Write(
	ctx context.Context, rdb *redis.Client, body string, fence int64,
) error {
	keys := []string{"{report}", "{report}:fence"}
	err := writeScript.Run(ctx, rdb, keys, fence, body).Err()
	if errors.Is(err, redis.Nil) {
		return ErrStale
	}
	return err
}

// end

// part read

// Reading records the token too, which fences off earlier holders.
var readScript = redis.NewScript(`
local highest = tonumber(redis.call("get", KEYS[2]) or "0")
if tonumber(ARGV[1]) < highest then
  return false
end
redis.call("set", KEYS[2], ARGV[1])
return redis.call("get", KEYS[1]) or ""`)

// Read returns the report unless the token is stale.
func Read(
	ctx context.Context, rdb *redis.Client, fence int64,
) (string, error) {
	keys := []string{"{report}", "{report}:fence"}
	body, err := readScript.Run(ctx, rdb, keys, fence).Text()
	if errors.Is(err, redis.Nil) {
		return "", ErrStale
	}
	return body, err
}

// end

// part append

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

// Append appends a line to the report.
func Append(ctx context.Context, rdb *redis.Client, line string) error {
	owner, fence, err := Acquire(ctx, rdb, 10*time.Second)
	if err != nil {
		return err
	}
	defer release(ctx, rdb, "lock:{report}", owner)

	body, err := Read(ctx, rdb, fence)
	if err != nil {
		return err
	}
	return Write(ctx, rdb, body+line+"\n", fence)
}

// end

// Number increments the token counter without acquiring the lock.
//
// Deprecated: A client that pauses between locking and calling Number gets a
// higher token than the next holder. Use [Acquire].
func Number(ctx context.Context, rdb *redis.Client) (int64, error) {
	return rdb.Incr(ctx, "fence:lock:{report}").Result()
}
