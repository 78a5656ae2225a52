package animation

import (
	"math"
	"slices"

	"lockstep/sim/analysis/belief"
	"lockstep/sim/trace"
	"lockstep/web/picture/labels"
	"lockstep/web/playback/pacing"
)

// The picture's size in pixels. It is taller if its rows need that.
const (
	NarrowWidth = 360
	WideWidth   = 600
	Height      = 466
)

const (
	minRoute    = 90 // between two rows
	longRoute   = 190
	gateHeight  = 42
	keyHeight   = 28
	lineHeight  = 17
	roomyNode   = 110 // a narrower node centers its key, and has its TTL below that
	crownedNode = 60  // a narrower node wears its crown above its name
	roomyClient = 150 // a narrower client has its status below its badge, if at all

	lineGap = 22 // between the lines of a row that wraps
	maxKeys = 3  // in a node, unless there are more resources
)

// sizes are the heights that a compact picture reduces.
type sizes struct {
	shortRoute float64 // the least route, on a short screen
	narrowNode float64 // what a node that is not roomy adds to its height
	client     float64 // without its tally
	resource   float64

	// A tally is a row of slots above the count of votes. Its positions are from the client's top.
	tally     float64 // what it adds to the client's height
	slotPitch float64 // the maximum distance between the centers of two slots
	slotY     float64
	countY    float64
}

var (
	usualSizes   = sizes{shortRoute: 40, narrowNode: 8, client: 56, resource: 54, tally: 54, slotPitch: 36, slotY: 23, countY: 48}
	compactSizes = sizes{shortRoute: 34, narrowNode: 4, client: 52, resource: 50, tally: 42, slotPitch: 27, slotY: 16, countY: 36}
)

// A row with more boxes than this wraps.
const (
	nodesPerLine     = 9
	sentinelsPerLine = 5
	clientsPerLine   = 12
	resourcesPerLine = 4
	touchablePerLine = 8 // in a narrow picture, more clients than this are too small for a finger
)

// A layout places the boxes in up to four rows: sentinels, nodes, clients and resources. The space between
// two rows is a route, along which messages fly.
//
// It depends on the run's machines and on the size, never on time. The exception is an empty
// cluster, whose nodes grow if they have more keys than lines.
type layout struct {
	width, height float64
	sizes         sizes
	boxes         map[string]box
	holdersTop    float64 // of an empty cluster's holders

	stepper   *trace.ClientState // the only client drawn, as a list of its steps; or nil
	nodes     []int              // the nodes that store the lock, as indexes into the state's Nodes
	sentinels []*trace.NodeState
	offstage  []*trace.NodeState // the nodes that store no lock, which only the details show
	keys      []string           // the lock keys; each has a line in every node
	quorum    bool               // clients count votes
	tallied   bool               // they have room for a slot for each vote
	gated     bool               // the resource has a gate, or the outline of one
}

// A row is one or more lines of equal boxes.
type row struct {
	ids     []string
	columns int
	w, h    float64
	spread  float64 // the maximum distance between the centers of a line's first and last box
	above   float64 // the fixed space above the row
	weight  float64 // the length of the route above the row, relative to the other routes
}

// arrange computes the frame's layout.
func (f *Frame) arrange() {
	f.findMachines()
	f.findKeys()

	f.sizes = usualSizes
	if f.opts.Compact {
		f.sizes = compactSizes
	}
	f.width = NarrowWidth
	if f.opts.Wide {
		f.width = WideWidth
	}
	f.arrangeRows()

	limit := float64(f.opts.MaxHeight)
	if f.opts.Compact && limit > 0 && f.height > limit {
		f.width = min(math.Floor(f.width*f.height/limit), WideWidth)
		f.arrangeRows()
	}
	if f.opts.Detailed {
		f.placeOffstage(f.innerWidth())
	}
}

// innerWidth returns the picture's width without its margins.
func (f *Frame) innerWidth() float64 {
	if f.opts.Wide {
		return f.width - 48
	}
	return f.width - 16
}

// arrangeRows places the boxes within the picture's width, and sets its height.
func (f *Frame) arrangeRows() {
	inner := f.innerWidth()
	f.tallied = f.quorum && tallyWidth(inner, len(f.state.Clients)) >= minSlotWidth*float64(len(f.nodes))

	_, toldBySteps := f.opts.Moment.Step()
	if toldBySteps && !f.opts.Detailed && f.quorum && len(f.sentinels) == 0 {
		f.arrangeSteps(inner)
		return
	}

	var rows []row
	if len(f.sentinels) > 0 {
		rows = append(rows, f.sentinelRow(inner))
	}
	if len(f.nodes) > 0 {
		rows = append(rows, f.nodeRow(inner))
	}
	if !trace.InEmptyCluster(f.state) {
		rows = append(rows, f.clientRow(inner))
	}
	if r := f.resourceRow(inner); len(r.ids) > 0 {
		rows = append(rows, r)
	}
	f.stack(rows, inner)

	if trace.InEmptyCluster(f.state) { // its nodes grow into the height that is left
		nodes := &rows[len(rows)-1]
		nodes.h += f.heightForMoreKeys(nodes)
		f.stack(rows, inner)
	}
}

