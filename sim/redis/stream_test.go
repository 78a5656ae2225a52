package redis_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/testenv"
	"lockstep/sim/redis"
	"lockstep/sim/trace"
)

var streamShapes = strings.Split(strings.TrimSpace(`
XADD stream * field text [field text]
XADD stream * field text
XADD stream [NOMKSTREAM] newid field text
XADD stream MAXLEN [exactness] size [LIMIT size] * field text
XADD stream [MINID exactness id] [LIMIT size] * field [text] [field]
XTRIM stream MAXLEN [exactness] size [LIMIT size] [MINID id]
XTRIM stream MINID [exactness] id [NOMKSTREAM]
XDEL stream id [id]
XLEN stream
XRANGE stream bound bound [COUNT size] [COUNT]
XREVRANGE stream bound bound [COUNT size]
XRANGE stream - +
XREAD [COUNT size] STREAMS stream position
XREAD [NOACK] [GROUP g A] STREAMS stream stream position [position]
XREAD STREAMS stream stream position position
XREADGROUP GROUP group consumer [COUNT size] [NOACK] STREAMS stream >
XREADGROUP GROUP group consumer COUNT 1 STREAMS stream >
XREADGROUP GROUP group consumer [COUNT size] STREAMS stream position
XREADGROUP [GROUP group consumer] COUNT size NOACK STREAMS stream stream position [position]
XREADGROUP GROUP g consumer STREAMS stream stream position position
XACK stream group id [id]
XPENDING stream group [-]
XPENDING stream group [IDLE idle] bound bound size [consumer]
XPENDING stream g - + 10
XCLAIM stream group consumer idle id [id] [FORCE] [JUSTID]
XCLAIM stream g consumer 0 id [IDLE idle] [TIME at] [RETRYCOUNT size] [LASTID id] [IDLE]
XAUTOCLAIM stream group consumer idle bound [COUNT size] [JUSTID]
XAUTOCLAIM stream g consumer idle 0 [COUNT 1] [COUNT]
XGROUP CREATE stream group position [MKSTREAM] [ENTRIESREAD size]
XGROUP SETID stream group position [ENTRIESREAD size] [MKSTREAM]
XGROUP DESTROY stream group [x]
XGROUP CREATECONSUMER stream group consumer
XGROUP DELCONSUMER stream group consumer
XGROUP [nosuch] [stream]
XINFO STREAM stream [x]
XINFO GROUPS stream
XINFO GROUPS s
XINFO CONSUMERS stream [group]
EVAL return(redis.pcall(unpack(ARGV))) 0 XREADGROUP GROUP group consumer [BLOCK 1] STREAMS stream position
EVAL return(redis.pcall(unpack(ARGV))) 0 XGROUP [DESTROY] stream [group]
EVAL return(redis.call('xadd',KEYS[1],'*','n',1.5)) 1 stream
RENAME stream key
COPY stream key [REPLACE]
PEXPIRE stream ttl`), "\n")

// fillStreams creates two streams with pending entries. Their IDs are the ones that the
// generated commands use.
const fillStreams = `XADD s 1 n 1; XADD s 1-1 n 2; XADD s 2 n 3; XADD s 3 n 4; XADD s 5 n 5; XGROUP CREATE s g 0
	XREADGROUP GROUP g A COUNT 2 STREAMS s >; XREADGROUP GROUP g B COUNT 1 STREAMS s >; XGROUP CREATE l g $ MKSTREAM; SET h 1`

func lines(script string) (commands [][]string) {
	for line := range strings.SplitSeq(strings.ReplaceAll(script, "\n", ";"), ";") {
		commands = append(commands, strings.Fields(line))
	}
	return commands
}

func (r *comparison) mustAgree(t *testing.T, commands ...[]string) {
	t.Helper()
	for _, args := range commands {
		if difference := r.exec(args); difference != "" {
			t.Fatal(difference)
		}
	}
}

// One command in eight is not a stream command, and usually hits a key that holds a stream.
func TestStreamsAgainstRedis(t *testing.T) {
	testenv.Long(t)
	r := newComparison(t)
	commands := commandOf(streamShapes)
	for i := range 20_000 {
		if i%25 == 0 {
			r.reset()
			r.mustAgree(t, lines(fillStreams)...)
		}
		r.advance(timeStep.Example(i))
		if i%8 == 7 {
			r.mustAgree(t, anyCommand.Example(i))
		} else {
			r.mustAgree(t, commands.Example(i))
		}
	}
	redis.CheckIndex(t, r.node)
}

