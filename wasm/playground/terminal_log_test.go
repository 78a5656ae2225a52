package playground

import (
	"strings"
	"testing"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/playground/consoleguide"
	"lockstep/web/playground/tap"
)

func (r *harness) wantLogEnd(lines ...string) {
	r.Helper()
	if got, want := r.log(), strings.Join(lines, "\n"); !strings.HasSuffix(got, want) {
		r.Errorf("the log is\n%s\nwant it to end with\n%s", got, want)
	}
}

// remark returns the text of one of the terminal's phrases.
func (r *harness) remark(name string) string {
	return r.v.Phrases().Say("viewer.console." + name)
}

func TestRefusedReplicaOfIsShown(t *testing.T) {
	const unknownPrimary = "(error) ERR Lockstep does not support a primary that is not another simulated node"
	r := newCluster(t, "try-five-nodes", "")
	r.enter("n2", "REPLICAOF 127.0.0.1 26379")
	r.chooseNodes("n2")
	r.wantLogEnd(unknownPrimary, "This line is for a replica of n2, but n2 itself got it. Choose n1 at the prompt, and send REPLICAOF n2 6379")
	r.enter("n1", "REPLICAOF n2 6379")
	r.wantInLog("n1> REPLICAOF n2 6379", "OK")

	r.enter("n1", "SLAVEOF n1 6379") // n1 is a replica by now
	r.wantLogEnd(unknownPrimary, `n1 refuses REPLICAOF, because "n1" is not the name of another Redis node. Try REPLICAOF n2 6379`)
	r.enter("n3", "REPLICAOF n1 6379")
	r.wantLogEnd("(error) ERR Lockstep does not support a replica of a replica", "n3 refuses REPLICAOF, because Lockstep does not simulate a replica of a replica. Try REPLICAOF n2 6379")

	r = newCluster(t, "try-redis", "")
	r.enter("n1", "MULTI\nREPLICAOF localhost 6379\nEXEC")
	r.wantLogEnd("1) "+unknownPrimary, "n1 refuses REPLICAOF, because its host is not the name of another Redis node.")
}

func TestClosedConnectionDropsItsQueue(t *testing.T) {
	r := newCluster(t, "try-redis", "")
	r.enter("n1", "BLPOP q 5\nQUIT\nPING")
	r.key("End")
	r.wantLog("n1> BLPOP q 5", "(nil)", "n1> QUIT", "OK", "n1> PING", connectionClosed)
}

func TestLongReplyIsNumberedAndSaysThatItIsCut(t *testing.T) {
	r := newCluster(t, "try-redis", "")
	r.enter("n1", `EVAL "for i = 1, 300 do redis.call('RPUSH', 'l', 'item') end" 0`+"\nLRANGE l 0 -1")
	r.wantLogEnd(`127) "item"`, `128) "item"`, "129) ...", r.remark("cut"))
}

func TestDeadEndsHaveARemark(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.enter("n1", "sentinel masters")
	r.wantLogEnd("beginning with: 'masters' ", "This command is for a sentinel. Choose s1 at the prompt, and send it again.")
	r.enter("s1", "GET lock")
	r.wantLogEnd("its primary is n1:6379", r.remark("at-sentinel"))
	r.enter("n1", "SHUTDOWN SOON")
	r.wantLogEnd("is not simulated", r.remark("shutdown"))
	r.enter("n1", "WATCH stock")
	r.wantLogEnd("OK", r.remark("watch"))
	r.enter("n1", "SET stock 4\nMULTI\nDECR stock\nEXEC") // as the remark advises
	r.wantLogEnd("n1> EXEC", "(nil)")

	r = newConsole(t, clockJump)
	r.enter("n1", "SENTINEL masters")
	r.wantLogEnd(r.remark("no-sentinel"))
	r.enter("n1", "WATCH stock\nSHUTDOWN SOON")
	r.wantLogEnd(r.remark("shutdown.fault"))
	if strings.Contains(r.log(), r.remark("watch")) {
		t.Errorf("the node has other clients, but the log is\n%s", r.log())
	}
}

