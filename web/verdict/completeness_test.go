package verdict_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/sim/because"
	"lockstep/sim/trace"
	"lockstep/web/verdict"
)

// ruleWording matches the ways in which an English verdict mentions each rule.
var ruleWording = map[string]*regexp.Regexp{
	trace.RuleDuplicateRun:    regexp.MustCompile(`ran twice|same tick again|duplicate run`),
	trace.RuleMutualExclusion: regexp.MustCompile(`both in the critical section|mutual exclusion \(`),
	trace.RuleTwoBelievers:    regexp.MustCompile(`believe they hold|overlapping holders`),
	trace.RuleStaleWrite:      regexp.MustCompile(`accepted .*stale write|stale write \(`),
	trace.RuleLostUpdate:      regexp.MustCompile(`overwrote .*update|lost update`),
	trace.RuleOversold:        regexp.MustCompile(`sold an item|oversold`),
	trace.RuleDoubleCharge:    regexp.MustCompile(`charged again|double charge`),
	trace.RuleDeadlock:        regexp.MustCompile(`blocked forever`),
	trace.RuleOrphanKey:       regexp.MustCompile(`orphaned key|left its key|its key .* never expires`),
	trace.RuleForeignRelease:  regexp.MustCompile(`deleted .*’s key`),
	trace.RuleFencingOrder:    regexp.MustCompile(`token is not greater|token out of order`),
	trace.RuleOverCapacity:    regexp.MustCompile(`capacity`),
	trace.RuleReaderWrites:    regexp.MustCompile(`reader`),
	trace.RuleCircularWait:    regexp.MustCompile(`deadlocked|circular wait`),
	trace.RuleDoubleVote:      regexp.MustCompile(`node twice|more than once|miscounted quorum`),
}

var sentenceEnd = regexp.MustCompile(`\.( |$)`)

// checkComplete checks that, for every violation, some sentence names both the rule and the
// client or resource. If a guarded outcome hides a long wait, the text must also name the
// client that waited.
func checkComplete(t *testing.T, name string, events []*trace.Event, v verdict.Verdict) {
	t.Helper()
	text := v.Headline + " " + v.Why
	if events[0].HasTraffic() {
		for _, e := range because.FirstViolations(events) {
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
	checked := make(map[string]bool)
	for _, e := range events {
		party := e.Who
		if e.Rule == trace.RuleDoubleCharge || e.Rule == trace.RuleDuplicateRun || e.Rule == trace.RuleOversold {
			party = e.Resource
		}
		if e.Kind != trace.Violation {
			continue
		}
		if !checked[e.Rule+party] && !mentions(ruleWording[e.Rule], party) {
			t.Errorf("%s: %s by %s is missing from %q", name, e.Rule, party, text)
		}
		checked[e.Rule+party] = true
	}
	if w, ok := because.OfWait(events); ok && v.Outcome == trace.VerdictGuarded && !mentions(regexp.MustCompile(`delayed|blocked|locked out`), w.Wait.Who) {
		t.Errorf("%s: the wait of %s is missing from %q", name, w.Wait.Who, text)
	}
}
