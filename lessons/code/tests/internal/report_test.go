//go:build samples

package code_test

import (
	"errors"
	"testing"
	"time"

	report "lockstep/lessons/code/fencing"
)

// The store accepts a fencing token at least as high as the highest it has seen, comparing
// them as numbers, not strings.
func TestReportRejectsStaleTokens(t *testing.T) {
	t.Parallel()
	rdb := report.NewClient(startServers(t, 1)[0])
	defer rdb.Close()
	for _, c := range []struct {
		token    int64
		accepted bool
	}{{9, true}, {10, true}, {9, false}, {33, true}, {32, false}, {33, true}, {40, true}, {5, false}, {100, true}, {40, false}} {
		before, body := get(t, rdb, "{report}"), t.Name()+string(rune('a'+c.token%26))
		err := report.WriteAs(t.Context(), rdb, "A", c.token, body)
		switch got := get(t, rdb, "{report}"); {
		case c.accepted && (err != nil || got != body):
			t.Errorf("%d: %v, and the report is %q", c.token, err, got)
		case !c.accepted && (!errors.Is(err, report.ErrStale) || got != before):
			t.Errorf("%d: %v, and the report is %q", c.token, err, got)
		}
	}
}

// A read records its fencing token, which blocks earlier holders.
func TestReportReadRecordsTheToken(t *testing.T) {
	t.Parallel()
	rdb := report.NewClient(startServers(t, 1)[0])
	defer rdb.Close()
	ownerA, a, err := report.Acquire(t.Context(), rdb, time.Minute)
	must(t, err)
	if err := report.Append(t.Context(), rdb, "C"); !errors.Is(err, report.ErrBusy) {
		t.Errorf("Append while A holds the lock: %v", err)
	}
	must(t, rdb.PExpire(t.Context(), "lock:{report}", 0).Err())
	ownerB, b, err := report.Acquire(t.Context(), rdb, time.Minute)
	must(t, err)
	if a != 1 || b != 2 {
		t.Errorf("tokens %d and %d, want 1 and 2", a, b)
	}
	if body, err := report.ReadAs(t.Context(), rdb, ownerB, b); body != "" || err != nil {
		t.Errorf("B reads %q, %v", body, err)
	}
	if err := report.WriteAs(t.Context(), rdb, ownerA, a, "A's"); !errors.Is(err, report.ErrStale) {
		t.Errorf("A writes after B has read: %v", err)
	}
	if _, err := report.ReadAs(t.Context(), rdb, ownerA, a); !errors.Is(err, report.ErrStale) {
		t.Errorf("A reads after B has read: %v", err)
	}
	must(t, report.WriteAs(t.Context(), rdb, ownerB, b, "B's"))
	if body, err := report.ReadAs(t.Context(), rdb, ownerB, b); body != "B's" || err != nil {
		t.Errorf("B reads %q, %v", body, err)
	}
}

// A failover that loses an increment makes Redis issue the same token again. Only the owner
// that the store sees first can use it.
func TestReportRejectsAReissuedToken(t *testing.T) {
	t.Parallel()
	ctx, rdb := t.Context(), report.NewClient(startServers(t, 1)[0])
	defer rdb.Close()
	a, first, err := report.Acquire(ctx, rdb, time.Minute)
	must(t, err)
	must(t, rdb.Del(ctx, "lock:{report}", "fence:lock:{report}").Err())
	b, second, err := report.Acquire(ctx, rdb, time.Minute)
	must(t, err)
	if first != second {
		t.Fatalf("tokens %d and %d, want the same one", first, second)
	}
	_, err = report.ReadAs(ctx, rdb, b, second)
	must(t, err)
	if _, err := report.ReadAs(ctx, rdb, a, first); !errors.Is(err, report.ErrStale) {
		t.Errorf("A reads with B's token: %v", err)
	}
	must(t, report.WriteAs(ctx, rdb, b, second, "B's"))
	if err := report.WriteAs(ctx, rdb, a, first, "A's"); !errors.Is(err, report.ErrStale) || get(t, rdb, "{report}") != "B's" {
		t.Errorf("A writes with B's token: %v", err)
	}
}

func TestReportAppendReleasesTheLock(t *testing.T) {
	t.Parallel()
	rdb := report.NewClient(clusterNode(t))
	defer rdb.Close()
	must(t, report.Append(t.Context(), rdb, "A"))
	must(t, report.Append(t.Context(), rdb, "B"))
	if got := get(t, rdb, "{report}"); got != "A\nB\n" {
		t.Errorf("report = %q", got)
	}
}

func TestReportInJavaScript(t *testing.T) {
	t.Parallel()
	runNode(t, "report.test.mjs", clusterNode(t))
}