// findMachines finds the nodes and sentinels, and whether the picture needs votes or a gate.
func (f *Frame) findMachines() {
	f.nodes = pacing.Nodes(f.state)
	for j := range f.state.Nodes {
		if n := &f.state.Nodes[j]; n.Role == trace.RoleSentinel {
			f.sentinels = append(f.sentinels, n)
		}
	}

	for i := range f.state.Clients {
		c := &f.state.Clients[i]
		f.quorum = f.quorum || f.needsQuorum(c)
		f.gated = f.gated || (c.Fence != "" && len(f.state.Resources) == 1)
	}
	for i := range f.state.Resources {
		f.gated = f.gated || labels.Guarded(&f.state.Resources[i])
	}
}

// findKeys chooses the keys that get a line in each node.
func (f *Frame) findKeys() {
	// A sandbox may have more locks than fit, so those that are held come first.
	for i := range f.state.Clients {
		c := &f.state.Clients[i]
		inSandbox := c.Lock == trace.LockProgram && len(f.state.Resources) == 0
		if !inSandbox || c.Belief != nil {
			f.addKeys(c.Key)
		}
	}
	for i := range f.state.Clients {
		f.addKeys(f.state.Clients[i].Key)
	}
	if len(f.state.History) > 0 {
		for _, set := range f.state.History[0].LockSets {
			f.addKeys(set.Keys...)
		}
	}
	slices.Sort(f.keys)

	if len(f.keys) == 0 || f.state.HasTraffic() {
		f.keys = []string{anyKey}
	}
}

func (f *Frame) addKeys(keys ...string) {
	for _, key := range keys {
		if key != "" && len(f.keys) < max(maxKeys, len(f.state.Resources)) && !slices.Contains(f.keys, key) {
			f.keys = append(f.keys, key)
		}
	}
}

// needsQuorum reports whether a client needs a majority of several nodes.
func (f *Frame) needsQuorum(c *trace.ClientState) bool {
	independent := belief.Primary(f.state) < 0 || f.state.Shards() > 0
	return c.UsesQuorum() && independent && len(c.Nodes) > 1
}

// columns returns how many of n boxes go on each line, so that the lines are about equally full.
func columns(n, perLine int) int {
	lines := max((n+perLine-1)/perLine, 1)
	return max((n+lines-1)/lines, 1)
}

// pitch returns the distance from one line of a row to the next.
func (r *row) pitch() float64 { return r.h + max(lineGap, r.above+8) }

func (r *row) height() float64 { return r.h + r.pitch()*float64(max(len(r.ids)-1, 0)/r.columns) }

// boxWidth returns the width of each of n boxes that share the width inner, with gaps between them.
func boxWidth(inner float64, n int, gap, maxWidth float64) float64 {
	return min((inner+gap)/float64(max(n, 1))-gap, maxWidth)
}

func (f *Frame) sentinelRow(inner float64) row {
	n := columns(len(f.sentinels), sentinelsPerLine)
	r := row{columns: n, w: boxWidth(inner, n, 6, 122), h: 30}
	r.spread = float64(n-1) * max(inner*.3, r.w+6)
	for _, n := range f.sentinels {
		r.ids = append(r.ids, string(n.ID))
	}
	return r
}

func (f *Frame) nodeRow(inner float64) row {
	n := columns(len(f.nodes), nodesPerLine)
	r := row{
		columns: n,
		w:       boxWidth(inner, n, inner/50, 160),
		h:       36 + keyHeight*float64(len(f.keys)),
		spread:  inner,
		weight:  .8,
	}
	for _, j := range f.nodes {
		r.ids = append(r.ids, string(f.state.Nodes[j].ID))
	}

	switch {
	case f.opts.Mutexes: // each mutex is directly above its client
		clients := f.clientRow(inner)
		r.w = clients.w
		r.spread = clients.spread
	case n == 1:
		r.w = 250
	case n == 2: // messages fly straight from one to the other
		r.w = boxWidth(inner, n, minRoute+4, 190)
		r.spread = 302
	case f.quorum:
		r.w = min(r.w, 96)
	}

	if r.w < roomyNode {
		r.h += f.sizes.narrowNode
	}
	if trace.InEmptyCluster(f.state) {
		f.enlargeNodes(&r, inner)
	}
	if f.hasFooters() {
		r.h += lineHeight
	}

	if len(f.sentinels) == 0 {
		r.above = 14 // for the name of a fault
	}
	if f.bannerText().Key != "" {
		r.above += 20
	}
	return r
}

