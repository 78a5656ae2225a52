package site

import (
	"slices"
	"strings"

	"lockstep/server/playground/lockpanel"
	"lockstep/sim/causality"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/playground/faultmenu"
	"lockstep/web/playground/shop"
)

// labView holds the controls that a playground page has beside its picture.
type labView struct {
	Experiments []faultmenu.Experiment // empty if the page has the panel instead
	Fencing     string                 // the fencing switch, "on" or "off"; empty if the scenario has none
}

// addPlaygroundControls gives a stage the controls that change its scenario. An ordinary lock gets the
// panel, a form for its TTL, its nodes and so on. Any other scenario gets ready-made experiments instead.
// A parameter that one of these controls sets is removed from the dialog of parameters.
func (b *StageBuilder) addPlaygroundControls(stage *stageView, spec *stageSpec, events []trace.Event) error {
	say := stage.view.Phrases

	// The pages of a series link to each other where the panel would be.
	switch {
	case stage.EmptyCluster:
		stage.Series = emptyClusters(b.library)
	case stage.Stepped:
		stage.Series = steppedRuns(b.library)
		stage.NextRun = runAfter(b.library, stage.Scenario)
		stage.addListings(events)
	default:
		if err := b.addPanel(stage, spec, events); err != nil {
			return err
		}
	}
	stage.Parent = b.parentOf(stage, stage.view.Lang)

	stage.Lab = &labView{Fencing: fencingDefault(stage.Fieldsets)}
	if stage.Panel == nil {
		stage.Lab.Experiments = faultmenu.Experiments(say, causality.Pointers(events))
	}
	if isBuiltinShop(stage.Scenario, &events[0]) {
		stage.Shop = shop.Sentinel
	}

	// The viewer opens the shop itself, and a lock in the address opens with its result.
	stage.Autoplay = spec.simple && stage.isScenario() && !spec.query.namesLock()

	stage.removeFields(stage.hasOwnControl)
	return nil
}

// addPanel gives a stage the panel, if that can describe its lock.
func (b *StageBuilder) addPanel(stage *stageView, spec *stageSpec, events []trace.Event) error {
	setup, err := lockpanel.Configure(b.library, spec.run, nil)
	if err != nil {
		return err
	}
	page := stage.view
	fields := setup.Fields(page.Phrases)
	if len(fields) == 0 {
		return nil
	}

	stage.Panel = &panelView{fields: fields, view: page.View, course: b.course, query: spec.query}

	// The panel can turn any lock into Redlock, so the stepper's code comes with it.
	if spec.isSimplePlayground() {
		stage.addListings(events)
	}
	return nil
}

// isBuiltinShop reports whether a run is the shop, in which two clients keep selling from one stock, on
// Sentinel. An author can replace that scenario with another of the same ID.
func isBuiltinShop(scenarioID string, start *trace.Event) bool {
	return scenarioID == shop.Scenario && shop.Is(start) && shop.SetupOf(start) == shop.Sentinel
}

// fencingDefault returns the scenario's value of the fencing parameter, or "" if it has no such field.
func fencingDefault(sets []fieldset) string {
	for _, set := range sets {
		for _, f := range set.Fields {
			if f.Name == scenario.FencingParam {
				return f.Default
			}
		}
	}
	return ""
}

// hasOwnControl reports whether the fencing switch, the panel or the shop takes the place of a field.
func (x *stageView) hasOwnControl(f field) bool {
	if f.Name == scenario.FencingParam {
		return !x.Stepped // the stepper hides the switch, and a guard alone rejects every write
	}
	if x.Panel != nil && x.Panel.replaces(f) {
		return true
	}
	return x.Shop != "" && chosenInShop(f)
}

// chosenInShop reports whether the shop's own controls decide a field, or rule it out.
func chosenInShop(f field) bool {
	switch f.Name {
	case "lock.kind", "lock.profile", "lock.watchdog":
		return true
	}
	isForOtherLocks := f.Kinds != "" && !slices.Contains(strings.Fields(f.Kinds), trace.LockToken)
	return isForOtherLocks
}

// removeFields removes some fields from the dialog of parameters, and then the fieldsets that are empty.
func (x *stageView) removeFields(remove func(field) bool) {
	for i := range x.Fieldsets {
		set := &x.Fieldsets[i]
		set.Fields = slices.DeleteFunc(set.Fields, remove)
	}
	x.Fieldsets = slices.DeleteFunc(x.Fieldsets, func(set fieldset) bool { return len(set.Fields) == 0 })
}
