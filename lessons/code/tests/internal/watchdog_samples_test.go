//go:build samples

package code_test

import (
	"context"
	"errors"
	"testing"
	"time"

	watchdog "lockstep/lessons/code/the-watchdog"
)

// Renew extends the owner's key. It neither extends another client's key nor recreates a
// missing one.
func TestRenew(t *testing.T) {
	t.Parallel()
	rdb := newServerClient(t)
	set(t, rdb, invoiceLock, "ours")
	if ours, err := watchdog.Renew(t.Context(), rdb, invoiceLock, "ours", time.Hour); !ours || err != nil {
		t.Errorf("our key: %v, %v", ours, err)
	}
	if left := rdb.PTTL(t.Context(), invoiceLock).Val(); left <= 0 || left > time.Hour {
		t.Errorf("remaining TTL after renewal = %v", left)
	}
	set(t, rdb, invoiceLock, "other-token")
	if ours, err := watchdog.Renew(t.Context(), rdb, invoiceLock, "ours", time.Hour); ours || err != nil || rdb.PTTL(t.Context(), invoiceLock).Val() > 0 {
		t.Errorf("another's key: %v, %v, remaining TTL %v", ours, err, rdb.PTTL(t.Context(), invoiceLock).Val())
	}
	must(t, rdb.Del(t.Context(), invoiceLock).Err())
	if ours, err := watchdog.Renew(t.Context(), rdb, invoiceLock, "ours", time.Hour); ours || err != nil || get(t, rdb, invoiceLock) != "" {
		t.Errorf("no key: %v, %v, and it holds %q", ours, err, get(t, rdb, invoiceLock))
	}
}

func TestWithWatchdogReportsWhetherTheWorkRan(t *testing.T) {
	t.Parallel()
	addr := startServers(t, 1)[0]
	rdb, errWork := dial(t, addr), errors.New("work failed")
	set(t, rdb, "lock:job-7", "theirs")
	for _, c := range []struct {
		key          string
		workErr, err error
		ran          bool
	}{
		{"lock:export:1", nil, nil, true},
		{"lock:export:1", errWork, errWork, true},
		{"lock:job-7", errWork, nil, false},
	} {
		held := false
		ran, err := watchdog.WithWatchdog(t.Context(), rdb, c.key, func(context.Context) error {
			held = get(t, rdb, c.key) != ""
			return c.workErr
		})
		if ran != c.ran || held != c.ran || !errors.Is(err, c.err) {
			t.Errorf("%+v: got %t, %v; worked under its key: %t", c, ran, err, held)
		}
	}

	never := func(context.Context) error { return errWork }
	if err := watchdog.Run(t.Context(), addr, never); err == nil || err.Error() != "lock is busy" {
		t.Errorf("Run on a busy lock: %v", err)
	}
	must(t, rdb.ConfigSet(t.Context(), "min-replicas-to-write", "1").Err())
	if ran, err := watchdog.WithWatchdog(t.Context(), rdb, "lock:export:1", never); ran || err == nil {
		t.Errorf("while Redis refuses writes: got %t, %v; want false and an error", ran, err)
	}
}

func TestWatchdogInJavaScript(t *testing.T) {
	t.Parallel()
	runNode(t, "watchdog.test.mjs", startServers(t, 1)...)
}
