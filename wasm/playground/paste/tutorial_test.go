package paste_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"lockstep/sim/redis"
	"lockstep/wasm/playground/paste"
)

var reasonNames = map[paste.Reason]string{
	paste.PlainText: "text", paste.Sentence: "sentence", paste.NoPrompt: "no prompt", paste.ForSentinel: "sentinel",
	paste.NeedsShell: "shell", paste.UnsupportedOption: "option", paste.NeedlessOption: "without",
	paste.CommentedOut: "commented", paste.RepeatCount: "repeat", paste.HereDocument: "document",
	paste.SentinelSetting: "setting", paste.ShellSyntax: "syntax",
}

// summarize returns the commands of a text as "server> ARG|ARG", followed by its omissions as "line reason".
func summarize(text string) string {
	p, mistake := readAnswered(text, []string{"n1", "n2"})
	if mistake != nil {
		return fmt.Sprint(mistake.Line, " ", mistake.Err)
	}

	var parts []string
	for _, c := range p.Commands {
		parts = append(parts, strings.TrimPrefix(c.Node, "127.0.0.1")+"> "+strings.Join(c.Args, "|"))
	}
	for _, o := range p.Omissions {
		parts = append(parts, fmt.Sprint(o.Line, " ", reasonNames[o.Reason]))
	}
	return strings.Join(parts, "; ")
}

