//go:build long

package matrix_test

import (
	"testing"

	"lockstep/lessons"
	"lockstep/sim/matrix"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// A link to a cell opens the cell's run, in any library that has the matrix.
func TestLinksOpenTheRun(t *testing.T) {
	library, err := scenario.Open(lessons.FS)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := matrix.Load(lessons.FS, library); err != nil {
		t.Fatal(err)
	}
	e := world.NewEngine()
	defer e.Close()
	for _, c := range allCells(t) {
		if c.Lacks != "" {
			continue
		}
		r, err := run.Parse(c.Run.Link())
		if err != nil {
			t.Fatal(err)
		}
		events, err := library.Play(e, r, 0)
		if err != nil {
			t.Fatal(err)
		}
		end := events[len(events)-1]
		if end.Hash != c.Hash || end.Verdict != c.Outcome {
			t.Errorf("%s: its link opens a run that ends %s with %s, not %s with %s", c.Run.Scenario, end.Verdict, end.Hash, c.Outcome, c.Hash)
		}
		if end.Why != trace.EndNothingLeft {
			t.Errorf("%s: the run was cut off by %s, so its outcome is unknown", c.Run.Scenario, end.Why)
		}
	}
}
