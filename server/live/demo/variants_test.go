//go:build unix

package demo

import (
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/server/course/demolist"
	"lockstep/server/live/realredis/realtest"
	"lockstep/server/live/redislog"
	"lockstep/sim/analysis/livereading"
	"lockstep/sim/testing/golden"
	"lockstep/sim/trace"
)

// plannedConclusion holds before and after the sentinels have demoted n1.
const plannedConclusion = "An item is sold twice.An operator started a failover, and n1 granted A the lock after n2 had stopped replicating (split brain), " +
	"so B acquired the lock too."

var plannedLog = []string{"SENTINEL FAILOVER lock OK", "role:master", "A→n1 SET", "B→n2 SET"}

// explanation returns the lines that the log keeps on display with the two grants.
func explanation(l *Lab) (lines []string) {
	entries := l.feed.Entries(math.MaxInt, math.MaxInt)
	for _, number := range redislog.Explaining(entries) {
		lines = append(lines, entries[number-1].Words[0])
	}
	return lines
}

// openSplitBrain returns a planned failover after its first step. The window closes when s1 learns of
// the promotion from INFO. So that a busy machine cannot miss it, s1 sends PING instead until A has the lock.
// A simulated sentinel cannot rename a command.
func (on servers) splitBrain(t *testing.T) *Lab {
	l := on.variant(demolist.Planned)(t)
	renameInfo := func(to string) {
		if !on.simulated && !golden.Updating() { // a stored run shows the real window
			realtest.Must(t, outside(t, l, "s1", "SENTINEL", "SET", masterName, "rename-command", "INFO", to))
		}
	}
	renameInfo("PING")
	follow(t, l, failOverStep)
	eventually(t, "A to hold the lock", l.can(verbWrite, "A"))
	renameInfo("INFO")
	return l
}

// While the presenter talks, the sentinels make n1 a replica, and it discards A's key.
func testPlannedFailoverWaitsForThePresenter(t *testing.T, on servers) {
	l := on.splitBrain(t)
	var steps []string
	played := make(chan error, 1)
	go func() { // so that the minute passes while this test awaits its turn
		played <- l.Play(func(step string) {
			steps = append(steps, step)
			time.Sleep(20 * time.Second)
		})
	}()
	t.Parallel()
	realtest.Must(t, <-played)
	if !slices.Equal(steps, []string{promotionStep, secondWritesStep, firstWritesStep}) {
		t.Errorf("the later steps are %q", steps)
	}
	wantConclusion(t, l, trace.VerdictBroken, plannedConclusion)
	if l.node("n1").Role != trace.RoleReplica || strings.Contains(conclude(t, l).Why, "lost A’s key") {
		t.Errorf("n1 has not been demoted, or the verdict blames that: %s", conclude(t, l).Why)
	}
	wantLog(t, l, plannedLog...)
	wantRequestedFailover(t, l)
	if got := explanation(l); !slices.Equal(got, []string{"SENTINEL", "INFO", "+switch-master", "GET"}) {
		t.Errorf("the log keeps %q", got)
	}
}

func testPlannedFailoverThatMissesItsWindowSaysSo(t *testing.T, on servers) {
	l := on.variant(demolist.Planned)(t)
	eventually(t, "the failover to start", func() bool { return outside(t, l, "s1", "SENTINEL", "FAILOVER", masterName) == nil })
	eventually(t, "the sentinels to name n2", l.pair.switched)
	acquire(t, l, "A")
	wantConclusion(t, l, trace.VerdictOK, "B was refused. A missed the window: the sentinels already named n2")
}

func wantRequestedFailover(t *testing.T, l *Lab) {
	t.Helper()
	if !newTerminal(t, l).observed("n2", livereading.Announced) {
		t.Error("the picture never learns that the sentinels name n2")
	}
	reason := conclude(t, l).Answer.Reason
	t.Log(reason)
	if !regexp.MustCompile(`(?i)failover`).MatchString(reason) || regexp.MustCompile(`crashed|Outside`).MatchString(reason) {
		t.Errorf("the conclusion does not blame the requested failover alone: %s", reason)
	}
}

func testConclusionOmitsACrashThatCausedNothing(t *testing.T, on servers) {
	x := newTerminal(t, on.failover(t))
	perform(t, x.lab, "n2", verbBlock)
	acquire(t, x.lab, "A")
	perform(t, x.lab, "n2", verbKill, verbRestart)
	x.await("n2", livereading.LinkDown)
	eventually(t, "the failover to start", func() bool { return outside(t, x.lab, "s1", "SENTINEL", "FAILOVER", masterName) == nil })
	awaitAnnouncement(t, x.lab)
	x.wantFinish("An item is sold twice.")
	wantRequestedFailover(t, x.lab)
	if got := explanation(x.lab); !slices.Equal(got, []string{"+switch-master", "GET"}) {
		t.Errorf("the log keeps %q", got)
	}
}

func testWaitConfirmsAKeyThatIsReplicated(t *testing.T, on servers) {
	l := on.variant(demolist.Wait)(t)
	perform(t, l, "n2", verbBlock, verbUnblock)
	wantConclusion(t, l, trace.VerdictOK, "B was refused.")
	wantLog(t, l, "A→n1 WAIT 1 1000 (integer) 1", on.killed("n1"), "B→n2 SET", "(nil)")
}

func testGuideKeepsReplicationOnOnceRestored(t *testing.T, on servers) {
	l := on.failover(t)
	perform(t, l, "n2", verbBlock, verbUnblock)
	follow(t, l, firstStep, killPrimaryStep)
	wantConclusion(t, l, trace.VerdictOK, "B was refused.")
	if answer := l.Source().Prediction.Answer(); answer >= 0 {
		t.Errorf("the prediction about a blocked link has the answer %d", answer)
	}
}
