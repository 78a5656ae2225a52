package redis_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/sim/redis"
	"lockstep/sim/trace"
)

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
