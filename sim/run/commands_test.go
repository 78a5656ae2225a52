package run

import (
	"slices"
	"strings"
	"testing"

	"lockstep/sim/redis"
)

func TestAritiesMatchTheNode(t *testing.T) {
	want := 0
	for _, c := range redis.Commands() {
		name := strings.ToUpper(c.Name)
		if slices.Contains(readCommands, name) {
			continue
		}
		want++
		if arities[name] != c.Arity {
			t.Errorf("arities[%q] = %d, want %d", name, arities[name], c.Arity)
		}
	}
	if len(arities) != want {
		t.Errorf("arities has %d commands, want %d", len(arities), want)
	}
}

// WAIT changes nothing, whatever it replies and however late.
func TestWaitUsesNoMove(t *testing.T) {
	wait := Action{Verb: Command, Target: "n1", Args: []string{"wait", "1", "1000"}}
	if !wait.ReadOnly() {
		t.Error("ReadOnly is false, want true")
	}
}

func TestSentinelFailoverUsesAMove(t *testing.T) {
	for subcommand, want := range map[string]bool{"failover": false, "master": true} {
		a := Action{Verb: Command, Target: "s1", Args: []string{"sentinel", subcommand, "mymaster"}}
		if got := a.ReadOnly(); got != want {
			t.Errorf("SENTINEL %s: ReadOnly is %t, want %t", subcommand, got, want)
		}
	}
}