func TestTutorials(t *testing.T) {
	for _, tt := range []struct{ name, text, want string }{
		{"one host", "localhost:1> PING\n[::1]:1> PING\nredis-cli -p 1 PING\nredis-cli -h localhost -p 1 PING", ":1> PING; :1> PING; :1> PING; :1> PING"},
		{"default port", "redis-cli -h 10.0.0.2 PING", "10.0.0.2:6379> PING"},
		{"node as a host", "redis-cli -h n2 PING", "n2> PING"},
		{"session", "redis-cli -p 6380\nINFO replication\nexit\nPING", ":6380> INFO|replication; :6380> QUIT; > PING"},
		{"session with a plain prompt", "$ redis-cli -p 6380\n> PING", ":6380> PING"},
		{"session in another database", "redis-cli -n 2\nFLUSHDB", "1 option; 2 option"},
		{"root's session", "# redis-cli -p 6380\nPING", ":6380> PING"},
		{"root's command with a reply", "# redis-cli -p 6380 PING\nPONG", ":6380> PING"},
		{"command in a comment", "# redis-cli FLUSHALL\nPING", "> PING; 1 commented"},
		{"root's commands", "# redis-cli -p 6379 SET k a\n# redis-cli -p 6380 info replication", ":6379> SET|k|a; :6380> info|replication"},
		{"root's commands in a transcript", "n1> PING\n# redis-cli -p 1 ROLE\n# redis-cli -p 2 INFO\n# Server\nhz:10", "n1> PING; :1> ROLE; :2> INFO"},
		{"programs between prompts", "n1> PING\nPONG\npkill -9 redis-server\nservice redis-server stop\nsleep 10\n# reboot\nn2> PING", "n1> PING; > sleep|10; n2> PING; 3 shell; 4 shell; 6 text"},
		{"sleeps", "$ sleep 0.5\nsleep .5 # briefly\n[root@db ~]# sleep 2m\nn1> sleep 5", "> sleep|0.5; > sleep|.5; > sleep|2m; n1> sleep|5"},
		{"no sleeps", "$ sleep $N\n$ sleep 1 &\n$ sleep 5ms\n# sleep 5\nsleep 8 hours", "1 syntax; 2 syntax; 3 shell; 4 text; 5 text"},
		{"joined commands", "sleep 10 && redis-cli ping\nredis-cli DEBUG SLEEP 30 &\nredis-server &", "1 syntax; 2 syntax; 3 shell"},
		{"a long sleep", "PING\nsleep 601", "2 paste: a sleep is longer than the limit"},
		{"a node's long sleep", "DEBUG SLEEP 99999999999999999999", "1 paste: a sleep is longer than the limit"},
		{"root's sleep and program", "# redis-cli PING\n# kill 12\n# sleep 5\n# ask again\nsleep 1", ":6379> PING; > sleep|5; > sleep|1; 2 shell; 4 text"},
		{"sentinel.conf", "port 26379\nsentinel monitor a 10.0.0.1 6379 2\nsentinel auth-pass <name> <password>\nPING", "> PING; 1 text; 2 setting; 3 setting"},
		{"replies", "n1> INFO\n# Replication\nrole:master\n\nn1> EXEC\n1) OK\n2) 1) \"a\"\n   2) (nil)", "n1> INFO; n1> EXEC"},
		{"text that is like a reply", "n1> PING\n1) Stop it\nhttps://example.org\n# Failover\nnote: wait", "n1> PING; 2 text; 3 text; 4 text; 5 text"},
		{"pods", "kubectl exec --namespace prod a -- redis-cli PING\nkubectl exec --stdin -itn prod --container=c b -- redis-cli PING", "a:6379> PING; b:6379> PING"},
		{"Valkey", "$ valkey-cli -p 1 PING\nvalkey-cli -p 2\nvalkey> ROLE", ":1> PING; :2> ROLE"},
		{"repeat counts", "127.0.0.1:6379> 3 INCR n\n3 INCR n\n> 3 INCR n", "1 repeat; 2 repeat; 3 repeat"},
		{"a typed repeat count", "3 INCR n", "1 repeat"},
		{"expansions", "$ redis-cli SET k $$\n$ redis-cli SET k \"$1\"\n$ redis-cli SET k \"`id`\"\n$ redis-cli DEL k{1,2}\n$ redis-cli SET k $'a'", "1 syntax; 2 syntax; 3 syntax; 4 syntax; 5 syntax"},
		{"a variable in a script's second row", "$ redis-cli EVAL \"return\n$N\" 0", "1 syntax"},
		{"a file as input", "redis-cli -p 1 < commands.txt\nPING", "> PING; 1 syntax"},
		{"curly quotes in a shell", "$ redis-cli EVAL “return f(1)” 0", "1 paste: curly quotes do not quote"},
		{"containers", "docker exec -it a redis-cli\n127.0.0.1:6379> PING\n$ docker compose exec b redis-cli PING", "a:6379> PING; b:6379> PING"},
		{"password", "redis-cli -a 'a secret' -p 1 PING\nredis-cli -a secret -p 1 ROLE", ":1> PING; :1> ROLE; 1 without"},
		{"filter", "$ redis-cli info replication | grep role", ":6379> info|replication; 1 without"},
		{"continued line", "redis-cli -p 1 \\\n  SET k a", ":1> SET|k|a"},
		{"continued container", "docker compose exec \\\n  a \\\n  redis-cli \\\n  ROLE\nPING", "a:6379> ROLE; > PING"},
		{"continued program", "docker run redis \\\n  redis-cli PING\nROLE", "> ROLE; 1 shell"},
		{"script in a shell", "redis-cli EVAL 'return\n1 < 2' 0", ":6379> EVAL|return\n1 < 2|0"},
		{"comment in a shell", "$ redis-cli GET k # it's $5; really", ":6379> GET|k"},
		{"variable", `$ redis-cli SET k "$TOKEN"`, "1 syntax"},
		{"dollar in single quotes", `$ redis-cli SET k '$TOKEN'`, ":6379> SET|k|$TOKEN"},
		{"two programs", "$ redis-cli PING && echo up", "1 syntax"},
		{"other programs", "redis-server --port 6380\n[root@db ~]# kill -9 12\nn1> PING", "n1> PING; 1 shell; 2 shell"},
		{"options", "redis-cli -r 3 INCR k\nredis-cli --eval a.lua\nredis-cli -n 1 GET k\nredis-cli --scan", "1 option; 2 option; 3 option; 4 option"},
		{"sentinel's port", "127.0.0.1:26379> INFO\nredis-cli -p 26380 PING\nn1> PING", "n1> PING; 1 sentinel; 2 sentinel"},
		{"sentinel on another port", "127.0.0.1:5000> PING\n127.0.0.1:5000> sentinel masters", "1 sentinel; 2 sentinel"},
		{"configuration", "port 6380\nreplicaof 127.0.0.1 6379\n127.0.0.1:6380> ROLE", ":6380> ROLE; 1 text; 2 no prompt"},
		{"here-document", "cat > redis.conf <<EOF\nslaveof 192.168.1.196 6379\n\nEOF\nROLE", "> ROLE; 1 shell; 2 document; 4 document"},
		{"quoted here-document", "# dd of=a <<- 'END'\n> save\n> END\nROLE", "> ROLE; 1 shell; 2 document; 3 document"},
		{"unfinished here-document", "cat <<EOF >a\nslaveof a 1", "1 shell; 2 document"},
		{"redis-cli's here-document", "redis-cli -p 1 <<EOF\nFLUSHALL\nEOF", "1 shell; 2 document; 3 document"},
		{"no here-document", "x = 1 << n\nSET k a<<PING\nredis-cli SET k 'a<<PING'\nPING", "> SET|k|a<<PING; :6379> SET|k|a<<PING; > PING; 1 text"},
		{"the shell's watch", "watch redis-cli info replication", "1 shell"},
		{"namesakes", "watch -n 1 'redis-cli role'\nwatch docker ps\ntime ./redis-cli ping\necho 'port 1' >> a\necho ping | nc a 1", "1 shell; 2 shell; 3 shell; 4 shell; 5 shell"},
		{"Redis's watch", "watch service\nWATCH redis-cli\necho a>b", "> watch|service; > WATCH|redis-cli; > echo|a>b"},
		{"script with a shebang", "#!/bin/sh\nset -e\necho \"waiting for failover\"\nsleep 1\nexit 0", "> sleep|1; 1 text; 2 text; 3 text; 5 text"},
		{"comment in a script", "#!/bin/sh\n# redis-cli FLUSHALL\necho done", "1 text; 2 commented; 3 text"},
		{"script in a tutorial", "```\n#!/bin/sh\n```\nset k a", "> set|k|a; 2 text"},
		{"echo among calls", "echo start\nredis-cli PING\necho \"waiting for failover\"", ":6379> PING; 1 text; 3 text"},
		{"echo beside a call that needs a shell", "redis-cli -p 1 GET $KEY\necho done", "1 syntax; 2 text"},
		{"echo in a session", "redis-cli PING\nredis-cli -p 1\necho a", ":6379> PING; :1> echo|a"},
		{"echo beside a shell's prompt", "$ redis-cli PING\necho a", ":6379> PING; > echo|a"},
		{"echo among commands", "ping\necho a", "> ping; > echo|a"},
		{"commands among calls", "set k a\nECHO a\nredis-cli GET k", "> set|k|a; > ECHO|a; :6379> GET|k"},
		{"sentinel's session", "redis-cli -p 26379", "1 sentinel"},
		{"synopsis", "REPLICAOF <host> <port>\nSET key value [NX]\nPING", "> PING; 1 sentence; 2 sentence"},
		{"misspelled command", "SETT k a\nGET k", "> GET|k; 1 text"},
		{"Chinese values", "SET name 张三\nDEL name 会删除它\nGET name # 读取", "> SET|name|张三; > GET|name; 2 sentence"},
		{"prose in a comment", "DEL k # only if it is yours", "> DEL|k"},
		{"doubtful command with a reply", "> SET k hello!\nOK", "> SET|k|hello!"},
		{"fenced prompts", "```\n> PING\n```\n> Note: it replies.", "> PING; 4 text"},
		{"another program's prompt", "mysql> SELECT * FROM locks;\nn1> PING", "n1> PING; 1 sentence"},
		{"typed with a capital", "Set k a", "> Set|k|a"},
		{"typed with punctuation", "SET k hello!", "> SET|k|hello!"},
		{"a sentence alone", "Del door only if it is yours.", "1 sentence"},
		{"a sentence alone, in capitals", "DEL removes the key.", "1 sentence"},
		{"code", "await redis.set('lock','a')", "1 text"},
	} {
		if got := summarize(tt.text); got != tt.want {
			t.Errorf("%s: %q gives %q, want %q", tt.name, tt.text, got, tt.want)
		}
	}
}