func (f *Frame) clientRow(inner float64) row {
	n := columns(len(f.state.Clients), clientsPerLine)
	wraps := n < len(f.state.Clients)
	if !f.opts.Wide && (f.Hands || wraps) {
		n = columns(len(f.state.Clients), touchablePerLine)
	}
	r := row{columns: n, h: f.sizes.client, spread: 302 * float64(n-1), weight: 1}
	for i := range f.state.Clients {
		r.ids = append(r.ids, string(f.state.Clients[i].ID))
	}

	if f.tallied {
		r.w = tallyWidth(inner, n)
		r.h += f.sizes.tally
		r.weight = 1.2
		return r
	}

	few := n <= 4
	gap := 6.
	if f.opts.Mutexes {
		gap = 24
	} else if few {
		gap = inner / 43
	}
	r.w = boxWidth(inner, n, gap, 200)
	if few && r.w < roomyClient { // the status goes below the badge
		r.h += lineHeight
	}
	return r
}

// tallyWidth returns the width of each of n clients on a line, if they show their votes.
func tallyWidth(inner float64, n int) float64 { return boxWidth(inner, n, 8, 240) }

func (f *Frame) resourceRow(inner float64) row {
	n := columns(len(f.state.Resources), resourcesPerLine)
	if wraps := n < len(f.state.Resources); wraps && !f.opts.Wide {
		n = resourcesPerLine - 1
	}
	r := row{columns: n, w: boxWidth(inner, n, 8, 330), h: f.sizes.resource, spread: inner, above: hang, weight: 1}
	if f.gated {
		r.above = gateHeight
		r.weight = .9 // a route to the gate runs diagonally
	}

	for i := range f.state.Resources {
		r.ids = append(r.ids, f.state.Resources[i].ID)
	}
	if table := f.state.Table(); table != nil {
		r.ids = []string{table.ID}
		r.w = 250
	}
	return r
}

// stack sets the picture's height and places the rows from top to bottom. The routes share the
// height that the boxes leave.
func (f *Frame) stack(rows []row, inner float64) {
	const topMargin, bottomMargin = 4, 6
	rows[0].weight = 0 // there is no route above the first row

	fixed := float64(topMargin + bottomMargin) // the height without the routes
	if len(f.state.Resources) > 1 {
		fixed += 22 // for the summary
	}
	if trace.InEmptyCluster(f.state) {
		fixed += holderStrip
	}
	weights := 0.
	for _, r := range rows {
		fixed = fixed + r.above + r.height()
		weights += r.weight
	}

	f.height = max(Height, fixed+weights*minRoute)
	if trace.InEmptyCluster(f.state) { // the terminal needs the rest
		f.height = fixed + weights*minRoute + 24
	}
	if f.opts.MaxHeight > 0 {
		f.height = max(min(f.height, float64(f.opts.MaxHeight)), fixed+weights*f.sizes.shortRoute)
	}

	// If even the longest routes leave some height over, the rows are centered.
	route := min((f.height-fixed)/max(weights, .1), longRoute)
	y := topMargin + (f.height-fixed-route*weights)/2
	f.boxes = make(map[string]box)
	for _, r := range rows {
		y += r.above + route*r.weight
		f.placeRow(&r, y, inner)
		y += r.height()
	}
	f.holdersTop = math.Floor(y) + holderGap
}

// placeRow centers each line of a row, from y downwards.
func (f *Frame) placeRow(r *row, y, inner float64) {
	for line := range slices.Chunk(r.ids, r.columns) {
		indent := float64(r.columns-len(line)) / 2
		for i, id := range line {
			x := f.width / 2
			if r.columns > 1 {
				x += min(r.spread, inner-r.w) * ((indent+float64(i))/float64(r.columns-1) - .5)
			}
			f.boxes[id] = box{x - r.w/2, math.Floor(y), r.w, r.h}
		}
		y += r.pitch()
	}
}

// placeOffstage adds the nodes that have no box yet below all others, so that those stay in place.
func (f *Frame) placeOffstage(inner float64) {
	r := row{h: 30}
	for j := range f.state.Nodes {
		if n := &f.state.Nodes[j]; !f.has(string(n.ID)) {
			f.offstage = append(f.offstage, n)
			r.ids = append(r.ids, string(n.ID))
		}
	}
	if len(r.ids) == 0 {
		return
	}

	r.columns = columns(len(r.ids), sentinelsPerLine)
	r.w = boxWidth(inner, r.columns, 8, 160)
	r.spread = (r.w + 8) * float64(r.columns-1)
	f.placeRow(&r, f.height+10, inner)
	f.height += r.height() + 56 // messages between them dip below
}

// has reports whether a machine or resource has a box.
func (l *layout) has(id string) bool {
	_, ok := l.boxes[id]
	return ok
}

// inside returns the center nearest to x at which something of width w is within the picture.
func (l *layout) inside(x, w float64) float64 { return max(w/2+2, min(x, l.width-w/2-2)) }

// Size returns the frame's height in pixels.
func (f *Frame) Size() int { return int(f.height) }
