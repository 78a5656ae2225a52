package timechart

import (
	"math"
	"strings"

	"lockstep/web/picture/draw"
)

// A label goes to the free place that costs least. Each flaw of a place costs as much as some distance
// from the thing that the label names.
const (
	otherSideCost = 16 * px
	wrapCost      = 14 * px
	shorterCost   = 40 * px // for each alternative text that is passed over
	lineCost      = 60 * px
	signCost      = 110 * px
	noPlace       = unit(math.MaxInt32)
)

// A placement is the best place found so far.
type placement struct {
	box  draw.Box
	cost unit
}

// consider replaces best with b if that is free and costs less, including what it covers. It reports
// whether it did.
func (d *canvas) consider(best *placement, b draw.Box, cost unit) bool {
	if cost >= best.cost || !d.free(b) {
		return false
	}
	cost += min(covered(b, d.lines), 3)*lineCost + covered(b, d.signs)*signCost
	if cost >= best.cost {
		return false
	}
	*best = placement{b, cost}
	return true
}

func intersects(a, b draw.Box) bool {
	return a.X < b.Right() && b.X < a.Right() && a.Y < b.Bottom() && b.Y < a.Bottom()
}

// covered counts the boxes that b intersects.
func covered(b draw.Box, boxes []draw.Box) (n unit) {
	for _, other := range boxes {
		if intersects(b, other) {
			n++
		}
	}
	return n
}

// free reports whether a label in b would cover no row and no other label.
func (d *canvas) free(b draw.Box) bool { return covered(b, d.taken) == 0 }

// A noteLayout is one way to write a note: one of its texts, on one or two lines.
type noteLayout struct {
	lines []string
	size  draw.Box // without a position
	cost  unit
}

// isRemark reports whether a note is written in a small, regular font.
func (n *note) isRemark() bool { return n.tone == plain && n.number == 0 }

// placeNote finds room for a note near its period, above or below its row. It tries each layout at each
// height, and slides it along the axis. It returns no lines if there is no room.
func (d *canvas) placeNote(n *note, panel draw.Box) (lines []string, b draw.Box) {
	best := placement{cost: noPlace}
	for i := range n.texts {
		for _, layout := range d.layouts(n, i) {
			if layout.lines != nil && d.tryLayout(&best, n, layout, panel) {
				lines = layout.lines
			}
		}
	}
	if n.isRemark() && covered(best.box, d.signs) > 0 {
		return nil, draw.Box{}
	}
	return lines, best.box
}

// layouts wraps text i of a note to the length of the axis, and to two thirds of its own. A layout has
// no lines if it would need more than two.
func (d *canvas) layouts(n *note, i int) (layouts [2]noteLayout) {
	if n.twoHolders {
		layouts[0] = noteLayout{lines: n.texts, size: draw.At(0, 0, tagWidth(n.texts[0]), lineHeight)}
		return layouts
	}

	size, bold := resultSize, true
	if n.isRemark() {
		size, bold = textSize, false
	}
	text := n.texts[i]
	if d.namesNode(n) {
		text = d.nodeNames(n) + ": " + text
	}
	if n.number == 0 {
		text = toneStyles[n.tone].sign + text
	}

	for k, width := range [...]unit{d.right - d.left - n.indent(), TextWidth(text, size, bold) * 2 / 3} {
		lines := wrap(text, size, bold, width)
		if lines == nil || len(lines) > 2 {
			continue
		}
		layouts[k] = noteLayout{
			lines: lines,
			size:  draw.At(0, 0, n.indent()+widest(lines, size, bold), unit(len(lines))*lineHeight),
			cost:  unit(i)*shorterCost + unit(len(lines)-1)*wrapCost,
		}
	}
	return layouts
}

// namesNode reports whether a note beside a group of nodes must name its own.
func (d *canvas) namesNode(n *note) bool {
	return d.prefersRow(n) || (d.rows[n.row].narrow && n.tone == fault)
}

// nodeNames lists the nodes that a note is about, together with its twins.
func (d *canvas) nodeNames(n *note) string {
	var names []string
	for i := range d.notes {
		if other := &d.notes[i]; other == n || n.isTwin(other) {
			r := &d.rows[other.row]
			names = append(names, r.names[len(r.names)-1])
		}
	}
	return strings.Join(names, d.words.Say("list.comma"))
}

// isTwin reports whether another note says the same about another node, as for one partition of n4 and n5.
func (n *note) isTwin(other *note) bool {
	return n.inRow && other.inRow && n.from == other.from && n.texts[0] == other.texts[0]
}

// indent returns the room that a note's number takes before its text.
func (n *note) indent() unit {
	if n.number > 0 {
		return numberWidth
	}
	return 0
}

// tryLayout considers a layout above and below the note's row. It reports whether it has improved on best.
func (d *canvas) tryLayout(best *placement, n *note, layout noteLayout, panel draw.Box) (improved bool) {
	top, bottom := d.groupEdges(n.row)
	gaps := []unit{-3 * px, 3 * px, -10 * px, 10 * px} // the wider gap clears an overlap or a bolt
	switch {
	case d.namesNode(n): // so it may stand beyond another note
		gaps = append(gaps, -3*px-lineHeight, 3*px+lineHeight)
	case n.isStep() && n.row+1 < len(d.rows) && d.continuesGroup(n.row+1): // below, it would be at another node
		gaps = []unit{-3 * px, -10 * px}
	}

	for _, gap := range gaps {
		b, below := layout.size, gap > 0
		if below {
			b.Y = bottom + gap
		} else {
			b.Y = top + gap - b.H
		}
		if b.Y < panel.Y || b.Bottom() > panel.Bottom()+px {
			continue
		}
		if d.slide(best, n, b, layout.cost+2*abs(gap)+n.sideCost(below)) {
			improved = true
		}
	}
	return improved
}

func (n *note) sideCost(below bool) unit {
	switch {
	case below == n.below:
		return 0
	case n.twoHolders: // it belongs between the two
		return 2 * signCost
	case n.tone == bad: // it would crowd out its cause
		return shorterCost
	}
	return otherSideCost
}

// slide considers b at each place along the note's period. It reports whether it has improved on best.
func (d *canvas) slide(best *placement, n *note, b draw.Box, cost unit) (improved bool) {
	const freeDistance = 12 * px
	maxDistance := 48 * px
	if n.isRemark() { // it is better left out than put beside another mark
		maxDistance = 24 * px
	}
	from, to := d.x(n.from), d.x(n.to)
	first := max(d.left-2*px, from-maxDistance-b.W)
	last := min(d.right+8*px-b.W, to+maxDistance)

	for b.X = first; b.X <= last; b.X += 2 * px {
		misalignment := abs(b.X-to-6*px) / 32 // a slight preference for beginning just after the period
		if n.centered {
			misalignment = abs(b.MidX()-(from+to)/2) / 4
		}
		distance := max(b.X-to, from-b.Right())
		total := cost + misalignment + 2*max(distance-freeDistance, 0)
		if n.isRemark() && !d.free(draw.At(b.X-2*notePadding, b.Y, b.W+4*notePadding, b.H)) {
			total += shorterCost // it would read as part of its neighbor
		}
		if d.consider(best, b, total) {
			improved = true
		}
	}
	return improved
}
