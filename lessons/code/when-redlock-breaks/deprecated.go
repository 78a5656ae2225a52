package invoice

import (
	"context"
	"errors"

	"github.com/redis/go-redis/v9"
)

// Enter records the lock's token, then reads the invoice's status.
//
// Deprecated: It pairs with [Write]. Use [Invoice.Enter].
func Enter(ctx context.Context, rdb *redis.Client, id, token string) (status string, err error) {
	if err := rdb.Set(ctx, holderKey(id), token, 0).Err(); err != nil {
		return "", err
	}
	return rdb.Get(ctx, "invoice:"+id).Result()
}

// Write sets the invoice's status unless another client has entered since.
//
// Deprecated: It guards only the status, so a charge made between [Enter] and Write
// can happen twice. Use [Invoice.Charge].
func Write(ctx context.Context, rdb *redis.Client, id, token, status string) error {
	const script = `return redis.call("get", KEYS[1]) == ARGV[1] and redis.call("set", KEYS[2], ARGV[2])`
	err := rdb.Eval(ctx, script, []string{holderKey(id), "invoice:" + id}, token, status).Err()
	if errors.Is(err, redis.Nil) {
		return ErrLate
	}
	return err
}

func holderKey(id string) string { return "{invoice:" + id + "}:holder" }
