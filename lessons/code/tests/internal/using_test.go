//go:build samples

package code_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/go-redsync/redsync/v4"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"

	library "lockstep/lessons/code/using-a-library"
)

// slowBilling is a fake that counts debits. Its slow step calls the function in the prepare
// field.
type slowBilling struct {
	prepare func(context.Context)
	debits  int
}

func (b *slowBilling) Prepare(ctx context.Context, _ string) (int, error) {
	b.prepare(ctx)
	return 4900, nil
}

func (b *slowBilling) DebitIfUnpaid(context.Context, string, int) error {
	b.debits++
	return nil
}

func TestDebitRenewsAndStopsWhenTheLockIsLost(t *testing.T) {
	t.Parallel()
	addrs := startServers(t, 1)
	rdb := dial(t, addrs[0])
	rs := redsync.New(goredis.NewPool(rdb))
	b := &slowBilling{prepare: func(context.Context) { awaitCommandCount(t, rdb, "pexpire", 1) }}
	must(t, library.Debit(t.Context(), rs, b, "42"))
	if n := countKeys(t, []*redis.Client{rdb}, invoiceLock); b.debits != 1 || n != 0 {
		t.Errorf("%d debits and %d keys, want 1 and 0", b.debits, n)
	}
	b.prepare = func(ctx context.Context) {
		set(t, rdb, invoiceLock, "another owner")
		<-ctx.Done()
	}
	if err := library.Debit(t.Context(), rs, b, "42"); !errors.Is(err, library.ErrLost) || b.debits != 1 {
		t.Errorf("after losing the lock: %v, %d debits", err, b.debits)
	}
}

func TestWithLockRenewsWhileACanceledTaskStops(t *testing.T) {
	t.Parallel()
	addrs := startServers(t, 1)
	rdb := dial(t, addrs[0])
	mutex := redsync.New(goredis.NewPool(rdb)).NewMutex(invoiceLock, redsync.WithExpiry(6*time.Second), redsync.WithTimeoutFactor(0.5))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	err := library.WithLock(ctx, mutex, func(ctx context.Context) error {
		cancel()
		awaitCommandCount(t, rdb, "pexpire", 1)
		return context.Cause(ctx)
	})
	if n := countKeys(t, []*redis.Client{rdb}, invoiceLock); !errors.Is(err, context.Canceled) || n != 0 {
		t.Errorf("got %v and %d keys, want a cancellation and 0", err, n)
	}
}

func TestWithLockSaysWhyItCanceledATask(t *testing.T) {
	t.Parallel()
	rdb := dial(t, startServers(t, 1)[0])
	mutex := redsync.New(goredis.NewPool(rdb)).NewMutex(invoiceLock, redsync.WithExpiry(3*time.Second), redsync.WithTimeoutFactor(0.5))
	err := library.WithLock(t.Context(), mutex, func(ctx context.Context) error {
		set(t, rdb, invoiceLock, "another owner")
		<-ctx.Done()
		return ctx.Err()
	})
	if !errors.Is(err, library.ErrLost) {
		t.Errorf("got %v, want %v", err, library.ErrLost)
	}
}

func TestUsingInJavaScript(t *testing.T) {
	t.Parallel()
	runNode(t, "tests/js/using.test.mjs", startServers(t, 3)...)
}

func TestMutexLeavesNoKeyAfterAStall(t *testing.T) {
	t.Parallel()
	runNode(t, "tests/js/stall.test.mjs", startServers(t, 1)...)
}
