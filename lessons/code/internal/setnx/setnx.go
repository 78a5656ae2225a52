// Package setnx is the SET of lesson 2, for the later samples.
package setnx

import (
	"context"
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

// SetOnce sets the key unless it exists, and reports whether it holds
// token. After an error, the key may or may not have been set.
func SetOnce(
	ctx context.Context, rdb redis.Cmdable, key, token string,
	ttl time.Duration,
) (bool, error) {
	if ttl < time.Millisecond { // 0 would set a key that never expires
		return false, errors.New("ttl must be at least 1 ms")
	}
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	ok, err := rdb.SetNX(ctx, key, token, ttl).Result()
	if ok || err != nil {
		return ok, err
	}
	// If the client retries after a lost reply, the key may be our own.
	owner, err := rdb.Get(ctx, key).Result()
	if errors.Is(err, redis.Nil) {
		return false, nil
	}
	return owner == token, err
}
