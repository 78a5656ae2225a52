package strips

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"lockstep/server/internal/course/rounds"
	"lockstep/server/lesson"
	"lockstep/sim/run"
	"lockstep/web/phrase"
)

// A Table has a column for each control of the rounds, and a row for each design. Unless the author
// lists the designs, they are the start and each repair.
type Table struct {
	Notes []string // the author's

	game    *rounds.Game
	words   phrase.Catalog
	columns []*lesson.Challenge
	rows    []Row
	strips  [][]*Strip // by column and row; nil until Load
}

// NewTable returns the table of a game, or nil if none of its challenges has a control. It covers the
// challenges that have the scenario of the first control.
func NewTable(say phrase.Catalog, game *rounds.Game) *Table {
	t := &Table{words: say, game: game}
	for _, x := range game.Challenges() {
		if x.Control != nil && (t.columns == nil || x.Run.Scenario == t.columns[0].Run.Scenario) {
			t.columns = append(t.columns, x)
		}
	}
	if t.columns == nil {
		return nil
	}
	for _, x := range t.columns {
		if own := x.Control.Table; own != nil {
			t.Notes = append(t.Notes, own.Notes...)
			for _, d := range own.Designs {
				row := Row{Name: d.Name, Run: x.Run}
				row.Run.Params = d.Params
				t.rows = append(t.rows, row)
			}
		}
	}
	if t.rows != nil {
		return t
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
	s := &Sheet{words: t.words, control: x.Control, layout: layout, own: row - first, slots: row - first + 1}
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
