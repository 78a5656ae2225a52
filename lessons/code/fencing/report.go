// Package report protects a shared report with fencing tokens.
package report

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

// NewClient connects to REDIS_URL, or else to addr (host:port).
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
	// No retries: a command whose reply was lost may already have run.
	options.MaxRetries = -1
	options.ContextTimeoutEnabled = true
	return redis.NewClient(options)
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

// ErrStale means the store has seen a higher token, or the same
// token from another owner.
var ErrStale = errors.New("stale fencing token")

var storeKeys = []string{"{report}", "{report}:fence", "{report}:owner"}

// The store accepts a higher token, or an equal one from the same
// owner. A failover can make Redis issue one token to two clients.
const checkFence = `
local fence = tonumber(ARGV[1])
local highest = tonumber(redis.call("get", KEYS[2]) or "0")
local owner = redis.call("get", KEYS[3]) or ""
if fence < highest or (fence == highest and ARGV[2] ~= owner) then
  return false
end
redis.call("mset", KEYS[2], ARGV[1], KEYS[3], ARGV[2])
`

var writeScript = redis.NewScript(
	checkFence + `return redis.call("set", KEYS[1], ARGV[3])`)

// WriteAs replaces the report unless the token is stale.
// A write that timed out can arrive after your next one, so acquire
// a new token before you write again.
func WriteAs(
	ctx context.Context, rdb *redis.Client,
	owner string, fence int64, body string,
) error {
	cmd := writeScript.Run(ctx, rdb, storeKeys, fence, owner, body)
	if errors.Is(cmd.Err(), redis.Nil) {
		return ErrStale
	}
	return cmd.Err()
}

// end

// part read

// Reading records the token too, which fences off earlier holders.
var readScript = redis.NewScript(
	checkFence + `return redis.call("get", KEYS[1]) or ""`)

// ReadAs returns the report unless the token is stale.
func ReadAs(
	ctx context.Context, rdb *redis.Client, owner string, fence int64,
) (string, error) {
	cmd := readScript.Run(ctx, rdb, storeKeys, fence, owner)
	if errors.Is(cmd.Err(), redis.Nil) {
		return "", ErrStale
	}
	return cmd.Text()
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
//
// After an error, the line may be there already; a retry adds it again.
// Redis is also the store here. A failover, a restart or an eviction
// can lose writes, or the highest token and with it the protection.
// If Redis loses the counter, tokens are stale until it catches up.
// Limit (lost reply, SIGTERM): the key stays until its TTL ends.
// Any other error, cancellation or crash can have the same effect.
func Append(ctx context.Context, rdb *redis.Client, line string) error {
	owner, fence, err := Acquire(ctx, rdb, 10*time.Second)
	if err != nil {
		return err
	}
	defer release(ctx, rdb, "lock:{report}", owner)

	body, err := ReadAs(ctx, rdb, owner, fence)
	if err != nil {
		return err
	}
	return WriteAs(ctx, rdb, owner, fence, body+line+"\n")
}

// end

// Write is like [WriteAs] without an owner.
//
// Deprecated: It accepts a token that Redis has issued twice from both
// clients. Use [WriteAs].
func Write(
	ctx context.Context, rdb *redis.Client, body string, fence int64,
) error {
	return WriteAs(ctx, rdb, "", fence, body)
}

// Read is like [ReadAs] without an owner.
//
// Deprecated: It accepts a token that Redis has issued twice from both
// clients. Use [ReadAs].
func Read(
	ctx context.Context, rdb *redis.Client, fence int64,
) (string, error) {
	return ReadAs(ctx, rdb, "", fence)
}

// Number increments the token counter without acquiring the lock.
//
// Deprecated: A client that pauses between locking and calling Number gets a
// higher token than the next holder. Use [Acquire].
func Number(ctx context.Context, rdb *redis.Client) (int64, error) {
	return rdb.Incr(ctx, "fence:lock:{report}").Result()
}
