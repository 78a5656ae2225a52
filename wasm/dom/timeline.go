//go:build js

package dom

import (
	"lockstep/internal/picture/timechart"
	"lockstep/sim/trace"
	"lockstep/web/player"
	"lockstep/web/scene"
	"lockstep/web/thing"
)

// timeline holds the lanes or the pile of a figure, and reads a run again only when it changes.
type timeline struct {
	off                bool // the figure shows no lanes below its boxes
	own, other, before cachedChart
	recent             *timechart.Recent // nil unless the figure follows a live session
	view               *timechart.View
}

type cachedChart struct {
	key   chartKey
	chart *timechart.Chart
}

// chartKey identifies what a chart was read from.
type chartKey struct {
	player *player.Player
	steps  int
	frame  string
	detail scene.Detail
}

// chartOf returns the chart of the run in p, which may be nil.
func (f *figure) chartOf(c *cachedChart, p *player.Player, encoded string) *timechart.Chart {
	if p == nil || p.Steps() == 0 {
		return nil
	}
	o := &f.topology.options
	if key := (chartKey{p, p.Steps(), encoded, o.Detail}); key != c.key {
		events, frame := timechart.Events(p), timechart.ParseFrame(encoded)
		frame.Local = o.Detail == scene.DetailMutex
		frame.Pile = o.Detail == scene.DetailLoad || !o.Detail.Traffic() && scene.ViewOf(events[0]) == scene.DetailLoad
		c.key, c.chart = key, timechart.New(events, o.Words, frame)
	}
	return c.chart
}

// updateTimeline returns what the figure draws against time, or nil. The result is the same pointer
// for as long as only the playhead moves.
func (f *figure) updateTimeline(s *trace.State, now trace.Time) *timechart.View {
	t, p := &f.timeline, f.controller.Player()
	if t.recent != nil && len(s.Resources) > 0 {
		return t.recent.View(s, now, f.topology.options.Words)
	}
	if t.off || t.recent != nil || !s.HasTraffic() && !f.topology.options.Detail.Simple() {
		return nil
	}
	frame := data(f.root, "chart")
	view := timechart.View{Chart: f.chartOf(&t.own, p, frame), Labels: f.labels}
	if view.Chart == nil {
		return nil
	}
	if f.labels[0] != "" {
		view.Other = f.chartOf(&t.other, f.controller.ComparedRun(), frame)
	}
	varied := f.controller.ShowsVariant() || f.stageView != nil && data(f.root, "variant") != ""
	switch {
	case f.guide != nil && f.guide.details:
	case varied && !p.Playing():
		view.Whole, view.Before = true, f.chartOf(&t.before, f.controller.OriginalRun(), frame)
	case f.topology.options.Held != (thing.Thing{}): // a fault's menu points at its box
	case f.stageView == nil || frame != "":
		view.Whole = view.Chart.Concludes(p)
	case len(s.Broken) > 0 && len(s.Clients) > 0 && s.Clients[0].Lock == trace.LockProgram:
		// A failed check opens at its violation. Any other stage keeps its boxes, on which faults are injected.
		view.Whole = view.Chart.Concludes(p) || !p.Playing() && s.Broken[len(s.Broken)-1].T == p.Reached()
	}
	if t.view == nil || *t.view != view {
		t.view = new(view)
	}
	return t.view
}
