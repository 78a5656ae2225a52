package scene

import (
	"lockstep/internal/picture/labels"
	"lockstep/sim/trace"
	"lockstep/web/draw"
)

// Short names for the geometry of package draw.
type (
	unit = draw.Unit
	box  = draw.Box
)

const (
	px   = draw.Px
	half = draw.Half
)

// geometry holds the position and size of every card. It depends on the run's participants and
// the layout, not on the time, so that cards stay in place during playback.
type geometry struct {
	w, h          unit
	vertical      bool // messages travel vertically instead of horizontally
	client        clientForm
	rows          cardRows // row positions in a full client card
	node          nodeForm
	keyListHeight unit // height of the list of other keys at the bottom of each node

	hasWatchdog bool // at least one client has a watchdog
	hasBus      bool // nodes exchange messages, on a track beside them

	hasRails bool // clients' messages follow vertical tracks (rails) along the edges
	railsTop unit // y below which only nodes lie between the rails

	firstClient      box
	cols             int // clients per row
	stepX, stepY     unit
	skipX, skipY     unit // offset of later clients when the resource follows the first
	adjacentResource bool // one resource, adjacent to each of at most two clients
	resourcesAbove   bool

	firstResource box
	resourceCols  int
	resourceStepX unit // with resourceStepY, the offset between adjacent resources
	resourceStepY unit
	nodes         []box
	lowerRow      int  // index of the first node in the second row, or the node count
	busAt, bottom unit // x or y of the track for messages between nodes; bottom edge of the node row above it
}

// clientForm is a client's level of detail, which falls as the number of clients grows.
type clientForm uint8

const (
	clientCard    clientForm = iota // everything
	clientCompact                   // status or belief, in two rows
	clientChip                      // one row
)

// nodeForm is the arrangement of the key in a node's card.
type nodeForm uint8

const (
	nodeTall   nodeForm = iota // TTL bar below the token and TTL
	nodeFlat                   // like nodeTall, with less padding
	nodeLarge                  // adds the key's name and space to show a missing key
	nodeNarrow                 // token, TTL and bar stacked
	nodeRow                    // key beside the node's name
)

const (
	figureWidth    = 400 * px
	stageWidth     = 928 * px
	columnWidth    = 146 * px
	compactSize    = 48 * px
	chipSize       = 24 * px
	figureMargin   = 3 * px
	stageMargin    = 8 * px
	tabOverhang    = 8 * px // how far a label on a card's top edge protrudes above it
	gutterHeight   = 98 * px
	nodeHeight     = 106 * px
	watchdogHeight = 18 * px
	roleHeight     = 16 * px // the line that shows a node's role
	busWidth       = 26 * px
	sentinelHeight = 24 * px // in the Figure layout
)

func (d *drawing) arrange() {
	d.plan = geometry{cols: 1, resourceCols: 1, nodes: make([]box, 0, 16), rows: fullRows}
	d.plan.keyListHeight = unit(d.countKeyRows()) * keyRowHeight
	switch {
	case d.numClients <= 3:
		d.plan.client = clientCard
	case d.numClients <= 8:
		d.plan.client = clientCompact
	default:
		d.plan.client = clientChip
	}
	for i := range d.st.Nodes {
		if d.st.Nodes[i].Role != trace.RoleMaster {
			d.plan.hasBus = true
		}
		d.plan.nodes = append(d.plan.nodes, box{})
	}
	for i := range d.st.Clients {
		d.plan.hasWatchdog = d.plan.hasWatchdog || d.st.Clients[i].Watchdog > 0
	}
	switch d.o.Layout {
	case Stage:
		d.Class = "scene-stage"
		d.arrangeStage()
	case Narrow:
		d.Class = "scene-narrow"
		d.arrangeNarrow()
	default:
		d.Class, d.Small = "scene-figure", 1230 // keeps text at least 10.5 px at the smallest scale
		d.arrangeFigure()
	}
	d.Width, d.Height = int(d.plan.w/px), int((d.plan.h+px-1)/px)
}

// isSentinel reports whether node i is a sentinel.
func (d *drawing) isSentinel(i int) bool { return d.st.Nodes[i].Role == trace.RoleSentinel }

func (d *drawing) sentinelCount() int {
	n := 0
	for i := range d.st.Nodes {
		if d.isSentinel(i) {
			n++
		}
	}
	return n
}

// clientHeight returns the height of a full client card.
func (d *drawing) clientHeight() unit {
	if d.plan.hasWatchdog {
		return d.plan.rows.height + watchdogHeight
	}
	return d.plan.rows.height
}

// resourceHeight returns the height of a short resource card. All cards reserve rows for the
// outcome and the guard if any resource needs them.
func (d *drawing) resourceHeight() unit {
	h := 70 * px
	if d.anyResource(func(r *trace.ResourceState) bool { return r.Kind != "" }) {
		h += outcomeHeight
	}
	if d.anyResource(labels.Guarded) {
		h += 20 * px
	}
	return h
}