// What "~" removes depends on the size of Redis's blocks, in entries and in bytes.
func TestApproximateTrimAgainstRedis(t *testing.T) {
	r := newComparison(t)
	random := rand.New(rand.NewPCG(1, 2))
	for _, width := range []int{1, 40, 150, 5000} {
		r.reset()
		for i := 1; i <= 900; i++ {
			r.history = r.history[:0]
			value := strings.Repeat("x", random.IntN(width)) + strconv.Itoa(random.IntN(1<<random.IntN(40))-5)
			r.mustAgree(t, []string{"XADD", "s", "MAXLEN", "~", "150", fmt.Sprintf("%d-%d", i*100, random.IntN(3)), []string{"n", "n", "m"}[i%3], value})
			line := "XLEN s"
			switch recent := max(0, i-random.IntN(200)) * 100; random.IntN(40) {
			case 0:
				line = fmt.Sprintf("XTRIM s MINID ~ %d LIMIT %d", recent, random.IntN(120))
			case 1:
				line = fmt.Sprintf("XTRIM s MINID %d", recent)
			case 2, 3, 4, 5:
				line = fmt.Sprintf("XDEL s %d-0 %d-1 %d-2", recent, recent, i*100)
			}
			r.mustAgree(t, strings.Fields(line))
		}
	}
}

// The lessons state these values. Both the node and Redis must return them.
func TestLessonValuesAgainstRedis(t *testing.T) {
	r := newComparison(t)
	r.reset()
	for _, step := range [][2]string{
		{"SET k v EX 100", "OK"}, {"SET k w KEEPTTL", "OK"}, {"TTL k", "(integer) 100"}, {"SET k v", "OK"}, {"TTL k", "(integer) -1"},
		{"EXPIRE k 10 NX", "(integer) 1"}, {"EXPIRE k 99 NX", "(integer) 0"},
		{"EVAL return(42*45/60+18) 0", "(integer) 49"},
		{"XADD s 1 order 7", `"1-0"`}, {"XADD s 2 order 8", `"2-0"`},
		{"XGROUP CREATE s late $", "OK"}, {"XREADGROUP GROUP late A STREAMS s >", "(nil)"},
		{"XGROUP CREATE s g 0 MKSTREAM", "OK"},
		{"XREADGROUP GROUP g A STREAMS s >", `[["s", [["1-0", ["order", "7"]], ["2-0", ["order", "8"]]]]]`},
		{"XREADGROUP GROUP g A STREAMS s >", "(nil)"},
		{"XACK s g 1", "(integer) 1"}, {"XACK s g 1", "(integer) 0"}, {"XLEN s", "(integer) 2"},
		{"XREADGROUP GROUP g A STREAMS s 0", `[["s", [["2-0", ["order", "8"]]]]]`},
		{"XPENDING s g - + 9", `[["2-0", "A", (integer) 0, (integer) 2]]`},
		{"XAUTOCLAIM s g B 500 0", `["0-0", [], []]`},
		{"a second later", ""},
		{"XAUTOCLAIM s g B 500 0", `["0-0", [["2-0", ["order", "8"]]], []]`},
		{"XPENDING s g - + 9", `[["2-0", "B", (integer) 0, (integer) 3]]`},
		{"XTRIM s MAXLEN 0", "(integer) 2"},
		{"XREADGROUP GROUP g B STREAMS s 0", `[["s", [["2-0", (nil)]]]]`},
		{"XAUTOCLAIM s g A 0 0", `["0-0", [], ["2-0"]]`},
	} {
		if step[1] == "" {
			r.advance(trace.Second)
			continue
		}
		args := strings.Fields(step[0])
		if node, real := r.execNode(r.now, args).String(), parseReply(t, r.real.At(r.now, args...)).String(); node != step[1] || real != step[1] {
			t.Errorf("%s: the node returned %s and Redis %s, want %s", step[0], node, real, step[1])
		}
	}
	limits := parseReply(t, r.real.Do("CONFIG", "GET", "client-output-buffer-limit")).Array[1].Text
	if want := fmt.Sprintf("pubsub %d %d 60", 32<<20, 8<<20); !strings.Contains(limits, want) {
		t.Errorf("Redis's output buffer limits are %q, want %q", limits, want)
	}
}

