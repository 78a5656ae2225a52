// Package cache prevents a cache stampede with a lock that fails open.
package cache

// part setup

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"

	"lockstep/lessons/code/internal/connect"
	"lockstep/lessons/code/internal/unlock"
)

// NewClient connects to REDIS_URL, or else to addr (host:port). The
// client fails fast when Redis is down.
func NewClient(addr string) *redis.Client {
	rdb, err := connect.Dial(addr)
	if err != nil {
		panic(err) // call this at start-up
	}
	return rdb
}

// end

// part rebuild

// Refresh returns the stale copy if another worker is rebuilding.
func Refresh(
	ctx context.Context, rdb *redis.Client, name, stale string,
	rebuild func(context.Context) (string, error),
) (string, error) {
	key, token := "lock:"+name, rand.Text()
	setCtx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	acquired, err := rdb.SetNX(
		setCtx, key, token, 30*time.Second).Result()
	if err == nil && !acquired {
		return stale, nil
	}
	// The lock only saves work, so continue after an error. Release
	// in that case too: the SET may have been applied.
	defer unlock.Release(ctx, rdb, key, token)
	return rebuild(ctx)
}

// end
