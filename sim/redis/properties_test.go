package redis_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"lockstep/sim/redis"
	"lockstep/sim/trace"
)

// changedKeys returns the names of the keys that differ between two dumps.
func changedKeys(a, b []string) []string {
	var names []string
	for _, lines := range [][2][]string{{a, b}, {b, a}} {
		for _, line := range lines[0] {
			if !slices.Contains(lines[1], line) {
				name, _, _ := strings.Cut(line, " ")
				names = append(names, name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// TestFullResync loads a snapshot into a node that holds different data.
func TestFullResync(t *testing.T) {
	setChecks(t, "1000")
	primary, replica := newNode(t, "n1"), newNode(t, "n2")
	gone := 0
	rapid.Check(t, func(t *rapid.T) {
		now := trace.Local(1_000_000_000)
		primary.Reset("n1", redis.Never)
		replica.Reset("n2", redis.Always)
		for range rapid.IntRange(0, 30).Draw(t, "commands") {
			now = now.Add(timeStep.Draw(t, "time step"))
			primary.Exec(now, anyCommand.Draw(t, "primary command"))
			replica.Exec(now, anyCommand.Draw(t, "replica command"))
		}
		replica.SetRole(redis.Replica, "n1")
		before := replica.Dump()
		keys := replica.Load(now, primary.Snapshot())
		if got, want := replica.Dump(), primary.Dump(); !slices.Equal(got, want) || replica.Offset() != primary.Offset() {
			t.Fatalf("the copy is\n%s\nat %d, the original\n%s\nat %d", strings.Join(got, "\n"), replica.Offset(), strings.Join(want, "\n"), primary.Offset())
		}
		redis.CheckIndex(t, replica)
		var names []string
		for _, k := range keys {
			names = append(names, fmt.Sprintf("%q", k.Name))
			if k.PTTL == trace.Gone {
				gone++
			}
		}
		if want := changedKeys(before, replica.Dump()); !slices.Equal(names, want) {
			t.Fatalf("reported %s, but the changed keys are %s", names, want)
		}
	})
	if gone == 0 {
		t.Error("no key was lost in a full resynchronization")
	}
}

// TestPowerFailure compares the data that survives a power failure with a model node that
// ran only the durable commands.
func TestPowerFailure(t *testing.T) {
	setChecks(t, "1000")
	const second = 1_000_000
	node, model := newNode(t, "n1"), newNode(t, "n1")
	undone := map[redis.Persistence]int{}
	rapid.Check(t, func(t *rapid.T) {
		policy := rapid.SampledFrom([]redis.Persistence{redis.Never, redis.EverySecond, redis.Always}).Draw(t, "policy")
		node.Reset("n1", policy)
		model.Reset("n1", redis.Always)
		type timedCommand struct {
			at   trace.Local
			args []string
		}
		var commands []timedCommand
		now := trace.Local(1_000_000_000)
		for range rapid.IntRange(1, 60).Draw(t, "commands") {
			now = now.Add(trace.Duration(rapid.IntRange(0, 300_000).Draw(t, "time step")))
			commands = append(commands, timedCommand{now, anyCommand.Draw(t, "command")})
			node.Exec(now, commands[len(commands)-1].args)
		}
		now = now.Add(trace.Duration(rapid.IntRange(0, 1_500_000).Draw(t, "time step")))
		node.Expire(now)
		before := node.Dump()
		lost := node.Crash(now, redis.Policy)
		for _, o := range commands {
			if policy == redis.Always || policy == redis.EverySecond && o.at < now/second*second {
				model.Exec(o.at, o.args)
			}
		}
		model.Expire(now)
		if got, want := node.Dump(), model.Dump(); !slices.Equal(got, want) {
			t.Fatalf("a power failure at %d leaves\n%s\nwant\n%s", now, strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
		redis.CheckIndex(t, node)
		var names []string
		for _, k := range lost {
			names = append(names, fmt.Sprintf("%q", k.Name))
		}
		if want := changedKeys(before, node.Dump()); !slices.Equal(names, want) {
			t.Fatalf("reported %s, but the changed keys are %s", names, want)
		}
		undone[policy] += len(lost)
	})
	if undone[redis.Never] == 0 || undone[redis.EverySecond] == 0 || undone[redis.Always] != 0 {
		t.Errorf("keys lost in power failures, by policy: %v", undone)
	}
}
