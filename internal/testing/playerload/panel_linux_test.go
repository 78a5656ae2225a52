package playerload

import (
	"fmt"
	"testing"
	"time"

	"lockstep/internal/playground/shop"
)

// BenchmarkPanels compares the server's CPU time for the playground's panel with that for a tap.
func BenchmarkPanels(b *testing.B) {
	const panels = 40
	measured := serverBinary(b)
	tapping := runLoad(b, measured, true, (*load).startPlayers)
	tap := tapping.total("cpu-ms") / tapping.taps()
	b.ReportMetric(tap, "cpu-ms/tap")

	s := startServer(b, measured)
	defer s.stop()
	measure := func(name string, path func(i int) string) {
		s.fetch(path(panels), "", "")
		before := s.metric(cpuSeconds)
		for i := range panels {
			s.fetch(path(i), "", "")
		}
		b.ReportMetric(1000*(s.metric(cpuSeconds)-before)/panels/tap, name+"-x-tap")
	}
	measure("default", func(int) string { return "en/rows" })
	for _, setup := range shop.Setups {
		measure(string(setup), func(i int) string { return newPanel(setup, i) })
	}
}

// newPanel returns the path of a typical panel. No two numbers share a cached result.
func newPanel(setup shop.Setup, number int) string {
	return fmt.Sprintf("en/rows?setup=%s&ttl=30&work=%dms&watchdog=on", setup, 2000+number)
}

// enterLocks makes each player enter a new lock once a minute.
func (l *load) enterLocks() {
	l.every(time.Minute/time.Duration(*players), func(i int) {
		l.Go(func() {
			start := time.Now()
			l.fetch(newPanel(shop.Setups[i%len(shop.Setups)], i), "", "")
			l.note("panel-ms", time.Since(start).Seconds()*1000)
		})
	})
}

// BenchmarkPanelWaits measures the waits of players who both tap and enter their own locks.
func BenchmarkPanelWaits(b *testing.B) {
	l := runLoad(b, serverBinary(b), true, func(l *load) {
		l.startPlayers()
		l.Go(l.enterLocks)
	})
	b.ReportMetric(l.percentile("wait-ms", 95), "wait-ms-p95")
	b.ReportMetric(l.percentile("panel-ms", 95), "panel-ms-p95")
	b.ReportMetric(l.taps(), "taps")
	b.ReportMetric(l.total("refused"), "refused")
}
