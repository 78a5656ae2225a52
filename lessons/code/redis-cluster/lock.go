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

	"lockstep/lessons/code/internal/unlock"
)

// NewClient connects to REDIS_URL, or else to seeds (host:port), and
// discovers the other nodes. A URL takes more seeds as ?addr=host:port.
func NewClient(seeds ...string) *redis.ClusterClient {
	options := &redis.ClusterOptions{Addrs: seeds}
	if url := os.Getenv("REDIS_URL"); url != "" {
		var err error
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

var acquireScript = redis.NewScript(`
if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
  return redis.call("incr", KEYS[2])
end
-- The client resends after a lost reply, so the key may be our own.
if redis.call("get", KEYS[1]) == ARGV[1] then
  return tonumber(redis.call("get", KEYS[2]))
end
return false`)

// ErrBusy means another client holds the lock.
var ErrBusy = errors.New("the lock is already held")

// part lock

// Acquire returns a fencing token and a function that releases.
func Acquire(
	ctx context.Context, rdb *redis.ClusterClient,
	id string, ttl time.Duration,
) (fence int64, release func(context.Context) error, err error) {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	// The hash tag {id} puts both keys in one slot.
	keys := []string{"lock:{" + id + "}", "fence:{" + id + "}"}
	owner := rand.Text()
	release = func(ctx context.Context) error {
		_, err := unlock.Delete(ctx, rdb, keys[0], owner)
		return err
	}
	fence, err = acquireScript.Run(
		ctx, rdb, keys, owner, ttl.Milliseconds()).Int64()
	if errors.Is(err, redis.Nil) {
		return 0, nil, ErrBusy
	} else if err != nil {
		release(ctx) // the script may have run
		return 0, nil, err
	}
	return fence, release, nil
}

// end
