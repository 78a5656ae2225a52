package code_test

import (
	"context"
	"errors"
	"os"
	"syscall"
	"testing"
	"time"

	once "lockstep/lessons/code/run-once"

	"lockstep/internal/testenv"
)

func TestEachTickIsClaimedOnce(t *testing.T) {
	t.Parallel()
	rdb := newServerClient(t)
	for i, c := range []struct {
		due  int64
		want bool
	}{{0, true}, {0, false}, {60, true}} {
		if got, err := once.ClaimTick(t.Context(), rdb, "report", time.Unix(c.due, 0)); got != c.want || err != nil {
			t.Errorf("claim %d: %v, %v; want %v", i, got, err, c.want)
		}
	}
	ran := false
	must(t, once.Run(t.Context(), rdb.Options().Addr, func(context.Context) error { ran = true; return nil }))
	if !ran {
		t.Error("Run skipped an unclaimed tick")
	}
}

// It signals the test process, so it must not run in parallel with other tests.
func TestSIGTERMReleasesAfterTheWorkStops(t *testing.T) {
	rdb := newServerClient(t)
	self, err := os.FindProcess(os.Getpid())
	must(t, err)
	var during string
	err = once.RunLocked(t.Context(), rdb, invoiceLock, func(ctx context.Context) error {
		must(t, self.Signal(syscall.SIGTERM))
		<-ctx.Done()
		during = get(t, rdb, invoiceLock)
		return ctx.Err()
	})
	if after := get(t, rdb, invoiceLock); !errors.Is(err, context.Canceled) || during == "" || after != "" {
		t.Errorf("error %v, key %q while stopping and %q afterwards", err, during, after)
	}
}

func TestRunOnceInJavaScript(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	runNode(t, "once.test.mjs", startServers(t, 1)[0])
}
