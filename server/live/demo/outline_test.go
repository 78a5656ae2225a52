package demo_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/server/live/demo"
	"lockstep/sim/trace"
)

// The outline changes with the significant events of a trace, and only with those.
func TestOutline(t *testing.T) {
	t.Parallel()
	events, err := newConfig(t).SimulatorTrace()
	if err != nil {
		t.Fatal(err)
	}
	outline := demo.Outline(events)
	find := func(k trace.Kind, who string) int {
		i := slices.IndexFunc(events, func(e trace.Event) bool { return e.Kind == k && e.Who == who })
		if i < 0 {
			t.Fatalf("no %v event for %s", k, who)
		}
		return i
	}
	without := func(k trace.Kind, who string) []trace.Event {
		i := find(k, who)
		return slices.Delete(slices.Clone(events), i, i+1)
	}
	with := func(k trace.Kind, who string, change func(*trace.Event)) []trace.Event {
		list := slices.Clone(events)
		change(&list[find(k, who)])
		return list
	}
	for _, c := range []struct {
		name   string
		events []trace.Event
		same   bool
	}{
		{"unchanged", events, true},
		{"B never gets the lock", without(trace.Hold, "B"), false},
		{"A never enters", without(trace.Enter, "A"), false},
		{"no crash", without(trace.Fault, "n1"), false},
		{"the link is not cut", without(trace.Fault, ""), false},
		{"no promotion", without(trace.Promote, "s2"), false},
		{"no violation", without(trace.Violation, "B"), false},
		{"B sells another item", with(trace.Write, "B", func(e *trace.Event) { e.Value = "7" }), false},
		{"A's write is refused", with(trace.Write, "A", func(e *trace.Event) { e.OK = false }), false},
		{"another verdict", with(trace.End, "", func(e *trace.Event) { e.Verdict = trace.VerdictOK }), false},
		{"B's lock comes before n1's crash", func() []trace.Event {
			list := without(trace.Fault, "n1")
			return slices.Insert(list, len(list)-1, events[find(trace.Fault, "n1")])
		}(), false},
		{"another token", with(trace.Hold, "B", func(e *trace.Event) { e.Token = "another" }), true},
		{"later", with(trace.Hold, "B", func(e *trace.Event) { e.T++ }), true},
		{"a different sentinel notices first", without(trace.SDown, "s3"), true},
		{"a busy sentinel seems paused", slices.Insert(slices.Clone(events), 1, trace.Event{Kind: trace.Fault, What: trace.WhatPause, Who: "s1"}), true},
		{"a sentinel briefly suspects n2", slices.Insert(slices.Clone(events), find(trace.Hold, "B"), trace.Event{Kind: trace.SDown, Who: "s1", Node: "n2"}), true},
	} {
		if got := demo.Outline(c.events); slices.Equal(got, outline) != c.same {
			t.Errorf("%s: same outline: %t, want %t", c.name, !c.same, c.same)
		}
	}
}

func TestOutlineIgnoresWhenACopyWasNoticed(t *testing.T) {
	t.Parallel()
	copied := trace.Event{Kind: trace.Replicate, Node: "n2", From: "n1"}
	read := trace.Event{Kind: trace.Read, Who: "A"}
	crash := trace.Event{Kind: trace.Fault, What: trace.WhatCrash, Who: "n1"}

	want := demo.Outline([]trace.Event{read, copied, crash})
	if got := demo.Outline([]trace.Event{copied, read, crash}); !slices.Equal(got, want) {
		t.Errorf("with an early copy, the outline is %q, want %q", got, want)
	}
	if got := demo.Outline([]trace.Event{read, crash, copied}); slices.Equal(got, want) {
		t.Errorf("a copy after the crash has the same outline, %q", got)
	}
}

func TestCompareNamesTheFirstDifferenceUnlessSomeoneIntervened(t *testing.T) {
	t.Parallel()
	config := newConfig(t)
	events, err := config.SimulatorTrace()
	if err != nil {
		t.Fatal(err)
	}
	withoutSecondHolder := slices.DeleteFunc(events, func(e trace.Event) bool { return e.Kind == trace.Hold && e.Who == "B" })

	for name, c := range map[string]struct {
		added   trace.Event
		differs bool
	}{
		"no intervention":      {trace.Event{Kind: trace.Deliver}, true},
		"a kill":               {trace.Event{Kind: trace.Fault, What: trace.WhatCrash, Who: "n2", By: trace.Operator}, false},
		"a write":              {trace.Event{Kind: trace.Exec, Who: trace.Operator}, false},
		"a pause":              {trace.Event{Kind: trace.Fault, What: trace.WhatPause, Who: "n1"}, false},
		"a requested failover": {trace.Event{Kind: trace.Fault, What: trace.WhatFailover, Who: "s1"}, false},
		"a refused command":    {trace.Event{Kind: trace.Exec, Who: "B", Reply: "(error) NOREPLICAS"}, false},
	} {
		difference, err := config.Compare(append(slices.Clone(withoutSecondHolder), c.added))
		if err != nil {
			t.Fatal(err)
		}
		if differs := strings.HasPrefix(difference, `expected "hold B", got`); differs != c.differs {
			t.Errorf("%s: the difference is %q, want one: %t", name, difference, c.differs)
		}
	}
}
