package world_test

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/sim/lock"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// pipeline returns a client that connects, sends commands (separated by ";") all
// at once, and logs every later event with its time in milliseconds.
func pipeline(node trace.NodeID, commands string, log *[]string) func(lock.Env) {
	return func(env lock.Env) {
		io := env.(world.Async)
		io.Attempt()
		conn := io.Dial(node)
		for {
			event, _ := io.Poll(trace.Forever)
			now := trace.Time(io.Now()) / ms
			switch event.Kind {
			case world.Connected:
				for command := range strings.SplitSeq(commands, ";") {
					args := strings.Fields(command)
					io.Send(conn, world.Command{Args: args, Step: args[0]})
				}
			case world.Closed:
				*log = append(*log, fmt.Sprintf("%d %s", now, event.Reason))
				return
			default:
				*log = append(*log, fmt.Sprintf("%d %s", now, event.Reply))
			}
		}
	}
}

func consoleAt(at trace.Time, command string) run.Action {
	return run.Action{At: at, Verb: run.Command, Of: run.OfNode, Target: "n1", Args: strings.Fields(command)}
}

func TestConnections(t *testing.T) {
	type faults = []run.Action
	cut := func(at trace.Time) run.Action {
		return run.Action{At: at, Verb: run.Partition, Cut: [][]string{{"A"}, {"n1"}}}
	}
	crash := func(at trace.Time) run.Action {
		return run.Action{At: at, Verb: run.Crash, Of: run.OfNode, Target: "n1", Restart: 100 * trace.Millisecond}
	}
	heal := run.Action{At: 500 * ms, Verb: run.Heal}
	heal.Heal.Cut.All = true
	const count = "incr k; get k"
	const busy = "(error) BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE."
	for _, tt := range []struct {
		name, a, b string // A connects at 10 ms and B at 50 ms
		faults     faults
		want       string
	}{
		{"no fault", count, "", nil, `14 (integer) 1; 14 "1"`},
		{"delayed request", count, "", faults{{Verb: run.Delay, Msg: "A/1/incr>n1", By: trace.Second}}, `1014 (integer) 1; 1014 "1"`},
		{"delayed reply", count, "", faults{{Verb: run.Delay, Msg: "A/1/incr<n1", By: trace.Second}}, `1014 (integer) 1; 1014 "1"`},
		{"duplicate", count, "get k", faults{{Verb: run.Duplicate, Msg: "A/1/incr>n1"}}, `14 (integer) 1; 14 "1"; 54 "1"`},
		{"rejected request", count, "", faults{{Verb: run.Reject, Msg: "A/1/incr>n1"}}, "14 " + busy + "; 14 (nil)"},
		{"rejected in a transaction", "multi; incr k; exec; get k", "", faults{{Verb: run.Reject, Msg: "A/1/incr>n1"}},
			"14 OK; 14 " + busy + "; 14 (error) EXECABORT Transaction discarded because of previous errors.; 14 (nil)"},
		{"MULTI and replies are never rejected", "multi; incr k; exec", "", faults{{Verb: run.Reject, Msg: "A/1/multi>n1"}, {Verb: run.Reject, Msg: "A/1/incr<n1"}},
			`14 OK; 14 QUEUED; 14 [(integer) 1]`},
		{"lost request", count, "", faults{{Verb: run.Drop, Msg: "A/1/incr>n1"}}, `214 (integer) 1; 214 "1"`},
		{"lost reply", count, "", faults{{Verb: run.Drop, Msg: "A/1/incr<n1"}}, `214 (integer) 1; 214 "1"`},
		{"healed partition", count, "", faults{cut(13 * ms), heal}, `616 (integer) 1; 617 "1"`},
		{"lasting partition", count, "", faults{cut(13 * ms)}, `924628 ETIMEDOUT`},
		{"unreachable", count, "", faults{cut(0)}, `127017 ETIMEDOUT`},
		{"node down", count, "", faults{crash(0)}, `12 ECONNREFUSED`},
		{"crash after reply", "ping", "", faults{crash(14 * ms)}, `14 PONG; 15 ECONNRESET`},
		{"crash behind partition", count, "", faults{cut(13 * ms), crash(20 * ms), heal}, `623 ECONNRESET`},
		{"paused client", count, "", faults{{At: 13 * ms, Verb: run.Pause, Of: run.OfClient, Target: "A", For: trace.Second}}, `1013 (integer) 1; 1013 "1"`},
		{"quit", "quit; incr k", "get k", nil, `14 OK; 14 ECONNRESET; 54 (nil)`},
		{"wait", "wait 1 100; ping", "", nil, `114 (integer) 0; 114 PONG`},
		{"pop timeout", "blpop q 0.1; ping", "", nil, `114 (nil); 114 PONG`},
		{"waiters in order", "blpop q 0", "blpop p q 5", faults{consoleAt(second, "rpush q x y")}, `1001 ["q", "x"]; 1001 ["q", "y"]`},
		{"dead waiter", "blpop q 0", "blpop q 0", faults{{At: 99 * ms, Verb: run.Crash, Of: run.OfClient, Target: "A"}, consoleAt(second, "rpush q x")}, `1001 ["q", "x"]`},
		{"publish", "subscribe c", "publish c hi", nil, `14 ["subscribe", "c", (integer) 1]; 54 ["message", "c", "hi"]; 54 (integer) 1`},
	} {
		t.Run(tt.name, func(t *testing.T) {
			var log []string
			c := redlockConfig(nil, "A", "B")
			c.Clients[0].Life = pipeline("n1", tt.a, &log)
			c.Clients[1].Life, c.Clients[1].Start = pipeline("n1", tt.b, &log), 50*ms
			if tt.b == "" {
				c.Clients = c.Clients[:1]
			}
			play(t, c, tt.faults...)
			if got := strings.Join(log, "; "); got != tt.want {
				t.Errorf("got  %s\nwant %s", got, tt.want)
			}
		})
	}
}

