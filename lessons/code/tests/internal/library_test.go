//go:build samples

package code_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/go-redsync/redsync/v4"

	library "lockstep/lessons/code/using-a-library"
)

// fakeBilling records the idempotency keys of its charges. Its Prepare method calls the hook
// in the field "during".
type fakeBilling struct {
	during  func()
	charged []string
}

func (b *fakeBilling) Prepare(context.Context, string) (int, error) {
	b.during()
	return 4900, nil
}

func (b *fakeBilling) Charge(_ context.Context, _ string, _ int, key string) error {
	b.charged = append(b.charged, key)
	return nil
}

// The sample's settings take effect: the lock is valid for 10 s minus drift, and acquiring
// stops after 11 attempts.
func TestLibrarySettings(t *testing.T) {
	t.Parallel()
	nodes, rs := startRedsync(t, library.NewRedsync)
	before := time.Now()
	mutex := library.NewMutex(rs, invoiceLock)
	must(t, mutex.Lock())
	if earliest, latest := before.Add(9900*time.Millisecond), time.Now().Add(9900*time.Millisecond); mutex.Until().Before(earliest) || mutex.Until().After(latest) {
		t.Errorf("the lock is valid until %v, want between %v and %v", mutex.Until(), earliest, latest)
	}
	for _, rdb := range nodes {
		must(t, rdb.Set(t.Context(), "lock:invoice-43", "other-token", 0).Err())
		must(t, rdb.ConfigResetStat(t.Context()).Err())
	}
	if err := library.Charge(t.Context(), library.NewMutex(rs, "lock:invoice-43"), &fakeBilling{during: func() {}}, "43", 0); err == nil {
		t.Error("acquired a lock that another client holds")
	}
	for _, rdb := range nodes {
		if n := commandCount(t, rdb, "set"); n != 11 {
			t.Errorf("a node received %d SET commands, want 11", n)
		}
	}
}

// An invoice is charged only if the lock is still held with enough time left.
func TestLibraryChecksTheLockBeforeCharging(t *testing.T) {
	t.Parallel()
	nodes, rs := startRedsync(t, library.NewRedsync)
	b := &fakeBilling{}
	b.during = func() {
		if n := countKeys(t, nodes, invoiceLock); n < 3 {
			t.Errorf("the key is on %d nodes during the work, want a quorum", n)
		}
	}
	must(t, library.Charge(t.Context(), rs.NewMutex(invoiceLock, redsync.WithExpiry(time.Minute)), b, "42", time.Second))
	if !slices.Equal(b.charged, []string{"charge:42"}) || countKeys(t, nodes, invoiceLock) != 0 {
		t.Errorf("charged %q, and %d keys are left", b.charged, countKeys(t, nodes, invoiceLock))
	}
	err := library.Charge(t.Context(), rs.NewMutex(invoiceLock, redsync.WithExpiry(time.Minute)), b, "43", time.Hour)
	if !errors.Is(err, library.ErrEnding) || len(b.charged) != 1 || countKeys(t, nodes, invoiceLock) != 0 {
		t.Errorf("with too little time left: %v, charged %q, and %d keys are left", err, b.charged, countKeys(t, nodes, invoiceLock))
	}
	b.during = func() {
		for _, rdb := range nodes[:3] {
			must(t, rdb.FlushAll(t.Context()).Err())
		}
	}
	err = library.Charge(t.Context(), library.NewMutex(rs, invoiceLock), b, "44", time.Second)
	if !errors.Is(err, library.ErrEnding) || len(b.charged) != 1 {
		t.Errorf("after a quorum lost the key: %v, charged %q", err, b.charged)
	}
}

func TestLibraryInJavaScript(t *testing.T) {
	t.Parallel()
	runNode(t, "library.test.mjs", startServers(t, 3)...)
}
