package strips

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/internal/course/rounds"
	"lockstep/server/lesson"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web/draw"
	"lockstep/web/phrase"
)

// A Table has a row for the start of the rounds and for each repair, and a column for each control.
type Table struct {
	words   phrase.Catalog
	columns []*lesson.Challenge
	rows    []Row
	strips  [][]*Strip // by column and row; nil until Load
}

// NewTable returns the table of a game, or nil if none of its challenges has a control. It covers the
// challenges that have the scenario of the first control.
func NewTable(say phrase.Catalog, game *rounds.Game) *Table {
	t := &Table{words: say}
	for _, x := range game.Challenges() {
		if x.Control != nil && (t.columns == nil || x.Run.Scenario == t.columns[0].Run.Scenario) {
			t.columns = append(t.columns, x)
		}
	}
	if t.columns == nil {
		return nil
	}
	for _, round := range game.Rounds {
		for _, x := range round.Challenges {
			if x.Kind != lesson.ChallengeRepair || x.Run.Scenario != t.columns[0].Run.Scenario {
				continue
			}
			if t.rows == nil {
				t.rows = []Row{{Name: say.Say("chart.story.before"), Run: x.Run}}
			}
			t.rows = append(t.rows, Row{Name: "+ " + cmp.Or(rounds.SolvingCard(x), round.Title), Run: x.Solved})
		}
	}
	return t
}

// withFault returns the design r under the fault of x. The fault consists of the parameters of x that
// contain those of its slider, as faults contains faults.0.at.
func withFault(r run.Run, x *lesson.Challenge) run.Run {
	isFault := func(p run.Param) bool {
		return p.Name == "faults" || strings.HasPrefix(p.Name, "faults.") ||
			slices.ContainsFunc(x.Control.Params, func(path string) bool { return strings.HasPrefix(path+".", p.Name+".") })
	}
	fault := slices.DeleteFunc(slices.Clone(x.Run.Params), func(p run.Param) bool { return !isFault(p) })
	r.Params, r.Actions = append(slices.DeleteFunc(slices.Clone(r.Params), isFault), fault...), nil
	return r
}

// Sheet returns the sheet of a cell, or nil if the table has no such cell. A small layout compares it
// with the row above.
func (t *Table) Sheet(x *lesson.Challenge, row int, layout Layout) *Sheet {
	if !slices.Contains(t.columns, x) || row < 0 || row >= len(t.rows) {
		return nil
	}
	const maxRows = 5
	first := max(row-1, 0)
	if layout.roomy {
		first = max(row+1-maxRows, 0)
	}
	s := &Sheet{words: t.words, control: x.Control, layout: layout, own: row - first}
	for _, r := range t.rows[first : row+1] {
		s.rows = append(s.rows, Row{Name: r.Name, Run: withFault(r.Run, x)})
	}
	return s
}

// Load gets the table's strips. A cell that cannot be computed stays empty, and its error is returned.
func (t *Table) Load(ctx context.Context, cache *Cache) (err error) {
	t.strips = make([][]*Strip, len(t.columns))
	for i, x := range t.columns {
		for _, row := range t.rows {
			strip, cellErr := cache.Get(ctx, x.Control, withFault(row.Run, x))
			t.strips[i], err = append(t.strips[i], strip), cmp.Or(err, cellErr)
		}
	}
	return err
}

// Picture draws the table at the width of a layout. Before Load, its cells are empty. If interactive
// is set, each cell is a button whose data-cell is the path of its sheet: CHALLENGE/row-N.
func (t *Table) Picture(layout Layout, interactive bool, o draw.Options) *draw.Picture {
	height, gap, total := 26*px, 6*px, draw.Unit(layout.Width)*px
	if layout.roomy {
		height, gap = 44*px, 12*px
	}
	names := draw.Unit(0)
	for _, row := range t.rows {
		names = max(names, min(width(row.Name, nameSize), total/3))
	}
	pitch := (total - names - 6*px) / draw.Unit(len(t.columns))
	const lineHeight = 15 * px
	headHeight, headings := draw.Unit(0), make([][]string, len(t.columns))
	for i, x := range t.columns {
		headings[i] = headingLines(x.Control.Label, pitch)
		headHeight = max(headHeight, 23*px+draw.Unit(len(headings[i]))*lineHeight)
	}
	rowY := func(row int) draw.Unit { return headHeight + draw.Unit(row)*(height+gap) }

	p := new(draw.Picture)
	p.Reset(0, o)
	p.Width, p.Class, p.Hands = layout.Width, "strip-table", interactive
	p.Label = t.words.Say("challenge.strips.table")
	var description []string
	var key legend
	p.Begin("table", "", "strip strip-own", 0, 0)
	for i, row := range t.rows {
		drawText(p, "strip-name", 2*px, rowY(i)+height/2, shorten(row.Name, nameSize, names))
	}
	for column, x := range t.columns {
		c, cell := x.Control, draw.At(names+4*px+gap+draw.Unit(column)*pitch, 0, pitch-gap, height)
		for i, line := range headings[column] {
			drawText(p, "strip-name mid", cell.MidX(), headHeight-13*px-draw.Unit(len(headings[column])-i)*lineHeight, line)
		}
		drawText(p, "strip-range mid", cell.MidX(), headHeight-12*px, t.describeRange(column))
		xs := make([]draw.Unit, len(c.Values))
		for i := range xs {
			xs[i] = cell.X + overhang + (cell.W-2*overhang)*draw.Unit(i)/draw.Unit(len(xs)-1)
		}
		for i, row := range t.rows {
			if cell.Y = rowY(i); t.strips == nil || t.strips[column][i] == nil {
				p.Rect("zone-unknown", cell, 4*px)
				continue
			}
			zones := place(t.strips[column][i].zones(t.words, c), xs, cell.Y, height)
			said := t.strips[column][i].describeZones(t.words, c, row.Name, zones)
			drawGrounds(p, zones)
			drawLabels(p, zones, key.mark)
			description = append(description, said)
			if interactive {
				drawButton(p, cell, x.ID+"/row-"+strconv.Itoa(i), row.Name+" · "+c.Label, said)
			}
		}
	}
	p.Height = int(key.draw(p, total-2*px, rowY(len(t.rows))) / px)
	p.End()
	p.BeginDescription()
	p.Escape(strings.Join(description, " "))
	p.EndDescription()
	return p
}

// headingLines fits a column's heading in one line or, if it has several words, in two.
func headingLines(text string, room draw.Unit) []string {
	words := strings.Fields(text)
	if len(words) < 2 || width(text, nameSize) <= room {
		return []string{shorten(text, nameSize, room)}
	}
	half := len(words) / 2
	return []string{shorten(strings.Join(words[:half], " "), nameSize, room), shorten(strings.Join(words[half:], " "), nameSize, room)}
}

// describeRange says what a column's slider varies. Only its strips know that, so it is empty without any.
func (t *Table) describeRange(column int) string {
	if t.strips == nil || cmp.Or(t.strips[column]...) == nil {
		return ""
	}
	const tenth = 100 * trace.Millisecond
	values := t.columns[column].Control.Values
	from, to := values[0], values[len(values)-1]
	if to-from >= trace.Second { // a phone has no room for more digits
		from = (from + tenth/2) / tenth * tenth
	}
	return t.words.Say("challenge.strips.range."+cmp.Or(t.strips[column]...).varies(), "from", trace.Decimal(int64(from), 6), "to", seconds(t.words, to))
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
