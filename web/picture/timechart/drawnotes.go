package timechart

import (
	"slices"

	"lockstep/sim/invisible"
	"lockstep/web/picture/draw"
)

// notePadding keeps two notes from reading as one.
const notePadding = 6 * px

// nearDistance is how far from its moment a note on a row still reads as its label.
const nearDistance = 48 * px

// drawNotes places the notes of a rank, and draws those that are known by now.
func (d *canvas) drawNotes(panel draw.Box, r rank) {
	var crowdedOut []*note // of their rows; they must not take the only place of another note
	for i := range d.notes {
		n := &d.notes[i]
		if n.rank() != r || d.spareLabels <= 0 || d.boxes[n.row].H == 0 {
			continue
		}
		if n.onValue {
			d.drawOnValue(n)
			continue
		}
		if n.from > d.frame.To && n.tone != warning && n.tone != bad {
			continue
		}

		switch {
		case !d.prefersRow(n):
			if d.drawNote(n, panel) {
				d.spendLabel()
			} else if d.rows[n.row].narrow && n.number > 0 {
				crowdedOut = append(crowdedOut, n)
			}
		case slices.ContainsFunc(d.groupNotes, n.isTwin):
			continue
		case d.drawInRow(n, n.texts[:1], n.reach()):
			d.spendLabel()
		default:
			crowdedOut = append(crowdedOut, n)
		}
	}

	for _, n := range crowdedOut {
		d.drawBesideGroup(n, panel)
	}
}

// prefersRow reports whether a note about one of several nodes is best written on that node's row. Above the
// group, "expires" would seem to be about the first node.
func (d *canvas) prefersRow(n *note) bool {
	if n.tone == plain {
		return n.causal && d.continuesGroup(n.row)
	}
	return d.rows[n.row].narrow && n.tone == fault && (n.number == 0 || n.inRow)
}

// reach returns how far from its moment a note may be written on its row. The steps of the cause stay closest.
func (n *note) reach() unit {
	if n.number > 0 {
		return nearDistance / 2
	}
	return nearDistance
}

// drawOnValue writes a note in the middle of its row.
func (d *canvas) drawOnValue(n *note) {
	if !d.spendLabel() || n.knownAt > d.now {
		return
	}
	b := d.boxes[n.row]
	d.text("strong amber mid", b.MidX(), b.MidY(), n.texts[0])
}

// drawBesideGroup writes a note that has no room on its row near its moment. It goes above or below the group
// of nodes, where it also stands for its twins. Otherwise it takes a shorter text, and only as a last resort
// a place further along its row. A step of the cause must stay at its moment, if need be with only its number.
func (d *canvas) drawBesideGroup(n *note, panel draw.Box) {
	if d.spareLabels <= 0 || slices.ContainsFunc(d.groupNotes, n.isTwin) {
		return
	}
	if d.drawNote(n, panel) {
		d.groupNotes = append(d.groupNotes, n)
		d.spendLabel()
	} else if d.drawInRow(n, n.texts, n.reach()) || (n.number == 0 && d.drawInRow(n, n.texts, d.area.W)) {
		d.spendLabel()
	} else if n.number > 0 && n.knownAt <= d.now {
		d.drawNumber(n.number, d.x(n.from)-17*px, d.boxes[n.row].MidY())
	}
}

// drawNote writes a note above or below its row, and reports whether it found room.
func (d *canvas) drawNote(n *note, panel draw.Box) bool {
	lines, b := d.placeNote(n, panel)
	if lines == nil {
		return false
	}
	d.taken = append(d.taken, draw.At(b.X-notePadding, b.Y, b.W+2*notePadding, b.H))
	if n.knownAt > d.now {
		return true
	}

	if n.twoHolders {
		d.tag(holdersTag, draw.At(b.X, b.MidY()-tagHeight/2, b.W, tagHeight), lines[0])
		return true
	}

	class, x := toneStyles[n.tone].class+" mid halo", b.MidX()
	if n.number > 0 {
		d.drawNumber(n.number, b.X+8*px, b.Y+lineHeight/2)
		class, x = "finding-text halo", b.X+numberWidth
		if n.tone == bad {
			class += " bad"
		}
	}
	d.paragraph(class, x, b.Y+lineHeight/2, lineHeight, lines)
	if n.number > 0 && d.namesNode(n) {
		d.drawLeader(n, b)
	}
	return true
}

