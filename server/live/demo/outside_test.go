//go:build redis && unix

package demo

import (
	"strings"
	"sync"
	"syscall"
	"testing"

	"lockstep/server/live/realredis/realtest"
	"lockstep/sim/trace"
)

func TestOutsideChangesOnIndependentNodes(t *testing.T) {
	t.Parallel()
	l := realServers.crash(t)
	acquire(t, l, "A")
	signal(t, l, "n1", syscall.SIGSTOP)
	eventually(t, "the silence", func() bool { return l.isPaused("n1") })
	signal(t, l, "n1", syscall.SIGCONT)
	eventually(t, "n1 to answer", func() bool { return !l.isPaused("n1") })

	realtest.Must(t, outside(t, l, "n2", "PERSIST", l.key))
	eventually(t, "the TTL to go", func() bool { k := l.node("n2").Keys[0]; return k.Stays && k.Owner == "A" })
	realtest.Must(t, outside(t, l, "n3", "EVAL", `redis.call("del", KEYS[1]) return redis.call("lpush", KEYS[1], "x")`, 1, l.key))
	eventually(t, "the list", func() bool { return l.node("n3").Keys[0].Owner == trace.Operator })

	for _, id := range []string{"n3", "n4", "n5"} {
		realtest.Must(t, outside(t, l, id, "FLUSHALL"))
	}
	acquire(t, l, "B") // before the next poll
	wantConclusion(t, l, trace.VerdictBroken, "FLUSHALL removed the key from n3, n4 and n5")
	wantLog(t, l, "n2 PTTL lock:stock-7 (integer) -1", "WRONGTYPE", "n1,n2: (nil); n3–n5: OK")
	if answer := l.Source().Prediction.Answer(); answer >= 0 {
		t.Errorf("the question about a crash has the answer %d", answer)
	}
}

func signal(t *testing.T, l *Lab, server string, s syscall.Signal) {
	realtest.Must(t, syscall.Kill(l.Source().PID(server), s))
}

func TestConclusionNamesACommandOnceAmongOtherFaults(t *testing.T) {
	t.Parallel()
	x := newTerminal(t, realServers.crash(t))
	acquire(t, x.lab, "A")
	x.run("n1", "DEL KEY")
	x.wantTruePicture()
	perform(t, x.lab, "n2", verbKill, verbRestart)
	perform(t, x.lab, "n3", verbKill, verbRestart)
	if got := x.wantFinish("DEL removed the key from n1"); strings.Count(got, "removed") != 1 {
		t.Errorf("the conclusion is %q", got)
	}
}

func TestProcessesStoppedFromOutside(t *testing.T) {
	t.Parallel()
	crashed := func(l *Lab) bool { return l.node("n1").Down && len(l.node("n1").Keys) == 0 }
	playInterventions(t, realServers, map[string]intervention{
		"kill -9": {
			func(t *testing.T, l *Lab) { signal(t, l, "n1", syscall.SIGKILL) }, crashed,
			[]string{"A→n1 SET lock:stock-7", "NX PX 600000 OK", "signal: killed", "+sdown master", "+odown master", "+switch-master", "B→n2 SET"},
			trace.VerdictBroken, "n1 crashed before",
		},
		"SIGSTOP": {
			func(t *testing.T, l *Lab) { signal(t, l, "n1", syscall.SIGSTOP) },
			func(l *Lab) bool { return l.isPaused("n1") && !l.node("n1").Down },
			[]string{"n1 GET lock:stock-7 no reply", "+switch-master"},
			trace.VerdictBroken, "n1 crashed before",
		},
	})
}

func TestCompareIgnoresAKillByHand(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ step, server string }{
		"the primary, one step early": {firstStep, "n1"},
		"the replica":                 {killPrimaryStep, "n2"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var kill sync.Once
			r := playAndCompare(t, realServers, false, func(l *Lab, step string) {
				if step == c.step {
					kill.Do(func() {
						signal(t, l, c.server, syscall.SIGKILL)
						eventually(t, "the exit", func() bool { return l.node(c.server).Down })
					})
				}
			})
			if r.difference != "" {
				t.Errorf("the run was compared: %s", r.difference)
			}
		})
	}
}
