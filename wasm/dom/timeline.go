//go:build js

package dom

import (
	"strings"

	"lockstep/internal/picture/motion"
	"lockstep/internal/picture/pacing"
	"lockstep/internal/picture/timechart"
	"lockstep/sim/trace"
	"lockstep/web/player"
	"lockstep/web/scene"
)

// timeline holds the lanes or the pile of a figure, and reads a run again only when it changes.
type timeline struct {
	off                bool // the figure has no lanes
	own, other, before cachedChart
	maxHeight          int // of the animated picture; 0 for no limit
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

// updateTimeline returns what the figure draws besides its state, or nil. For a chart, the result is the
// same pointer for as long as only the playhead moves.
func (f *figure) updateTimeline(s *trace.State) *timechart.View {
	t, p, detail := &f.timeline, f.controller.Player(), f.topology.options.Detail
	if !s.HasTraffic() && !detail.Simple() {
		return nil
	}
	view, frame := timechart.View{Labels: f.labels, MaxHeight: t.maxHeight}, data(f.root, "chart")
	if !t.off {
		if view.Chart = f.chartOf(&t.own, p, frame); view.Chart == nil {
			return nil
		}
	}
	if f.labels[0] != "" {
		view.Other = f.chartOf(&t.other, f.controller.ComparedRun(), frame)
	}
	charted := s.HasTraffic() && (detail.Traffic() || !detail.Simple() || !pacing.Animated(s.History[0]))
	view.Lanes = !t.off && (charted || f.root.Call("hasAttribute", "data-lanes").Bool())
	switch {
	case !view.Lanes:
		view.Moment = p.Moment()
	case f.guide != nil && f.guide.details:
	case !p.Playing() && (f.controller.ShowsVariant() || data(f.root, "variant") != ""):
		view.Whole, view.Before = true, f.chartOf(&t.before, f.controller.OriginalRun(), frame)
	default:
		view.Whole = data(f.root, "lanes") == "whole" || view.Chart.Concludes(p)
	}
	if t.view == nil || *t.view != view {
		t.view = new(view)
	}
	return t.view
}

// measureHeight reads the height that the stylesheet allows the animated picture.
func (f *figure) measureHeight() {
	if svg := f.container.Call("querySelector", ".scene-simple"); !svg.IsNull() {
		limit := f.page.window.Call("getComputedStyle", svg).Get("maxHeight").String()
		pixels, _, _ := strings.Cut(strings.TrimSuffix(limit, "px"), ".")
		f.timeline.maxHeight = parseCount(pixels)
	}
}

// fillContainer fits the animated picture to a container whose size the layout fixes. In a wide one,
// shorter routes let the page enlarge the picture by up to a quarter.
func (f *figure) fillContainer() {
	f.timeline.maxHeight = 0
	picture := f.container.Get("firstElementChild")
	if picture.IsNull() || f.page.window.Call("getComputedStyle", picture).Get("position").String() != "absolute" {
		return
	}
	enlarged := min(max(width(f.container), motion.WideWidth), motion.WideWidth*5/4)
	f.timeline.maxHeight = f.container.Get("clientHeight").Int() * motion.WideWidth / enlarged
}
