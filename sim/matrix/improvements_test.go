package matrix_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// Each improvement that the course teaches changes the outcome of a cell. The fix is
// another cell, or a setting that repairs a row about that mistake.
func TestEveryImprovementChangesACell(t *testing.T) {
	library, engine := setup(t)
	for _, tc := range []struct{ improvement, cell, before, fix, after string }{
		{"a TTL", "S2.A", "stuck", "S2.C", "ok"},
		{"atomic SET NX PX", "S2.B", "stuck", "S2.C", "ok"},
		{"token-checked release", "S27.C", "broken", "S27.D", "ok"},
		{"stopping at expiry", "S4.D", "broken", "S4.D+", "ok"},
		{"a longer TTL", "S4.D", "broken", "lock.ttl=20s", "ok"},
		{"a watchdog", "S4.D", "broken", "S4.E", "ok"},
		{"renewing only your own lock", "S26.E", "broken", "lock.extend=compare", "guarded"},
		{"limiting renewals", "S33.E", "stuck", "S34.E", "guarded"},
		{"Sentinel", "S9.E", "stuck", "S9.F", "ok"},
		{"a cluster's replicas", "S9.D", "stuck", "S9.FC", "ok"},
		{"WAIT", "S10.F", "broken", "S10.F+", "stuck"},
		{"persistence", "S12.G", "broken", "S14.G", "ok"},
		{"Redlock", "S10.D+", "broken", "S10.G", "ok"},
		{"the elapsed-time check", "S8.G-", "broken", "S8.G", "ok"},
		{"the elapsed-time check on one node", "S8.D+", "broken", "lock.elapsed_check=true", "ok"},
		{"a monotonic clock", "S18.G", "broken", "lock.clock=monotonic", "ok"},
		{"relative expiry", "S19.E", "broken", "lock.expiry=relative", "ok"},
		{"retry jitter", "S30.G", "stuck", "S21.G", "ok"},
		{"a per-node timeout", "S31.G", "stuck", "lock.node_timeout=50ms", "ok"},
		{"releasing on every node", "S32.G", "stuck", "lock.cleanup=all", "ok"},
		{"fencing on one node", "S5.D", "broken", "S5.DF", "guarded"},
		{"fencing with Redlock", "S5.G", "broken", "S5.H", "guarded"},
		{"fencing with consensus", "S5.K", "broken", "S5.KF", "guarded"},
		{"issuing the token atomically", "S35.DF", "broken", "lock.fence=atomic", "guarded"},
		{"tokens on reads", "S36.H", "broken", "lock.fence_on_read=true", "guarded"},
		{"consensus", "S15.G", "broken", "S15.K", "ok"},
		{"an idempotency key", "S28.D", "broken", "S28.DI", "guarded"},
		{"one idempotency key per invoice", "S5.D", "broken", "S5.DI", "guarded"},
		{"compare-and-set", "S5.D", "broken", "resources.invoice-42.guard=compare-and-set", "guarded"},
		{"committing before the release", "S29.D", "broken", "clients.A.work.takes=4s", "ok"},
	} {
		fixed := run.Run{Scenario: tc.fix}
		if name, value, ok := strings.Cut(tc.fix, "="); ok {
			fixed = run.Run{Scenario: tc.cell, Params: []run.Param{{Name: name, Value: value}}}
		}
		events, err := library.Play(engine, &fixed, 0)
		if err != nil {
			t.Fatal(err)
		}
		if before, after := cellOf(t, tc.cell).Outcome, events[len(events)-1].Verdict; before != tc.before || after != tc.after {
			t.Errorf("%s: %s is %s and %s is %s, want %s and %s", tc.improvement, tc.cell, before, tc.fix, after, tc.before, tc.after)
		}
	}
}

func TestWhichColumnsAreAlike(t *testing.T) {
	columns := make(map[string][]string)
	for _, c := range allCells(t) {
		columns[c.Variant.ID] = append(columns[c.Variant.ID], c.Outcome)
	}
	for a := range columns {
		for b := range columns {
			if a < b && slices.Equal(columns[a], columns[b]) {
				t.Errorf("%s and %s have the same outcome in every row", a, b)
			}
		}
	}
}

func TestRedlockGetsNoCreditForAClientSetting(t *testing.T) {
	for name, want := range map[string]string{"S3.D+": "ok", "S4.D+": "ok", "S23.D+": "ok", "S11.D+": "stuck"} {
		if got := cellOf(t, name).Outcome; got != want {
			t.Errorf("%s is %s, want %s", name, got, want)
		}
	}
	for _, c := range allCells(t) {
		for lang, setting := range map[string]string{"en": "stops at expiry", "ms": "berhenti apabila luput", "zh": "过期即停"} {
			if title := c.Variant.Title.In(lang); strings.Contains(title, setting) != c.Variant.StopsAtExpiry() {
				t.Fatalf("%q: stop_at_validity is %t", title, c.Variant.StopsAtExpiry())
			}
		}
	}
}

// The note in S18 says that a slightly later jump breaks the cells that pass.
func TestLuckyCells(t *testing.T) {
	library, engine := setup(t)
	for _, name := range []string{"S18.D+", "S18.G-"} {
		events, err := library.Play(engine, &run.Run{Scenario: name, Params: []run.Param{{Name: "faults.0.when.phase", Value: "work"}}}, 0)
		if err != nil {
			t.Fatal(err)
		}
		if c, later := cellOf(t, name), events[len(events)-1].Verdict; !c.Lucky || c.Outcome != trace.VerdictOK || later != trace.VerdictBroken {
			t.Errorf("%s: lucky = %t, outcome %s, and %s with a later jump", name, c.Lucky, c.Outcome, later)
		}
	}
}