// drawLeader joins a note in b, which is beside a group of nodes, to its moment on its own node's row.
func (d *canvas) drawLeader(n *note, b draw.Box) {
	x, row := d.x(n.from), d.boxes[n.row]
	from, to := b.Bottom(), row.Y
	if b.Y > row.Y {
		from, to = b.Y, row.Bottom()
	}
	d.Line("flag", min(max(x, b.X+8*px), b.Right()), from, x, to)
}

// drawInRow writes one of a note's texts on a narrow row itself, which shows the node that it concerns. It reports
// whether it found room within a distance of the note's moment.
func (d *canvas) drawInRow(n *note, texts []string, maxDistance unit) bool {
	for _, text := range texts {
		w := n.indent() + TextWidth(text, textSize, true)
		x, ok := d.placeInRow(n, w, maxDistance, false)
		if !ok {
			x, ok = d.placeInRow(n, w, maxDistance, true)
		}
		if !ok {
			continue
		}

		y := d.boxes[n.row].MidY()
		d.taken = append(d.taken, inRowBox(x, y, w))
		if n.knownAt <= d.now {
			d.clearLane(n.row, inRowBox(x, y, w))
			if n.number > 0 {
				d.drawNumber(n.number, x+8*px, y)
			}
			class := "strong halo"
			if n.tone == fault {
				class = "strong amber halo"
			}
			d.text(class, x+n.indent(), y, invisible.Escape(text))
		}
		return true
	}
	return false
}

// clearLane hides a row's line in b, where it would show between the words of a note. A bar there hides it already.
func (d *canvas) clearLane(row int, b draw.Box) {
	if !d.coversBar(row, b) {
		d.Line("lane-gap", b.X, b.MidY(), b.Right(), b.MidY())
	}
}

// inRowBox returns the room that a note takes on a row. It is thin, so that it stays clear of the next rows.
func inRowBox(x, y, w unit) draw.Box { return draw.At(x-2*px, y-2*px, w+2*px, 4*px) }

// placeInRow returns the left edge of the nearest free stretch of width w after a note's moment, or
// else before it. As a last resort, the stretch may lie on a key.
func (d *canvas) placeInRow(n *note, w, maxDistance unit, lastResort bool) (x unit, ok bool) {
	const step = 3 * px
	at, y := d.x(n.from), d.boxes[n.row].MidY()
	obstacles := d.rowObstacles(n, lastResort)
	inRange := func(x unit) bool {
		return x >= d.left && x+w <= d.right+8*px && max(x-at, at-x-w) < maxDistance
	}
	isFree := func(x unit) bool {
		b := inRowBox(x, y, w)
		return covered(b, obstacles) == 0 && covered(b, d.taken) <= 1 // the row itself is taken
	}

	for x := at + 2*step; inRange(x); x += step {
		if isFree(x) {
			return x, true
		}
	}
	for x := at - 2*step - w; inRange(x); x -= step {
		if isFree(x) {
			return x, true
		}
	}
	return 0, false
}

// rowObstacles returns what a note on a row must not cover. A fault that ends a key stays before the
// next key, which it would otherwise seem to end.
func (d *canvas) rowObstacles(n *note, mayCoverKeys bool) (obstacles []draw.Box) {
	const letterWidth = 14 * px
	at := d.x(n.from)
	endsKey := slices.ContainsFunc(d.bars, func(b bar) bool { return b.row == n.row && b.style == keyBar && d.x(b.to) == at })

	for i := range d.bars {
		bar := &d.bars[i]
		if bar.row != n.row || bar.style == downBar || bar.from > d.frame.To {
			continue
		}
		b := d.box(bar.row, bar.from, bar.to)
		if endsKey && bar.from > n.from {
			b.W = d.area.W
		} else if mayCoverKeys && bar.style == keyBar {
			b.W = letterWidth
		}
		obstacles = append(obstacles, b)
	}

	if d.zoomed() {
		row := d.boxes[n.row]
		obstacles = append(obstacles, draw.At(d.x(d.frame.Break)-5*px, row.Y, 24*px, row.H))
	}
	return obstacles
}
