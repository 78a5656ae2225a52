package motion

import (
	"strings"
	"testing"

	"lockstep/internal/testing/coursetest"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

func TestALoneClientKeepsItsWires(t *testing.T) {
	engine := world.NewEngine()
	defer engine.Close()
	const clients = "[{id: A, work: {on: invoice-42, takes: 1s}}, {id: B, start: 5s, work: {on: invoice-42, takes: 1s}}]"
	inTurn := []run.Param{{Name: "lock.order", Value: "sequential"}, {Name: "clients", Value: clients}}
	events, err := coursetest.Library(t).Play(engine, &run.Run{Scenario: "redlock-node-down", Params: inTurn}, 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range events {
		st := trace.Fold(events, e.T)
		svg := string(drawState(st, e.T, Options{Words: coursetest.Phrases(t, "en")}).SVG())
		if n := strings.Count(svg, `class="wire`) + strings.Count(svg, `class="tie`); n < len(st.Nodes)+len(st.Clients) {
			t.Fatalf("at %v, there are %d wires for %d nodes and the resource", e.T, n, len(st.Nodes))
		}
	}
}
