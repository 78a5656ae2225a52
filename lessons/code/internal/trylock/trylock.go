// Package trylock acquires a lock, and cleans up if that fails.
package trylock

import (
	"context"
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"

	"lockstep/lessons/code/internal/setnx"
	"lockstep/lessons/code/internal/unlock"
)

// TryLock makes one attempt, and reports whether it got the lock.
func TryLock(
	ctx context.Context, rdb redis.Cmdable, key string, ttl time.Duration,
) (token string, ok bool, err error) {
	token = rand.Text()
	ok, err = setnx.SetOnce(ctx, rdb, key, token, ttl)
	if err != nil {
		unlock.Delete(ctx, rdb, key, token) // the SET may have run
	}
	return token, ok, err
}
