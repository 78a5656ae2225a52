package goal_test

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/sim/goal"
	"lockstep/sim/trace"
)

func TestMisses(t *testing.T) {
	events := []trace.Event{
		{Kind: trace.Write, Who: "A", OK: true},
		{Kind: trace.Violation, Rule: trace.RuleLostUpdate},
	}
	for text, want := range map[string]string{
		"writes(A)":                                         "",
		"writes(A) and writes(B)":                           "no writes(B)",
		"never(lost-update)":                                "violation at violated(lost-update)",
		"not (writes(A) or writes(B))":                      "write at writes(A)",
		"writes(B) or not writes(A)":                        "no writes(B), write at writes(A)",
		"(writes(A) or writes(B)) and holds(A) or holds(B)": "no holds(A), no holds(B)",
	} {
		g, err := goal.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, part := range g.Parts() {
			for _, m := range part.Misses(events) {
				if m.Not != (m.Event != nil) {
					t.Fatalf("%s: %+v", text, m)
				} else if m.Not {
					got = append(got, fmt.Sprintf("%s at %s(%s)", m.Event.Kind, m.Kind, m.Name))
				} else {
					got = append(got, fmt.Sprintf("no %s(%s)", m.Kind, m.Name))
				}
			}
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