func TestConsoleIsAConnection(t *testing.T) {
	for _, tt := range []struct{ console, client, want string }{
		{"blpop q 60; ping", "ping", `60000 (nil); 60000 PONG`},
		{"blpop q 60; ping", "rpush q x", `13 ["q", "x"]; 13 PONG`},
		{"blpop q 0; ping", "ping", `1 (error) UNBLOCKED interrupted by the next console command; 1 PONG`},
		{"subscribe a b", "publish b x", `0 ["subscribe", "a", (integer) 1]; 0 ["subscribe", "b", (integer) 2]; 13 ["message", "b", "x"]`},
		{"multi; quit; ping", "ping", `0 OK; 1 OK; 2 PONG`},
	} {
		var actions []run.Action
		for i, command := range strings.Split(tt.console, ";") {
			actions = append(actions, consoleAt(trace.Time(i)*ms, command))
		}
		c := redlockConfig(nil, "A")
		c.Clients[0].Life = pipeline("n1", tt.client+"; quit", new([]string))
		var log []string
		for _, e := range play(t, c, actions...) {
			if e.Who == trace.Operator {
				log = append(log, fmt.Sprintf("%d %s", e.T/ms, e.Reply))
			}
		}
		if got := strings.Join(log, "; "); got != tt.want {
			t.Errorf("%s:\ngot  %s\nwant %s", tt.console, got, tt.want)
		}
	}
}

func TestFailoverResetsConnections(t *testing.T) {
	c := redlockConfig(nil, "A", "B")
	c.Nodes = []world.Node{
		{ID: "n1", Role: trace.RolePrimary, Priority: 100}, {ID: "n2", Role: trace.RoleReplica, Priority: 100}, {ID: "s1", Role: trace.RoleSentinel},
	}
	c.Replication = world.Replication{DownAfter: trace.Second, Quorum: 1}
	var log []string
	c.Clients[0].Life = pipeline("n1", "set k v; wait 1 0", &log)
	c.Clients[1].Life, c.Clients[1].Start = pipeline("s1", "sentinel get-master-addr-by-name mymaster", &log), 9*second
	heal := run.Action{At: 10 * second, Verb: run.Heal}
	heal.Heal.Cut.All = true
	playUntil(t, c, 60*second, run.Action{At: second, Verb: run.Partition, Cut: [][]string{{"n1"}, {"n2", "s1"}}}, heal)
	got := strings.Join(log, "; ")
	if !strings.HasPrefix(got, `14 OK; 16 (integer) 1; 9004 ["n2", "6379"]; `) || !strings.HasSuffix(got, "ECONNRESET") {
		t.Errorf("got %s", got)
	}
}
