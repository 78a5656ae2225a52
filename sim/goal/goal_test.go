package goal_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"lockstep/sim/goal"
	"lockstep/sim/trace"
)

// events is a trace that has an event for most predicates.
var events = []trace.Event{
	{Kind: trace.Start, Clients: []trace.ClientInfo{{ID: "A"}, {ID: "B"}, {ID: "C"}}, Nodes: []trace.NodeInfo{{ID: "n1"}, {ID: "n2"}}},
	{Kind: trace.Hold, T: 2_000_000, Who: "A"},
	{Kind: trace.Promote, T: 3_000_000, Node: "n2"},
	{Kind: trace.Hold, T: 4_000_000, Who: "B"},
	{Kind: trace.Violation, T: 4_000_000, Rule: trace.RuleTwoBelievers, Who: "B"},
	{Kind: trace.Write, T: 5_000_000, Who: "B", OK: true},
	{Kind: trace.Write, T: 6_000_000, Who: "A"},
	{Kind: trace.End, T: 7_000_000, Verdict: trace.VerdictGuarded},
}

func TestMet(t *testing.T) {
	for text, want := range map[string]bool{
		"violated(two-believers)":             true,
		"violated(mutual-exclusion)":          false,
		"never(two-believers)":                false,
		"never(mutual-exclusion)":             true,
		"holds(A)":                            true,
		"holds(C)":                            false,
		"holds(A, before 2s)":                 false,
		"holds(A, before 2000.001ms)":         true,
		"holds(A, after 2s)":                  true,
		"holds(A, after 2000.001ms)":          false,
		"outcome(guarded)":                    true,
		"outcome(ok)":                         false,
		"writes(B)":                           true,
		"writes(A)":                           false,
		"refused(A)":                          true,
		"refused(B)":                          false,
		"promoted(n2)":                        true,
		"promoted(n1)":                        false,
		"not holds(C)":                        true,
		"not not holds(C)":                    false,
		"holds(A) and holds(C)":               false,
		"holds(A) or holds(C)":                true,
		"holds(A) or holds(A) and holds(C)":   true,
		"(holds(A) or holds(A)) and holds(C)": false,
		"not holds(C) and holds(A)":           true,
		"not (holds(C) and holds(A))":         true,
		"not (holds(A) or holds(C))":          false,
		"never(oversold) and violated(two-believers) and holds(B, after 3s)": true,
	} {
		g, err := goal.Parse(text)
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		if got := g.Met(events); got != want {
			t.Errorf("%s: %t", text, got)
		}
	}
}

// String produces the canonical form, which parses to an equivalent goal.
func TestString(t *testing.T) {
	for text, want := range map[string]string{
		" holds( A ,before  0.5s ) ":              "holds(A, before 500ms)",
		"((holds(A)))":                            "holds(A)",
		"not (holds(A))":                          "not holds(A)",
		"(holds(A) and holds(B)) or holds(C)":     "holds(A) and holds(B) or holds(C)",
		"holds(A) and (holds(B) or holds(C))":     "holds(A) and (holds(B) or holds(C))",
		"not (holds(A) or holds(B))":              "not (holds(A) or holds(B))",
		"not (holds(A) and holds(B))":             "not (holds(A) and holds(B))",
		"not(outcome(ok))and\nnever(stale-write)": "not outcome(ok) and never(stale-write)",
	} {
		g, err := goal.Parse(text)
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		if got := g.String(); got != want {
			t.Errorf("%s: String() = %s, want %s", text, got, want)
		}
		reparsed, err := goal.Parse(g.String())
		if err != nil || reparsed.String() != g.String() || reparsed.Met(events) != g.Met(events) {
			t.Errorf("%s: reparsed as %v, %v", g, reparsed, err)
		}
	}
}

func TestErrors(t *testing.T) {
	for text, want := range map[string]string{
		"":                           ", column 1: unexpected end of goal; expected one of violated, never, holds, outcome, writes, refused, finishes, promoted, queries, admitted, slowest, not or (",
		"wins(A)":                    "wins(A), column 1: expected one of violated, never, holds, outcome, writes, refused, finishes, promoted, queries, admitted, slowest, not or (, got wins",
		"holds":                      "holds, column 6: unexpected end of goal; expected (",
		"holds A":                    "holds A, column 7: expected (, got A",
		"holds()":                    "holds(), column 7: expected the name of a client, such as A, got )",
		"promoted(":                  "promoted(, column 10: unexpected end of goal; expected the name of a node, such as n2",
		"holds(A":                    "holds(A, column 8: unexpected end of goal; expected )",
		"holds(A, 5s)":               "holds(A, 5s), column 10: expected before or after and a time, such as before 500ms, got 5s",
		"holds(A, before)":           "holds(A, before), column 16: expected a time since the start of the run, such as 500ms, got )",
		"holds(A, before 5)":         "holds(A, before 5), column 17: 5: missing unit; use a duration such as 10s, 400ms, 1.5s or 250us",
		"writes(A, before 5s)":       "writes(A, before 5s), column 9: expected ), got ,",
		"outcome(good)":              "outcome(good), column 9: expected one of ok, stuck, guarded, broken, incomplete, error, got good",
		"holds(A) holds(B)":          "holds(A) holds(B), column 10: expected \"and\", \"or\" or the end of the goal, got holds",
		"holds(A) and":               "holds(A) and, column 13: unexpected end of goal; expected one of violated, never, holds, outcome, writes, refused, finishes, promoted, queries, admitted, slowest, not or (",
		"(holds(A)":                  "(holds(A), column 10: unexpected end of goal; expected )",
		"holds(A))":                  "holds(A)), column 9: expected \"and\", \"or\" or the end of the goal, got )",
		"violated(mutual-exclusion,": "violated(mutual-exclusion,, column 26: expected ), got ,",
	} {
		g, err := goal.Parse(text)
		var at *goal.Error
		if !errors.As(err, &at) || err.Error() != want {
			t.Errorf("%q: got  %v, %v\nwant %s", text, g, err, want)
		}
	}
	if _, err := goal.Parse("violated(mutual)"); err == nil || !strings.HasPrefix(err.Error(), "violated(mutual), column 10: expected one of mutual-exclusion, ") {
		t.Errorf("unknown rule: %v", err)
	}
}

