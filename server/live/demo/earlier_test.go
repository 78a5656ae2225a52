//go:build unix

package demo

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/server/course/demolist"
	"lockstep/server/live/livepage"
	"lockstep/server/live/realredis/realtest"
	"lockstep/sim/testing/golden"
	"lockstep/sim/trace"
)

// accidents matches what differs between two runs: tokens, ports, how a node was killed, and the sentinel that spoke first.
var accidents = regexp.MustCompile(`[0-9a-f]{4}…|\b\d{4,}\b|SIGKILL → pid \d+|killed \(simulated\)|^s\d`)

// outline returns a run's deciding lines and its result. Sentinel announces the new primary in its own
// time, so that line comes last.
func outline(t *testing.T, run *livepage.EarlierRun) string {
	var lines, announcements []string
	for _, line := range run.DecidingLines(english(t)) {
		if line = accidents.ReplaceAllString(line, "_"); strings.Contains(line, "+switch-master") {
			announcements = append(announcements, line)
		} else {
			lines = append(lines, line)
		}
	}
	c := run.Conclude(english(t))
	return strings.Join(slices.Concat(lines, announcements, []string{c.Outcome, c.Answer.Headline, c.Answer.Reason}), "\n")
}

// awaitAnnouncement waits for the last lines that a failover logs, as a presenter's pause does.
func awaitAnnouncement(t *testing.T, l *Lab) {
	eventually(t, "+switch-master and the key's reading", func() bool {
		_, rest, _ := strings.Cut(logText(t, l), "+switch-master")
		return strings.Contains(rest, "n2 GET")
	})
}

// Each demo is played as a presenter would, and must end as its stored run does. make earlier-runs stores them.
func testEarlierRuns(t *testing.T, on servers) {
	cases := map[string]struct {
		open            func(*testing.T) *Lab
		outcome, reason string
		log             []string
		then            func(*testing.T, *Lab)
	}{
		demolist.Failover: {on.failover, trace.VerdictBroken, "An item is sold twice.Replication was blocked on purpose. n1 crashed before",
			[]string{"A→n1 SET", on.killed("n1"), "n2 GET lock:stock-7 (nil)", "B→n2 SET"}, nil},
		demolist.Wait.Name(): {on.variant(demolist.Wait), trace.VerdictOK,
			"nothing is sold.WAIT returned 0 to A, because replication was blocked. After n1 crashed, WAIT returned 0 to B, because n2 had no replica. WAIT is still not safe",
			[]string{"A→n1 WAIT 1 1000 (integer) 0", "A→n1 EVAL", on.killed("n1"), "B→n2 WAIT 1 1000 (integer) 0", "B→n2 EVAL"}, nil},
		demolist.Fencing.Name(): {on.variant(demolist.Fencing), trace.VerdictGuarded, "fencing rejected", []string{"A→n1 SET", "B→n2 SET"}, wantRecovery},
		demolist.Planned.Name(): {on.splitBrain, trace.VerdictBroken, plannedConclusion, plannedLog, nil},
		demolist.RedlockCrash: {on.crash, trace.VerdictOK, "4 of 5 nodes still have",
			[]string{"A→n1–n5 SET", "n1–n5: OK", on.killed("n1"), "B→n1–n5 SET", "n1: no reply; n2–n5: (nil)"}, nil},
		demolist.Redlock:          {on.redlock, trace.VerdictGuarded, "fencing rejected", []string{"A→n1–n5 SET", `"pexpire"`, "B→n1–n5 SET"}, nil},
		demolist.RedlockNoFencing: {on.unfencedRedlock, trace.VerdictBroken, "expired", []string{"A→n1–n5 SET", `"pexpire"`, "B→n1–n5 SET"}, nil},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := c.open(t)
			realtest.Must(t, l.followGuide(func(step string) {
				switch step {
				case promotionStep:
					awaitAnnouncement(t, l)
				case "resume": // otherwise A is so nearly in time that its slow attempt counts as a cause
					time.Sleep(time.Duration(nodeTimeout) * time.Microsecond)
				}
			}))
			checkConclusion(t, l, c.outcome, c.reason)
			wantLog(t, l, c.log...)
			source := l.Source()
			listed, _ := demolist.Find(name)
			if p := source.Prediction; p == nil && listed.Prediction != "" || p != nil && (p.ID != listed.Prediction || p.Answer() != listed.Right) {
				t.Errorf("the prediction is %+v, but class tables grade it by %+v", p, listed)
			}
			fresh := source.Record()
			if t.Failed() {
				return
			}
			if golden.Updating() && !on.simulated {
				realtest.Must(t, os.WriteFile("../livepage/"+livepage.EarlierRunFile(name), fresh.Encode(), 0o644))
				return
			}
			stored, err := livepage.LoadEarlierRun(name)
			realtest.Must(t, err)
			if got, want := outline(t, fresh), outline(t, stored); got != want {
				t.Errorf("on %s, the demo ends with:\n%s\nThe stored run has:\n%s\nIf the demo has changed, run make earlier-runs.", fresh.Version, got, want)
			}
			if c.then != nil {
				c.then(t, l)
			}
		})
	}
}

func wantRecovery(t *testing.T, l *Lab) {
	perform(t, l, "s1", verbKill, verbRestart)
	perform(t, l, "n1", verbRestart)
	perform(t, l, "B", verbAcquire)
	eventually(t, "the old primary to replicate the lock", func() bool {
		n := l.node("n1")
		return n.Role == trace.RoleReplica && len(n.Keys) == 1
	})
	if got := l.Close(); got != trace.VerdictGuarded {
		t.Errorf("the verdict is %s, want guarded", got)
	}
}
