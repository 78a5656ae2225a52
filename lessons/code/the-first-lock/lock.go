// Package lock acquires a lock on a single Redis server.
package lock

// part setup

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	mathrand "math/rand/v2"
	"time"

	"github.com/redis/go-redis/v9"
)

// end

// part acquire

// Acquire makes one attempt and reports whether it got the lock.
func Acquire(
	ctx context.Context, rdb redis.Cmdable, key string, ttl time.Duration,
) (token string, ok bool, err error) {
	if ttl <= 0 { // go-redis would set a key that never expires
		return "", false, errors.New("ttl must be positive")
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

// Run connects to Redis and calls work while holding the lock.
//
// Limit (failed work, lost reply, SIGTERM): the key stays for its TTL.
// Limit (slow work): after 10 s, another client can get the lock.
func Run(
	ctx context.Context, addr string, work func(context.Context) error,
) error {
	rdb := redis.NewClient(&redis.Options{
		Addr: addr,
		// Otherwise commands ignore the context's deadline.
		ContextTimeoutEnabled: true,
	})
	defer rdb.Close()

	waitCtx, cancel := context.WithTimeout(ctx, 15*time.Second)
	defer cancel()
	_, err := Wait(waitCtx, rdb, "lock:invoice-42", 10*time.Second)
	if err != nil {
		return err
	}
	return work(ctx) // The next lesson adds the release.
}

// end
