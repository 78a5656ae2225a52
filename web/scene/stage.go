package scene

import (
	"lockstep/internal/picture/labels"
	"lockstep/web/draw"
)

// The Stage layout has clients and resources above a row of nodes.

const (
	stageSentinelWidth  = 58 * px
	stageSentinelHeight = 82 * px
	sentinelGap         = 7 * px
	groupGap            = 26 * px // between nodes and sentinels
	minNodeWidth        = 86 * px // below this width a node's text does not fit
	rowGap              = 46 * px // space for messages between two rows of nodes
	stageTop            = stageMargin + 2*px
	busDepth            = 26 * px // space for messages between nodes, below a single row
	maxNodeWidth        = 200 * px
	nodeSpacing         = 14 * px
)

func (d *drawing) arrangeStage() {
	pl := &d.plan
	pl.w, pl.vertical = stageWidth, true
	inner := stageWidth - 2*stageMargin
	var top unit
	if pl.client == clientCard && len(d.st.Resources) <= 1 {
		top = d.arrangeCards(inner)
	} else {
		top = d.arrangeGrid(inner)
	}
	y := stageTop + top + gutterHeight
	if pl.hasBus {
		y -= 14 * px // compensate for about half the height of the track below the nodes
	}
	pl.lowerRow = d.numNodes
	sentinels := d.sentinelCount()
	n := d.numNodes - sentinels
	if available := inner - sentinelsWidth(sentinels); n == 0 || nodeWidth(available, n) >= minNodeWidth {
		pl.h = d.arrangeRow(y, inner, 0, d.numNodes)
	} else {
		pl.h = d.arrangeTwoRows(y, inner)
	}
	pl.h += stageMargin
}

// sentinelsWidth returns the width of n sentinels, including the gap before them.
func sentinelsWidth(n int) unit {
	if n == 0 {
		return 0
	}
	return unit(n)*(stageSentinelWidth+sentinelGap) - sentinelGap + groupGap
}

func nodeWidth(available unit, n int) unit {
	return min((available-unit(n-1)*nodeSpacing)/unit(max(n, 1)), maxNodeWidth)
}

// arrangeRow places the nodes in [from, to) in a row, sentinels last, and returns its bottom
// edge.
func (d *drawing) arrangeRow(y, inner unit, from, to int) unit {
	pl := &d.plan
	sentinels := 0
	for i := from; i < to; i++ {
		if d.isSentinel(i) {
			sentinels++
		}
	}
	n := to - from - sentinels
	available := inner - sentinelsWidth(sentinels)
	w, gap := nodeWidth(available, n), unit(nodeSpacing)
	if from == 0 {
		pl.node = nodeLarge
	}
	if w < 160*px {
		pl.node = nodeNarrow
	}
	used := unit(n)*(w+gap) - gap
	if n > 1 && used < available {
		gap = min((available-unit(n)*w)/unit(n-1), 60*px)
		used = unit(n)*(w+gap) - gap
	}
	if n == 0 {
		used = -groupGap
	}
	h := unit(nodeHeight)
	for i := from; i < to; i++ {
		h = max(h, nodeHeight+d.roleLineHeight(i))
	}
	h += pl.keyListHeight
	x := (stageWidth - used - sentinelsWidth(sentinels)) / 2
	sentinelX := x + used + groupGap
	for i := from; i < to; i++ {
		if d.isSentinel(i) {
			pl.nodes[i] = draw.At(sentinelX, y, stageSentinelWidth, stageSentinelHeight)
			sentinelX += stageSentinelWidth + sentinelGap
			continue
		}
		pl.nodes[i] = draw.At(x, y, w, h)
		x += w + gap
	}
	if pl.bottom = y + h; pl.hasBus {
		pl.busAt = pl.bottom
		return pl.bottom + busDepth
	}
	return pl.bottom
}

