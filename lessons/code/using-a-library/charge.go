// Package library charges an invoice under a redsync lock.
package library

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
		// It can also make contending workers run out of tries.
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

// part lock

// NewMutex returns a lock for acquire, with a TTL of 10 s.
// To acquire, a node gets 5% of the TTL to connect and reply. For
// distant nodes, raise that with redsync.WithTimeoutFactor.
func NewMutex(rs *redsync.Redsync, name string) *redsync.Mutex {
	return rs.NewMutex(name,
		redsync.WithExpiry(10*time.Second), // the TTL
		redsync.WithDriftFactor(0.01),      // 1% of the TTL
	)
}

// acquire retries with a new token for each attempt, and ignores the
// retry options of mutex. LockContext keeps one token, so the delayed
// cleanup of a failed attempt could delete the lock of the next one.
func acquire(ctx context.Context, mutex *redsync.Mutex) error {
	for attempt := 1; ; attempt++ {
		err := mutex.TryLockContext(ctx)
		if err == nil || attempt == 11 { // 10 retries
			return err
		}
		jitter := rand.N(200 * time.Millisecond)
		select {
		case <-ctx.Done():
			return redsync.ErrFailed
		case <-time.After(100*time.Millisecond + jitter):
		}
	}
}

// end

// part charge

// ErrEnding means the lock was lost or is about to expire.
var ErrEnding = errors.New("the lock may expire during the charge")

// Office is your own billing code.
type Office interface {
	Prepare(ctx context.Context, id string) (cents int, err error)
	Charge(ctx context.Context, id string, cents int, key string) error
}

// Charge charges an invoice if the lock is valid for at least margin.
// Give each call a new mutex: it stores the token of its holder.
//
// After a restart, an eviction or a clock jump, a node can vote twice.
// Limit (closed connection, lost reply, SIGTERM): the keys can stay
// until their TTL ends.
// Any other error, cancellation or crash can have the same effect.
func Charge(
	ctx context.Context, mutex *redsync.Mutex, billing Office,
	invoice string, margin time.Duration,
) error {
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

	cents, err := billing.Prepare(ctx, invoice) // the slow part
	if err != nil {
		return err
	}
	// Fails if a quorum no longer has the lock.
	ok, err := mutex.ExtendContext(ctx)
	if !ok || time.Until(mutex.Until()) < margin {
		return errors.Join(ErrEnding, err)
	}
	// A pause can still start here, so make the charge idempotent.
	return billing.Charge(ctx, invoice, cents, "charge:"+invoice)
}

// end
