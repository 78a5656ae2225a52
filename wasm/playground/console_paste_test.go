package playground

import (
	"strings"
	"testing"

	"lockstep/web/playground/tap"
)

const twoPorts = "127.0.0.1:7001> SET door a NX\nOK\n127.0.0.1:7002> GET door\n\"a\""

func TestPastes(t *testing.T) {
	for _, tt := range []struct{ name, cluster, text, log string }{
		{"two ports", "try-sentinel", twoPorts, "n1> SET door a NX\nOK\nn2> GET door\n\"a\""},
		{
			"shell lines", "try-redis",
			"redis-cli -p 7001 SET door a NX PX 60000\nredis-cli -p 7001 GET door\n",
			"n1> SET door a NX PX 60000\nOK\nn1> GET door\n\"a\"",
		},
		{
			"root's shell lines", "try-redis",
			"[root@db ~]# redis-cli -p 7001 SET door a NX PX 60000\n[root@db ~]# redis-cli -p 7001 GET door\n",
			"n1> SET door a NX PX 60000\nOK\nn1> GET door\n\"a\"",
		},
		{
			"a shell line in a transcript", "try-redis",
			"127.0.0.1:6379> SET gate a NX\nOK\n$ redis-cli -p 6379 DEL gate\n(integer) 1\n127.0.0.1:6379> SET gate b NX\nOK\n",
			"n1> SET gate a NX\nOK\nn1> DEL gate\n(integer) 1\nn1> SET gate b NX\nOK",
		},
		{
			"quoted advice", "try-redis",
			"127.0.0.1:6379> SET door a NX\nOK\n\n> Del door only if it is yours.\n\n127.0.0.1:6379> GET door\n\"a\"\n",
			"n1> SET door a NX\nOK\nLine 4 was not run, because it reads as text: “> Del door only if it is yours.”. " +
				"To run a command in it, send that command by itself.\nn1> GET door\n\"a\"",
		},
		{
			"a quoted note", "try-redis",
			"> Note: only the first SET wins.\nSET door a NX\nSET door b NX\n",
			"Line 1 was not run: “> Note: only the first SET wins.”\nn1> SET door a NX\nOK\nn1> SET door b NX\n(nil)",
		},
		{
			"a program between two prompts", "try-sentinel",
			"127.0.0.1:6379> PING\nPONG\nreboot now\n127.0.0.1:6380> PING",
			"n1> PING\nPONG\nLine 3 was not run: “reboot now”\nn2> PING\nPONG",
		},
		{
			"root's short prompt", "try-sentinel",
			"# redis-cli -p 6379 SET door a\n# redis-cli -p 6380 GET door",
			"n1> SET door a\nOK\nn2> GET door\n\"a\"",
		},
		{"leaving redis-cli", "try-redis", "a:1> exit\na:1> PING", "n1> QUIT\nOK\nn1> PING\nPONG"},
		{"only plain prompts", "try-redis", "> SET door a\n> GET door", "n1> SET door a\nOK\nn1> GET door\n\"a\""},
		{
			"a sentinel's port", "try-redis",
			"127.0.0.1:6379> PING\n127.0.0.1:26379> INFO",
			"n1> PING\nPONG\nLine 2 was not run, because this cluster has no sentinels: “127.0.0.1:26379> INFO”",
		},
		{
			"an option before a command of redis-cli", "try-redis",
			"redis-cli -n 1 GET k\nclear\nPING",
			"Line 1 was not run, because the console does not support redis-cli’s option -n.\nn1> PING\nPONG",
		},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := newCluster(t, tt.cluster, "")
			r.enter("n1", tt.text)
			if tt.cluster == "try-sentinel" {
				r.chooseNodes("n1", "n2")
			} else if strings.Contains(tt.text, ":26379") {
				r.chooseNodes(aSentinel)
			}
			r.wantLog(tt.log)
		})
	}
}

func TestReplicaOfFollowsABoundAddress(t *testing.T) {
	r := newCluster(t, "try-five-nodes", "")
	r.pasteWith("localhost:7002> SLAVEOF 127.0.0.1 7001\nredis-cli -p 7001 SET door a", "n2", "n1")
	r.idle(2)
	r.enter("n5", "redis-cli -p 7002 GET door")
	r.wantLogEnd("n2> GET door", `"a"`)
}

