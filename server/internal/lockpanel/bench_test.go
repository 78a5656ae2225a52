package lockpanel

import (
	"testing"
	"time"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// BenchmarkPanel compares an uncached panel, remedies included, with the complete simulation of a tapped
// Redlock shop. That baseline omits the tap's verdict and encoding.
func BenchmarkPanel(b *testing.B) {
	for _, typed := range []string{"setup=single ttl=30 work=2", "setup=redlock ttl=30 work=2", "ttl=30 work=2 watchdog=on", "ttl=1h work=2"} {
		b.Run(typed, func(b *testing.B) {
			f := newFixture(b)
			tapped := f.setup("setup=redlock").Run
			tapped.Actions = []run.Action{at(trace.Time(trace.Second), crash("n1", 0))}
			var panel, tap time.Duration
			for b.Loop() {
				start := time.Now()
				f.rows(f.setup(typed))
				middle := time.Now()
				f.verdict(&tapped)
				panel, tap = panel+middle.Sub(start), tap+time.Since(middle)
			}
			b.ReportMetric(float64(panel)/float64(b.N), "ns/op")
			b.ReportMetric(float64(panel)/float64(tap), "x-tap")
		})
	}
}