// arrangeTwoRows places the auxiliary nodes below the Redis nodes, with the track for their
// messages between the rows, and returns the bottom edge. It is used when one row is too
// narrow.
func (d *drawing) arrangeTwoRows(y, inner unit) unit {
	pl := &d.plan
	hasBus := pl.hasBus
	pl.hasBus = false
	pl.lowerRow = d.firstAuxiliary()
	end := d.arrangeRow(y, inner, 0, pl.lowerRow)
	bottom := end
	end = d.arrangeRow(end+rowGap, inner, pl.lowerRow, d.numNodes)
	pl.hasBus, pl.busAt, pl.bottom = hasBus, bottom, bottom
	return end
}

// firstAuxiliary returns the index of the first auxiliary node, or the node count. A trace
// lists sentinels and members of a lock service last.
func (d *drawing) firstAuxiliary() int {
	for i := range d.st.Nodes {
		if d.isAuxiliary(i) {
			return i
		}
	}
	return d.numNodes
}

// arrangeCards places up to three clients in a row, with the resource after the first, and
// returns the row's height.
func (d *drawing) arrangeCards(inner unit) unit {
	pl := &d.plan
	columns := unit(d.numClients)
	if len(d.st.Resources) > 0 {
		columns++
	}
	w, gap := 272*px, 48*px
	if columns == 4 {
		w, gap = 216*px, 16*px
	}
	h := d.cardHeight(w)
	if len(d.st.Resources) > 0 {
		h = max(h, d.tallResourceHeight())
	}
	x := stageMargin + (inner-(columns*(w+gap)-gap))/2
	pl.firstClient = draw.At(x, stageTop, w, h)
	pl.cols, pl.stepX = max(d.numClients, 1), w+gap
	if len(d.st.Resources) > 0 {
		pl.skipX = w + gap
		pl.firstResource = draw.At(x+w+gap, stageTop, w, h)
		if d.numClients == 0 {
			pl.firstResource.X = x
		}
		pl.adjacentResource = d.numClients <= 2
	}
	return h
}

// cardHeight selects the rows for a client card of width w and returns its height.
func (d *drawing) cardHeight(w unit) unit {
	if w >= minWideCardWidth {
		d.plan.rows = wideRows
	}
	return d.clientHeight()
}

// tallResourceHeight returns the height of a tall resource card, including a row for the guard
// if any resource has one.
func (d *drawing) tallResourceHeight() unit {
	h := 139 * px
	if d.anyResource(labels.Guarded) {
		h += 23 * px
	}
	return h
}

// arrangeGrid places the clients in rows below the resources and returns the total height. It
// is used for more than three clients or several resources.
func (d *drawing) arrangeGrid(inner unit) unit {
	pl := &d.plan
	gap := 14 * px
	var h unit
	switch pl.client {
	case clientCard:
		pl.cols = max(d.numClients, 1)
	case clientCompact:
		pl.cols, h = 4, compactSize
	default:
		pl.cols, gap, h = 6, 7*px, chipSize
	}
	w := min((inner-unit(pl.cols-1)*gap)/unit(pl.cols), 420*px)
	if pl.client == clientCard {
		h = d.cardHeight(w)
	}
	y := unit(stageTop)
	if n := len(d.st.Resources); n > 0 {
		pl.resourcesAbove = true
		pl.resourceCols = min(n, 4)
		cols := unit(pl.resourceCols)
		rw := min((inner-(cols-1)*14*px)/cols, 420*px)
		pl.firstResource = draw.At(stageMargin+(inner-cols*(rw+14*px)+14*px)/2, y, rw, d.resourceHeight())
		pl.resourceStepX, pl.resourceStepY = rw+14*px, pl.firstResource.H+14*px
		rows := unit((n + pl.resourceCols - 1) / pl.resourceCols)
		y += rows*pl.resourceStepY + 26*px // space for reads and writes
	}
	used := unit(min(pl.cols, max(d.numClients, 1)))*(w+gap) - gap
	pl.firstClient = draw.At(stageMargin+(inner-used)/2, y, w, h)
	pl.stepX, pl.stepY = w+gap, h+gap
	rows := unit((d.numClients + pl.cols - 1) / pl.cols)
	return y + rows*(h+gap) - gap - stageTop
}