func TestEveryCommandOfANodeIsKnown(t *testing.T) {
	for _, c := range redis.Commands() {
		if paste.NeedsPrompt(c.Name) {
			t.Errorf("%s reads as text, want a command", c.Name)
		}
	}
}

// The parts of generated tutorials.
var (
	commands = []string{
		"SET door a NX PX 30000", "get door", "DEL door", "SLAVEOF NO ONE", "replicaof 127.0.0.1 6379", "info replication",
		`SET note "it is yours."`, "set name 张三", `EVAL "return redis.call('del', KEYS[1])" 1 door`, "SENTINEL masters",
	}
	// certainPrompts leave no doubt that a command follows.
	certainPrompts = []string{
		"127.0.0.1:6379> ", "localhost:7001[1]> ", "10.0.0.2:6379(TX)>", "redis> ", "n2> ", "$ redis-cli ", "redis-cli -p 7001 ",
		"[root@db ~]# redis-cli -h db -a pw ", "ana@web:~$ ./src/redis-cli --raw ", `C:\redis>redis-cli.exe `,
		"$redis-cli ", "mac:redis ana$ redis-cli ", "127.0.0.1:6379(subscribed mode)> ", "➜  ~ redis-cli ", "% sudo docker exec -it db redis-cli ",
	}
	otherPrefixes = []string{
		"", "  ", "> ", "master> ", "127.0.0.1:26379> ", "not connected> ", "# redis-cli ", "> redis-cli ", "$ redis-cli -n 2 ",
		"redis-cli --unheard-of ", "$ ", "1. ", "- ", "`", "> 127.0.0.1:6379> ", "3 127.0.0.1:6379> ", "Then run redis-cli ",
	}
	proseStarts = []string{"Del", "del", "DEL", "Set", "SET", "get", "Watch", "FLUSHALL", "Shutdown", "Note:", "Let's", "然后", "redis-cli"}
	proseEnds   = []string{
		" door only if it is yours.", " removes the key", " door, carefully", " door first:", " doesn't block", " 命令会删除锁", " door 之后，锁就没了。",
		" kunci itu dahulu", " <key>", " = redis.call()",
	}
	proseMarks = []string{"", "> ", ">", "- ", "## ", "1. ", "  "}
	fillers    = []string{"", "```", "OK", "(nil)", "(integer) 1", `"a"`, `1) "set"`, "role:master", "(error) READONLY You can't write."}
)

