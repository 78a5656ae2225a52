package idempotency

// part setup

import (
	"context"
	"errors"

	"github.com/redis/go-redis/v9"
)

// end

// Errors returned by Sell.
var (
	ErrSoldOut = errors.New("sold out")
	ErrLate    = errors.New("the stock changed after it was read")
)

// part compare-and-set

// Sell sells one item without a lock. Retry after ErrLate.
func Sell(ctx context.Context, rdb *redis.Client, key string) error {
	err := rdb.Watch(ctx, func(tx *redis.Tx) error {
		stock, err := tx.Get(ctx, key).Int()
		if err != nil {
			return err
		}
		if stock <= 0 {
			return ErrSoldOut
		}
		// EXEC fails if the key has changed since WATCH.
		_, err = tx.TxPipelined(ctx, func(p redis.Pipeliner) error {
			return p.Set(ctx, key, stock-1, redis.KeepTTL).Err()
		})
		return err
	}, key)
	if errors.Is(err, redis.TxFailedErr) {
		return ErrLate
	}
	return err
}

// end
