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

	"lockstep/lessons/code/internal/connect"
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
	// Despite its name, SetNX sends one SET with NX and the TTL.
	// part acquire, set
	token = newToken()
	ok, err = rdb.SetNX(ctx, key, token, ttl).Result()
	// part acquire
	if ok || err != nil {
		return token, ok, err
	}
	// If the client retries after a lost reply, the key may be our own.
	owner, err := rdb.Get(ctx, key).Result()
	if errors.Is(err, redis.Nil) {
		return token, false, nil
	}
	return token, owner == token, err
}

// end

func newToken() string {
	random := make([]byte, 16)
	rand.Read(random) // never fails
	return hex.EncodeToString(random)
}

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

// Run calls work while holding the lock.
func Run(
	ctx context.Context, addr string, work func(context.Context) error,
) error {
	rdb, err := connect.Dial(addr)
	if err != nil {
		return err
	}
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
