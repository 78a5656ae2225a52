package scenario

import (
	"io/fs"
	"strings"
	"testing"

	"lockstep/sim/trace"
)

// The .replies files hold what Redis 7.0.15 replies on one connection.
func TestConsoleRepliesMatchRedis(t *testing.T) {
	for _, id := range []string{"watched-release", "wake-by-list", "json-owner"} {
		want, err := fs.ReadFile(reports, id+".replies")
		if err != nil {
			t.Fatal(err)
		}
		var got strings.Builder
		for _, e := range wantOutcome(t, "ok", id) {
			if e.Kind == trace.Exec && e.Who == trace.Operator {
				got.WriteString(e.Reply + "\n")
			}
		}
		if got.String() != string(want) {
			t.Errorf("%s: got\n%swant\n%s", id, &got, want)
		}
	}
}

func TestRedissonWaitsByPubSub(t *testing.T) {
	const once = "EVAL SUBSCRIBE EVAL EVAL"
	for _, tt := range []struct {
		name, override, outcome, commands string
		delayMS                           trace.Duration // the maximum time from the key's removal until B holds the lock
	}{
		{"released", "faults=[]", "ok", once, 20},
		{"holder crashes", "faults=[{at: 1s, crash: {client: A}}]", "stuck", once, 20},
		{"holder renews", "clients.A.work.takes=40s", "ok", once + " EVAL", 20},
		{"notification lost", "faults=[{at: 1s, drop: {msg: B/2/message<n1}}]", "ok", once, 220},
		{"released before subscribing", "faults=[{at: 0s, delay: {msg: B/1/set<n1, by: 2s}}];clients.A.work.takes=2490ms", "ok", "EVAL SUBSCRIBE EVAL", 40},
		{"node restarts", "faults=[{at: 1s, crash: {node: n1, data: keep, restart: 1s}}]", "ok", "EVAL SUBSCRIBE EVAL SUBSCRIBE EVAL", 20},
	} {
		t.Run(tt.name, func(t *testing.T) {
			var commands []string
			var freed trace.Time
			for _, e := range wantOutcome(t, tt.outcome, "woken-waiter", strings.Split(tt.override, ";")...) {
				switch {
				case e.Kind == trace.Send && e.From == "B":
					commands = append(commands, e.Cmd[0])
				case e.Kind == trace.Expire, e.Kind == trace.Exec && e.Purpose == trace.ToRelease && e.OK:
					freed = e.T
				case e.Kind == trace.Hold && e.Who == "B":
					if got := strings.Join(commands, " "); got != tt.commands || e.T.Sub(freed) > tt.delayMS*trace.Millisecond {
						t.Errorf("B acquired the lock after %v with %s, want %s", e.T.Sub(freed), got, tt.commands)
					}
					return
				}
			}
			t.Error("B never acquired the lock")
		})
	}
}

func TestRedissonWaiterSurvivesAFailover(t *testing.T) {
	events := wantOutcome(t, "ok", "woken-waiter", "cluster={replicated: {down_after: 1s}}", "clients.A.work.takes=15s", "faults=[{at: 1s, crash: {node: n1}}]")
	var released trace.Time
	for _, e := range events {
		switch {
		case e.Kind == trace.Exec && e.Purpose == trace.ToRelease && e.OK:
			released = e.T
		case e.Kind == trace.Hold && e.Who == "B":
			if wait := e.T.Sub(released); wait > 200*trace.Millisecond {
				t.Errorf("B acquired the lock %v after the release", wait)
			}
			return
		}
	}
	t.Error("B never acquired the lock")
}
