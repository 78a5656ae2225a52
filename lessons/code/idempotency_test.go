package code_test

import (
	"context"
	"errors"
	"net"
	"testing"

	"github.com/redis/go-redis/v9"

	idempotency "lockstep/lessons/code/locks-and-idempotency"
)

// Of two who have read the same, one sells.
func TestSellComparesAndSets(t *testing.T) {
	t.Parallel()
	addr := addresses(t, 1)[0]
	rdb, late := idempotency.NewClient(addr), idempotency.NewClient(addr)
	defer rdb.Close()
	defer late.Close()
	set(t, rdb, "stock:7", "1")
	between := beforeExec{func() { must(t, idempotency.Sell(t.Context(), rdb, "stock:7")) }}
	late.AddHook(between)
	if err := idempotency.Sell(t.Context(), late, "stock:7"); !errors.Is(err, idempotency.ErrLate) {
		t.Errorf("who is late sells: %v", err)
	}
	if err := idempotency.Sell(t.Context(), rdb, "stock:7"); !errors.Is(err, idempotency.ErrSoldOut) {
		t.Errorf("the next sells: %v", err)
	}
	if left := value(t, rdb, "stock:7"); left != "0" {
		t.Errorf("%q are left", left)
	}
}

// beforeExec is a hook that does something between the reading and a transaction.
type beforeExec struct{ then func() }

func (beforeExec) DialHook(next redis.DialHook) redis.DialHook {
	return func(ctx context.Context, network, addr string) (net.Conn, error) { return next(ctx, network, addr) }
}

func (beforeExec) ProcessHook(next redis.ProcessHook) redis.ProcessHook { return next }

func (b beforeExec) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return func(ctx context.Context, list []redis.Cmder) error {
		if list[0].Name() == "multi" {
			b.then()
		}
		return next(ctx, list)
	}
}

func TestIdempotencyInJavaScript(t *testing.T) {
	t.Parallel()
	runNode(t, "idempotency.test.mjs", addresses(t, 1)...)
}
