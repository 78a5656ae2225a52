//go:build redis

package redis_test

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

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
