package timechart_test

import (
	"strings"
	"testing"

	"lockstep/internal/picture/timechart"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

// A presenter explains a failover for minutes after it has happened.
func TestRecentKeepsAFailoverInView(t *testing.T) {
	var events []trace.Event
	for _, e := range play("failover") {
		events = append(events, *e)
	}
	end := trace.Fold(events, events[len(events)-1].T)
	var r timechart.Recent
	r.Reset(trace.Fold(events, 0))
	r.Add(events[trace.Fold(events, 0).Seq:])
	for now, want := range map[trace.Time]bool{20_000 * ms: true, 65_000 * ms: true, 300_000 * ms: true, 900_000 * ms: false} {
		view := r.View(end, now, english())
		if got := view.Describe(now); want && !strings.Contains(got, "n2 replica") {
			t.Errorf("at %d, the promoted node's row is renamed: %s", now, got)
		}
		var p draw.Picture
		p.Reset(now, draw.Options{})
		view.DrawThin(&p, draw.At(0, 0, 600*draw.Px, 100*draw.Px), now)
		if svg := string(p.SVG()); strings.Contains(svg, `class="overlap"`) != want || strings.Contains(svg, "bolt") != want {
			t.Errorf("at %d, the overlap and the crash should be drawn: %t\n%s", now, want, svg)
		}
	}
}