func TestRefusedPastes(t *testing.T) {
	for _, tt := range []struct{ name, cluster, text, reason string }{
		{"a shell, and then a sentinel", "try-redis", "$ sudo systemctl start redis\na:26379> PING", "restart a node. Line 2 was not run, because this cluster has no sentinels"},
		{"a quotation or a command", "try-redis", "SET door a\n> DEL door", "Line 2: Nothing was run, because this “>”"},
		{"two connections", "try-redis", "client1> WATCH k\nclient2> DEL k", "needs a second connection"},
		{"a bad port", "try-redis", "redis-cli -p 6380info replication", "option -p 6380info"},
		{"an option", "try-redis", "redis-cli --scan", "option --scan"},
		{"only a sentinel", "try-five-nodes", "a:26379> PING\nPONG\na:26379> INFO\na:26379> ROLE", "Other lines with this reason: 3, 4."},
		{"a program's code", "try-redis", "await redis.set('lock','a')", "takes Redis commands, such as SET lock a NX PX 30000"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := newCluster(t, tt.cluster, "")
			r.enter("n1", tt.text)
			if strings.Contains(tt.text, ":26379") {
				r.chooseNodes(aSentinel)
			} else if len(r.asked()) > 0 {
				r.chooseNodes("n1")
			}
			r.wantRefusal(tt.text, tt.reason)
			r.wantLog()
		})
	}
}

func TestLongProseIsNumbered(t *testing.T) {
	r := newCluster(t, "try-redis", "")
	r.enter("n1", strings.Repeat("Try this.\n", maxQuotedPlainLines+2)+"PING")
	r.wantLogEnd("Line 40 was not run: “Try this.”", "n1> PING", "PONG", "Other lines that were not run: 41, 42")
}

func TestLinkStoresNodesAndNoNotes(t *testing.T) {
	r := newCluster(t, "try-sentinel", "")
	r.pasteWith(twoPorts, "n1", "n2")
	r.s.Leave()
	newCluster(t, "try-sentinel", fragmentOf(r.page.address)).wantLog("n1> SET door a NX", "OK", "n2> GET door", `"a"`)
}

func TestNotesFollowUndoAndRedo(t *testing.T) {
	r := newCluster(t, "try-five-nodes", "")
	r.enter(tap.EveryNode, "Try this.\nPING")
	r.press("undo", "")
	r.wantLog()
	r.press("redo", "")
	r.wantInLog("Line 1 was not run: “Try this.”", "all> PING")
}

func TestNotesAppearInARunWithClients(t *testing.T) {
	r := newConsole(t, clockJump)
	r.enter("n1", "Try this.\nPING")
	r.wantLog("Line 1 was not run: “Try this.”", "n1> PING", "PONG")
}

func TestReturnedCommandsDoNotReadAsProse(t *testing.T) {
	r := newCluster(t, "try-five-nodes", "")
	r.submit("n3", "redis> SET k hello!\nredis> GET k")
	if got, want := r.s.console.unanswered(), "n3> SET k hello!\nn3> GET k"; got != want {
		t.Errorf("the unanswered commands are %q, want %q", got, want)
	}
}

func TestOfferedPrimary(t *testing.T) {
	for _, tt := range []struct {
		name, first string
		taps        int // on n1: the first crashes it, and the second restarts it
		want        string
	}{
		{"the old one is down", "n2> REPLICAOF NO ONE", 1, "n2"},
		{"the old one has restarted", "n2> REPLICAOF NO ONE", 2, "n2"},
		{"none was promoted", "n2> PING", 1, "n4"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := newCluster(t, "try-five-nodes", "")
			r.enter("n1", "n2> REPLICAOF n1 6379\nn3> REPLICAOF n1 6379\nn1> SET door a NX PX 600000\n")
			for range tt.taps {
				r.press("tap", "node:n1")
			}
			r.enter("n1", tt.first+"\nn3> REPLICAOF n3 6379\n")
			r.wantLogEnd("Try REPLICAOF " + tt.want + " 6379")
		})
	}
}

func TestRemarksOnMistakes(t *testing.T) {
	for _, tt := range []struct{ name, text, reply, remark string }{
		{"a TTL without PX", "set lock a nx 30000", "(error) ERR syntax error", "set"},
		{"no value", "SET lock", "for 'set' command", "set"},
		{"a TTL with a unit", "SET lock a EX 30s", "out of range", "set"},
		{"publishing to oneself", "SUBSCRIBE c\nPUBLISH c hi", "in this context", "connection"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := newCluster(t, "try-redis", "")
			r.enter("n1", tt.text)
			r.wantLogEnd(tt.reply, r.remark(tt.remark))
		})
	}
}

