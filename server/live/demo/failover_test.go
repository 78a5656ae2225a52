//go:build unix

package demo

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"lockstep/server/course/demolist"
	"lockstep/server/live/realredis/realtest"
	"lockstep/sim/trace"
)

// comparedRun is a failover lab that has been played and closed.
type comparedRun struct {
	events     []trace.Event
	outline    string
	verdict    string
	difference string // from the simulator
}

// playAndCompare plays the failover demo, and calls before ahead of each step.
func playAndCompare(t *testing.T, on servers, linked bool, before func(l *Lab, step string)) comparedRun {
	t.Helper()
	var r comparedRun
	var opened Config
	l := on.open(t, func(cfg Config) (*Lab, error) {
		cfg.Linked = linked
		opened = cfg
		return cfg.FailoverLab(t.Context(), demolist.Unchanged, func(e *trace.Event) { r.events = append(r.events, *e) })
	})
	realtest.Must(t, l.Play(func(step string) { before(l, step) }))
	r.verdict = l.Close()
	r.outline = strings.Join(Outline(r.events), "\n")

	var err error
	r.difference, err = opened.Compare(r.events)
	realtest.Must(t, err)
	return r
}

// The lock is lost with the same holders and event order as in the
// simulator.
func testFailover(t *testing.T, on servers) {
	r := playAndCompare(t, on, false, func(*Lab, string) {})
	if r.difference != "" {
		t.Errorf("differs from the simulator: %s; outline:\n%s", r.difference, r.outline)
	}
	if r.verdict != trace.VerdictBroken {
		t.Errorf("the verdict is %s, want broken", r.verdict)
	}
	for _, rule := range []string{trace.RuleTwoBelievers, trace.RuleMutualExclusion, trace.RuleOversold} {
		if !strings.Contains(r.outline, "violation "+rule) {
			t.Errorf("the outline lacks the violation %s:\n%s", rule, r.outline)
		}
	}
	checkVotes(t, r.events)
}

// checkVotes checks that ODOWN and the single promotion each had a quorum.
func checkVotes(t *testing.T, events []trace.Event) {
	t.Helper()
	promoted := 0
	for i := range events {
		e := &events[i]
		if e.Kind != trace.ODown && e.Kind != trace.Promote {
			continue
		}
		if len(e.Votes) < 2 || !slices.Contains(e.Votes, e.Who) {
			t.Errorf("%v by %s has the votes %q, want at least two, including its own", e.Kind, e.Who, e.Votes)
		}
		if e.Kind == trace.Promote {
			promoted++
		}
	}
	if promoted != 1 {
		t.Errorf("%d replicas were promoted", promoted)
	}
}

// The control for testFailover: without blocked replication, the lock survives.
func testFailoverWithReplication(t *testing.T, on servers) {
	r := playAndCompare(t, on, true, func(*Lab, string) {})
	if r.difference != "" {
		t.Errorf("differs from the simulator: %s; outline:\n%s", r.difference, r.outline)
	}
	if r.verdict != trace.VerdictOK {
		t.Errorf("the verdict is %s, want ok", r.verdict)
	}
	if !strings.Contains(r.outline, "gave-up B") {
		t.Errorf("B should not acquire the lock:\n%s", r.outline)
	}
}

// [servers.open] checks that the servers stop.
func testPlayEndsWithItsContext(t *testing.T, on servers) {
	for _, last := range []string{firstStep, killPrimaryStep, promotionStep} {
		t.Run(last, func(t *testing.T) {
			t.Parallel()
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			l := on.open(t, func(cfg Config) (*Lab, error) {
				return cfg.FailoverLab(ctx, demolist.Unchanged, func(*trace.Event) {})
			})

			err := l.Play(func(step string) {
				if step == last {
					cancel()
				}
			})
			if !errors.Is(err, context.Canceled) {
				t.Errorf("got %v, want %v", err, context.Canceled)
			}
		})
	}
}

// Another owner has the key on the new primary, so B is refused, unlike in the simulator.
func testCompareIgnoresAnIntervention(t *testing.T, on servers) {
	r := playAndCompare(t, on, false, func(l *Lab, step string) {
		if step == promotionStep {
			realtest.Must(t, outside(t, l, "n2", "SET", l.key, "stranger"))
		}
	})
	if !strings.Contains(r.outline, "gave-up B") {
		t.Errorf("B should not acquire the lock:\n%s", r.outline)
	}
	if r.difference != "" {
		t.Errorf("the run was compared: %s", r.difference)
	}
}
