// Package invoice protects an invoice with compare-and-set on the lock's random token.
package invoice

// part setup

import (
	"context"
	"errors"

	"github.com/redis/go-redis/v9"

	"lockstep/lessons/code/internal/connect"
)

// NewClient connects to REDIS_URL, or else to addr (host:port).
func NewClient(addr string) *redis.Client {
	rdb, err := connect.Dial(addr)
	if err != nil {
		panic(err) // call this at start-up
	}
	return rdb
}

// end

// Invoice is charged to the balance of an account.
type Invoice struct{ Account, ID string }

// The hash tag in braces puts an account's keys in one Cluster slot.
func (i Invoice) keys() (holder, status, balance string) {
	tag := "{account:" + i.Account + "}"
	status = tag + ":invoice:" + i.ID
	return status + ":holder", status, tag + ":balance"
}

// part enter

// Enter records the token first, then reads the invoice.
func (i Invoice) Enter(
	ctx context.Context, rdb redis.Cmdable, token string,
) (string, error) {
	holder, status, _ := i.keys()
	if err := rdb.Set(ctx, holder, token, 0).Err(); err != nil {
		return "", err
	}
	value, err := rdb.Get(ctx, status).Result()
	if errors.Is(err, redis.Nil) {
		return "unpaid", nil
	}
	return value, err
}

// end

// ErrLate means the write was rejected as stale.
var ErrLate = errors.New("another client took over")

// part script

// Tokens are compared for equality, so they need no order.
var chargeScript = redis.NewScript(`
if redis.call("get", KEYS[1]) ~= ARGV[1] then
  return 0
end
local status = redis.call("get", KEYS[2]) or "unpaid"
if status == "unpaid" then
  redis.call("decrby", KEYS[3], ARGV[2])
  redis.call("set", KEYS[2], "paid")
elseif status ~= "paid" then
  return redis.error_reply("ERR the invoice is " .. status)
end
return 1`)

// end

// part write

// Charge debits the balance and marks the invoice paid, unless another
// client has entered since.
func (i Invoice) Charge(
	ctx context.Context, rdb redis.Cmdable, token string, cents int,
) error {
	holder, status, balance := i.keys()
	keys := []string{holder, status, balance}
	n, err := chargeScript.Run(ctx, rdb, keys, token, cents).Int()
	if err == nil && n == 0 {
		return ErrLate
	}
	return err
}

// end
