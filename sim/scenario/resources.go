package scenario

import (
	"regexp"

	"lockstep/sim/resource"
	"lockstep/sim/run"
	"lockstep/sim/strictyaml"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

// Resource names appear in message names, so they must not collide with client or node names.
var (
	resourceName = regexp.MustCompile(`^[a-z][a-z0-9_-]{0,31}$`)
	machineName  = regexp.MustCompile(`^[nsc][0-9]+$`)
)

func (r *worldReader) readResources(v strictyaml.Value) error {
	err := v.Entries("{invoice-42: {kind: ledger}}", func(name string, v strictyaml.Value) error {
		switch {
		case !resourceName.MatchString(name):
			return v.Errorf("a resource name must be a lowercase letter followed by up to 31 lowercase letters, digits, - or _")
		case machineName.MatchString(name):
			return v.Errorf("names like n1, s1 and c1 are reserved for nodes, sentinels and consensus members")
		case len(r.resources) == world.MaxResources:
			return v.Errorf("a scenario can have at most %d resources", world.MaxResources)
		}
		r.resources = append(r.resources, name)
		return r.readResource(name, v)
	})
	if err == nil && len(r.resources) == 0 {
		err = v.Errorf("a scenario needs at least one resource, such as {invoice-42: {kind: ledger}}")
	}
	return err
}

func (r *worldReader) readResource(name string, v strictyaml.Value) error {
	c := resource.Config{ID: name}
	var kinds []keywordOption[resource.Kind]
	for i, name := range resource.KindNames() {
		kinds = append(kinds, keyword(name, resource.Kind(i)))
	}
	var every, initial, guard, capacity, retention strictyaml.Value
	err := v.Fields(map[string]strictyaml.Reader{
		"kind":              strictyaml.Into(&c.Kind, oneOf(kinds...)),
		"guard":             capture(&guard),
		"forget_keys_after": capture(&retention),
		"capacity":          capture(&capacity),
		"every":             capture(&every),
		"initial":           capture(&initial),
	}, "kind")
	if err != nil {
		return err
	}
	if c.Guard, err = readGuard(guard, c.Kind); err != nil {
		return err
	}
	if err := readCapacity(capacity, &c); err != nil {
		return err
	}
	if err := readPeriod(every, &c); err != nil {
		return err
	}
	if c.Kind == resource.Cron && !initial.IsZero() {
		return initial.Errorf("a cron resource has no initial value; remove initial")
	}
	if !retention.IsZero() {
		if c.Kind != resource.Provider {
			return retention.Errorf("only a provider forgets idempotency keys; set kind: provider, or remove forget_keys_after")
		}
		if err := strictyaml.Into(&c.KeyRetention, durationIn(trace.Millisecond, run.TimeLimit))(retention); err != nil {
			return err
		}
	}
	if !initial.IsZero() {
		if c.Initial, err = initial.Text(); err != nil {
			return err
		}
		if _, err := resource.New(c); err != nil {
			return initial.Errorf("%v", err)
		}
	}
	r.config.Resources = append(r.config.Resources, c)
	return nil
}

// readGuard reads the guard of a resource. A provider honors idempotency keys by default.
func readGuard(v strictyaml.Value, kind resource.Kind) (resource.Guard, error) {
	switch {
	case v.IsZero() && kind == resource.Provider:
		return resource.IdempotencyKey, nil
	case v.IsZero():
		return resource.None, nil
	}
	var guards []keywordOption[resource.Guard]
	for i, name := range resource.GuardNames() {
		guards = append(guards, keyword(name, resource.Guard(i)))
	}
	var guard resource.Guard
	if err := strictyaml.Into(&guard, oneOf(guards...))(v); err != nil {
		return guard, err
	}
	if guard == resource.ConditionalUpdate && !kind.Supports(guard) {
		return guard, v.Refuse(problem("stock-guard",
			"only a stock can have the guard conditional-update; set kind: stock, or choose another guard"))
	}
	if !kind.Supports(guard) {
		return guard, v.Refuse(problem("provider-guard",
			"a provider cannot have the guard "+guard.String()+"; use idempotency-key or none, or kind: ledger for data in your own database",
			"guard", guard.String()))
	}
	return guard, nil
}
