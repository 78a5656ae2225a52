package playground

import (
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

const pendingHeadline = "Computing the outcome…"

// crash creates a branch that crashes n1, without delivering the server's reply.
func (r *harness) crash() {
	r.seek(faultTime)
	r.s.faults.inject(run.Action{Verb: run.Crash, Target: "n1"})
}

func TestServerRenderedVerdictStaysUntilReplaced(t *testing.T) {
	r := newHarness(t, clockJump, "")
	if got := r.view.text[VerdictHeadline]; got != "invoice-42 was charged twice." {
		t.Errorf("headline = %q", got)
	}
	r.noVerdicts = true
	r.view.text[VerdictHeadline] = "server-rendered"
	r.open(clockJump, "")
	if got := r.view.text[VerdictHeadline]; got != "server-rendered" || !r.s.playback.shown.complete {
		t.Errorf("headline before the verdict arrives = %q", got)
	}
}

func TestAVerdictIsMarkedIfTheJobIsUndone(t *testing.T) {
	for ttl, want := range map[string]bool{"10s": false, "500ms": true} {
		of := run.Run{Scenario: "redlock-steps-clock", Params: []run.Param{{Name: "lock.ttl", Value: ttl}}}
		r := newHarness(t, of.Scenario, "r="+of.Link())
		if got := r.view.has(Verdict, "data-undone"); got != want {
			t.Errorf("with a TTL of %s, data-undone is %v, want %v", ttl, got, want)
		}
	}
}

func TestBranchVerdictIsPendingUntilReceived(t *testing.T) {
	r := newHarness(t, clockJump, "")
	r.noVerdicts = true
	r.crash()
	r.settle()
	if r.view.text[VerdictHeadline] != pendingHeadline || r.view.text[VerdictWhy] != "" || !r.view.has(VerdictButton, "hidden") || r.view.attr[Verdict]["data-outcome"] != "" {
		t.Errorf("headline = %q, explanation = %q", r.view.text[VerdictHeadline], r.view.text[VerdictWhy])
	}
	r.noVerdicts = false
	r.do("branch", "1") // retries the request
	r.v.Link().TimerFired()
	r.settle()
	if got := r.view.attr[Verdict]["data-outcome"]; got != trace.VerdictOK && got != trace.VerdictBroken || r.view.text[VerdictHeadline] == pendingHeadline {
		t.Errorf("the outcome is %q: %q", got, r.view.text[VerdictHeadline])
	}
}

// The comparison opens at once with the known verdicts, and is completed by the reply.
func TestPartialComparison(t *testing.T) {
	r := newHarness(t, clockJump, "")
	r.seek(faultTime)
	r.s.faults.inject(run.Action{Verb: run.Flush, Target: "n3"}) // it takes the place of the clock jump
	r.settle()
	r.s.Do("compare", "")
	r.frame()
	if !strings.Contains(r.view.text[VerdictThis], "charged twice") || !strings.Contains(r.view.text[VerdictThat], "charged twice") || r.view.text[Changed] != "" || r.view.has(Compare, "hidden") || r.view.text[NameThat] == "" {
		t.Errorf("this %q, that %q, %q", r.view.text[VerdictThis], r.view.text[VerdictThat], r.view.text[Changed])
	}
	r.s.Do("difference", "") // the divergence is not known yet
	r.settle()
	if !strings.Contains(r.view.text[VerdictThis], "invoice-42 was charged twice. A network partition separated A from n4 and n5. Flushing n3") || !strings.HasPrefix(r.view.text[VerdictThat], "The outcome is the same: invoice-42 was charged twice. Redlock assumes") || strings.Count(r.view.text[VerdictThat], "charged twice") != 1 || r.view.text[Changed] != "" || !strings.Contains(r.view.text[Difference], "The branches diverge at 0.150 s") {
		t.Errorf("that %q, %q, %q", r.view.text[VerdictThat], r.view.text[Changed], r.view.text[Difference])
	}
}

// The other branch shows its load error, and the shown one keeps its verdict.
func TestComparisonWithUnplayableRun(t *testing.T) {
	own, bad := run.Run{Scenario: clockJump}, run.Run{Scenario: clockJump, Engine: "0"}
	r := newHarness(t, clockJump, "r="+own.Link()+"&r="+bad.Link()+"&c=1&t=20000")
	if !strings.Contains(r.view.text[VerdictThis], "charged twice") || !strings.HasPrefix(r.view.text[VerdictThat], "This run cannot be shown.") {
		t.Errorf("this %q, that %q", r.view.text[VerdictThis], r.view.text[VerdictThat])
	}
	if r.view.text[Changed] != "" || r.view.text[Difference] != "" || !r.view.has(Other, "hidden") && r.view.other != nil {
		t.Errorf("change = %q, divergence = %q", r.view.text[Changed], r.view.text[Difference])
	}
}

func TestBusyComparisonIsRetried(t *testing.T) {
	r := newHarness(t, clockJump, "")
	r.crash()
	r.settle()
	r.busy = true
	r.do("compare", "")
	if !strings.Contains(r.view.text[Changed], "busy") {
		t.Errorf("notice = %q", r.view.text[Changed])
	}
	r.busy = false
	r.do("tab", "events")
	if strings.Contains(r.view.text[Changed], "busy") || r.view.text[VerdictThis] == pendingHeadline {
		t.Errorf("after the retry: notice = %q, verdict = %q", r.view.text[Changed], r.view.text[VerdictThis])
	}
	r.do("compare-end", "")
	if !r.view.has(Compare, "hidden") || r.view.has(Verdict, "hidden") {
		t.Error("the comparison does not go away")
	}
}