func (d *drawing) anyResource(match func(*trace.ResourceState) bool) bool {
	for i := range d.st.Resources {
		if match(&d.st.Resources[i]) {
			return true
		}
	}
	return false
}

// arrangeFigure places clients in a left column and nodes in a right column. Messages between
// nodes follow a track to the right of the nodes.
func (d *drawing) arrangeFigure() {
	pl := &d.plan
	pl.w = figureWidth
	left := d.arrangeLeft()
	right := d.arrangeRight(left)
	inner := max(left, right)
	top := figureMargin + tabOverhang
	pl.h = top + inner + figureMargin
	pl.firstClient.Y = top + (inner-left)/2
	pl.firstResource.Y += pl.firstClient.Y
	for i := range pl.nodes {
		pl.nodes[i].Y += top + (inner-right)/2
	}
}

// arrangeLeft stacks the clients and resources from y = 0 and returns the column's height.
func (d *drawing) arrangeLeft() unit {
	pl := &d.plan
	pl.firstClient = draw.At(figureMargin, 0, columnWidth, d.clientHeight())
	gap := 9 * px
	switch pl.client {
	case clientCompact:
		pl.firstClient.H = compactSize
	case clientChip:
		pl.firstClient.H, gap = chipSize, 3*px
	}
	pl.stepY = pl.firstClient.H + gap
	left := unit(d.numClients)*pl.stepY - gap
	n := unit(len(d.st.Resources))
	if n == 0 {
		return max(left, 0)
	}
	if d.numClients == 0 {
		left = -8 * px
	}
	pl.firstResource = draw.At(figureMargin, left+8*px, columnWidth, d.resourceHeight())
	pl.resourceStepY = pl.firstResource.H + 8*px
	if 0 < d.numClients && d.numClients <= 2 && n == 1 {
		pl.skipY = pl.firstResource.H + 9*px
		pl.firstResource.Y = pl.firstClient.H + 8*px
		pl.adjacentResource = true
	}
	return left + n*pl.resourceStepY
}

// arrangeRight stacks the nodes, sentinels last, and returns the column's height. If it is
// shorter than leftHeight, its gaps widen.
func (d *drawing) arrangeRight(leftHeight unit) unit {
	pl := &d.plan
	pl.lowerRow = d.numNodes
	sentinels := unit(d.sentinelCount())
	n := unit(d.numNodes) - sentinels
	h, gap := 66*px, 10*px
	if n > 6 || n > 4 && sentinels > 0 {
		pl.node, h, gap = nodeFlat, 53*px, 9*px
	}
	h += pl.keyListHeight
	const sentinelSpacing = 6 * px
	sentinelsHeight := sentinels * (sentinelHeight + sentinelSpacing)
	cards := n * h
	for i := range pl.nodes {
		cards += d.roleLineHeight(i)
	}
	right := cards + (n-1)*gap + sentinelsHeight
	if n == 0 {
		right = max(sentinelsHeight-sentinelSpacing, 0)
	}
	if right < leftHeight && n > 1 {
		gap = min((leftHeight-sentinelsHeight-cards)/(n-1), 32*px)
		right = cards + (n-1)*gap + sentinelsHeight
	}
	x := pl.w - figureMargin - columnWidth
	if pl.hasBus {
		x -= busWidth
		pl.busAt = x + columnWidth
	}
	y, sentinelY := unit(0), right-sentinelsHeight+sentinelSpacing
	if n == 0 {
		sentinelY = 0
	}
	for i := range pl.nodes {
		if d.isSentinel(i) {
			pl.nodes[i] = draw.At(x, sentinelY, columnWidth, sentinelHeight)
			sentinelY += sentinelHeight + sentinelSpacing
			continue
		}
		pl.nodes[i] = draw.At(x, y, columnWidth, h+d.roleLineHeight(i))
		y += pl.nodes[i].H + gap
	}
	return right
}

// roleLineHeight returns the extra height that node i needs to show its role.
func (d *drawing) roleLineHeight(i int) unit {
	switch d.st.Nodes[i].Role {
	case trace.RoleMaster, trace.RoleSentinel:
		return 0
	}
	return roleHeight
}

func (pl *geometry) clientBox(i int) box {
	b := pl.firstClient
	b.X += unit(i%pl.cols) * pl.stepX
	b.Y += unit(i/pl.cols) * pl.stepY
	if i > 0 {
		b.X += pl.skipX
		b.Y += pl.skipY
	}
	return b
}

func (pl *geometry) nodeBox(i int) box { return pl.nodes[i] }

func (pl *geometry) resourceBox(i int) box {
	b := pl.firstResource
	b.X += unit(i%pl.resourceCols) * pl.resourceStepX
	b.Y += unit(i/pl.resourceCols) * pl.resourceStepY
	return b
}
