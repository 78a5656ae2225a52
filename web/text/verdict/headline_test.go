package verdict_test

import (
	"strings"
	"testing"

	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/text/verdict"
)

// playWith plays "SCENARIO PATH=VALUE ...".
func playWith(t *testing.T, spec string) []*trace.Event {
	t.Helper()
	fields := strings.Fields(spec)
	r := &run.Run{Scenario: fields[0]}
	for _, field := range fields[1:] {
		name, value, _ := strings.Cut(field, "=")
		r.Params = append(r.Params, run.Param{Name: name, Value: value})
	}
	return play(t, r)
}

func TestHeadlinesLeadWithTheData(t *testing.T) {
	english := catalog("en")
	for _, tt := range []struct{ run, label, headline, why string }{
		{"paused-redlock", "broken", "invoice-42 was charged twice.", "A paused for 12 s"},
		{"paused-redlock fencing=on", "guarded", "A’s stale write was rejected.", "fencing token 1"},
		{"paused-redlock resources.invoice-42.guard=fencing", "guarded", "No work was done, because no client has a fencing token.", "each client must first get one"},
		{"fenced-writer fencing=off", "broken", "B’s update was lost.", "A paused for 12 s"},
		{"failover", "broken", "The item was oversold, with 2 sold from a stock of 1.", "n2 was promoted"},
		{"first-lock clients.A.work.write_at=1.5s", "broken", "invoice-42 was charged twice.", "before committing"},
		{"holder-crash", "delayed 8.3 s", "The data is intact, but B was delayed 8.3 s.", "until 10 s"},
		{"holder-crash lock.ttl=24h lock.retries=0", "gave up at 2 s", "Nothing was written, and B was locked out and gave up.", "until 24 h"},
		{"setnx-forever", "blocked forever", "Nothing was written, and B is blocked forever.", "never expires"},
		{"lost-reply", "ok, delayed 358 ms", "invoice-42 was charged exactly once.", "in the critical section from 358 ms"},
		{"paused-redlock clients.B.start=48h", "incomplete", "The run stopped before the outcome was known.", "48 virtual hours"},
	} {
		events := playWith(t, tt.run)
		v, why := verdict.Judge(english, events), causality.Of(events)
		if label := verdict.Label(english, v.Outcome, &why); label != tt.label || v.Headline != tt.headline || !strings.Contains(v.Why, tt.why) {
			t.Errorf("%s:\ngot  %s | %s | %s\nwant %s | %s | %s", tt.run, label, v.Headline, v.Why, tt.label, tt.headline, tt.why)
		}
	}
}

// A client's longest wait for a free lock is only a part of what its retries cost.
func TestAnOKRunPutsNoPriceOnRetries(t *testing.T) {
	if got, want := verdict.Judge(catalog("en"), playWith(t, "split-vote")).Why, "A, B and C held the lock one at a time."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestComparisonShowsWhatFencingFixed(t *testing.T) {
	before, now := playWith(t, "numbered-writer resources.report.guard=none"), playWith(t, "numbered-writer")
	got := verdict.Compare(catalog("en"), before, now, "", "").Changed
	if want := "Before: B’s update was lost. Now: A’s stale write is rejected."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOneDeadNodeOfFiveIsNotStuck(t *testing.T) {
	crash := run.Action{At: 14_000, Verb: run.Crash, Of: run.OfNode, Target: "n3"}
	for seed := range uint64(12) {
		events := play(t, &run.Run{Scenario: "redlock", Seed: seed, Actions: []run.Action{crash}})
		if got := events[len(events)-1].Verdict; got != trace.VerdictOK {
			t.Errorf("seed %d: %s", seed, got)
		}
	}
}
