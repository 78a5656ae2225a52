//go:build samples

package code_test

import (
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

func TestWatchdogInJavaScript(t *testing.T) {
	t.Parallel()
	runNode(t, "watchdog.test.mjs", startServers(t, 1)...)
}
