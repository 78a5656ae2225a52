package matrix

import (
	"strings"

	"lockstep/internal/flowyaml"
	"lockstep/sim/strictyaml"
)

// Option is a setting that a scenario applies on top of the variant. Name is a shared lock
// option, such as clock, or else a path, such as clients.A.lock.nodes. Value is YAML.
// Workloads and faults are not options.
type Option struct{ Name, Value string }

// optionsFor lists the options that the scenario sets for a variant.
func (s *Scenario) optionsFor(v *Variant) []Option {
	list, overlay := optionCollector{variant: v.world}, s.overlayFor(v)
	for _, section := range []string{"lock", "cluster", "network"} {
		if part, ok := overlay.Get(section); ok {
			list.add(part, section)
		}
	}
	clients, _ := overlay.Get("clients")
	_ = clients.Each("", func(client strictyaml.Value) error { // the section may be missing
		var id string
		err := client.Entries("", func(name string, v strictyaml.Value) (err error) {
			switch name {
			case "id":
				id, err = v.Text()
			case "lock":
				list.add(v, "clients", id, "lock")
			}
			return err
		})
		return err
	})
	return list.found
}

// optionCollector collects the settings that differ from a variant's.
type optionCollector struct {
	variant strictyaml.Value
	found   []Option
}

// add records each scalar and list within v as an option.
func (o *optionCollector) add(v strictyaml.Value, path ...string) {
	err := v.Entries("", func(name string, v strictyaml.Value) error {
		o.add(v, append(path[:len(path):len(path)], name)...)
		return nil
	})
	if err == nil {
		return
	}
	name, value := strings.Join(path, "."), flowyaml.Format(v)
	if existing, ok := o.variant.Find(name); ok && flowyaml.Format(existing) == value {
		return
	}
	o.found = append(o.found, Option{strings.TrimPrefix(name, "lock."), value})
}
