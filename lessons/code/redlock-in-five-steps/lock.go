// Package redlock is a minimal Redlock over independent Redis servers.
package redlock

// part setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	mathrand "math/rand/v2"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
)

// Redlock holds the independent nodes and the per-node timeout.
type Redlock struct {
	Nodes   []*redis.Client
	Timeout time.Duration
}

var releaseScript = redis.NewScript(`
if redis.call("get", KEYS[1]) == ARGV[1] then
  return redis.call("del", KEYS[1])
end
return 0`)

// end

// part nodes

// New creates a client for each node. Keep timeout far below the TTL.
// A reconnect must fit in it too, which takes about six round trips.
// Give the nodes no replicas, because a failover can lose a key.
func New(addrs []string, timeout time.Duration) *Redlock {
	r := &Redlock{Timeout: timeout}
	for _, url := range nodeURLs(addrs) {
		options, err := redis.ParseURL(url)
		if err != nil { // it can quote the password
			panic(err) // call this at start-up
		}
		// Otherwise reads ignore the context's deadline and use
		// ReadTimeout, which defaults to 5 s.
		options.ContextTimeoutEnabled = true
		options.MaxRetries = -1 // disables retries
		r.Nodes = append(r.Nodes, redis.NewClient(options))
	}
	return r
}

// nodeURLs prefers REDIS_URLS, as in redis://a,redis://b,redis://c,
// then addrs (host:port), and then the single node in REDIS_URL.
func nodeURLs(addrs []string) []string {
	urls := os.Getenv("REDIS_URLS")
	if urls == "" && len(addrs) > 0 {
		urls = "redis://" + strings.Join(addrs, ",redis://")
	}
	return strings.Split(cmp.Or(urls, os.Getenv("REDIS_URL")), ",")
}

// end

// part lock

// Lock makes one attempt. A validity of zero means that it failed.
// A node that fails or times out counts as busy.
func (r *Redlock) Lock(
	ctx context.Context, key string, ttl time.Duration,
) (token string, validity time.Duration) {
	if ttl < time.Millisecond { // 0 would set keys that never expire
		return "", 0
	}
	token = rand.Text()
	start := time.Now() // includes a monotonic reading

	var votes atomic.Int32
	r.each(ctx, func(ctx context.Context, node *redis.Client) {
		ok, err := node.SetNX(ctx, key, token, ttl).Result()
		if err == nil && ok {
			votes.Add(1)
		}
	})

	quorum := len(r.Nodes)/2 + 1
	drift := ttl/100 + 2*time.Millisecond
	validity = ttl - time.Since(start) - drift
	if int(votes.Load()) >= quorum && validity > 0 {
		return token, validity
	}
	r.deleteKeys(context.WithoutCancel(ctx), key, token)
	return "", 0
}

// end

// part release

// Unlock releases the lock, and logs if a quorum did not have it.
func (r *Redlock) Unlock(ctx context.Context, key, token string) {
	if n := r.deleteKeys(ctx, key, token); n <= len(r.Nodes)/2 {
		slog.Warn("lock expired or release failed", "deleted", n)
	}
}

// deleteKeys tries every node: a lost reply may hide a key that
// was set.
func (r *Redlock) deleteKeys(
	ctx context.Context, key, token string,
) int {
	var deleted atomic.Int64
	r.each(ctx, func(ctx context.Context, node *redis.Client) {
		n, err := releaseScript.Run(
			ctx, node, []string{key}, token).Int64()
		if err != nil { // the key will expire
			slog.Info("release failed", "node", node, "error", err)
		}
		deleted.Add(n)
	})
	return int(deleted.Load())
}

// each calls fn for all nodes in parallel, with the per-node timeout.
func (r *Redlock) each(
	ctx context.Context, fn func(context.Context, *redis.Client),
) {
	ctx, cancel := context.WithTimeout(ctx, r.Timeout)
	defer cancel()
	var wg sync.WaitGroup
	for _, node := range r.Nodes {
		wg.Go(func() { fn(ctx, node) })
	}
	wg.Wait()
}

// end

// part usage

// Run connects to Redis and calls work while holding the lock.
//
// After a restart, an eviction or a clock jump, a node can vote twice.
// A context cannot stop a write that a pause or the network delays.
// Limit (closed connection, lost reply, SIGTERM): the keys can stay
// until their TTL ends.
// Any other error, cancellation or crash can have the same effect.
func Run(
	ctx context.Context, addrs []string, work func(context.Context) error,
) error {
	r := New(addrs, 50*time.Millisecond)
	for _, node := range r.Nodes {
		defer node.Close()
	}
	// Connect first, because a handshake can take longer than 50 ms.
	patient := Redlock{Nodes: r.Nodes, Timeout: time.Second}
	patient.each(ctx, func(ctx context.Context, node *redis.Client) {
		node.Ping(ctx) // a node that is down only loses its vote
	})

	const key = "lock:invoice-42"
	token, validity := r.Lock(ctx, key, 10*time.Second)
	for retry := 0; validity == 0 && retry < 10; retry++ {
		jitter := mathrand.N(100 * time.Millisecond)
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(200*time.Millisecond + jitter):
		}
		token, validity = r.Lock(ctx, key, 10*time.Second)
	}
	if validity == 0 {
		return errors.New("lock not acquired")
	}
	defer r.Unlock(context.WithoutCancel(ctx), key, token)

	workCtx, cancel := context.WithTimeout(ctx, validity)
	defer cancel()
	return work(workCtx)
}

// end
