package scene

import (
	"lockstep/internal/picture/labels"
	"lockstep/web/draw"
)

const (
	arrowHeight         = 20 * px
	verticalArrowLength = arrowHeight + 8*px // length of a vertical arrow
)

// arrowSize returns the size of a labeled arrow along and across its direction of travel.
func arrowSize(name string, vertical bool) (length, across unit) {
	w := draw.TextWidth(name, labels.NameFontSize, true)
	if vertical {
		return verticalArrowLength, w + 14*px
	}
	return w + 18*px, arrowHeight
}

// dense reports whether there are so many clients and nodes that message labels would overlap.
// A dense picture draws unlabeled arrows.
func (d *drawing) dense() bool { return d.plan.client == clientChip && d.numClients*d.numNodes > 60 }

// The size of an unlabeled arrow.
const (
	denseArrowLength = 17 * px
	denseArrowWidth  = 14 * px
)

func arrowTextY(reversed, vertical bool) unit {
	switch {
	case !vertical:
		return 0
	case reversed:
		return 3 * px
	}
	return -3 * px
}

// tailShape is the shape of an arrow's rear end.
type tailShape uint8

const (
	roundTail tailShape = iota
	flatTail
	notchedTail
	pointedTail
	slantedTail
	cutTail
)

// tailShapes match the six shapes of client badges, in order.
var tailShapes = [...]tailShape{roundTail, flatTail, notchedTail, pointedTail, slantedTail, cutTail}

// drawArrow draws a message's arrow around the origin, pointing right or down unless reversed.
// Its tail matches the client's badge, so that color is not the only cue.
func (d *drawing) drawArrow(length, across unit, reversed, vertical bool, style int) {
	d.S(`<path class="body" d="`)
	d.arrowPath(length, across, reversed, vertical, style)
	d.S(`"/>`)
}

// arrowPath writes the path data of an arrow centered on d.arrowCenter.
func (d *drawing) arrowPath(length, across unit, reversed, vertical bool, style int) {
	a, b, tip := length/2, across/2, 8*px
	d.arrowVertical = vertical
	if reversed {
		a, tip = -a, -tip
	}
	d.S("M")
	d.arrowVertex(a, 0)
	d.arrowVertex(a-tip, b)
	d.tailPath(-a, tip, b, style)
	d.arrowVertex(a-tip, -b)
	d.S("Z")
}

// tailPath writes an arrow's rear end at offset a, from b to -b. tip is the signed length of
// the arrowhead.
func (d *drawing) tailPath(a, tip, b unit, style int) {
	round := min(8*px, b)
	switch tailShapes[style] {
	case roundTail:
		d.arrowVertex(a+tip, b)
		d.S("Q")
		d.arrowVertex(a, b)
		d.arrowVertex(a, b-round)
		d.S("L")
		d.arrowVertex(a, round-b)
		d.S("Q")
		d.arrowVertex(a, -b)
		d.arrowVertex(a+tip, -b)
		d.S("L")
	case flatTail:
		d.arrowVertex(a, b)
		d.arrowVertex(a, -b)
	case notchedTail:
		d.arrowVertex(a, b)
		d.arrowVertex(a+tip/2, 0)
		d.arrowVertex(a, -b)
	case pointedTail:
		d.arrowVertex(a+tip/2, b)
		d.arrowVertex(a, 0)
		d.arrowVertex(a+tip/2, -b)
	case slantedTail:
		d.arrowVertex(a, b)
		d.arrowVertex(a+tip/2, -b)
	case cutTail:
		d.arrowVertex(a+tip/2, b)
		d.arrowVertex(a, b-tailBevel)
		d.arrowVertex(a, tailBevel-b)
		d.arrowVertex(a+tip/2, -b)
	}
}

// tailBevel is the size of the corners removed from a cutTail.
const tailBevel = 5 * px

// arrowVertex writes a point given by its offsets along and across the arrow's axis.
func (d *drawing) arrowVertex(along, side unit) {
	if d.arrowVertical {
		along, side = side, along
	}
	d.Px(d.arrowCenter.x + along)
	d.S(" ")
	d.Px(d.arrowCenter.y + side)
	d.S(" ")
}
