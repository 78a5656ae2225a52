package scenario

import (
	"io/fs"
	"os"
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

var reports = os.DirFS("testdata/reports")

// playReport plays a file of testdata/reports with PATH=VALUE overrides.
func playReport(t *testing.T, id string, overrides ...string) (*Scenario, []trace.Event, error) {
	t.Helper()
	s, err := ReadFile(reports, id+".yaml")
	if err != nil {
		t.Fatal(err)
	}
	var library Library
	if err := library.Add(s); err != nil {
		t.Fatal(err)
	}
	r := &run.Run{Scenario: id}
	for _, override := range overrides {
		name, value, _ := strings.Cut(override, "=")
		r.Params = append(r.Params, run.Param{Name: name, Value: value})
	}
	engine := world.NewEngine()
	defer engine.Close()
	events, err := library.Play(engine, r, 0)
	return s, events, err
}

// wantOutcome plays a report and checks its outcome, and that no guarantee was violated.
func wantOutcome(t *testing.T, want, id string, overrides ...string) []trace.Event {
	t.Helper()
	_, events, err := playReport(t, id, overrides...)
	if err != nil {
		t.Fatalf("%s %v: %v", id, overrides, err)
	}
	if got := events[len(events)-1].Verdict; got != want {
		t.Errorf("%s %v: got %s, want %s", id, overrides, got, want)
	}
	for _, e := range events {
		if e.Promised {
			t.Errorf("%s %v: %s violates a guarantee", id, overrides, e.Rule)
		}
	}
	return events
}

func TestReportsMeetTheirExpectations(t *testing.T) {
	files, err := fs.Glob(reports, "*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatal("no reports:", err)
	}
	for _, file := range files {
		s, events, err := playReport(t, strings.TrimSuffix(file, ".yaml"))
		if mismatch := s.Expect.Mismatch(events); err != nil || mismatch != "" {
			t.Errorf("%s: %s (error: %v)", file, mismatch, err)
		}
	}
}

func TestCommitAfterRelease(t *testing.T) {
	const id = "commit-after-release"
	for _, kind := range trace.LockKinds {
		want := "broken"
		if kind == trace.LockRow || kind == trace.LockAdvisoryXact { // only the commit releases these
			want = "ok"
		}
		wantOutcome(t, want, id, "lock.kind="+kind)
	}
	wantOutcome(t, "ok", id, "clients.A.work.write_at=100ms")
	wantOutcome(t, "guarded", id, "resources.tea.guard=compare-and-set")
	wantOutcome(t, "guarded", id, "resources.tea.guard=fencing", "lock.fence=consensus", "lock.fence_on_read=true")
	// Aborted work never commits.
	wantOutcome(t, "ok", id, "clients.A.lock={ttl: 60ms, stop_at_validity: true, elapsed_check: true}")
}

func TestOrphanedKeysMakeARunStuck(t *testing.T) {
	const id = "dead-for-a-day"
	wantOutcome(t, "stuck", id, "lock.kind=setnx")
	wantOutcome(t, "stuck", id, "lock.kind=consensus")
	wantOutcome(t, "stuck", id, "lock.kind=redlock", "cluster={independent: 5}")
	// B retries only once, but has to wait for the key to expire.
	wantOutcome(t, "stuck", id, "lock.ttl=70s", "lock.retries=1", "lock.retry_delay=20s")
	// The key expires before anyone needs it.
	wantOutcome(t, "ok", id, "lock.ttl=30s")
	// Giving up while a live holder works is normal.
	wantOutcome(t, "ok", id, "faults=[]", "clients.A.work.takes=1h")
}

func TestRunsCutOffByALimit(t *testing.T) {
	wantOutcome(t, "incomplete", "long-jobs", "clients.A.work.takes=48h")
	wantOutcome(t, "incomplete", "long-jobs", "lock.watchdog=10ms") // the run reaches the event limit
	wantOutcome(t, "broken", "long-jobs", "clients.A.work.takes=48h", "clients.A.work.write_at=40h")
	wantOutcome(t, "stuck", "dead-for-a-day", "lock.kind=setnx", "lock.retries=none")
	// At the time limit, the key's expiry is the only pending event.
	wantOutcome(t, "stuck", "dead-for-a-day", "lock.ttl=100h")
}

func TestMessageFaultsWaitForTheirMessage(t *testing.T) {
	wantOutcome(t, "stuck", "lost-ok", `faults.0={at: 0s, delay: {msg: "A/1/set<n1", by: 2s}}`)
	wantOutcome(t, "broken", "lost-ok", `faults.0={at: 0s, duplicate: {msg: "A/1/write>invoice"}}`)
	wantOutcome(t, "ok", "lost-ok", "faults.0.at=100ms") // the message has already been delivered
}

func TestFencingSwitch(t *testing.T) {
	wantOutcome(t, "guarded", "commit-after-release", "fencing=on")
	wantOutcome(t, "broken", "commit-after-release", "fencing=on", "fencing=off")
	if _, _, err := playReport(t, "long-jobs", "fencing=maybe"); err == nil || !strings.Contains(err.Error(), "on or off") {
		t.Errorf("fencing=maybe: %v", err)
	}
}

func TestMultiKeyLock(t *testing.T) {
	const id = "two-things"
	for _, kind := range multiKeyKinds {
		// Neither client lists the shared resource first.
		events := wantOutcome(t, "ok", id, "lock.kind="+kind, "clients.B.work.on=[spoons, cups]")
		for _, key := range trace.Fold(events, 900_000).Node("n1").Keys {
			if key.Owner != "A" {
				t.Errorf("%s: %s holds %s while A works", kind, key.Owner, key.Name)
			}
		}
		var sales []string
		for _, e := range events {
			if e.Kind == trace.Write || e.Kind == trace.Violation {
				sales = append(sales, e.Who+" "+e.Resource+e.Rule)
			}
		}
		if got := strings.Join(sales, ", "); got != "A tea, A cups, B spoons" {
			t.Errorf("%s: %s", kind, got)
		}
	}
	wantOutcome(t, "ok", id, "lock.kind=watchdog", "lock.ttl=300ms")
	wantOutcome(t, "ok", id, "lock.kind=consensus", "lock.key=order")
	wantOutcome(t, "stuck", id, "lock.retries=0", "faults.0={at: 50ms, crash: {client: A}}")
	events := wantOutcome(t, "broken", id, "lock.kind=token", "faults.0={at: 50ms, evict: {node: n1, key: 'lock:cups'}}")
	expect := Expect{Outcome: "broken", Rules: []string{"two-believers", "mutual-exclusion", "stale-write", "oversold"}}
	if mismatch := expect.Mismatch(events); mismatch != "" {
		t.Error(mismatch)
	}
	for override, want := range map[string]string{
		"clients.A.work.on=[]":         "list of resources",
		"clients.A.work.on=[tea, tea]": "listed twice",
		"clients.A.work.on=[tea, cup]": `"cup"`,
		"lock.kind=setnx":              "several keys",
		"fencing=on":                   "covers one resource",
	} {
		if _, _, err := playReport(t, id, override); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", override, err, want)
		}
	}
}

func TestTimestampLock(t *testing.T) {
	const id, crash = "timestamp-lock", "faults.0={at: 500ms, crash: {client: A}}"
	wantOutcome(t, "ok", id, "faults=[]")
	wantOutcome(t, "broken", id, "faults.0.clock={client: A, jump: -30s}")
	for _, e := range wantOutcome(t, "stuck", id, crash) {
		if e.Rule == trace.RuleDeadlock {
			t.Error("a timestamp that will expire is reported as a deadlock")
		}
	}
	// Two clients find the expired value at once, and GETSET lets only one in.
	holds := 0
	for _, e := range wantOutcome(t, "ok", id, crash, "network.latency=1ms", "lock.retries=0", "clients.B.start=11s",
		"clients.2={id: C, start: 11s, work: {on: invoice, takes: 1s}}") {
		if e.Kind == trace.Hold && e.Who != "A" {
			holds++
		}
	}
	if holds != 1 {
		t.Errorf("%d clients took over, want 1", holds)
	}
}
