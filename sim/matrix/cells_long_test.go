//go:build long

package matrix_test

import (
	"slices"
	"testing"

	"lockstep/sim/matrix"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// Every fault must take effect in every cell that runs. A mistyped trigger would otherwise
// make a cell pass.
func TestEveryFaultTakesEffect(t *testing.T) {
	library, e := setup(t)
	for _, c := range allCells(t) {
		if c.Lacks != "" {
			continue
		}
		s, _ := library.Get(c.Run.Scenario)
		config, err := s.Compile(nil)
		if err != nil {
			t.Fatal(err)
		}
		events, err := library.Play(e, &c.Run, 0)
		if err != nil {
			t.Fatal(err)
		}
		happened := make(map[string]int)
		for i := range events {
			happened[faultName(&events[i])]++
		}
		for _, f := range config.Faults {
			name := f.Verb.String() + " " + f.Target + f.Msg
			if happened[name]--; happened[name] < 0 {
				t.Errorf("%s: %s never fires, or has no effect", c.Run.Scenario, name)
			}
		}
	}
}

// faultName identifies the scenario fault that e records, or returns "".
func faultName(e *trace.Event) string {
	switch {
	case e.By != trace.ByScenario || e.Why != "":
		return ""
	case e.Kind == trace.Fault:
		return e.What + " " + e.Who + e.Msg
	case e.Kind == trace.Heal && len(e.Links) > 0:
		return run.Heal.String() + " "
	}
	return ""
}

// A cell lists every option that its scenario sets, from any section.
func TestOptions(t *testing.T) {
	for name, want := range map[string][]matrix.Option{
		"S12.G":  nil,
		"S26.K":  nil,
		"S18.G":  {{"clock", "wall"}},
		"S7.A":   {{"retries", "500"}},
		"S14.D":  {{"cluster.single.persistence", "always"}},
		"S14.F+": {{"cluster.replicated.persistence", "always"}},
		"S14.H":  {{"cluster.persistence", "always"}},
		"S21.G-": {
			{"network.latency", "12ms"},
			{"network.links", "[{between: [A, n1], latency: 1ms}, {between: [A, n2], latency: 1ms}, {between: [B, n3], latency: 1ms}, {between: [B, n4], latency: 1ms}, {between: [C, n5], latency: 1ms}]"},
		},
		"S25.G": {{"accept_own_token", "true"}, {"clients.A.lock.nodes", "[n1, n1, n2, n3, n4]"}},
		"S26.E": {{"extend", "recreate"}, {"stop_at_validity", "true"}},
	} {
		if got := cellOf(t, name).Options; !slices.Equal(got, want) {
			t.Errorf("%s sets %v, want %v", name, got, want)
		}
	}
}
