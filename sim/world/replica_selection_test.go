package world_test

import (
	"slices"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

func TestSentinelsSkipLongDisconnectedReplica(t *testing.T) {
	isolate := run.Action{Verb: run.Partition, Cut: [][]string{{"n1"}, {"n2"}}}
	loseAll := run.Action{Verb: run.Lose, Link: [2]string{"n1", "n2"}, PPM: trace.Million}
	crash := func(at trace.Time) run.Action { return run.Action{At: at, Verb: run.Crash, Target: "n1"} }
	for name, tc := range map[string]struct {
		faults   []run.Action
		promoted bool
	}{
		"disconnected for less than 10 x down-after": {[]run.Action{isolate, crash(66 * second)}, true},
		"cut off, but within repl-timeout":           {[]run.Action{isolate, crash(12 * second)}, true},
		"losing every message, within repl-timeout":  {[]run.Action{loseAll, crash(12 * second)}, true},
		"losing every message for longer":            {[]run.Action{loseAll, crash(72 * second)}, false},
		"cut off for longer, with no write to lose":  {[]run.Action{{At: 10 * second, Verb: run.Partition, Cut: isolate.Cut}, crash(82 * second)}, false},
		"disconnected for longer":                    {[]run.Action{isolate, crash(72 * second)}, false},
		"reconnected in time":                        {[]run.Action{isolate, {At: 72 * second, Verb: run.Heal, Heal: run.HealAll}, crash(75 * second)}, true},
		"time in SDOWN does not count": {[]run.Action{
			{Verb: run.Partition, Cut: [][]string{{"s1"}, {"s2"}, {"s3"}}}, crash(second), {At: 20 * second, Verb: run.Heal, Heal: run.HealAll},
		}, true},
	} {
		c := sentinelConfig(nil)
		c.Clients[1].Start = 89 * second // keeps the run going
		events := playUntil(t, c, 90*second, tc.faults...)
		if got := slices.ContainsFunc(events, func(e trace.Event) bool { return e.Kind == trace.Promote }); got != tc.promoted {
			t.Errorf("%s: promoted = %t, want %t", name, got, tc.promoted)
		}
	}
}