type lineKind int

const (
	filler lineKind = iota
	prose
	command
)

// drawTutorial returns a text, and the kind of each line by its number.
func drawTutorial(t *rapid.T, prefixes []string) (text string, kinds map[int]lineKind) {
	pick := func(options []string) string { return rapid.SampledFrom(options).Draw(t, "part") }
	kinds = map[int]lineKind{}
	add := func(kind lineKind, line string) {
		kinds[len(kinds)+1] = kind
		text += line + pick([]string{"\n", "\r\n"})
	}

	add(filler, "Follow these steps.") // a text of one line counts as typed
	add(filler, "They need Redis 7.")
	for range rapid.IntRange(1, 8).Draw(t, "steps") {
		if rapid.Bool().Draw(t, "has prose") {
			add(prose, pick(proseMarks)+pick(proseStarts)+pick(proseEnds))
		}
		if rapid.Bool().Draw(t, "has a command") {
			add(command, pick(prefixes)+pick(commands))
			add(filler, pick(fillers))
		}
	}
	return text, kinds
}

func runsLine(p paste.Paste, n int) bool {
	return slices.ContainsFunc(p.Commands, func(c paste.Command) bool { return c.Line == n })
}

func TestProseNeverRuns(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text, kinds := drawTutorial(t, slices.Concat(certainPrompts, otherPrefixes))
		p, _ := readAnswered(text, []string{"n2"})
		for _, c := range p.Commands {
			if kinds[c.Line] != command {
				t.Fatalf("line %d runs as %q, want it skipped:\n%s", c.Line, c.Args, text)
			}
		}
	})
}

func TestEveryLineRunsOrIsNamed(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text, kinds := drawTutorial(t, slices.Concat(certainPrompts, otherPrefixes))
		p, mistake := readAnswered(text, []string{"n2"})
		if mistake != nil { // nothing runs
			if kinds[mistake.Line] != command {
				t.Fatalf("the mistake is on line %d, want a command's line:\n%s", mistake.Line, text)
			}
			return
		}

		for n, kind := range kinds {
			isNamed := slices.ContainsFunc(p.Omissions, func(o paste.Omission) bool { return o.Line == n && o.Reason != paste.NeedlessOption })
			if kind != filler && runsLine(p, n) == isNamed {
				t.Fatalf("line %d: runs is %t and named is %t, want exactly one:\n%s", n, isNamed, isNamed, text)
			}
		}
	})
}

// Without this, a reader that names every line would pass the other two.
func TestProseStopsNoPromptedCommand(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text, kinds := drawTutorial(t, certainPrompts)
		text = strings.ReplaceAll(text, "SENTINEL masters", "ROLE")
		p, mistake := readAnswered(text, []string{"n2"})
		for n, kind := range kinds {
			if kind == command && !runsLine(p, n) {
				t.Fatalf("line %d does not run (mistake %v), want it to:\n%s", n, mistake, text)
			}
		}
	})
}
