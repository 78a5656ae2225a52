//go:build samples

package code_test

import (
	"context"
	"errors"
	"testing"
	"time"

	lease "lockstep/lessons/code/how-long"
)

// The acquire timeout is independent of the lock's TTL.
func TestAcquireTimeoutIsSeparateFromTTL(t *testing.T) {
	t.Parallel()
	rdb := newServerClient(t)
	must(t, rdb.Set(t.Context(), invoiceLock, "other-token", time.Hour).Err())
	if _, err := lease.Acquire(t.Context(), rdb, invoiceLock, time.Hour, time.Millisecond); !errors.Is(err, lease.ErrBusy) {
		t.Errorf("held lock: got %v, want ErrBusy", err)
	}
	if got := get(t, rdb, invoiceLock); got != "other-token" {
		t.Errorf("the key holds %q", got)
	}
	must(t, rdb.Del(t.Context(), invoiceLock).Err())

	before := time.Now()
	l, err := lease.Acquire(t.Context(), rdb, invoiceLock, time.Hour, 0)
	after := time.Now()
	must(t, err)
	if l.Until.Before(before.Add(time.Hour)) || l.Until.After(after.Add(time.Hour)) {
		t.Errorf("acquired between %v and %v with a TTL of 1h, but expires at %v", before, after, l.Until)
	}
	if left := rdb.PTTL(t.Context(), invoiceLock).Val(); time.Now().Add(left).Before(l.Until.Add(-time.Minute)) {
		t.Errorf("remaining TTL = %v", left)
	}
}

// The work's deadline is the lock's expiry, and an overrun is reported.
func TestWorkDeadlineIsTheLockExpiry(t *testing.T) {
	t.Parallel()
	rdb := newServerClient(t)
	l, err := lease.Acquire(t.Context(), rdb, invoiceLock, time.Hour, 0)
	must(t, err)
	late, err := lease.Work(t.Context(), rdb, l, func(ctx context.Context) error {
		if end, ok := ctx.Deadline(); !ok || !end.Equal(l.Until) {
			t.Errorf("the work must end at %v, the lock ends at %v", end, l.Until)
		}
		return nil
	})
	if late || err != nil || get(t, rdb, invoiceLock) != "" {
		t.Errorf("in time: late %v, %v, and the key holds %q", late, err, get(t, rdb, invoiceLock))
	}

	set(t, rdb, invoiceLock, "next-token")
	l.Until = time.Now()
	late, err = lease.Work(t.Context(), rdb, l, func(ctx context.Context) error {
		<-ctx.Done()
		return ctx.Err()
	})
	if !late || !errors.Is(err, context.DeadlineExceeded) || get(t, rdb, invoiceLock) != "next-token" {
		t.Errorf("too late: late %v, %v, and the key holds %q", late, err, get(t, rdb, invoiceLock))
	}
}

func TestLeaseInJavaScript(t *testing.T) {
	t.Parallel()
	runNode(t, "lease.test.mjs", startServers(t, 1)...)
}
