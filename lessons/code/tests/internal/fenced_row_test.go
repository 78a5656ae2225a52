//go:build samples && unix

package code_test

import (
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
)

func sampleNamed(t *testing.T, name string) sample {
	samples := findSamples(t)
	return samples[slices.IndexFunc(samples, func(s sample) bool { return s.name == name })]
}

// Each call that reports success must have its line in the report, although one of them is stopped
// until its lock has expired. The control has no token check, and must lose a line.
func TestAStoppedHolderLosesNoUpdate(t *testing.T) {
	t.Parallel()
	pg := startPostgres(t)
	js, java, golang := sampleNamed(t, "fencing/row.mjs"), sampleNamed(t, "fencing/FencedRow.java"), sampleNamed(t, "internal/fencedrow/fencedrow.go")
	unfenced := js
	unfenced.source = strings.Replace(js.source, "AND fence = $2", "AND $2::bigint > 0", 1)
	var running sync.WaitGroup
	defer running.Wait()
	for _, c := range []struct {
		name         string
		sample       sample
		command      func(*testing.T) []string
		saved, lines int
	}{
		{"JavaScript", js, func(t *testing.T) []string { return prepareJavaScript(t, nil)(t, js) }, 2, 2},
		{"Java", java, func(t *testing.T) []string { return append(compileJava(t, java), "FencedRowCaller") }, 2, 2},
		{"Go", golang, func(*testing.T) []string { return []string{orPanic(os.Executable()), goCallerArg, golang.name} }, 2, 2},
		{"control", unfenced, func(t *testing.T) []string { return prepareJavaScript(t, nil)(t, unfenced) }, 3, 2},
	} {
		goRun(&running, t, c.name, func(t *testing.T) {
			r := observedRig(t, c.sample, c.command(t), pg)
			saved := stopHolderPastItsTTL(r)
			var body string
			must(t, r.sql.QueryRow(t.Context(), "SELECT body FROM report").Scan(&body))
			if lines := strings.Count(body, "\n"); saved != c.saved || lines != c.lines {
				t.Errorf("%d calls succeeded and the report has %d lines, want %d and %d", saved, lines, c.saved, c.lines)
			}
			timeOutOnALockedRow(r)
		})
	}
}

// timeOutOnALockedRow checks that a call which times out leaves no query waiting on the server.
func timeOutOnALockedRow(r *rig) {
	ctx := r.t.Context()
	tx := orPanic(r.sql.Begin(ctx))
	defer tx.Rollback(ctx)
	orPanic(tx.Exec(ctx, "SELECT FROM report FOR UPDATE"))
	c := r.process.begin(call{})
	const waiters = "SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY(pg_blocking_pids(pid))"
	if !c.until(2*patience, func() bool { return c.ended && orPanic(tx.Exec(ctx, waiters)).RowsAffected() == 0 }) {
		r.t.Errorf("a query still waits for the row; the call's result is %q", c.result)
	}
}

// stopHolderPastItsTTL lets a rival update the report while the holder's process is stopped. The
// holder then resumes, and calls once more. It returns how many of the three calls saved a line.
func stopHolderPastItsTTL(r *rig) (saved int) {
	rivals := startProcess(r.t, r.command, r.env)
	defer rivals.stop()
	holder, f := r.beginWork(call{})
	if f != nil {
		r.t.Fatal(f.text)
	}
	must(r.t, r.process.cmd.Process.Signal(syscall.SIGSTOP))
	if !holder.until(patience, func() bool { return !r.holdsLock() }) {
		r.t.Fatal("the lock does not expire")
	}
	for range healthyTries { // a new process may time out on a busy machine
		rival := rivals.begin(call{})
		if r.finish(rival) && len(rival.commits) > 0 {
			saved++
			break
		}
		rival.until(patience, func() bool { return !r.holdsLock() })
	}
	must(r.t, r.process.cmd.Process.Signal(syscall.SIGCONT))
	r.finish(holder)
	if holder.failed && !strings.Contains(strings.ToLower(holder.result), "stale") {
		r.t.Errorf("the holder fails with %s, want a stale token", holder.result)
	}
	again := r.process.begin(call{})
	r.finish(again)
	return saved + len(holder.commits) + len(again.commits)
}
