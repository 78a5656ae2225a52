// Package clusterlock locks an invoice on Redis Cluster and issues a
// fencing token.
package clusterlock

// part setup

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

// NewClient connects to REDIS_URL, or else to seeds (host:port), and
// discovers the other nodes. A URL takes more seeds as ?addr=host:port.
func NewClient(seeds ...string) *redis.ClusterClient {
	options := &redis.ClusterOptions{Addrs: seeds}
	if url := os.Getenv("REDIS_URL"); url != "" {
		var err error // it can quote the password
		if options, err = redis.ParseClusterURL(url); err != nil {
			panic(err) // call this at start-up
		}
	}
	options.ContextTimeoutEnabled = true
	// A silent primary gets its commands until the next reload.
	options.ClusterStateReloadInterval = 5 * time.Second
	return redis.NewClusterClient(options)
}

// end

// part lock

var acquireScript = redis.NewScript(`
if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
  return redis.call("incr", KEYS[2])
end
-- The client resends after a lost reply, so the key may be our own.
if redis.call("get", KEYS[1]) == ARGV[1] then
  return tonumber(redis.call("get", KEYS[2]))
end
return false`)

var releaseScript = redis.NewScript(`
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`)

// ErrBusy means another client holds the lock.
var ErrBusy = errors.New("the lock is already held")

// Acquire returns a fencing token and a function that releases the
// lock.
//
// A failover, a restart or an eviction can lose the lock early, and set
// the counter back, so that tokens are issued again. A clock jump can
// also end the lock early.
// Each id keeps its counter forever, so Redis needs memory for that.
// While its slot moves to another node, acquiring can fail.
// Limit (slow work): the lock expires after ttl, so the resource must
// check the fencing token.
// Limit (lost reply, SIGTERM): the key stays until its TTL ends.
// Any other error, cancellation or crash can have the same effect.
func Acquire(
	ctx context.Context, rdb *redis.ClusterClient,
	id string, ttl time.Duration,
) (fence int64, release func(context.Context) error, err error) {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	// The hash tag {id} puts both keys in one slot. An id that is empty
	// or starts with } fails with CROSSSLOT.
	keys := []string{"lock:{" + id + "}", "fence:{" + id + "}"}
	owner := rand.Text()
	fence, err = acquireScript.Run(
		ctx, rdb, keys, owner, ttl.Milliseconds()).Int64()
	if errors.Is(err, redis.Nil) {
		return 0, nil, ErrBusy
	} else if err != nil {
		return 0, nil, err
	}
	return fence, func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(
			context.WithoutCancel(ctx), 3*time.Second)
		defer cancel()
		return releaseScript.Run(ctx, rdb, keys[:1], owner).Err()
	}, nil
}

// end
