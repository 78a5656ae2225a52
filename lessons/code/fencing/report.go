// Package report protects a shared report with fencing tokens.
package report

// part setup

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"

	"lockstep/lessons/code/internal/connect"
	"lockstep/lessons/code/internal/unlock"
)

// NewClient connects to REDIS_URL, or else to addr (host:port).
func NewClient(addr string) *redis.Client {
	rdb, err := connect.Dial(addr)
	if err != nil {
		panic(err) // call this at start-up
	}
	return rdb
}

// end

// ErrBusy means another client holds the lock.
var ErrBusy = errors.New("the lock is already held")

// part acquire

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
	} else if err != nil {
		unlock.Delete(ctx, rdb, keys[0], owner) // it may have run
	}
	return owner, fence, err
}

// end

// ErrStale means the store has seen a higher token, or the same
// token from another owner.
var ErrStale = errors.New("stale fencing token")

var storeKeys = []string{"{report}", "{report}:fence", "{report}:owner"}

// part check

// Accepts a higher token, or an equal one from the same owner.
const checkFence = `
local fence = tonumber(ARGV[1])
local highest = tonumber(redis.call("get", KEYS[2]) or "0")
local owner = redis.call("get", KEYS[3]) or ""
if fence < highest or (fence == highest and ARGV[2] ~= owner) then
  return false
end
redis.call("mset", KEYS[2], ARGV[1], KEYS[3], ARGV[2])
`

// end

// part write

var writeScript = redis.NewScript(
	checkFence + `return redis.call("set", KEYS[1], ARGV[3])`)

// WriteAs replaces the report unless the token is stale.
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

// Append appends a line to the report.
func Append(ctx context.Context, rdb *redis.Client, line string) error {
	owner, fence, err := Acquire(ctx, rdb, 10*time.Second)
	if err != nil {
		return err
	}
	defer unlock.Release(ctx, rdb, "lock:{report}", owner)

	body, err := ReadAs(ctx, rdb, owner, fence)
	if err != nil {
		return err
	}
	return WriteAs(ctx, rdb, owner, fence, body+line+"\n")
}

// end
