package scene

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/picture/depiction"
	"lockstep/internal/picture/labels"
	"lockstep/internal/picture/motion"
	"lockstep/internal/picture/timechart"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/thing"
)

// ViewOf returns the picture that suits a run with traffic, given its start event.
func ViewOf(start *trace.Event) Detail { return chartName(depiction.Choose(start, "")) }

func chartName(c depiction.Choice) Detail {
	if c.Pile {
		return DetailLoad
	}
	return DetailRace
}

const (
	trafficHeight  = 360 * px
	comparedHeight = 400 * px
	stripHeight    = 40 * px
)

// drawTraffic draws a run with traffic as lanes or as a pile. An interactive picture has a strip of
// the run's machines above it.
func (d *drawing) drawTraffic() {
	view, chart := chartName(d.choice), d.chart()
	area := box{H: max(trafficHeight, chart.MinHeight())}
	if chart.Other != nil {
		area.H = comparedHeight
	}
	if d.o.Hands {
		area.Y = stripHeight
	}
	d.drawChart(chart, area)
	d.Class += " scene-" + string(view)
	d.Label = d.o.Words.Say("scene.title." + string(view))
	if d.o.Hands {
		d.machineStrip()
	}
}

// chart returns the caller's timeline, or else the chart of what the state remembers.
func (d *drawing) chart() *timechart.View {
	if d.o.Timeline != nil {
		return d.o.Timeline
	}
	runs := [][]*trace.Event{remembered(d.st)}
	chart := new(timechart.View)
	if c := d.o.Compare; c != nil && c.Other != nil && c.Other.HasTraffic() {
		runs, chart.Labels = append(runs, remembered(c.Other)), c.Labels
	}
	frame := timechart.Fit(timechart.Frame{Pile: d.choice.Pile}, timechart.Runs{Events: runs, Compared: len(runs) == 2})
	chart.Chart = timechart.New(runs[0], d.o.Words, frame)
	if len(runs) == 2 {
		chart.Other = timechart.New(runs[1], d.o.Words, frame)
	}
	return chart
}

// remembered returns the events that a state keeps, in order.
func remembered(s *trace.State) []*trace.Event {
	events := slices.Clone(s.History)
	for i := range s.Broken {
		events = append(events, &s.Broken[i])
	}
	if s.Stopped != nil {
		events = append(events, s.Stopped)
	}
	slices.SortFunc(events, func(a, b *trace.Event) int { return cmp.Compare(a.Seq, b.Seq) })
	return events
}

// drawChart makes a chart the whole picture and its description. It sets the width of area.
func (d *drawing) drawChart(chart *timechart.View, area box) {
	d.Width, d.Height, d.Small, d.Class = motion.NarrowWidth, int(area.Bottom()/px), 13*px, "scene-simple"
	if d.o.Layout == Stage {
		d.Width, d.Class = motion.WideWidth, "scene-simple scene-wide"
	}
	if !d.o.Hands {
		d.BeginDescription()
		d.Escape(chart.Describe(d.t))
		d.EndDescription()
	}
	area.W = unit(d.Width) * px
	chart.Draw(d.Picture, area, d.t)
}

func (d *drawing) machineTarget(t thing.Thing, b box, name string, fault labels.Text) {
	d.drawTarget(motion.Target{Thing: t, Box: b}, func() { d.sayFault(name, fault) })
}

func (d *drawing) sayFault(name string, fault labels.Text) {
	if fault.Key == "" {
		fault = labels.Say("scene.traffic.up")
	}
	d.Escape(name + ": " + d.translate(fault))
}

func tableFault(table *trace.TableState) labels.Text {
	if table.Down {
		return labels.Say("scene.crashed")
	}
	return labels.Text{}
}

// machineStrip draws the clients, nodes and table that fit in one row, each with a hit target.
func (d *drawing) machineStrip() {
	const y, h, gap, maxNodes, step, baseline = 4 * px, 30 * px, 8 * px, 3, 38 * px, 24 * px
	x := unit(d.Width)*px - gap
	store := func(t thing.Thing, name string, fault labels.Text) {
		b, class := draw.At(0, y, min(draw.TextWidth(name, d.Small, false), 80*px)+16*px, h), "store"
		if fault.Key != "" {
			class += " faulty"
		}
		b.X, x = x-b.W, x-b.W-gap
		d.Begin("node", t.Name, class, 0, 0)
		d.Rect("card", b, 8*px)
		d.Literal("small mid", b.MidX(), baseline, 80*px, name)
		d.End()
		d.machineTarget(t, b, name, fault)
	}
	if table := d.st.Table(); table != nil {
		store(thing.Thing{Kind: thing.Node, Name: table.ID}, table.ID, tableFault(table))
	}
	for j := min(d.numNodes, maxNodes) - 1; j >= 0; j-- {
		n, name := &d.st.Nodes[j], d.o.Words.Say("scene.store.redis")
		if d.numNodes > 1 {
			name = string(n.ID)
		}
		store(thing.Thing{Kind: thing.Node, Name: string(n.ID)}, name, d.labels.NodeFault(n))
	}
	shown := d.numClients
	if fit := int((x - 4*px) / step); shown > fit {
		shown = max(fit-1, 0)
		d.Begin("crowd", "", "crowd", 0, 0)
		d.Literal("muted", gap+unit(shown)*step, baseline, step, "+"+strconv.Itoa(d.numClients-shown))
		d.End()
	}
	for i := range shown {
		c, b := &d.st.Clients[i], draw.At(gap+unit(i)*step, y, h, h)
		who := draw.Identify(i, string(c.ID))
		fault, _ := d.labels.ClientFault(c)
		d.Begin("client", string(c.ID), "pod "+who.Class, 0, 0)
		d.Badge(&who, b.MidX(), b.MidY(), draw.Large, c.Down)
		if fault.Key != "" {
			d.Circle("fault", b.Right()-2*px, b.Bottom()-4*px, 9*px)
			d.Path("fault-mark", draw.Bolt, b.Right()-2*px, b.Bottom()-4*px)
		}
		d.End()
		d.machineTarget(thing.Thing{Kind: thing.Client, Name: string(c.ID)}, b, d.o.Words.Say("scene.pod.name", "client", string(c.ID)), fault)
	}
}
