package run_test

import (
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"lockstep/sim/run"
	"lockstep/sim/run/runtest"
	"lockstep/sim/trace"
)

func TestLinkRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		want := runtest.Run(t)
		got, err := run.Parse(want.Link())
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("%+v decoded as %+v, %v", want, got, err)
		}
		if strings.Trim(want.Link(), "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_") != "" {
			t.Fatalf("%q is not URL-safe", want.Link())
		}
	})
}

// FuzzParse checks that any accepted link is canonical and contains only valid actions.
func FuzzParse(f *testing.F) {
	for _, a := range sampleActions {
		f.Add((&run.Run{Scenario: "redlock", Seed: 7, Actions: []run.Action{a}}).Link())
	}
	f.Add((&run.Run{Scenario: "redlock", Edition: 1 << 31}).Link())
	f.Add("")
	f.Add("Ag")
	f.Add("____________")
	f.Fuzz(func(t *testing.T, link string) {
		r, err := run.Parse(link)
		if err != nil {
			return
		}
		if r.Link() != link {
			t.Fatalf("%q has the link %q", link, r.Link())
		}
		for _, a := range r.Actions {
			if err := a.Check(); err != nil {
				t.Fatalf("%q holds %+v: %v", link, a, err)
			}
		}
	})
}

// sampleActions has at least one typical action for each verb.
var sampleActions = []run.Action{
	{At: 1_200_000, Verb: run.Crash, Target: "n3", Data: run.DataLose, Restart: 2 * trace.Second},
	{At: 3_000_000, Verb: run.Restart, Of: run.OfSentinel, Target: "s1"},
	{When: &run.Trigger{Kind: trace.Phase, Who: "A", Phase: "write", Nth: 1}, Verb: run.Pause, Of: run.OfClient, Target: "A", For: 12 * trace.Second},
	{When: &run.Trigger{Kind: trace.Hold, Who: "A", Nth: 2}, After: 100 * trace.Millisecond, Verb: run.Stall, Of: run.OfClient, Target: "A", For: trace.Second},
	{Verb: run.Partition, Cut: [][]string{{"A"}, {"n4", "n5"}}, OneWay: true},
	{Verb: run.Lose, Link: [2]string{"n1", "A"}, PPM: 200_000},
	{Verb: run.Slow, Link: [2]string{"A", "n1"}, By: 300 * trace.Millisecond},
	{Verb: run.Drop, Msg: "A/1/set<n3"},
	{Verb: run.Delay, Msg: "A/1/write>invoice-42", By: 90 * trace.Second},
	{Verb: run.Duplicate, Msg: "A/1/set>n3"},
	{At: 1_000_000, Verb: run.Clock, Target: "n3", Jump: -60 * trace.Second},
	{At: 1_000_000, Verb: run.Clock, Of: run.OfClient, Target: "A", Rate: 1_020_000},
	{Verb: run.Reject, Msg: "A/1/set>n3"},
	{Verb: run.Flush, Target: "n2"},
	{Verb: run.Evict, Target: "n2", Key: "lock:invoice:42"},
	{Verb: run.Command, Target: "n1", Args: []string{"SET", "k", "\xff\x00"}},
	{Verb: run.Terminate, Of: run.OfClient, Target: "A", Grace: 5 * trace.Second},
	{Verb: run.Heal, Heal: run.HealAll},
	{When: &run.Trigger{Kind: trace.Violation, Rule: "mutual-exclusion", Nth: 1}, Verb: run.Heal, Heal: run.Healing{
		Cut: run.HealCut{Cut: [][]string{{"A"}, {"n4", "n5"}}}, Slow: run.HealLink{Link: [2]string{"A", "n1"}}, Lose: run.HealLink{All: true}}},
}

func TestEveryVerbIsListed(t *testing.T) {
	for v := run.Crash; v.Valid(); v++ {
		if !slices.ContainsFunc(sampleActions, func(a run.Action) bool { return a.Verb == v }) {
			t.Errorf("%v is missing from sampleActions", v)
		}
		if !slices.Contains(trace.FaultKinds, v.String()) {
			t.Errorf("%v is missing from trace.FaultKinds", v)
		}
	}
}

// The maximum number of typical actions must leave room in a link for the rest of the run.
func TestMaxActionsFitInLink(t *testing.T) {
	r := &run.Run{Engine: "1", Scenario: "clock-jump", Seed: 1 << 63}
	for i := range run.MaxActions {
		r.Actions = append(r.Actions, sampleActions[i%len(sampleActions)])
	}
	link := r.Link()
	if _, err := run.Parse(link); err != nil || len(link) > run.MaxLink/2 {
		t.Errorf("a link of %d bytes: %v", len(link), err)
	}
}

func TestParseErrors(t *testing.T) {
	valid := (&run.Run{Scenario: "redlock", Seed: 7}).Link()
	oversized := &run.Run{Actions: make([]run.Action, run.MaxActions+1)}
	for i := range oversized.Actions {
		oversized.Actions[i] = sampleActions[0]
	}
	linkWith := func(change func(a *run.Action)) string {
		a := run.Action{Verb: run.Pause, Of: run.OfClient, Target: "A", For: 1}
		change(&a)
		return (&run.Run{Scenario: "redlock", Actions: []run.Action{a}}).Link()
	}
	for name, row := range map[string]struct {
		link string
		want error
	}{
		"valid action":        {linkWith(func(a *run.Action) {}), nil},
		"empty":               {"", run.ErrLink},
		"older version":       {"AQAAAAAAAA", run.ErrVersion},
		"future version":      {"BQ", run.ErrVersion},
		"truncated edition":   {"AwAB", run.ErrLink},
		"zero edition":        {"AwAAAAAAAAAAAAA", run.ErrLink}, // edition 0 must use version 2
		"truncated":           {valid[:len(valid)-2], run.ErrLink},
		"trailing bytes":      {valid + "AA", run.ErrLink},
		"embedded newline":    {valid[:4] + "\n" + valid[4:], run.ErrLink},
		"not base64":          {"A!", run.ErrLink},
		"too long":            {strings.Repeat("A", run.MaxLink+1), run.ErrLink},
		"non-minimal seed":    {"AgAAgAAAAAA", run.ErrLink}, // zero encoded as 80 00 instead of 00
		"too many actions":    {oversized.Link(), run.ErrLink},
		"no verb":             {linkWith(func(a *run.Action) { *a = run.Action{} }), run.ErrLink},
		"unknown verb":        {linkWith(func(a *run.Action) { a.Verb = 255 }), run.ErrLink},
		"negative time":       {linkWith(func(a *run.Action) { a.At = -1 }), run.ErrLink},
		"time over the limit": {linkWith(func(a *run.Action) { a.At = trace.Time(run.TimeLimit) + 1 }), run.ErrLink},
		"unknown target kind": {linkWith(func(a *run.Action) { a.Of = run.OfSentinel + 1 }), run.ErrLink},
		"non-UTF-8 target":    {linkWith(func(a *run.Action) { a.Target = "\xff" }), run.ErrLink},
		"non-UTF-8 parameter": {(&run.Run{Params: []run.Param{{Name: "key", Value: "a\xff"}}}).Link(), run.ErrLink},
	} {
		if _, err := run.Parse(row.link); !errors.Is(err, row.want) {
			t.Errorf("%s: %v, want %v", name, err, row.want)
		}
	}
}