// The error truncates a long goal at a rune boundary.
func TestTooLong(t *testing.T) {
	_, err := goal.Parse(strings.Repeat("锁", goal.MaxText))
	if want := "锁锁锁锁锁锁…, column 1: a goal can have at most 400 bytes"; err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestCheck(t *testing.T) {
	for text, want := range map[string]string{
		"holds(A) and promoted(n2)":   "",
		"outcome(ok)":                 "",
		"not holds(a)":                "not holds(a), column 11: no client a in this run; available: A, B, C",
		"holds(A) or promoted(n3)":    "holds(A) or promoted(n3), column 22: no node n3 in this run; available: n1, n2",
		"writes(A) and refused(n1)":   "writes(A) and refused(n1), column 23: no client n1 in this run; available: A, B, C",
		"violated(oversold)":          "",
		"promoted(s1) or promoted(A)": "promoted(s1) or promoted(A), column 10: no node s1 in this run; available: n1, n2",
	} {
		g, err := goal.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		if err := g.Check(events); err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestRules(t *testing.T) {
	g, err := goal.Parse("violated(oversold) and not (holds(A) or never(stale-write)) and violated(oversold)")
	if err != nil {
		t.Fatal(err)
	}
	if got, want := g.Rules(), []string{trace.RuleOversold, trace.RuleStaleWrite}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// FuzzParse checks that any accepted goal can be evaluated and survives a round trip.
func FuzzParse(f *testing.F) {
	for _, text := range []string{"not (holds(A, before 5s) or promoted(n2)) and never(oversold)", "((", "not not", "holds(,)", "\xff(é)"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		g, err := goal.Parse(text)
		if err != nil {
			return
		}
		g.Met(events)
		if len(g.String()) > goal.MaxText {
			return // the canonical form can be longer than the input
		}
		reparsed, err := goal.Parse(g.String())
		if err != nil || reparsed.String() != g.String() {
			t.Errorf("%q formats as %q, which parses as %v, %v", text, g, reparsed, err)
		}
	})
}

// plainWords implements goal.Words with a terse notation.
type plainWords struct{}

func (plainWords) Claim(c goal.Claim) string {
	text := c.Kind + " " + c.Name
	if c.Bound != "" {
		text += " " + c.Bound + " " + c.Span.String()
	}
	if c.Not {
		return "no " + text
	}
	return text
}
func (plainWords) Both(a, b string) string   { return "(" + a + " & " + b + ")" }
func (plainWords) Either(a, b string) string { return "(" + a + " | " + b + ")" }

// A goal is met exactly when all its parts are.
func TestParts(t *testing.T) {
	for text, want := range map[string]string{
		"holds(A)":                                       "+holds A",
		"not not holds(A)":                               "+holds A",
		"never(oversold) and holds(C)":                   "+no violated oversold, -holds C",
		"not never(oversold)":                            "-violated oversold",
		"holds(A) and (holds(B) or holds(C))":            "+holds A, +(holds B | holds C)",
		"not (holds(A) or holds(C)) and writes(B)":       "-no holds A, +no holds C, +writes B",
		"not (holds(A) and (holds(C) or writes(B)))":     "-(no holds A | (no holds C & no writes B))",
		"holds(A, before 2s) and not holds(B, after 3s)": "-holds A before 2s, -no holds B after 3s",
	} {
		g, err := goal.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		var described []string
		all := true
		for _, p := range g.Parts() {
			sign := "+"
			if !p.Met(events) {
				sign, all = "-", false
			}
			described = append(described, sign+p.Describe(plainWords{}))
		}
		if got := strings.Join(described, ", "); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
		if g.Met(events) != all {
			t.Errorf("%s: the goal is met: %t; all parts are met: %t", text, g.Met(events), all)
		}
	}
}
