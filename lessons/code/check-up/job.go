// Package job runs a job with Redlock, an ownership check and an idempotency key.
package job

// part setup

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"os"
	"strings"
	"time"

	"github.com/go-redsync/redsync/v4"
	rsredis "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
)

// NewRedsync connects to three or five independent Redis servers.
// Give them no replicas, because a failover can lose a key.
func NewRedsync(addrs []string) *redsync.Redsync {
	var pools []rsredis.Pool
	for _, url := range nodeURLs(addrs) {
		options, err := redis.ParseURL(url)
		if err != nil { // it can quote the password
			panic(err) // call this at start-up
		}
		options.MaxRetries = -1              // acquire retries
		options.ContextTimeoutEnabled = true // obey its node timeout
		// Extend and Unlock wait for every node. Even with these
		// timeouts, a frozen one takes a few seconds of the TTL.
		options.ReadTimeout = time.Second
		options.DialTimeout, options.DialerRetries = time.Second, 1
		pools = append(pools, goredis.NewPool(redis.NewClient(options)))
	}
	return redsync.New(pools...)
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

// part job

// acquire makes up to 32 attempts, each with a new token. LockContext
// keeps one token, so the delayed cleanup of a failed attempt could
// delete the lock of the next one.
func acquire(ctx context.Context, mutex *redsync.Mutex) error {
	for attempt := 1; ; attempt++ {
		err := mutex.TryLockContext(ctx)
		if err == nil || attempt == 32 {
			return err
		}
		jitter := rand.N(200 * time.Millisecond)
		select {
		case <-ctx.Done():
			return redsync.ErrFailed
		case <-time.After(50*time.Millisecond + jitter):
		}
	}
}

// ErrLost means the lock was lost and nothing was sent.
var ErrLost = errors.New("the lock was lost")

// Job is your own code. Send is the irreversible step.
type Job struct {
	ID      string
	Prepare func(context.Context) (message string, err error)
	Send    func(ctx context.Context, key, message string) error
}

// Run runs a job under a lock with the given TTL.
// To acquire, a node gets 5% of the TTL to connect and reply. For
// distant nodes, raise that with redsync.WithTimeoutFactor.
//
// After a restart, an eviction or a clock jump, a node can vote twice.
// Limit (closed connection, lost reply, SIGTERM): the keys can stay
// until their TTL ends.
// Any other error, cancellation or crash can have the same effect.
// Limit (frozen Redis): it waits through 32 tries, or until ctx ends.
// Even one such node can make contending workers run out of tries.
func Run(
	ctx context.Context, rs *redsync.Redsync, j Job, ttl time.Duration,
) error {
	mutex := rs.NewMutex("lock:job-"+j.ID, redsync.WithExpiry(ttl))
	if err := acquire(ctx, mutex); err != nil {
		return err
	}
	// If the release fails, the keys expire with their TTL.
	defer func() {
		ok, err := mutex.UnlockContext(context.WithoutCancel(ctx))
		if !ok {
			slog.Warn("lock expired or release failed", "err", err)
		}
	}()

	message, err := j.Prepare(ctx) // the slow part
	if err != nil {
		return err
	}
	// Fails if the lock was lost, before the irreversible step.
	if ok, err := mutex.ExtendContext(ctx); !ok {
		return errors.Join(ErrLost, err)
	}
	// The receiver discards duplicates by this idempotency key.
	return j.Send(ctx, "job:"+j.ID, message)
}

// end
