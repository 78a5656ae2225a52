package site

import (
	"lockstep/server/site/sourcepane"
	"lockstep/sim/causality"
	"lockstep/sim/trace"
	"lockstep/web/picture/animation"
	"lockstep/web/playback/stepper"
	"lockstep/web/playground/tap"
)

// addListings gives a stage the stepper's code, in Go and in JavaScript.
func (x *stageView) addListings(events []trace.Event) {
	x.Listings = sourcepane.All(x.view.Phrases)
	x.Functions = sourcepane.JavaScript(x.view.Phrases, stepper.FirstScriptPane(causality.Pointers(events)))
}

// FollowsService reports whether a phone's code pane stays on the service while the lock's code runs.
// The first of the stepper's runs has already shown that code.
func (x *stageView) FollowsService() bool { return x.Stepped && x.Scenario != stepper.Scenarios[0] }

// OffersFencing reports whether the stepper's ending offers the same run with fencing. The pause
// has a tab for that.
func (x *stageView) OffersFencing() bool { return x.Stepped && x.Scenario == "redlock-steps-clock" }

// ResumeIcon returns the SVG path of the sign that resumes a client.
func (x *stageView) ResumeIcon() string { return animation.TapIcon(tap.Resume) }

// A tapSign explains one of the round icons in the picture.
type tapSign struct {
	Icon string // an SVG path around the origin
	Text string
}

// TapSigns returns the legend that the stepper shows until the first fault.
func (x *stageView) TapSigns() (signs []tapSign) {
	for _, kind := range []tap.Kind{tap.Crash, tap.Pause, tap.CutOff, tap.Slow} {
		signs = append(signs, tapSign{animation.TapIcon(kind), x.view.Say("site.stepper.sign." + string(kind))})
	}
	return signs
}
