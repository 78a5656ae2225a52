package matrix

import (
	"slices"
	"strconv"

	"lockstep/sim/lock"
	"lockstep/sim/scenario"
	"lockstep/sim/strictyaml"
	"lockstep/sim/world"
)

// Variant is a column of the matrix: a lock configuration and its servers.
type Variant struct {
	ID       string
	Title    Text
	Topology string // one of Topologies
	Overview Text   // short name in the overview; zero if it is not shown there

	like   string           // an earlier variant whose overrides and assumptions also apply, or ""
	world  strictyaml.Value // the variant's scenario settings, merged over the common section
	guard  strictyaml.Value // the guard applied to every resource; zero for none
	config *world.Config    // the variant's world, compiled without a failure scenario
}

// Topologies lists the server layouts for which a scenario can have overrides.
var Topologies = []string{"single", "replicated", "independent", "consensus", "database", "sharded"}

// readVariants reads variants.yaml.
func readVariants(file strictyaml.Value) (all []*Variant, err error) {
	common, _ := file.Get("common")
	err = file.Fields(map[string]strictyaml.Reader{
		"common": func(strictyaml.Value) error { return nil },
		"variants": func(v strictyaml.Value) error {
			return v.Each("[{id: C}]", func(v strictyaml.Value) error {
				x, err := readVariant(v, common, idsOf(all))
				all = append(all, x)
				return err
			})
		},
	}, "common", "variants")
	return all, err
}

func idsOf(variants []*Variant) (ids []string) {
	for _, v := range variants {
		ids = append(ids, v.ID)
	}
	return ids
}

func readVariant(v, common strictyaml.Value, earlier []string) (*Variant, error) {
	x := &Variant{}
	err := v.Fields(map[string]strictyaml.Reader{
		"id":       strictyaml.IntoText(&x.ID),
		"like":     oneOf(&x.like, earlier),
		"title":    x.Title.Read,
		"overview": x.Overview.Read,
		"topology": oneOf(&x.Topology, Topologies),
		"world":    func(v strictyaml.Value) error { x.world = common.Merge(v); return nil },
		"guard":    func(v strictyaml.Value) error { x.guard = v; return nil },
	}, "id", "title", "topology", "world")
	if err != nil {
		return nil, err
	}
	// A variant must be a valid scenario on its own.
	standalone, err := x.compose(x.ID, x.Title, Text{}, x.world)
	if err != nil {
		return nil, err
	}
	x.config, err = standalone.Compile(nil)
	return x, err
}

// lock returns the variant's lock options before any scenario changes them.
func (x *Variant) lock() *lock.Options { return &x.config.Clients[0].Lock }

// StopsAtExpiry reports whether clients abort their work when the lock's validity ends.
func (x *Variant) StopsAtExpiry() bool { return x.lock().StopAtValidity }

// meets reports whether the variant has the feature n.
func (x *Variant) meets(n Need) bool { return n.metBy(x.config, x.lock()) }

// compose builds a scenario from a world tree, adding the variant's guard, the id and the
// texts.
func (x *Variant) compose(id string, title, summary Text, world strictyaml.Value) (*scenario.Scenario, error) {
	var err error
	if !x.guard.IsZero() {
		resources, ok := world.Get("resources")
		if !ok {
			return nil, x.guard.Errorf("a guard needs a resource; add one, such as resources: {invoice-42: {kind: ledger}}")
		}
		err = resources.Entries("{invoice-42: {kind: ledger}}", func(name string, _ strictyaml.Value) error {
			var err error
			world, err = world.Set("resources."+name+".guard", x.guard)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	if world, err = setText(world, "id", id); err != nil {
		return nil, err
	}
	for i, lang := range Languages {
		if world, err = setText(world, "title."+lang, title[i]); err != nil {
			return nil, err
		}
		if summary.IsZero() {
			continue
		}
		if world, err = setText(world, "summary."+lang, summary[i]); err != nil {
			return nil, err
		}
	}
	return scenario.New(world)
}

// setText sets a string at a path of the tree.
func setText(world strictyaml.Value, path, text string) (strictyaml.Value, error) {
	x, err := strictyaml.ParseGiven("the matrix", strconv.Quote(text))
	if err != nil {
		return world, err
	}
	return world.Set(path, x)
}

// oneOf returns a reader that accepts one of names.
func oneOf(to *string, names []string) strictyaml.Reader {
	return func(v strictyaml.Value) error {
		text, err := v.Text()
		if err != nil {
			return err
		}
		if slices.Contains(names, text) {
			*to = text
			return nil
		}
		return v.Errorf("unknown value %q; %s", text, strictyaml.Suggest(text, names))
	}
}

func boolean(to *bool) strictyaml.Reader { return strictyaml.Into(to, strictyaml.ParseBool) }
