// Package lock acquires a lock on a single Redis server.
package lock

// part setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	mathrand "math/rand/v2"
	"os"
	"time"

	"github.com/redis/go-redis/v9"
)

// end

// part acquire

// Acquire makes one attempt and reports whether it got the lock.
func Acquire(
	ctx context.Context, rdb redis.Cmdable, key string, ttl time.Duration,
) (token string, ok bool, err error) {
	if ttl < time.Millisecond { // 0 would set a key that never expires
		return "", false, errors.New("ttl must be at least 1 ms")
	}
	// Don't hang if Redis is frozen.
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()

	random := make([]byte, 16)
	rand.Read(random) // never fails
	token = hex.EncodeToString(random)

	// Despite its name, SetNX sends one SET with NX and the TTL.
	ok, err = rdb.SetNX(ctx, key, token, ttl).Result()
	if ok || err != nil {
		return token, ok, err
	}

	// go-redis retries a command whose reply is lost, so the key that
	// blocked this SET may be our own.
	owner, err := rdb.Get(ctx, key).Result()
	if errors.Is(err, redis.Nil) {
		return token, false, nil
	}
	return token, owner == token, err
}

// end

// part wait

// Wait retries with jitter until it succeeds or ctx is done.
func Wait(
	ctx context.Context, rdb redis.Cmdable, key string, ttl time.Duration,
) (token string, err error) {
	for {
		token, ok, err := Acquire(ctx, rdb, key, ttl)
		if err != nil || ok {
			return token, err
		}
		backoff := 200*time.Millisecond +
			mathrand.N(100*time.Millisecond)
		select {
		case <-ctx.Done():
			return "", ctx.Err()
		case <-time.After(backoff):
		}
	}
}

// end

// part usage

// Run calls work while holding the lock. It connects to REDIS_URL,
// or else to addr (host:port).
//
// A failover, restart, eviction or clock jump can end the lock early.
// Limit (failed work, lost reply, SIGTERM): the key stays for its TTL.
// Any other error, cancellation or crash can have the same effect.
// Limit (slow work): after 10 s, another client can get the lock.
func Run(
	ctx context.Context, addr string, work func(context.Context) error,
) error {
	// The URL must follow the primary. With Sentinel, use
	// redis.NewFailoverClient. Neither client supports Redis Cluster.
	// Open connections stay on an old primary that is not demoted.
	// Calls then fail, or each server has a holder.
	url := cmp.Or(os.Getenv("REDIS_URL"), "redis://"+addr)
	options, err := redis.ParseURL(url)
	if err != nil { // it can quote the password
		return err
	}
	// Otherwise commands ignore the context's deadline.
	options.ContextTimeoutEnabled = true
	rdb := redis.NewClient(options)
	defer rdb.Close()

	waitCtx, cancel := context.WithTimeout(ctx, 15*time.Second)
	defer cancel()
	_, err = Wait(waitCtx, rdb, "lock:invoice-42", 10*time.Second)
	if err != nil {
		return err
	}
	return work(ctx) // The next lesson adds the release.
}

// end
