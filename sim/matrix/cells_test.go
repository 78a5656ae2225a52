package matrix_test

import (
	"slices"
	"sync"
	"testing"

	"lockstep/lessons"
	"lockstep/sim/matrix"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// loadMatrix loads the matrix into sharedLibrary once for all tests.
var loadMatrix = sync.OnceValues(func() (*matrix.Matrix, error) { return matrix.Load(lessons.FS, &sharedLibrary) })

var sharedLibrary scenario.Library

// setup returns a library with the matrix loaded, and an engine.
func setup(t *testing.T) (*scenario.Library, *world.Engine) {
	t.Helper()
	if _, err := loadMatrix(); err != nil {
		t.Fatal(err)
	}
	e := world.NewEngine()
	t.Cleanup(e.Close)
	return &sharedLibrary, e
}

func cellOf(t *testing.T, name string) *matrix.Cell {
	t.Helper()
	for _, c := range allCells(t) {
		if matrix.Name(c.Scenario, c.Variant) == name {
			return c
		}
	}
	t.Fatalf("there is no cell %s", name)
	return nil
}

// Only the deciding violations set Promised; an incidental double vote does not.
func TestPromised(t *testing.T) {
	for name, want := range map[string]bool{
		"S8.G-": true,  // skipping the elapsed-time check breaks Redlock's guarantee
		"S8.C":  false, // this lock makes no such guarantee
		"S25.G": false, // listing a node twice voids the guarantee
		"S18.G": false, // so does a client clock that steps back
		"S19.G": false, // and so does a client clock that runs slow
		"S12.H": false,
		"S21.G": false,
	} {
		if got := cellOf(t, name).Promised; got != want {
			t.Errorf("%s: promised is %t, want %t", name, got, want)
		}
	}
}

// The explanation includes an unchecked DEL of another client's key.
func TestForeignReleaseIsExplained(t *testing.T) {
	for name, want := range map[string]bool{"S3.B": true, "S3.C": true, "S3.D": false} {
		explained := slices.ContainsFunc(cellOf(t, name).Why.Events, func(e *trace.Event) bool {
			return e.Rule == trace.RuleForeignRelease && e.Who == "A" && e.With == "B"
		})
		if explained != want {
			t.Errorf("%s: the explanation includes A's DEL of B's key: %t, want %t", name, explained, want)
		}
	}
}

// After B has acquired and released the lock, only an extension that re-creates the key
// succeeds. With the other options, A stops without writing.
func TestExtendOptionDecidesOutcome(t *testing.T) {
	library, e := setup(t)
	for _, variant := range []string{"E", "F", "F+"} {
		for extend, want := range map[string]string{"recreate": trace.VerdictBroken, "compare": trace.VerdictGuarded, "set": trace.VerdictGuarded} {
			r := &run.Run{Scenario: "S26." + variant, Params: []run.Param{{Name: "lock.extend", Value: extend}}}
			events, err := library.Play(e, r, 0)
			if err != nil {
				t.Fatal(err)
			}
			writes := 0
			for i := range events {
				if e := &events[i]; e.Kind == trace.Write && e.Who == "A" {
					writes++
				}
			}
			if got := events[len(events)-1].Verdict; got != want || (writes > 0) != (want == trace.VerdictBroken) {
				t.Errorf("%s with extend: %s is %s, and A writes %d times; want %s", r.Scenario, extend, got, writes, want)
			}
		}
	}
}

// Of recognizes a cell's run only if it is unmodified.
func TestOf(t *testing.T) {
	library, e := setup(t)
	m, _ := loadMatrix() // setup has checked the error
	want := cellOf(t, "S15.D")
	events, err := library.Play(e, &want.Run, 0)
	if err != nil {
		t.Fatal(err)
	}
	c, ok := m.Of(&want.Run, events)
	if !ok || c.Outcome != want.Outcome || c.Hash != want.Hash || c.Promised != want.Promised || len(c.Why.Events) != len(want.Why.Events) || c.Assumed != want.Assumed {
		t.Errorf("got %+v, want %+v", c, want)
	}
	for name, r := range map[string]*run.Run{
		"a parameter":      {Scenario: "S15.D", Params: []run.Param{{Name: "lock.ttl", Value: "9s"}}},
		"an action":        {Scenario: "S15.D", Actions: []run.Action{{At: 1, Verb: run.Heal}}},
		"a draw":           {Scenario: "S15.D", Choices: []run.Choice{{Key: "x"}}},
		"a seed":           {Scenario: "S15.D", Seed: 1},
		"another scenario": {Scenario: "redlock"},
	} {
		if _, ok := m.Of(r, events); ok {
			t.Errorf("a run with %s is still recognized as a cell", name)
		}
	}
}

// The explanation of a wait names a paused client in the critical section, but not a crashed
// one.
func TestHolderDuringWait(t *testing.T) {
	for name, want := range map[string]string{"S5.A": "A", "S6.E": "A", "S1.C": "", "S2.A": "", "S9.D": ""} {
		if got := cellOf(t, name).Why.Inside; got != want {
			t.Errorf("%s: Inside = %q, want %q", name, got, want)
		}
	}
}

// The deciding time is that of the first deciding event, or lies within the wait.
func TestDeciding(t *testing.T) {
	for name, want := range map[string]bool{"S5.D": true, "S5.H": true, "S5.A": true, "S13.G": false} {
		c := cellOf(t, name)
		at, ok := c.Why.Deciding()
		switch {
		case ok != want:
			t.Errorf("%s: has a deciding time: %t, want %t", name, ok, want)
		case c.Outcome == trace.VerdictStuck && (at <= c.Why.Wait.From || at > c.Why.Wait.To), len(c.Why.Events) > 0 && at != c.Why.Events[0].T:
			t.Errorf("%s: unexpected deciding time %v", name, at)
		}
	}
}