func TestHintsOnMistakes(t *testing.T) {
	const release = `EVAL "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('del',KEYS[1]) else return 0 end" 1 lock `
	for _, tt := range []struct{ name, text, want string }{
		{"PX in seconds", "SET lock a NX PX 30", "expired after 30 ms, because PX counts milliseconds"},
		{"another client's value", "SET lock a NX PX 30000\n" + release + "b", "The key is client a's, so the script kept it"},
	} {
		for _, cluster := range []string{"try-redis", "try-sentinel", "try-five-nodes"} {
			r := newCluster(t, cluster, "")
			r.enter("n1", tt.text)
			r.idle(2)
			if hint := r.view.html[ConsoleNext]; !strings.Contains(hint, tt.want) {
				t.Errorf("%s, on %s: the hint is %s, want %q", tt.name, cluster, hint, tt.want)
			}
		}
	}
}

func TestButtonShowsAWholeCommandOrNone(t *testing.T) {
	for _, tt := range []struct{ name, text, want string }{
		{"a short command", "SET lock a NX PX 30000", "n1&gt; SET lock b NX PX 30000"},
		{"the release script", "SET lock a NX PX 30000\nSET lock b NX", "Run the release script as a on n1"},
		{"a long key", "SET lock:invoice:2026-03-01 a NX PX 30000", "Send the suggested SET to n1"},
	} {
		r := newCluster(t, "try-redis", "")
		r.enter("n1", tt.text)
		if hint := r.view.html[ConsoleNext]; !strings.Contains(hint, ">"+tt.want+"</button>") {
			t.Errorf("%s: the hint is %s, want the label %q", tt.name, hint, tt.want)
		}
	}
}

func TestReplacedRefusalStaysInTheLog(t *testing.T) {
	r := newCluster(t, "try-redis", "")
	r.enter("n1", "redis-server --port 6380")
	r.enter("n1", "PING\nGET \"k")
	r.enter("n1", "PING\nGET k")
	r.enter("n1", "PING")
	r.wantLog("Not run: “redis-server --port 6380”", "Not run: “GET \"k”", "n1> PING", "PONG", "n1> GET k", "(nil)", "n1> PING", "PONG")
}

func TestReplyOfAnotherKindThanThePastesIsNoted(t *testing.T) {
	const advice = " If the command is for another node, choose that node at the prompt, and send it without an address."
	for _, tt := range []struct{ name, cluster, text, end string }{
		{
			"two hosts with one prompt", "try-sentinel",
			"127.0.0.1:6379> SET a 1\nOK\n127.0.0.1:6379> SET a 2\n(error) READONLY You can't write against a read only replica.",
			"n1> SET a 1\nOK\nn1> SET a 2\nOK\nThe pasted text shows an error here, but n1 replied without one." + advice,
		},
		{
			"a write to the replica", "try-sentinel", "redis-cli -h n2 SET a 1\n\nOK",
			"replica.\nThe pasted text shows no error here, but n2 replied with one." + advice,
		},
		{"one node", "try-redis", "> SET a 1\n(error) NOAUTH Authentication required.", "n1 replied without one."},
		{"a refusal", "try-sentinel", "n1> CONFIG GET save\n1) \"save\"", "server administration is not simulated"},
		{"Redis Cluster", "try-sentinel", "n1> SET a 1\n(error) MOVED 9000 127.0.0.1:7001", "not a Redis Cluster, so they never give it."},
		{"two errors", "try-sentinel", "n2> SET a 1\n(error) READONLY", "read only replica."},
		{"no printed reply", "try-sentinel", "n2> SET a 1\nn2> SET a 2", "read only replica."},
	} {
		t.Run(tt.name, func(t *testing.T) {
			r := newCluster(t, tt.cluster, "")
			r.enterAtPrompt(tt.text)
			r.wantLogEnd(tt.end)
		})
	}
}

func TestSecondTerminalInATransactionIsNoted(t *testing.T) {
	r := newCluster(t, "try-redis", "")
	r.enter("n1", "# Terminal 1\n127.0.0.1:6379> MULTI\n# Terminal 2\n127.0.0.1:6379> SET stock 10")
	r.wantInLog("n1> MULTI\nOK\n" + r.remark("multi"))
}

func TestHelpInAPasteReachesTheLog(t *testing.T) {
	r := newCluster(t, "try-redis", "")
	r.enter("n1", "127.0.0.1:6379> HELP PTTL\n127.0.0.1:6379> PING")
	r.wantLog("“HELP PTTL” was not run, because the console has no help on single commands.", r.remark("help"), "n1> PING", "PONG")
}
