package world_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

func failOverAt(at trace.Time) run.Action {
	return run.Action{At: at, Verb: run.Command, Target: "s1", Args: trace.FailoverCommand()}
}

func TestPlannedFailoverLeavesTwoPrimaries(t *testing.T) {
	crash := func(id string) run.Action { return run.Action{Verb: run.Crash, Of: run.OfSentinel, Target: id} }
	for name, actions := range map[string][]run.Action{
		"before the first ping":       {failOverAt(0)},
		"later":                       {failOverAt(7 * second)},
		"without the other sentinels": {crash("s2"), crash("s3"), failOverAt(second)},
	} {
		c := sentinelConfig(nil)
		c.Clients[1].Start = 29 * second // keeps the run going
		var changes []trace.Event
		for _, e := range playUntil(t, c, 30*second, actions...) {
			if e.Kind == trace.Promote || e.Kind == trace.Demote || e.Kind == trace.SDown || e.Purpose == trace.ToVote {
				changes = append(changes, e)
			}
		}
		if len(changes) != 2 || changes[0].Node != "n2" || changes[1].Node != "n1" {
			t.Fatalf("%s: want only a promotion of n2 and a demotion of n1, got %v", name, changes)
		}
		if both := changes[1].T - changes[0].T; both < 11*second || both > 12*second+second/10 {
			t.Errorf("%s: two primaries for %v, want 11 to 12 s", name, both)
		}
	}
}

func TestPlannedFailoverRefusals(t *testing.T) {
	for why, actions := range map[string][]run.Action{
		trace.WhyFailoverInProgress: {failOverAt(second), failOverAt(second + second/2)},
		trace.WhyFailoverNoReplica:  {{At: second, Verb: run.Crash, Target: "n2"}, failOverAt(second + 1)},
		trace.WhyFailoverArguments:  {{Verb: run.Command, Target: "s1", Args: []string{"sentinel", "failover"}}},
		trace.WhyNodeDown:           {{Verb: run.Crash, Of: run.OfSentinel, Target: "s1"}, failOverAt(second)},
	} {
		events := playUntil(t, sentinelConfig(nil), 5*second, actions...)
		if !slices.ContainsFunc(events, func(e trace.Event) bool { return e.Kind == trace.Fault && e.Why == why }) {
			t.Errorf("no refusal says %q", why)
		}
	}
}

func TestSentinelAnswersTheConsole(t *testing.T) {
	const address = "SENTINEL get-master-addr-by-name shop"
	crash := func(id string) run.Action { return run.Action{At: second, Verb: run.Crash, Target: id} }
	isolate := run.Action{Verb: run.Partition, Cut: [][]string{{"s1"}, {"s2", "s3"}}}

	for _, tt := range []struct {
		name    string
		before  []run.Action
		command string
		want    string // a part of the reply
	}{
		{"any name", nil, address, `["n1", "6379"]`},
		{"after a failover", []run.Action{crash("n1")}, address, `["n2", "6379"]`},
		{"the former primary", []run.Action{crash("n1")}, "SENTINEL replicas shop", `"s_down,slave,disconnected", "master-link-status", "err"`},
		{"without a replica", []run.Action{crash("n1"), crash("n2")}, "INFO sentinel", "status=odown,address=n1:6379"},
		{"a partition", []run.Action{isolate}, "SENTINEL ckquorum shop", "(error) NOQUORUM 1 usable"},
		{"another sentinel's address", nil, "SENTINEL sentinels shop", `"ip", "s3", "port", "26379"`},
		{"its process", nil, "INFO server", "redis_mode:sentinel"},
		{"a node's command", nil, "SET k v", "this is a sentinel, and its primary is n1:6379"},
		{"a real sentinel's command", nil, "subscribe +sdown", "does not support SUBSCRIBE"},
		{"another subcommand", nil, "SENTINEL reset *", "supports only SENTINEL CKQUORUM"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			typed := run.Action{At: 10 * second, Verb: run.Command, Target: "s1", Args: strings.Fields(tt.command)}
			var got string
			for _, e := range playUntil(t, sentinelConfig(nil), 11*second, append(tt.before, typed)...) {
				if e.Kind == trace.Exec && e.Who == trace.Operator {
					got = e.Reply
				}
			}
			if !strings.Contains(got, tt.want) {
				t.Errorf("%s: got %s, want it to contain %s", tt.command, got, tt.want)
			}
		})
	}
}
