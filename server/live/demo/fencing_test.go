//go:build unix

package demo

import (
	"slices"
	"strings"
	"testing"

	"lockstep/server/course/demolist"
	"lockstep/sim/causality"
	"lockstep/sim/trace"
	"lockstep/web/picture/labels"
)

// An order names each client twice: it first acquires the lock and reads, and then writes. The first
// client loses its lock right after its read.
func testFencingProtectsTheDataInEveryOrder(t *testing.T, on servers) {
	demos := map[string]func(t *testing.T, first string) *Lab{
		"failover": func(t *testing.T, first string) *Lab {
			l := on.variant(demolist.Fencing)(t)
			perform(t, l, firstReplica, verbBlock)
			acquire(t, l, first)
			perform(t, l, firstPrimary, verbKill)
			eventually(t, "the promotion", l.pair.switched)
			return l
		},
		"redlock": func(t *testing.T, first string) *Lab {
			l := on.redlock(t)
			perform(t, l, first, verbAcquire, verbPauseWrite)
			eventually(t, "the pause", l.can(verbResume, first))
			perform(t, l, "", verbSkip)
			eventually(t, "the expiry", func() bool { return l.situation().expired })
			return l
		},
	}
	for name, loseLock := range demos {
		for _, order := range []string{"AABB", "ABAB", "ABBA", "BBAA", "BABA", "BAAB"} {
			t.Run(name+"/"+order, func(t *testing.T) {
				t.Parallel()
				clients := strings.Split(order, "")
				l := loseLock(t, clients[0])
				for i, who := range clients[1:] {
					switch s := l.situation(); {
					case !slices.Contains(clients[:i+1], who):
						perform(t, l, who, verbAcquire)
					case s.paused(who):
						perform(t, l, who, verbResume)
					case s.works(who): // a client that has read an empty stock has nothing to write
						perform(t, l, who, verbWrite)
					}
					eventually(t, who+"'s step", func() bool { return l.can(verbWrite, who)() || l.can(verbAcquire, who)() })
				}
				overlaps := clients[0] != clients[1]
				if overlaps {
					if c := l.feed.Conclude(english(t), l.session.Outcome()); c.Outcome != trace.VerdictGuarded {
						t.Errorf("the conclusion is %s: %+v", c.Outcome, c.Answer)
					}
				}
				l.Close()
				if damage := l.state.Latest(causality.IsDamage); damage != nil {
					t.Errorf("%s violates %s", damage.Who, damage.Rule)
				}
				if status := labels.At(&l.state, l.state.T, false).Status(l.state.Client(trace.ClientID(clients[0]))); status.Title.Key == "scene.pod.stopped" {
					t.Error("the stale writer is said to have stopped in time")
				}
				stale := l.state.Latest(func(e *trace.Event) bool { return e.Kind == trace.Write && e.Who == clients[0] })
				if stale == nil || stale.OK == overlaps || l.state.Resources[0].Version == 0 {
					t.Errorf("the first client's write is %+v, and %d writes were accepted", stale, l.state.Resources[0].Version)
				}
			})
		}
	}
}
