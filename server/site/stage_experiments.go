package site

import (
	"slices"
	"strings"

	"lockstep/internal/playground/shop"
	"lockstep/sim/because"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/experiment"
)

// labView holds the experiments and the fencing switch of a scenario without the lock panel.
type labView struct {
	Experiments []experiment.Experiment
	Fencing     string // "on" or "off"; empty if the scenario cannot switch it
}

// addLab adds the playground's controls to the stage, and removes the parameter fields that they replace.
func (x *stageView) addLab(events []trace.Event) {
	x.Lab = new(labView)
	if x.Panel == nil {
		x.Lab.Experiments = experiment.For(x.view.phrases, because.Pointers(events))
	}
	if x.Scenario == shop.Scenario && shop.Is(&events[0]) && shop.SetupOf(&events[0]) == shop.Sentinel { // an author's own may differ
		x.Shop, x.Autoplay = shop.Sentinel, false // the viewer opens it
	}
	for i := range x.Fieldsets {
		set := &x.Fieldsets[i]
		if j := slices.IndexFunc(set.Fields, func(f field) bool { return f.Name == scenario.FencingParam }); j >= 0 {
			x.Lab.Fencing = set.Fields[j].Default
			set.Fields = slices.Delete(set.Fields, j, j+1)
		}
		if x.Panel != nil {
			set.Fields = slices.DeleteFunc(set.Fields, x.Panel.replaces)
		}
		if x.Shop != "" {
			set.Fields = slices.DeleteFunc(set.Fields, chosenInShop)
		}
	}
	x.Fieldsets = slices.DeleteFunc(x.Fieldsets, func(set fieldset) bool { return len(set.Fields) == 0 })
}

// chosenInShop reports whether the shop's own controls decide a field, or rule it out.
func chosenInShop(f field) bool {
	otherLock := f.Kinds != "" && !slices.Contains(strings.Fields(f.Kinds), trace.LockToken)
	return otherLock || f.Name == "lock.kind" || f.Name == "lock.profile" || f.Name == "lock.watchdog"
}
