package scene

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/picture/timechart"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/thing"
)

// Lanes (DetailRace) are chosen if a run has at most fewRequests requests, or at most
// manyRequests if its rules concern individual requests.
const (
	fewRequests  = 12
	manyRequests = 100
)

// ViewOf returns the picture that suits a run with traffic, given its start event.
func ViewOf(start *trace.Event) Detail {
	aboutOrder := start.Declared(trace.RuleStaleRead) != nil || start.Declared(trace.RuleLostMessage) != nil ||
		start.Declared(trace.RuleDuplicateEffect) != nil
	if start.Count <= fewRequests || aboutOrder && start.Count <= manyRequests {
		return DetailRace
	}
	return DetailLoad
}

const (
	trafficHeight = 360 * px
	stripHeight   = 40 * px
)

// drawTraffic draws a run with traffic as lanes or as a pile. An interactive picture has a strip of
// the run's machines above it.
func (d *drawing) drawTraffic() {
	v := simpleView{drawing: d, wide: d.o.Layout == Stage}
	view := d.o.Detail
	if !view.Traffic() {
		view = ViewOf(d.st.History[0])
	}
	d.o.Detail = DetailKeys
	chart := d.o.Timeline
	if chart == nil {
		chart = d.chartOfState(view)
	}
	area := box{H: max(trafficHeight, chart.MinHeight())}
	if chart.Other != nil {
		area.H = simpleHeight
	}
	if d.o.Hands {
		area.Y = stripHeight
	}
	v.setSize(area.Bottom())
	area.W = v.plan.w
	v.Class += " scene-" + string(view)
	v.Label = d.o.Words.Say("scene.title." + string(view))
	v.drawChart(chart, area)
	if d.o.Hands {
		v.machineStrip()
	}
}

// chartOfState returns the chart of what the state remembers, for a caller that has no trace.
func (d *drawing) chartOfState(view Detail) *timechart.View {
	runs := [][]*trace.Event{remembered(d.st)}
	chart := new(timechart.View)
	if c := d.o.Compare; c != nil && c.Other != nil && c.Other.HasTraffic() {
		runs, chart.Labels = append(runs, remembered(c.Other)), c.Labels
	}
	frame := timechart.Fit(timechart.Frame{Pile: view == DetailLoad}, timechart.Runs{Events: runs, Compared: len(runs) == 2})
	if chart.Chart = timechart.New(runs[0], d.o.Words, frame); len(runs) == 2 {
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

// drawChart draws a chart with its labels, and makes it the picture's description.
func (v *simpleView) drawChart(chart *timechart.View, area box) {
	if !v.o.Hands {
		v.BeginDescription()
		v.Escape(chart.Describe(v.t))
		v.EndDescription()
	}
	chart.Draw(v.Picture, area, v.t)
}

// machineStrip draws the clients, nodes and table that fit in one row, each with a hit target.
func (v *simpleView) machineStrip() {
	const y, h, gap, maxNodes, step = 4 * px, 30 * px, 8 * px, 3, 38 * px
	target := func(t thing.Thing, b box, name string, fault wording) {
		if fault.key == "" {
			fault = say("scene.traffic.up")
		}
		v.Begin("target", t.String(), v.withSelection(t, "target"), b.X, b.Y)
		v.OpenHit(t.String(), cardHitBox(b.W, b.H), 14*px)
		v.Escape(name + ": " + v.translate(fault))
		v.CloseHit()
		v.End()
	}
	x := v.plan.w - 8*px
	store := func(t thing.Thing, name string, fault wording) {
		name = v.truncate("", 80*px, name)
		b, class := draw.At(0, y, v.width("", name)+16*px, h), "store"
		if fault.key != "" {
			class += " faulty"
		}
		b.X, x = x-b.W, x-b.W-gap
		v.Begin("node", t.Name, class, 0, 0)
		v.Rect("card", b, 8*px)
		v.label("mid", b.MidX(), b.MidY(), name)
		v.End()
		target(t, b, name, fault)
	}
	if table := v.st.Table(); table != nil {
		var fault wording
		if table.Down {
			fault = say("scene.crashed")
		}
		store(thing.Thing{Kind: thing.Node, Name: table.ID}, table.ID, fault)
	}
	for j := min(v.numNodes, maxNodes) - 1; j >= 0; j-- {
		n, name := &v.st.Nodes[j], v.o.Words.Say("scene.store.redis")
		if v.numNodes > 1 {
			name = string(n.ID)
		}
		store(nodeThing(n), name, v.storeFault(n))
	}
	shown := v.numClients
	if fit := int((x - 4*px) / step); shown > fit {
		shown = max(fit-1, 0)
		v.Begin("crowd", "", "crowd", 0, 0)
		v.label("muted", 8*px+unit(shown)*step, y+h/2, "+"+strconv.Itoa(v.numClients-shown))
		v.End()
	}
	for i := range shown {
		c, b := &v.st.Clients[i], draw.At(8*px+unit(i)*step, y, h, h)
		who := draw.Identify(i, string(c.ID))
		fault, icon := v.podFault(c)
		v.Begin("client", string(c.ID), "pod "+who.Class, 0, 0)
		v.Badge(&who, b.MidX(), b.MidY(), draw.Large, c.Down)
		if fault.key != "" {
			v.dot("amber", icon, b.Right()-2*px, b.Bottom()-4*px)
		}
		v.End()
		target(thing.Thing{Kind: thing.Client, Name: string(c.ID)}, b, v.translate(say("scene.pod.name", "client", string(c.ID))), fault)
	}
}
