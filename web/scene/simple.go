package scene

import (
	"lockstep/internal/picture/labels"
	"lockstep/internal/picture/motion"
	"lockstep/web/thing"
)

// drawSimple draws the animated picture, or the whole lanes in its place. It reports false if the run
// has so many machines that it needs the full view.
func (d *drawing) drawSimple() bool {
	chart := d.o.Timeline
	o := motion.Options{
		Words: d.o.Words, Wide: d.o.Layout == Stage,
		Mutexes: d.o.Detail == DetailMutex, Technical: d.o.Detail != DetailMutex && d.o.Detail != DetailBasic, Timing: d.o.Detail == DetailTiming,
	}
	if chart != nil {
		o.Moment, o.MaxHeight, o.Role, o.Unit = chart.Moment, chart.MaxHeight, chart.Role, chart.Unit()
	}
	frame := motion.New(d.Picture, d.st, d.t, o)
	if chart != nil && (chart.Whole || chart.Lanes) {
		height := unit(motion.Height)
		if frame != nil { // the buttons below stay where they are
			height = unit(frame.Size())
		}
		d.Label = d.o.Words.Say("scene.title.race")
		d.drawChart(chart, box{H: max(height*px, chart.MinHeight())})
		return true
	}
	if frame == nil {
		return false
	}
	if !d.o.Hands {
		d.describeSimple()
	}
	if frame.Draw(); d.o.Hands {
		d.simpleTargets(frame)
	}
	return true
}

// describeSimple writes the text alternative. Mutexes and caches are not described as lock nodes.
func (d *drawing) describeSimple() {
	if d.o.Detail != DetailMutex && !d.st.HasTraffic() {
		d.describe()
		return
	}
	d.BeginDescription()
	defer d.EndDescription()
	if d.st.HasTraffic() {
		d.Escape(d.o.Timeline.Describe(d.t))
		return
	}
	for i := range d.st.Clients {
		c := &d.st.Clients[i]
		d.Escape(string(c.ID) + ": " + d.translate(d.labels.Status(c).Title) + ", " + d.translate(labels.MutexState(c)) + ". ")
	}
	for i := range d.st.Resources {
		d.describeResource(&d.st.Resources[i])
	}
}

// simpleTargets adds a hit target over each box of the animated picture.
func (d *drawing) simpleTargets(frame *motion.Frame) {
	target := func(t thing.Thing, kind string, label func(w, h unit)) {
		if b, ok := frame.Box(t.Name); ok {
			d.beginCard(t, kind, "target", b.X, b.Y)
			label(b.W, b.H)
			d.End()
		}
	}
	for i := range d.st.Clients {
		c := &d.st.Clients[i]
		target(thing.Thing{Kind: thing.Client, Name: string(c.ID)}, "client-target", func(w, h unit) { d.clientTarget(c, w, h) })
	}
	for j := range d.st.Nodes {
		n := &d.st.Nodes[j]
		target(nodeThing(n), "node-target", func(w, h unit) { d.nodeTarget(n, w, h) })
	}
	for k := range d.st.Resources {
		target(thing.Thing{Kind: thing.Resource, Name: d.st.Resources[k].ID}, "resource-target", func(w, h unit) { d.resourceTarget(k, w, h) })
	}
	if table := d.st.Table(); table != nil {
		b, _ := frame.Box(table.ID)
		d.machineTarget(thing.Thing{Kind: thing.Node, Name: table.ID}, b, table.ID, tableFault(table))
	}
}
