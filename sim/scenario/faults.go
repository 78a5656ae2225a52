package scenario

import (
	"slices"

	"lockstep/sim/run"
	"lockstep/sim/run/runjson"
	"lockstep/sim/strictyaml"
	"lockstep/sim/trace"
)

const exampleFault = "{at: 2s, restart: {node: n3}}"

func (r *worldReader) readFaults(v strictyaml.Value) error {
	return v.Each("["+exampleFault+"]", r.readFault)
}

func (r *worldReader) readFault(v strictyaml.Value) error {
	b, err := v.JSON(exampleFault)
	if err != nil {
		return err
	}
	a, err := runjson.Action(b)
	if err != nil {
		return v.Errorf("%v", err)
	}
	if len(r.config.Faults) == run.MaxActions {
		return v.Errorf("a scenario can have at most %d faults", run.MaxActions)
	}
	if err := r.checkNames(v, &a); err != nil {
		return err
	}
	if t := r.config.Traffic; t != nil && t.Table != nil && a.Target == t.Table.Name && a.Data == run.DataLose {
		return v.Errorf("the table keeps its committed rows through a crash; remove data")
	}
	r.config.Faults = append(r.config.Faults, a)
	return nil
}

// checkNames verifies that every name in a fault exists. An interactive action may have no
// effect, but an unknown name in a file is a mistake.
func (r *worldReader) checkNames(v strictyaml.Value, a *run.Action) error {
	type reference struct {
		kind, name string
		valid      []string
	}
	var all []reference
	machine := func(names ...string) {
		for _, name := range names {
			all = append(all, reference{"machine", name, r.allMachines()})
		}
	}
	if a.Target != "" {
		all = append(all, reference{a.Of.String(), a.Target, r.targets(a)})
	}
	machine(slices.Concat(a.Cut...)...)
	machine(slices.Concat(a.Heal.Cut.Cut...)...)
	for _, link := range [][2]string{a.Link, a.Heal.Slow.Link, a.Heal.Lose.Link} {
		if link != [2]string{} {
			machine(link[:]...)
		}
	}
	if t := a.When; t != nil {
		if t.Who != "" && !(t.Who == trace.Operator && t.Kind == trace.Exec) {
			machine(t.Who)
		}
		if t.Node != "" {
			machine(t.Node)
		}
	}
	for _, x := range all {
		if err := checkName(v, x.kind, x.name, x.valid); err != nil {
			return err
		}
	}
	return r.checkMsg(v, a)
}

// targets returns the valid targets of a fault.
func (r *worldReader) targets(a *run.Action) []string {
	switch a.Of {
	case run.OfClient:
		return r.clients
	case run.OfSentinel:
		return r.sentinels
	}
	switch a.Verb {
	case run.Crash, run.Restart, run.Clock:
		return slices.Concat(r.nodes, r.members, r.databases)
	case run.Command:
		return slices.Concat(r.nodes, r.sentinels)
	}
	return r.nodes // the other verbs need a Redis keyspace
}

// checkMsg verifies the syntax and both endpoints of a fault's message name. Only the run can
// show whether that message is ever sent.
func (r *worldReader) checkMsg(v strictyaml.Value, a *run.Action) error {
	if a.Msg == "" {
		return nil
	}
	if at, ok := v.Find(a.Msg); ok {
		v = at
	}
	m, ok := trace.ParseMsg(a.Msg)
	if !ok {
		return v.Errorf("%q: expected a message name of the form client/attempt/step>peer, such as A/1/set>n3, or A/1/set<n3 for the reply", a.Msg)
	}
	if err := checkName(v, "sender", string(m.Client), slices.Concat(r.clients, r.nodes, r.sentinels)); err != nil {
		return err
	}
	return checkName(v, "addressee", string(m.Node), slices.Concat(r.nodes, r.sentinels, r.members, r.databases, r.resources))
}
