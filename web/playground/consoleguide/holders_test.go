package consoleguide_test

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/playground/consoleguide"
)

func TestHolders(t *testing.T) {
	play := coursetest.Player(t)
	for _, tt := range []struct{ name, cluster, script, want string }{
		{"a grant", "try-redis", "1 A; 1 B", "a until 121"},
		{"a renewal", "try-redis", "1 A; 1 EXPIRE lock 9", "a until 11"},
		{"a release", "try-redis", "1 A; 1 RELEASE a", ""},
		{"a restart", "try-redis", "1 A; restart n1; 1 B", "a until 121 without its key, b until 123"},
		{"a lost lock's TTL", "try-redis", "1 SET lock a NX EX 5; restart n1; 1 B; wait", "b until 123"},
		{"an overwritten key", "try-redis", "1 B; 1 SET lock c PX 9000", "b until 121 without its key"},
		{"its release", "try-redis", "1 B; 1 SET lock c PX 9000; 1 RELEASE b", ""},
		{"its TTL", "try-redis", "1 SET lock b NX EX 5; 1 SETEX lock 90 c; wait", ""},
		{"its next holder", "try-redis", "1 B; 1 SET lock c PX 10; 1 A", "b until 121 without its key, a until 123"},
		{"an overwritten majority", "try-five-nodes", "123 A; 12345 SET lock c", "a until 121 without its key"},
		{"the second of two locks", "try-redis", "1 A; 1 SET other b NX EX 9; 1 DEL lock", "b until 11"},
		{"the first of two locks", "try-redis", "1 A; 1 SET other b NX EX 5; wait", "a until 121"},
		{"a failover", "try-sentinel", "cut; 1 SET lock a NX EX 900; crash n1; wait; 2 B", "a until 902 without its key, b until 175"},
		{"a copy that survives", "try-sentinel", "1 A; crash n1; wait; 2 B", "a until 121"},
		{"a minority", "try-five-nodes", "12 A; 34 B", ""},
		{"the majority's last vote", "try-five-nodes", "1 A; 2 A; 3 A; 4 A; 12345 B", "a until 122"},
		{"two majorities", "try-five-nodes", "123 A; restart n3; 345 B", "a until 121 without its key, b until 123"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			all, now := actions(tt.script)
			events, err := play(&run.Run{Scenario: tt.cluster, Actions: all})
			if err != nil {
				t.Fatal(err)
			}

			var got []string
			_, holders := consoleguide.Holders(causality.Pointers(events)[:trace.Fold(events, now).Seq], now)
			for _, h := range holders {
				text := fmt.Sprintf("%s until %d", h.Value, h.Until/trace.Time(trace.Second))
				if !h.HasKey {
					text += " without its key"
				}
				got = append(got, text)
			}
			if strings.Join(got, ", ") != tt.want {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}
