package verdict_test

import (
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/web/text/verdict"
)

func TestVerdictsOfAConditionalUpdate(t *testing.T) {
	const (
		failover  = "[{at: 1050ms, crash: {node: n1}}]"
		duplicate = "[{when: {kind: send, who: A, node: stock, nth: 2}, duplicate: {msg: A/1/write>stock}}]"
		soldOnce  = "The item was not oversold, with 1 sold from a stock of 1."
		noRows    = "A’s UPDATE changed 0 rows, because quantity > 0 was false."
	)
	for _, c := range []struct{ name, stock, faults, outcome, text string }{
		{"B finds it sold out in its turn", "1", "[]", "ok", soldOnce},
		{"two holders and one item", "1", failover, "guarded", soldOnce + " n1 crashed"},
		{"the late buyer changes no row", "1", failover, "guarded", noRows},
		{"two holders and three items", "3", failover, "guarded", "no sale was lost"},
		{"a duplicate and one item", "1", duplicate, "guarded", noRows},
		{"a duplicate and three items", "3", duplicate, "broken", "sold more than one item. The network delivered A’s write twice."},
	} {
		t.Run(c.name, func(t *testing.T) {
			v := verdict.Judge(catalog("en"), play(t, &run.Run{Scenario: "talk-last-item", Params: []run.Param{
				{Name: "cluster", Value: "{replicated: {replicas: 1, lag: 100ms, down_after: 1s}}"},
				{Name: "resources.stock", Value: "{kind: stock, guard: conditional-update, initial: " + c.stock + "}"},
				{Name: "faults", Value: c.faults},
			}}))
			if v.Outcome != c.outcome {
				t.Errorf("the outcome is %s, want %s", v.Outcome, c.outcome)
			}
			if got := v.Headline + " " + v.Why; !strings.Contains(got, c.text) {
				t.Errorf("got  %s\nwant %s", got, c.text)
			}
		})
	}
}
