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
	"lockstep/wasm/viewer"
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
	blame  string // the line (0 for none) and the time that a failed check names, or ""
}

// chartOf returns the chart of the run in p, which may be nil.
func (f *figure) chartOf(c *cachedChart, p *player.Player, encoded string) *timechart.Chart {
	if p == nil || p.Steps() == 0 {
		return nil
	}
	o := &f.topology.options
	if key := (chartKey{p, p.Steps(), encoded, o.Detail, data(f.root, "blame")}); key != c.key {
		events, frame := timechart.Events(p), timechart.ParseFrame(encoded)
		frame.Local = o.Detail == scene.DetailMutex
		frame.Failed = key.blame != ""
		frame.Pile = depiction.Choose(events[0], string(o.Detail)).Pile
		c.key, c.chart = key, timechart.New(events, o.Words, frame)
		if line, at, ok := strings.Cut(key.blame, " "); ok {
			c.chart.Blame(parseCount(line), trace.Time(parseCount(at)))
		}
	}
	return c.chart
}

// updateTimeline returns the figure's lanes or pile, or nil. The result is the
// same pointer for as long as only the playhead moves.
func (f *figure) updateTimeline(s *trace.State) *timechart.View {
	t, p, detail := &f.timeline, f.controller.Player(), f.topology.options.Detail
	requested := detail.Simple() && f.root.Call("hasAttribute", "data-lanes").Bool()
	if b := f.stageView; requested && b != nil && b.aside.story != nil && data(f.root, "blame") == "" {
		return t.keep(timechart.View{Story: b.aside.story, Lanes: true, Whole: b.aside.whole})
	}
	if t.off || (shop.In(s) && !requested && f.stageView != nil) { // reading a long run would delay each tap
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
	charted := s.HasTraffic() && depiction.Choose(s.History[0], string(detail)).Charted
	if f.stageView != nil && (t.view == nil || t.view.Chart != view.Chart) {
		f.page.changes.flag(f.parts[viewer.Root], "data-charted", charted)
	}
	view.Lanes = requested || charted
	switch {
	case !view.Lanes:
	case f.guide != nil && f.guide.details:
	case !p.Playing() && (f.controller.ShowsVariant() || data(f.root, "variant") != ""):
		view.Whole, view.Before = true, f.chartOf(&t.before, f.controller.OriginalRun(), frame)
	default:
		view.Whole = data(f.root, "lanes") == "whole" || view.Chart.Concludes(p)
	}
	return t.keep(view)
}

// keep returns the last view if it equals this one.
func (t *timeline) keep(view timechart.View) *timechart.View {
	if t.view == nil || *t.view != view {
		t.view = new(view)
	}
	return t.view
}

// fitWidth chooses the layout for a width in CSS pixels, and returns the picture's own width. The
// details may shrink their text to 11 px to keep the table beside the machines.
func (g *topology) fitWidth(room int) int {
	o, natural := &g.options, motion.NarrowWidth
	o.Layout, o.Playback.MaxWidth = scene.Narrow, max(room*13/11, 1)
	beside := o.Playback.MaxWidth - motion.TableWidth
	switch tabled := !o.Detail.Simple(); {
	case tabled && beside >= motion.WideWidth:
		o.Layout, natural = scene.Stage, motion.WideWidth+motion.TableWidth
	case tabled && beside >= motion.NarrowWidth:
		natural += motion.TableWidth
	case room >= minWidePicture:
		o.Layout, natural = scene.Stage, motion.WideWidth
	}
	return natural
}

// labelSize is the font size of a simple picture, in its own units.
const labelSize = 13

// fit chooses the layout of the picture in a container. If the page fixes the container's height, the
// routes are shortened to fit. That lets the page enlarge the picture by a quarter, or in a frame
// until its labels have the container's font size.
func (g *topology) fit(window, container js.Value) {
	room, picture := max(width(container), 1), container.Get("firstElementChild")
	size, _, _ := strings.Cut(strings.TrimSuffix(window.Call("getComputedStyle", container).Get("fontSize").String(), "px"), ".")
	labels := labelSize
	if container.Call("closest", ".detailed").IsNull() {
		labels = max(labels, parseCount(size))
	}
	natural, limit := g.fitWidth(room*labelSize/labels), &g.options.Playback.MaxHeight
	switch {
	case !g.options.Detail.Simple() && natural <= motion.WideWidth:
		*limit = stackedHeight
	case picture.IsNull() || window.Call("getComputedStyle", picture).Get("position").String() != "absolute":
		*limit = 0
	default:
		*limit = container.Get("clientHeight").Int() * natural / min(room, max(natural*5/4, natural*labels/labelSize))
	}
}

// stackedHeight is the height of a stage's machines if the table goes below them.
const stackedHeight = 372

// measureHeight reads the height that the stylesheet allows the animated picture.
func (f *figure) measureHeight() {
	if svg := f.container.Call("querySelector", ".scene-simple"); !svg.IsNull() {
		limit := f.page.window.Call("getComputedStyle", svg).Get("maxHeight").String()
		pixels, _, _ := strings.Cut(strings.TrimSuffix(limit, "px"), ".")
		f.topology.options.Playback.MaxHeight = parseCount(pixels)
	}
}
