package lockpanel

import (
	"strings"
	"testing"

	"lockstep/server/testing/coursetest"
	"lockstep/sim/causality"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/picture/timechart"
	"lockstep/web/playground/faultanswer"
	"lockstep/web/text/verdict"
)

// opened returns the answer that an open row shows, and the description of its chart.
func (f *fixture) opened(r *run.Run) (answer, chart string) {
	f.Helper()
	say := coursetest.Phrases(f, "en")
	err := f.playWhole(r, func(played []trace.Event) {
		events := causality.Pointers(played)
		x := faultanswer.OrVerdict(say, events, verdict.Judge(say, events))
		story := timechart.Story{Words: say, Unlocked: true, Runs: []timechart.Run{{Events: events, Answer: x}}}
		answer, chart = plain(faultanswer.Text(say, x)), plain(story.Describe(events[len(events)-1].T))
	})
	if err != nil {
		f.Fatal(err)
	}
	return answer, chart
}

func TestAnOpenRowAnswersItsOwnFault(t *testing.T) {
	const fsync = "No damage. Redis came back with A’s key, because every write is synced to the append-only file (fsync). " +
		"A’s release never reached Redis, so B must wait for the TTL."
	f := newFixture(t)
	for _, c := range []struct {
		typed         string
		fault         Fault
		answer, chart string
	}{
		{"setup=single ttl=1 work=3 watchdog=on", Dead, "The TTL freed its lock, so B could acquire it.", "B: waits. At 3.7 s: the key expires."},
		{"setup=single ttl=1 work=3 watchdog=on", Slow, "its watchdog keeps renewing the lock", "B: waits."},
		{"setup=single ttl=3 work=30 watchdog=on", Slow, "No damage", "B: waits. At 18.1 s: A: renews every 1 s. At 36 s: A: stock: 20 → 19"},
		{"setup=redlock ttl=1 work=3 watchdog=on", Down, "4 of 5 nodes still have A’s key", "n1 crashes."},
		{"setup=redlock ttl=1 work=3 watchdog=on", Pause, "expired while A and its watchdog were paused", "paused"},
		{"setup=redlock ttl=30 work=10", Down, "4 of 5 nodes still have A’s key", "B: waits."},
		{"setup=redlock ttl=30 work=10", Down, "No damage", "B: stock: 19 → 18"},
		{"setup=sentinel ttl=60 work=40 timings=real", Down, "n1 crashed before A’s key was copied to n2", "n1 crashes"},
		{"setup=single ttl=15min work=5min", Split, "write was delayed", "B: waits."},
		{"setup=single ttl=1min work=10min", NoFault, "outlasted the TTL", "A: no lock for 9 min"},
		{"ttl=30 work=50ms down_after=5", Split, "split brain", "s2 and s3. At 8 s: A"}, // the axis begins after the failover,
		{"setup=single ttl=300 work=60 fsync=on", Crash, fsync, "At 5 min: the key expires."},
		{"setup=single ttl=30 work=2 fsync=on", Crash, fsync, "At 30 s: the key expires."},
	} {
		answer, chart := f.opened(rowOf(t, f.rows(f.setup(c.typed)), c.fault).Run)
		if !strings.Contains(answer, c.answer) || !strings.Contains(chart, c.chart) {
			t.Errorf("%s, %s: got %q, with the chart %q", c.typed, c.fault, answer, chart)
		}
	}
}
