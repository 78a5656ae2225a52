package scene

import (
	"lockstep/internal/picture/labels"
	"lockstep/internal/picture/timechart"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/phrase"
	"lockstep/web/thing"
)

// Layout selects the size and arrangement of a picture.
type Layout uint8

const (
	// Figure is 400 px wide, to fit beside a lesson's text, with clients on the left and nodes
	// on the right. It stays legible when scaled to 346 px.
	Figure Layout = iota
	// Stage is 928 px wide, with clients above nodes.
	Stage
	// Narrow is 350 px wide, for phones, with clients above rows of nodes and messages on
	// tracks along the edges. It stays legible when scaled to 330 px.
	Narrow
)

// Options configures a picture.
type Options struct {
	Layout Layout
	Detail Detail
	Words  phrase.Catalog
	Lang   string // language tag of the phrases, for lang attributes
	ID     string // prefix of element ids; must be unique within a page

	Hands bool        // make the picture interactive: selectable objects get hit targets
	Held  thing.Thing // the selected object, whose menu is open

	Passing bool // another frame follows at once, so a dense picture may draw its messages as static arrows

	Compare *Comparison // a second run for the pile; nil for none

	// Timeline is the whole run and the playhead's place in it. If it is nil, a run with locks is
	// a still without lanes, and a run with traffic is drawn from what its state remembers.
	Timeline *timechart.View
}

// Comparison is a second run with traffic, plotted on the same axes as the first.
type Comparison struct {
	Labels [2]string    // names of the first and the second run
	Other  *trace.State // the second run's state, at the same instant as the first
}

// Draw renders s at time t, which must lie between the last event applied to s and the next.
func Draw(s *trace.State, t trace.Time, o Options) *draw.Picture {
	p := new(draw.Picture)
	Redraw(p, s, t, o)
	return p
}

// Redraw is like Draw but reuses p's memory.
func Redraw(p *draw.Picture, s *trace.State, t trace.Time, o Options) {
	if o.ID == "" {
		o.ID = "scene"
	}
	p.Reset(t, draw.Options{Words: o.Words, Lang: o.Lang, ID: o.ID})
	p.Label, p.Hands = o.Words.Say("scene.title"), o.Hands

	d := drawing{Picture: p, o: o, st: s, t: t, numNodes: len(s.Nodes), numClients: len(s.Clients)}
	d.labels = labels.At(s, t, o.Detail == DetailMutex)
	if s.HasTraffic() {
		if !d.animatesTraffic() || !d.drawSimple() {
			d.drawTraffic()
		}
		return
	}
	if o.Detail.Traffic() {
		d.o.Detail = DetailKeys
	}
	if o.Detail.Simple() {
		if d.drawSimple() {
			return
		}
		if o.Layout == Stage && !o.Hands { // the full Stage is too wide for the space of a simple picture
			d.o.Layout = Figure
		}
	}
	d.arrange()
	if d.dense() {
		p.Class += " scene-dense"
	}
	d.nodeSides, d.showSides = d.partitionSides()
	if !o.Hands { // otherwise each hit target carries its own label
		d.describe()
	}
	d.Definitions(d.numClients)
	d.drawTopology()
	d.drawTethers()
	d.drawFaultyLinks()
	// Messages are drawn on top where they cross rows of cards, and in interactive pictures,
	// where they must come last in the focus order.
	messagesOnTop := d.plan.resourcesAbove || d.plan.lowerRow < d.numNodes || d.plan.hasRails || o.Hands
	if !messagesOnTop {
		d.drawMessages()
		d.drawMismatches() // after the messages, which must not cover the labels
	}
	for i := range s.Clients {
		d.drawClient(i)
	}
	for k := range s.Resources {
		d.drawResource(k)
	}
	for i := range s.Nodes {
		d.drawNode(i)
	}
	d.drawLinkTabs()
	if messagesOnTop {
		d.drawMessages()
		d.drawMismatches()
	}
	d.drawViolations()
	if chart := o.Timeline; chart != nil && !o.Detail.Simple() {
		area := draw.At(0, unit(p.Height)*px, unit(p.Width)*px, max(chart.MinHeight(), exportLanesHeight))
		chart.Draw(p, area, t)
		p.Height += int(area.H / px)
	}
}

// exportLanesHeight is the height of the lanes below the full view.
const exportLanesHeight = 320 * px

// drawing holds the state of one call to Redraw.
type drawing struct {
	*draw.Picture
	o                    Options
	st                   *trace.State
	t                    trace.Time
	numNodes, numClients int
	plan                 geometry
	labels               *labels.Reader

	nodeSides [maxNodes]int // partition side of each node, from 1
	showSides bool          // at least two sides of a partition have several nodes

	// The arrow being drawn.
	arrowVertical bool
	arrowCenter   point
}

// inLastEvent reports whether the last event concerns the named client or node. Its card is
// highlighted to match the narration.
func (d *drawing) inLastEvent(name string) bool {
	e := d.st.Last
	switch {
	case e == nil:
		return false
	case e.Node != "":
		return string(e.Node) == name
	case e.Who != "":
		return e.Who == name
	}
	return e.From == name
}

func (d *drawing) translate(t labels.Text) string { return t.In(d.o.Words) }
