// Package invoice protects an invoice with compare-and-set on the lock's random token.
package invoice

// part setup

import (
	"cmp"
	"context"
	"errors"
	"os"

	"github.com/redis/go-redis/v9"
)

// NewClient connects to REDIS_URL, or else to addr (host:port).
func NewClient(addr string) *redis.Client {
	// The URL must follow the primary. With Sentinel, use
	// redis.NewFailoverClient. Neither client supports Redis Cluster.
	// Open connections stay on an old primary that is not demoted.
	// Calls then fail, or each server has a holder.
	url := cmp.Or(os.Getenv("REDIS_URL"), "redis://"+addr)
	options, err := redis.ParseURL(url)
	if err != nil { // it can quote the password
		panic(err) // call this at start-up
	}
	// No retries: a command whose reply was lost may already have run.
	options.MaxRetries = -1
	options.ContextTimeoutEnabled = true
	return redis.NewClient(options)
}

// end

// part enter

// Invoice is charged to the balance of an account.
type Invoice struct{ Account, ID string }

// The hash tag in braces puts an account's keys in one Cluster slot.
func (i Invoice) keys() (holder, status, balance string) {
	tag := "{account:" + i.Account + "}"
	status = tag + ":invoice:" + i.ID
	return status + ":holder", status, tag + ":balance"
}

// Enter records the lock's token in the store first, then reads the
// invoice's status. Call it after acquiring the lock.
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

// part write

// ErrLate means the write was rejected as stale.
var ErrLate = errors.New("another client took over")

// Tokens are compared for equality, so they need no order. The debit
// is inside the script: the check protects nothing outside it.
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

// Charge debits the balance and marks the invoice paid, unless another
// client has entered since. These keys are the data and have no TTL,
// so Redis needs appendonly and noeviction. A failover can still undo
// a charge. An invoice without a status counts as unpaid.
// Nothing checks the amount or the balance, which can become negative.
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
