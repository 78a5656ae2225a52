package site

import (
	"net/http"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/cells"
	"lockstep/sim/matrix"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/phrase"
)

// Matrix supplies the cells of the failure matrix.
type Matrix interface {
	// Cells simulates every cell. It is called on the first request for the page, and again
	// only after an error.
	Cells() ([]*matrix.Cell, error)

	// Of returns the cell whose run is r, if there is one.
	Of(r *run.Run, events []trace.Event) (*matrix.Cell, bool)
}

// matrixPage serves the failure matrix.
type matrixPage struct {
	matrix  Matrix
	library *scenario.Library
	layout  *pageLayout
	errors  *errorPages
}

func (m *matrixPage) register(mux *http.ServeMux) error {
	page := &lazyPage{errors: m.errors, name: "matrix", render: m.render}
	for _, lang := range phrase.Languages {
		mux.Handle("GET /"+lang+"/matrix", page)
	}
	return nil
}

func (m *matrixPage) render() (translatedPages, error) {
	all, err := m.matrix.Cells()
	if err != nil {
		return translatedPages{}, err
	}
	pages, err := m.layout.renderEach("matrix", func(v *view) { v.Matrix = matrixViewBuilder{v.Lang, v.phrases, m.library}.build(all) })
	return translatedPages{pages, true}, err
}

// matrixView is the data for matrix.html.
type matrixView struct {
	matrixTable
	Overview matrixTable // the condensed table; empty if the matrix files select no rows or no columns for it
	Outcomes []badge
	Caveats  []badge // the words that can qualify an outcome
}

// matrixTable is the whole matrix or a selection of its rows and columns.
type matrixTable struct {
	Variants []matrixColumn
	Rows     []matrixRow
}

// phoneColumns is the number of results that fit side by side on a phone, in any language.
const phoneColumns = 4

// Layouts returns the table, followed by the parts that replace it on a phone.
func (t matrixTable) Layouts() []matrixTable {
	parts := []matrixTable{t}
	for from := 0; from < len(t.Variants); from += phoneColumns {
		to := min(from+phoneColumns, len(t.Variants))
		part := matrixTable{Variants: t.Variants[from:to], Rows: slices.Clone(t.Rows)}
		for i := range part.Rows {
			part.Rows[i].Cells = part.Rows[i].Cells[from:to]
		}
		parts = append(parts, part)
	}
	return parts
}

// matrixColumn is the heading of a variant.
type matrixColumn struct {
	matrixHeading
	Short string
	Stops bool // the variant's clients abort their work when the lock's validity ends
}

// add appends a cell. Cells must arrive row by row.
func (t *matrixTable) add(c *matrix.Cell, cell cellView, lang string) {
	if len(t.Rows) == 0 || t.Rows[len(t.Rows)-1].ID != c.Scenario.ID {
		t.Rows = append(t.Rows, matrixRow{matrixHeading: matrixHeading{c.Scenario.ID, c.Scenario.Title.In(lang)}, Summary: c.Scenario.Summary.In(lang)})
	}
	r := &t.Rows[len(t.Rows)-1]
	r.Cells = append(r.Cells, cell)
	if len(t.Rows) == 1 {
		t.Variants = append(t.Variants, matrixColumn{cell.Variant, c.Variant.Overview.In(lang), c.Variant.StopsAtExpiry()})
	}
}

// matrixHeading names a variant or a scenario.
type matrixHeading struct{ ID, Title string }

// badge shows an outcome: its CSS class, symbol, label and explanation.
type badge struct{ Class, Sign, Word, Means string }

type matrixRow struct {
	matrixHeading
	Summary string
	Cells   []cellView
}

type cellView struct {
	badge
	Variant matrixHeading
	Label   string // accessible name, which includes the row and the column
	Run     string // relative URL of the run's page; empty if there is no run
	Caveat  string
	Risky   bool // the data is intact only by luck, or because of a token counter that can go back
	Reason  string
	More    []string
}

