// Package release releases a Redis lock with an atomic compare-and-delete.
package release

// part setup

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"time"

	"github.com/redis/go-redis/v9"

	"lockstep/lessons/code/internal/connect"
	"lockstep/lessons/code/internal/setnx"
)

// end

// part release

var release = redis.NewScript(`
if redis.call("get",KEYS[1]) == ARGV[1] then
  return redis.call("del",KEYS[1])
else
  return 0
end`)

// Release reports false if the lock was no longer ours.
func Release(
	ctx context.Context, rdb redis.Cmdable, key, token string,
) (released bool, err error) {
	n, err := release.Run(ctx, rdb, []string{key}, token).Int()
	return n == 1, err
}

// end

// part delex

// Delex is Release without a script. It requires Redis 8.4 or later.
func Delex(
	ctx context.Context, rdb *redis.Client, key, token string,
) (released bool, err error) {
	n, err := rdb.Do(ctx, "DELEX", key, "IFEQ", token).Int()
	return n == 1, err
}

// end

// part with-lock

func withLock(
	ctx context.Context, rdb redis.Cmdable, key string,
	ttl time.Duration, work func(context.Context) error,
) error {
	token := rand.Text()
	ok, err := setnx.SetOnce(ctx, rdb, key, token, ttl)
	if err == nil && !ok {
		return errors.New("lock is busy")
	}
	defer func() { // also after a timeout: the SET may have run
		ctx := context.WithoutCancel(ctx)
		if ok, err := Release(ctx, rdb, key, token); !ok {
			slog.Warn("lock expired or release failed", "err", err)
		}
	}()
	if err != nil {
		return err
	}
	return work(ctx)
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
	return withLock(ctx, rdb, "lock:stock-7", 10*time.Second, work)
}

// end
