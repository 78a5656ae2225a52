// Package redlock is a minimal Redlock over independent Redis servers.
package redlock

// part setup

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	mathrand "math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"lockstep/lessons/code/internal/nodes"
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

// New connects to three or more nodes. Keep timeout far below the TTL.
func New(addrs []string, timeout time.Duration) *Redlock {
	clients := nodes.MustDialNodes(addrs, max(timeout, time.Second))
	return &Redlock{Nodes: clients, Timeout: timeout}
}

// end

// part every-node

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

// part lock

// Lock makes one attempt. A validity of zero means that it failed.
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
		if node.SetNX(ctx, key, token, ttl).Val() {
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

// end

// part usage

// Run connects to Redis and calls work while holding the lock.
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
