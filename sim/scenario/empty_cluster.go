package scenario

import (
	"lockstep/sim/run"
	"lockstep/sim/strictyaml"
	"lockstep/sim/world"
)

// describesEmptyCluster reports whether a scenario has "clients: []", and nothing that only a client
// could use. Its commands come from the console.
func describesEmptyCluster(top strictyaml.Value) bool {
	for _, key := range []string{"lock", "resources", "traffic", run.ProgramParam, ProgramFileParam, alternativesKey} {
		if _, ok := top.Get(key); ok {
			return false
		}
	}
	return hasNoClients(top)
}

func hasNoClients(top strictyaml.Value) bool {
	clients, _ := top.Get("clients")
	count := 0
	err := clients.Each("", func(strictyaml.Value) error { count++; return nil })
	return err == nil && count == 0
}

// compileToPlay is like [Scenario.Compile], but also accepts an empty cluster without parameters.
func (s *Scenario) compileToPlay(params []run.Param) (*world.Config, error) {
	if len(params) == 0 {
		return new(s.config), nil
	}
	return s.Compile(params)
}
