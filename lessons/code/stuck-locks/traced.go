// Package traced holds a lock whose token and log lines identify the holder.
package traced

// part setup

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"github.com/redis/go-redis/v9"

	"lockstep/lessons/code/internal/connect"
	"lockstep/lessons/code/internal/unlock"
)

// Connect returns a client for REDIS_URL.
func Connect() (*redis.Client, error) {
	return connect.Dial("localhost:6379")
}

// end

// part lock

// WithLock returns false, without working, if the lock is held.
func WithLock(
	ctx context.Context, rdb redis.Cmdable, key string,
	ttl time.Duration, work func(context.Context) error,
) (ran bool, err error) {
	// The prefix is for people. The random part keeps it unique.
	host, _ := os.Hostname()
	token := fmt.Sprintf("%s:%d:%s", host, os.Getpid(), rand.Text())
	start := time.Now()
	holder, err := setOrGet(ctx, rdb, key, token, ttl)
	if err != nil {
		return false, err
	}
	if holder != token {
		slog.Info("lock is busy", "key", key, "holder", holder)
		return false, nil
	}
	slog.Info("lock acquired", "key", key, "token", token)
	defer release(ctx, rdb, key, token, start)
	return true, work(ctx)
}

// end

// setOrGet sets the key unless it exists, and returns its holder. It
// needs Redis 7.
func setOrGet(
	ctx context.Context, rdb redis.Cmdable, key, token string,
	ttl time.Duration,
) (holder string, err error) {
	if ttl < time.Millisecond { // 0 would set a key that never expires
		return "", errors.New("ttl must be at least 1 ms")
	}
	args := redis.SetArgs{Mode: "NX", TTL: ttl, Get: true}
	holder, err = rdb.SetArgs(ctx, key, token, args).Result()
	if errors.Is(err, redis.Nil) { // the key was free
		return token, nil
	} else if err != nil {
		unlock.Delete(ctx, rdb, key, token) // the SET may have run
	}
	return holder, err
}

func release(
	ctx context.Context, rdb redis.Cmdable, key, token string,
	start time.Time,
) {
	held := time.Since(start)
	log := slog.With("key", key, "token", token, "held", held)
	switch deleted, err := unlock.Delete(ctx, rdb, key, token); {
	case err != nil:
		log.Warn("release failed", "err", err)
	case deleted:
		log.Info("lock released")
	default:
		log.Error("lock lost") // alert on this
	}
}