// outcomeSymbols lets readers distinguish outcomes without relying on colour.
var outcomeSymbols = map[string]string{"broken": "!", "incomplete": "…", "error": "×", "guarded": "◐", "stuck": "‖", "ok": "✓", matrix.NotApplicable: "–"}

// matrixViewBuilder describes the matrix in one language.
type matrixViewBuilder struct {
	lang    string
	say     phrase.Catalog
	library *scenario.Library
}

// build returns the view from cells in row-major order.
func (b matrixViewBuilder) build(all []*matrix.Cell) *matrixView {
	m := &matrixView{}
	for _, o := range matrix.Outcomes {
		entry := outcomeBadge(b.say, o)
		if o == trace.VerdictStuck { // a cell says how its client was stuck
			entry.Word = b.say.Say("site.matrix.legend.stuck")
		}
		m.Outcomes = append(m.Outcomes, entry)
	}
	for _, name := range []string{"aborted", "lucky", "counter.kept", "counter.reset", "counter.owner"} {
		m.Caveats = append(m.Caveats, badge{Word: b.say.Say("site.matrix." + name), Means: b.say.Say("site.matrix." + name + ".means")})
	}
	for _, c := range all {
		m.add(c, b.cell(c), b.lang)
	}
	for _, c := range overviewCells(all) {
		m.Overview.add(c, b.cell(c), b.lang)
	}
	return m
}

// overviewCells selects the overview's cells, and puts the columns of one topology side by side.
func overviewCells(all []*matrix.Cell) (selected []*matrix.Cell) {
	for _, c := range all {
		if !c.Scenario.Overview || c.Variant.Overview.IsZero() {
			continue
		}
		at := len(selected)
		for i, earlier := range selected {
			if earlier.Scenario == c.Scenario && earlier.Variant.Topology == c.Variant.Topology {
				at = i + 1
			}
		}
		selected = slices.Insert(selected, at, c)
	}
	return selected
}

func outcomeBadge(say phrase.Catalog, o string) badge {
	return badge{
		Class: strings.ReplaceAll(o, "/", "-"), Sign: outcomeSymbols[o],
		Word: cells.Outcome(say, o), Means: cells.Meaning(say, o),
	}
}

// cellBadge returns the badge of a cell's outcome, with its delay.
func cellBadge(say phrase.Catalog, c *matrix.Cell) badge {
	o := outcomeBadge(say, c.Outcome)
	o.Word = cells.Label(say, c)
	return o
}

func (b matrixViewBuilder) cell(c *matrix.Cell) cellView {
	x := cellView{
		badge:   cellBadge(b.say, c),
		Caveat:  cells.Caveat(b.say, c),
		Variant: matrixHeading{c.Variant.ID, c.Variant.Title.In(b.lang)},
		Reason:  cells.Reason(b.say, c),
		More:    cellNotes(b.lang, b.say, c),
	}
	x.Risky = x.Caveat != "" && x.Caveat != b.say.Say("site.matrix.aborted")
	x.Label = b.say.Say("site.matrix.cell", "scenario", c.Scenario.Title.In(b.lang), "variant", x.Variant.Title, "outcome", strings.TrimSpace(x.Word+" "+x.Caveat))
	if c.Lacks == "" {
		x.Run = runPath(b.library, &c.Run)
	}
	return x
}

// cellNotes returns the sentences that follow a cell's reason: the guarantee, the options and
// the assumptions.
func cellNotes(lang string, say phrase.Catalog, c *matrix.Cell) []string {
	all := []string{cells.Promise(say, c), cells.Options(say, c), cells.Assumed(say, c, lang)}
	return slices.DeleteFunc(all, func(text string) bool { return text == "" })
}

// Counts returns the arguments of the lede: the numbers of scenarios and variants.
func (m *matrixView) Counts() []string {
	return []string{"scenarios", strconv.Itoa(len(m.Rows)), "variants", strconv.Itoa(len(m.Variants))}
}

// Lede returns the matrix page's introductory sentence.
func (v *view) Lede() string { return v.Say("site.matrix.lede", v.Matrix.Counts()...) }
