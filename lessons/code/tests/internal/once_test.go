//go:build samples

package code_test

import (
	"context"
	"testing"
	"time"

	once "lockstep/lessons/code/run-once"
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

// Without SCHEDULED_AT, every call would claim the current minute.
func TestTickComesFromTheSchedule(t *testing.T) {
	rdb := newServerClient(t)
	runs := 0
	run := func(at string) error {
		t.Setenv("SCHEDULED_AT", at)
		return once.Run(t.Context(), rdb.Options().Addr, func(context.Context) error { runs++; return nil })
	}
	for _, at := range []string{"2026-01-01T09:00:00Z", "2026-01-01T17:00:00+08:00", "2026-01-01T09:01:00Z"} {
		must(t, run(at))
	}
	if err := run("noon"); err == nil || runs != 2 {
		t.Errorf("%d runs for two ticks, and the error %v for an invalid one", runs, err)
	}
}

func TestRunOnceInJavaScript(t *testing.T) {
	t.Parallel()
	runNode(t, "tests/js/once.test.mjs", startServers(t, 1)[0])
}