func TestOnlyTheFirstPromotedReplicaTakesOver(t *testing.T) {
	for _, tt := range []struct{ name, crash, detach, want string }{
		{"the primary is down", "n1", "n2> slaveof no one", "n2 takes over."},
		{"the primary was replaced", "n1", "n2> slaveof no one\nn3> slaveof no one", "n3 is now a primary, as well as n2."},
		{"the primary is running", "n5", "n2> slaveof no one", "n2 is now a primary, as well as n1."},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := newCluster(t, "try-five-nodes", "")
			r.enter("n1", "n2> slaveof n1 6379\nn3> slaveof n1 6379")
			r.press("tap", "node:"+tt.crash)
			r.enter("n2", tt.detach+"\nn2> PING")
			if !strings.Contains(r.log(), tt.want) {
				t.Errorf("want %q in the log, got\n%s", tt.want, r.log())
			}
		})
	}
}

// wantLimit checks that the log ends with a limit's name and the buttons that lead on.
func (r *harness) wantLimit(name string) {
	r.Helper()
	last := r.view.log[len(r.view.log)-1]
	for _, want := range []string{name, `data-do="undo">Undo<`, `data-do="start-over">Start over<`} {
		if !strings.Contains(last, want) {
			r.Errorf("the last entry lacks %q:\n%s", want, r.log())
		}
	}
	r.wantTimeNote(r.remark("limit"))
}

func TestScriptLimitIsNamed(t *testing.T) {
	r := newCluster(t, "try-five-nodes", "")
	for range 2 {
		r.enter(tap.EveryNode, `EVAL "while true do end" 0`)
	}
	r.wantLimit("1,000,000 script steps")
	r.enter(tap.EveryNode, "PING")
	r.wantLimit("1,000,000 script steps")
	if log := r.log(); strings.Contains(log, r.remark("blocked")) || strings.Contains(log, "The run ended at 0.…") {
		t.Errorf("the log promises or counts a reply that never comes:\n%s", log)
	}

	r.press("undo", "")
	r.press("undo", "")
	r.enter("n1", "PING")
	r.wantLogEnd("n1> PING", "PONG")
}

// clusterWith opens an empty cluster at the end of a run with one command.
func clusterWith(t *testing.T, name string, at trace.Duration, target string, args ...string) *harness {
	command := run.Action{At: trace.Time(at), Verb: run.Command, Target: target, Args: args}
	linked := run.Run{Scenario: name, Actions: []run.Action{command}}
	r := newCluster(t, name, "r="+linked.Link())
	r.key("End")
	return r
}

func TestTimeLimitIsNamed(t *testing.T) {
	clusterWith(t, "try-redis", run.TimeLimit-trace.Minute, "n1", "SETEX", "k", "900", "v").wantLimit("48 virtual hours")
	clusterWith(t, "try-sentinel", 6*60*trace.Minute, "n1", "PING").wantLimit("300,000 scheduled tasks")
}

func TestTimeRunsWhileAReplyIsDue(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.press("tap", replicationLink)
	r.enter("n1", "SET k v EX 300\nBLPOP q 30")
	r.idle(40)
	r.wantLogEnd("n1> BLPOP q 30", "(nil)")
	r.wantTimeNote("until your next action")
}

func TestOnlyALocksCommandsHaveASummary(t *testing.T) {
	for command, want := range map[string]bool{
		"SET lock a NX PX 9000":      true,
		"PEXPIRE lock 9000":          true,
		"DEL lock":                   true,
		"PTTL lock":                  false,
		"SET lock a NX PX":           false,
		"SET lock":                   false,
		"ROLE":                       false,
		`EVAL "return 1" 0`:          false,
		`EVAL "return {'del', 1}" 0`: false,
		`EVAL "` + consoleguide.ReleaseScript + `" 1 lock a`: true,
	} {
		r := newCluster(t, "try-five-nodes", "")
		r.enter(tap.EveryNode, command)
		if got := strings.Contains(r.log(), " of 5"); got != want {
			t.Errorf("%s has a summary: %t, want %t\n%s", command, got, want, r.log())
		}
	}
}
