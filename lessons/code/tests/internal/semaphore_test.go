//go:build samples

package code_test

import (
	"errors"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	semaphore "lockstep/lessons/code/shared-locks"
)

func TestSemaphoreAdmitsUpToItsLimit(t *testing.T) {
	t.Parallel()
	rdb, ctx := newServerClient(t), t.Context()
	must(t, rdb.ZAdd(ctx, "sem:pdf", redis.Z{Score: 1, Member: "expired"}).Err())
	_, ok, err := semaphore.Acquire(ctx, rdb, "sem:pdf", 2, time.Hour)
	if err != nil || !ok {
		t.Fatalf("first permit: %v, %v", ok, err)
	}
	if _, ok, err := semaphore.Acquire(ctx, rdb, "sem:pdf", 2, 5000); ok || err == nil {
		t.Errorf("a TTL of 5000 ns: %v, %v; want an error", ok, err)
	}
	err = semaphore.Run(ctx, rdb, func() error {
		must(t, semaphore.Release(ctx, rdb, "sem:pdf", "expired"))
		if err := semaphore.Run(ctx, rdb, func() error { return nil }); !errors.Is(err, semaphore.ErrBusy) {
			t.Errorf("third client: got %v, want ErrBusy", err)
		}
		return nil
	})
	if held := rdb.ZCard(ctx, "sem:pdf").Val(); err != nil || held != 1 {
		t.Errorf("after the second client: %v, %d permits held, want 1", err, held)
	}
}

func TestSemaphoreInJavaScript(t *testing.T) {
	t.Parallel()
	runNode(t, "tests/js/semaphore.test.mjs", startServers(t, 1)...)
}
