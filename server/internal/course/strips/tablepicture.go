package strips

import (
	"cmp"
	"strconv"
	"strings"

	"lockstep/sim/trace"
	"lockstep/web/draw"
)

const lineHeight = 15 * px

// Picture draws the table at the width of a layout. Before Load, its cells are empty. If interactive
// is set, each cell is a button whose data-cell is the path of its sheet: CHALLENGE/row-N.
func (t *Table) Picture(layout Layout, interactive bool, o draw.Options) *draw.Picture {
	p := new(draw.Picture)
	p.Reset(0, o)
	p.Width, p.Class, p.Hands, p.Label = layout.Width, "strip-table", interactive, t.words.Say("challenge.strips.table")
	p.Height = int(t.draw(p, layout, 0, 0) / px)
	return p
}

// draw adds the table to p with its corner at (left, top), and returns its height.
func (t *Table) draw(p *draw.Picture, layout Layout, left, top draw.Unit) draw.Unit {
	total := draw.Unit(layout.Width) * px
	height, gap, nameRoom := 26*px, 6*px, total*27/100
	if layout.roomy {
		height, gap = 30*px, 14*px
	}
	names := draw.Unit(0)
	for _, row := range t.rows {
		for _, line := range nameLines(row.Name, nameRoom) {
			names = max(names, width(line, nameSize))
		}
	}
	pitch, headHeight := (total-names-6*px)/draw.Unit(len(t.columns)), draw.Unit(0)
	for column := range t.columns {
		headHeight = max(headHeight, 40*px+draw.Unit(len(nameLines(t.heading(column), pitch-gap)))*lineHeight)
	}
	cellAt := func(column, row int) draw.Box {
		return draw.At(names+4*px+gap+draw.Unit(column)*pitch, headHeight+draw.Unit(row)*(height+edgeHeight+4*px), pitch-gap, height)
	}

	p.Begin("table", "", "strip strip-own", left, top)
	lines := make([]edgeLine, len(t.rows))
	for i, row := range t.rows {
		name := nameLines(row.Name, nameRoom)
		drawLines(p, "strip-name", 2*px, cellAt(0, i).MidY()-draw.Unit(len(name))*lineHeight/2, name)
		lines[i].right = total
	}
	var description []string
	var key legend
	for column, x := range t.columns {
		c, first := x.Control, cellAt(column, 0)
		t.drawHeading(p, column, first)
		xs := make([]draw.Unit, len(c.Values))
		for i := range xs {
			xs[i] = first.X + overhang + (first.W-2*overhang)*draw.Unit(i)/draw.Unit(len(xs)-1)
		}
		lastEdge := ""
		for i, row := range t.rows {
			cell := cellAt(column, i)
			if t.strips == nil || t.strips[column][i] == nil {
				p.Rect("zone-unknown", cell, 4*px)
				continue
			}
			strip := t.strips[column][i]
			zones := place(strip.zones(t.words, c), xs, cell.Y, height)
			said := strip.describeZones(t.words, c, row.Name, zones)
			drawGrounds(p, zones)
			drawLabels(p, zones, key.mark)
			for _, z := range zones[1:] {
				e := strip.edges[z.first]
				if label, number := e.label(t.words), seconds(t.words, e.at); label == lastEdge && !layout.roomy {
					lines[i].mark(p, z, number)
				} else {
					lines[i].mark(p, z, label, number)
					lastEdge = label
				}
			}
			description = append(description, said)
			if p.Hands {
				drawButton(p, cell, x.ID+"/row-"+strconv.Itoa(i), row.Name+" · "+t.heading(column), said)
			}
		}
	}
	bottom := key.draw(p, total-2*px, cellAt(0, len(t.rows)).Y+2*px)
	p.End()
	p.BeginDescription()
	p.Escape(strings.Join(description, " "))
	p.EndDescription()
	return bottom
}

func (t *Table) heading(column int) string {
	return cmp.Or(t.columns[column].Control.Heading, t.columns[column].Control.Label)
}

// drawHeading draws a column's name and its axis above its first cell. Only its strips know the axis.
func (t *Table) drawHeading(p *draw.Picture, column int, cell draw.Box) {
	name := nameLines(t.heading(column), cell.W)
	drawLines(p, "strip-name mid", cell.MidX(), cell.Y-38*px-draw.Unit(len(name))*lineHeight, name)
	if t.strips == nil || cmp.Or(t.strips[column]...) == nil {
		return
	}
	const tenth = trace.Time(100 * trace.Millisecond)
	strip, y := cmp.Or(t.strips[column]...), cell.Y-5*px
	from, to := strip.moment(0), strip.moment(len(strip.positions)-1)
	if to.Sub(from) >= trace.Second { // a phone has no room for more digits
		from = (from + tenth/2) / tenth * tenth
	}
	last := seconds(t.words, to)
	drawText(p, "strip-range mid", cell.MidX(), y-25*px, t.words.Say("challenge.strips.axis."+strip.varies()))
	drawText(p, "strip-range", cell.X+overhang, y-10*px, trace.Decimal(int64(from), 6))
	drawText(p, "strip-range mid", cell.Right()-overhang-width(last, textSize)/2, y-10*px, last)
	p.Line("strip-axis", cell.X+overhang, y, cell.Right()-overhang, y)
	for _, x := range []draw.Unit{cell.X + overhang, cell.Right() - overhang} {
		p.Line("strip-axis", x, y-3*px, x, y)
	}
}

// nameLines fits a name in one line or, if it has several words, in two.
func nameLines(text string, room draw.Unit) []string {
	words := strings.Fields(text)
	if len(words) < 2 || width(text, nameSize) <= room {
		return []string{shorten(text, nameSize, room)}
	}
	half := len(words) / 2
	return []string{shorten(strings.Join(words[:half], " "), nameSize, room), shorten(strings.Join(words[half:], " "), nameSize, room)}
}

// drawLines writes lines downward from top, and returns their bottom.
func drawLines(p *draw.Picture, class string, x, top draw.Unit, lines []string) draw.Unit {
	for _, line := range lines {
		drawText(p, class, x, top+lineHeight/2, line)
		top += lineHeight
	}
	return top
}

// drawButton covers a cell. Its data-first and data-last are the x of the outer positions.
func drawButton(p *draw.Picture, b draw.Box, path, title, label string) {
	p.S(`<rect class="strip-cell" role="button" tabindex="0" rx="4"`)
	for _, attr := range [][2]string{{"data-cell", path}, {"data-title", title}, {"aria-label", label}} {
		p.S(" " + attr[0] + `="`)
		p.Escape(attr[1])
		p.S(`"`)
	}
	p.Attr("data-first", b.X+overhang)
	p.Attr("data-last", b.Right()-overhang)
	p.Attr("x", b.X)
	p.Attr("y", b.Y)
	p.Attr("width", b.W)
	p.Attr("height", b.H)
	p.S("/>")
}
