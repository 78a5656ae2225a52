// Package wait acquires a lock on a primary and waits for a replica to
// acknowledge it. A failover is then less likely to lose the lock, but still can.
package wait

// part setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"os"
	"strconv"
	"time"

	"github.com/redis/go-redis/v9"

	"lockstep/lessons/code/internal/connect"
	"lockstep/lessons/code/internal/setnx"
	"lockstep/lessons/code/internal/unlock"
)

// end

// part wait

// Acquire succeeds only if a replica acknowledges the key in time.
func Acquire(
	ctx context.Context, rdb *redis.Client, key string,
	ttl, timeout time.Duration,
) (token string, ok bool, err error) {
	// WAIT only covers writes made on the same connection.
	conn := rdb.Conn()
	token = rand.Text()
	ok, err = setnx.SetOnce(ctx, conn, key, token, ttl)
	if ok {
		ok, err = confirm(ctx, conn, timeout) // sends WAIT
	}
	conn.Close()
	if !ok { // A failed WAIT does not roll back the SET.
		unlock.Delete(ctx, rdb, key, token)
		return "", false, err
	}
	return token, true, nil
}

// end

// confirm waits for one replica. Set MIN_REPLICAS to 0 to grant locks
// that no replica has.
func confirm(
	ctx context.Context, conn *redis.Conn, timeout time.Duration,
) (bool, error) {
	want, err := strconv.Atoi(cmp.Or(os.Getenv("MIN_REPLICAS"), "1"))
	if err != nil {
		return false, err
	}
	ctx, cancel := context.WithTimeout(ctx, timeout+time.Second)
	defer cancel()
	replicas, err := conn.Wait(ctx, want, timeout).Result()
	return err == nil && int(replicas) >= want, err
}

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

	const key, ttl = "lock:stock-7", 30 * time.Second
	token, ok, err := Acquire(ctx, rdb, key, ttl, time.Second)
	if err != nil {
		return err
	}
	if !ok {
		return errors.New("lock is busy, or no replica acknowledged it")
	}
	defer unlock.Release(ctx, rdb, key, token)
	return work(ctx)
}

// end
