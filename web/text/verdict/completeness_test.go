package verdict_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/sim/causality"
	"lockstep/sim/trace"
	"lockstep/web/text/verdict"
)

// harmWording matches the ways in which an English verdict mentions each kind of harm.
var harmWording = map[string]*regexp.Regexp{
	trace.RuleDuplicateRun:    regexp.MustCompile(`ran twice|same tick again`),
	trace.RuleLostUpdate:      regexp.MustCompile(`overwrote .*update|update.* lost`),
	trace.RuleOversold:        regexp.MustCompile(`sold an item|was oversold`),
	trace.RuleDoubleSale:      regexp.MustCompile(`sold more than one item|sold another item`),
	trace.RuleDoubleCharge:    regexp.MustCompile(`charged (again|twice|\d+ times)`),
	trace.RuleDeadlock:        regexp.MustCompile(`blocked forever|can ever acquire`),
	trace.RuleForeignRelease:  regexp.MustCompile(`deleted .*’s key`),
	trace.RuleOverCapacity:    regexp.MustCompile(`capacity`),
	trace.RuleMutualExclusion: regexp.MustCompile(`both in the critical section`),
}

var sentenceEnd = regexp.MustCompile(`\.( |$)`)

// checkComplete checks that the text mentions every kind of harm in the run. If a guarded outcome
// hides a long wait, the text must also name the client that waited.
func checkComplete(t *testing.T, name string, events []*trace.Event, v verdict.Verdict) {
	t.Helper()
	text := v.Headline + " " + v.Why
	if events[0].HasTraffic() {
		for _, e := range causality.FirstViolations(events) {
			if what := verdict.ExplainViolation(catalog("en"), events, e).What; v.Outcome == trace.VerdictBroken && !strings.Contains(text, what) {
				t.Errorf("%s: %q is missing from %q", name, what, text)
			}
		}
		return
	}
	sentences := sentenceEnd.Split(text, -1)
	mentions := func(wording *regexp.Regexp, party string) bool {
		named := regexp.MustCompile(`\b` + regexp.QuoteMeta(party) + `\b`)
		return slices.ContainsFunc(sentences, func(s string) bool { return wording.MatchString(s) && named.MatchString(s) })
	}
	for rule, wording := range harmWording {
		violated := slices.ContainsFunc(events, func(e *trace.Event) bool { return e.Kind == trace.Violation && e.Rule == rule })
		if violated && !wording.MatchString(text) {
			t.Errorf("%s: %s is missing from %q", name, rule, text)
		}
	}
	if w, ok := causality.OfWait(events); ok && v.Outcome == trace.VerdictGuarded && !mentions(regexp.MustCompile(`delayed|waited|blocked|locked out`), w.Wait.Who) {
		t.Errorf("%s: the wait of %s is missing from %q", name, w.Wait.Who, text)
	}
}