func describeStream(n *redis.Node, now trace.Local) (replies []string) {
	for _, args := range lines("XINFO STREAM s; XRANGE s - +; XINFO GROUPS s; XINFO CONSUMERS s g; XPENDING s g - + 99") {
		replies = append(replies, n.Exec(now, args).Reply.String())
	}
	return replies
}

func TestStreamsSurviveCrashesAndFailover(t *testing.T) {
	const later = trace.Local(2 * trace.Second)
	primary, follower, latecomer := newNode(t, "n1"), newNode(t, "n2"), newNode(t, "n3")
	primary.Reset("n1", redis.EverySecond)
	follower.SetRole(redis.Replica, "n1")
	latecomer.SetRole(redis.Replica, "n1")
	for _, args := range lines(fillStreams) {
		follower.Apply(0, primary.Exec(0, args).Effects)
	}
	latecomer.Load(0, primary.Snapshot())
	want := describeStream(primary, later)

	// These writes reach neither the disk nor the replicas.
	for _, args := range lines("XACK s g 1; XREADGROUP GROUP g C STREAMS s >; XDEL s 2; XADD s MAXLEN 3 * n 6") {
		primary.Exec(later, args)
	}
	if slices.Equal(describeStream(primary, later), want) {
		t.Fatal("the writes changed nothing")
	}
	primary.Crash(later, redis.Policy)
	primary.Restart()
	for _, n := range []*redis.Node{primary, follower, latecomer} {
		n.SetRole(redis.Primary, "")
		if got := describeStream(n, later); !slices.Equal(got, want) {
			t.Errorf("%s holds\n%q, want\n%q", n.ID(), got, want)
		}
		res := n.Exec(later, strings.Fields("XAUTOCLAIM s g C 1000 0 COUNT 1"))
		const shown = `(stream) length 5 [ 1-0 "n=1" 1-1 "n=2" 2-0 "n=3" 3-0 "n=4" 5-0 "n=5" ] group "g" unread 2 pending 3 [ 1-0 "C" 2 1-1 "A" 1 2-0 "B" 1 ]`
		if got := res.Keys[0].Value; got != shown {
			t.Errorf("%s shows %s, want %s", n.ID(), got, shown)
		}
		redis.CheckIndex(t, n)
	}
}

func TestStreamLimits(t *testing.T) {
	n := newNode(t, "n1")
	expect := func(line, want string) {
		t.Helper()
		res := n.Exec(0, strings.Fields(line))
		if got := res.Reply.String(); !strings.Contains(got, want) || res.Reply.IsError() && len(res.Effects) > 0 {
			t.Fatalf("%.60s returned %.200s with %d effects, want %q", line, got, len(res.Effects), want)
		}
		if size := len(res.Keys[0].Value); size > 2<<10 {
			t.Fatalf("%.60s shows %d bytes", line, size)
		}
	}
	for range 4096 {
		expect("XADD s * n 1", `"0-`)
	}
	expect("XADD s * n 1", "limit of 4096 entries")
	expect("XADD s MAXLEN 4096 * n 1", `"0-4097"`)
	expect("XGROUP CREATE s g 0", "OK")
	expect("XREADGROUP GROUP g A STREAMS s >", "limit of 4096 groups, consumers and pending entries")
	expect("XREADGROUP GROUP g A COUNT 4000 STREAMS s >", `"0-2"`)
	expect("XREAD STREAMS"+strings.Repeat(" s", 20)+strings.Repeat(" 0", 20), "limit of 4 MiB")

	large := "XADD large * n " + strings.Repeat("x", 60_000)
	for range 8 {
		expect(large, `"0-`)
	}
	expect(large, "OOM")
	expect("XACK s g 0-2", "(integer) 1")
	expect("XTRIM large MAXLEN 1", "(integer) 7")
	expect(large, `"0-9"`)
	redis.CheckIndex(t, n)
}
