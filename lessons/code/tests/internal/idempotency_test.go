//go:build samples

package code_test

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	idempotency "lockstep/lessons/code/locks-and-idempotency"
)

// When two clients read the same stock, only one sells it.
func TestSellComparesAndSets(t *testing.T) {
	t.Parallel()
	addr := startServers(t, 1)[0]
	rdb, late := idempotency.NewClient(addr), idempotency.NewClient(addr)
	defer rdb.Close()
	defer late.Close()
	must(t, rdb.Set(t.Context(), "stock:7", 1, time.Hour).Err())
	hook := beforeExec{func() { must(t, idempotency.Sell(t.Context(), rdb, "stock:7")) }}
	late.AddHook(hook)
	if err := idempotency.Sell(t.Context(), late, "stock:7"); !errors.Is(err, idempotency.ErrLate) {
		t.Errorf("stale client: got %v, want ErrLate", err)
	}
	if err := idempotency.Sell(t.Context(), rdb, "stock:7"); !errors.Is(err, idempotency.ErrSoldOut) {
		t.Errorf("next client: got %v, want ErrSoldOut", err)
	}
	if left := get(t, rdb, "stock:7"); left != "0" {
		t.Errorf("stock = %q, want 0", left)
	}
	if rdb.TTL(t.Context(), "stock:7").Val() <= 0 {
		t.Error("the sale removed the key's TTL")
	}
}

func TestSellDoesNotOutliveItsWatch(t *testing.T) {
	t.Parallel()
	addr := startServers(t, 1)[0]
	rdb, late := dial(t, addr), idempotency.NewClient(addr)
	defer late.Close()
	must(t, rdb.Set(t.Context(), "stock:7", 1, 0).Err())
	late.AddHook(beforeExec{func() {
		must(t, rdb.ClientKillByFilter(t.Context(), "TYPE", "normal").Err())
	}})
	err := idempotency.Sell(t.Context(), late, "stock:7")
	if left := get(t, rdb, "stock:7"); err == nil || left != "1" {
		t.Errorf("got %v with %s left, want an error and no sale", err, left)
	}
}

// beforeExec is a hook that runs between a transaction's reads and its MULTI.
type beforeExec struct{ run func() }

func (beforeExec) DialHook(next redis.DialHook) redis.DialHook {
	return func(ctx context.Context, network, addr string) (net.Conn, error) { return next(ctx, network, addr) }
}

func (beforeExec) ProcessHook(next redis.ProcessHook) redis.ProcessHook { return next }

func (b beforeExec) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return func(ctx context.Context, list []redis.Cmder) error {
		if list[0].Name() == "multi" {
			b.run()
		}
		return next(ctx, list)
	}
}

func TestIdempotencyInJavaScript(t *testing.T) {
	t.Parallel()
	runNode(t, "idempotency.test.mjs", startServers(t, 1)...)
	runNode(t, "tests/js/watch-reconnect.test.mjs", startServers(t, 1)...)
}
