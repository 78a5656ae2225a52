//go:build long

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

// TestReplicaFollows applies a primary's effects, late and in batches, to a replica with a
// skewed clock. The replica must always equal a past state of the primary, and the effects
// must name exactly the keys that changed.
func TestReplicaFollows(t *testing.T) {
	setChecks(t, "1000")
	primary, replica := newNode(t, "n1"), newNode(t, "n2")
	applied, expired := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		now := trace.Local(1_000_000_000)
		primary.Reset("n1", redis.Never)
		replica.Reset("n2", redis.Never)
		replica.SetRole(redis.Replica, "n1")
		skew := trace.Duration(rapid.IntRange(-5_000_000, 5_000_000).Draw(t, "skew"))

		var pending [][]redis.Effect // batches of effects that the replica has not applied yet
		var snapshots [][]string     // the primary's data after each pending batch
		before := primary.Dump()
		checkEffects := func(what string, effects []redis.Effect) {
			after := primary.Dump()
			var names []string
			for _, e := range effects {
				names = append(names, fmt.Sprintf("%q", e.Key))
			}
			slices.Sort(names)
			if want := changedKeys(before, after); !slices.Equal(names, want) {
				t.Fatalf("%s: effects on %s, but the changed keys are %s", what, names, want)
			}
			before, pending, snapshots = after, append(pending, effects), append(snapshots, after)
		}
		apply := func(batches int) {
			for range batches {
				for _, k := range replica.Apply(now.Add(skew), pending[0]) {
					if k.PTTL == trace.Gone && k.Value != "" {
						t.Fatalf("%+v is gone and has a value", k)
					}
					applied++
				}
				if got := replica.Dump(); !slices.Equal(got, snapshots[0]) {
					t.Fatalf("the replica holds\n%s\nand its primary held\n%s", strings.Join(got, "\n"), strings.Join(snapshots[0], "\n"))
				}
				redis.CheckIndex(t, replica)
				pending, snapshots = pending[1:], snapshots[1:]
			}
		}
		for range rapid.IntRange(1, 60).Draw(t, "commands") {
			now = now.Add(timeStep.Draw(t, "time step"))
			gone := primary.Expire(now)
			expired += len(gone)
			checkEffects("expiry", gone)
			args := anyCommand.Draw(t, "command")
			checkEffects(fmt.Sprintf("%q", args), primary.Exec(now, args).Effects)
			apply(rapid.IntRange(0, len(pending)).Draw(t, "batches"))
			if r := replica.Exec(now.Add(skew), anyCommand.Draw(t, "replica command")); r.Effects != nil {
				t.Fatalf("the replica changed %v by itself", r.Effects)
			}
		}
		apply(len(pending))
		redis.CheckIndex(t, replica)
		if primary.Offset() != replica.Offset() {
			t.Fatalf("the replica is at %d, its primary at %d", replica.Offset(), primary.Offset())
		}
		// At the same clock reading, the primary and the replica return the same replies.
		for _, name := range keys {
			for _, command := range []string{"TYPE", "PEXPIRETIME", "GET", "HGETALL", "LLEN", "SMEMBERS", "STRLEN"} {
				want, got := primary.Exec(now, []string{command, name}).Reply, replica.Exec(now, []string{command, name}).Reply
				if got.String() != want.String() {
					t.Fatalf("%s %q: the replica returns %s, its primary %s", command, name, got, want)
				}
			}
		}
	})
	if applied == 0 || expired == 0 {
		t.Errorf("%d effects were applied and %d keys expired, want some of each", applied, expired)
	}
}
