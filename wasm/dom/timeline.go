//go:build js

package dom

import (
	"strings"
	"syscall/js"

	"lockstep/internal/picture/depiction"
	"lockstep/internal/picture/motion"
	"lockstep/internal/picture/timechart"
	"lockstep/internal/playground/shop"
	"lockstep/sim/trace"
	"lockstep/web/player"
	"lockstep/web/scene"
)

// timeline holds the lanes or the pile of a figure, and reads a run again only when it changes.
type timeline struct {
	off                bool // the figure has no lanes
	own, other, before cachedChart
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
		frame.Pile = depiction.Choose(events[0], string(o.Detail)).Pile
		c.key, c.chart = key, timechart.New(events, o.Words, frame)
	}
	return c.chart
}

// updateTimeline returns the figure's lanes or pile, or nil. The result is the
// same pointer for as long as only the playhead moves.
func (f *figure) updateTimeline(s *trace.State) *timechart.View {
	t, p, detail := &f.timeline, f.controller.Player(), f.topology.options.Detail
	requested := detail.Simple() && f.root.Call("hasAttribute", "data-lanes").Bool()
	if t.off || shop.In(s) && !requested && f.stageView != nil { // reading a long run would delay each tap
		return nil
	}
	view, frame := timechart.View{Labels: f.labels}, data(f.root, "chart")
	view.Chart = f.chartOf(&t.own, p, frame)
	if view.Chart == nil {
		return nil
	}
	if f.labels[0] != "" {
		view.Other = f.chartOf(&t.other, f.controller.ComparedRun(), frame)
	}
	view.Lanes = requested || s.HasTraffic() && depiction.Choose(s.History[0], string(detail)).Charted
	switch {
	case !view.Lanes:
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
		f.topology.options.Playback.MaxHeight = parseCount(pixels)
	}
}

// fit chooses the layout of the picture in a container. If the page fixes the container's height, the
// routes are shortened to fit. In a wide one, that lets the page enlarge the picture by up to a quarter.
func (g *topology) fit(window, container js.Value) {
	o, room := &g.options, width(container)
	o.Layout, o.Playback.MaxWidth, o.Playback.MaxHeight = scene.Narrow, room*motion.WideWidth/minWidePicture, 0
	if room >= minWidePicture {
		o.Layout = scene.Stage
	}
	picture := container.Get("firstElementChild")
	if picture.IsNull() || window.Call("getComputedStyle", picture).Get("position").String() != "absolute" {
		return
	}
	natural := motion.WideWidth
	switch {
	case o.Detail.Simple():
	case o.Playback.MaxWidth >= motion.WideWidth+motion.TableWidth:
		natural += motion.TableWidth
	case o.Playback.MaxWidth >= motion.NarrowWidth+motion.TableWidth:
		o.Layout, natural = scene.Narrow, motion.NarrowWidth+motion.TableWidth
	default:
		o.Playback.MaxHeight = 1 // the shortest routes, because the table goes below
		return
	}
	enlarged := min(max(room, natural), natural*5/4)
	o.Playback.MaxHeight = container.Get("clientHeight").Int() * natural / enlarged
}
