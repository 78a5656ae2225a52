package report

import (
	"context"

	"github.com/redis/go-redis/v9"
)

// Write is like [WriteAs] without an owner.
//
// Deprecated: It accepts a token that Redis has issued twice from both
// clients. Use [WriteAs].
func Write(
	ctx context.Context, rdb *redis.Client, body string, fence int64,
) error {
	return WriteAs(ctx, rdb, "", fence, body)
}

// Read is like [ReadAs] without an owner.
//
// Deprecated: It accepts a token that Redis has issued twice from both
// clients. Use [ReadAs].
func Read(
	ctx context.Context, rdb *redis.Client, fence int64,
) (string, error) {
	return ReadAs(ctx, rdb, "", fence)
}

// Number increments the token counter without acquiring the lock.
//
// Deprecated: A client that pauses between locking and calling Number gets a
// higher token than the next holder. Use [Acquire].
func Number(ctx context.Context, rdb *redis.Client) (int64, error) {
	return rdb.Incr(ctx, "fence:lock:{report}").Result()
}
