package playground

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
	"lockstep/wasm/figures"
	"lockstep/web/picture/spacetime"
	"lockstep/web/picture/timechart"
	"lockstep/web/playback/player"
	"lockstep/web/playback/walltime"
	"lockstep/web/playground/tap"
	"lockstep/web/playground/taptarget"
)

// fakeFigure is a figures.View that records what it is given.
type fakeFigure struct {
	text  [figures.Parts]string
	mode  string
	state *trace.State
	time  trace.Time

	announced []string
}

func (f *fakeFigure) SetText(p figures.Part, text string) {
	f.text[p] = text
	if p == figures.LiveRegion {
		f.announced = append(f.announced, text)
	}
}

func (f *fakeFigure) SetAttr(_ figures.Part, name, value string) {
	if name == "data-mode" {
		f.mode = value
	}
}

func (f *fakeFigure) DropAttr(figures.Part, string)             {}
func (f *fakeFigure) SetSlider(int, int)                        {}
func (f *fakeFigure) SetSpeed(int)                              {}
func (f *fakeFigure) Draw(s *trace.State, t trace.Time, _ bool) { f.state, f.time = s, t }
func (f *fakeFigure) Unfold(figures.Part)                       {}
func (f *fakeFigure) Mark(lines []player.RunningLine, _ string) {}

// fakeView is a View that records what it is given.
type fakeView struct {
	harness *harness
	missing []Part // the parts that the page lacks
	text    map[Part]string
	attr    map[Part]map[string]string
	html    map[Part]string
	value   map[Part]string
	events  []string // items of the event list
	log     []string // entries of the terminal
	filled  []Field
	open    Part
	focus   Part
	limits  map[string][2]string // each form field's minimum and maximum, keyed by field name
	closing []Part               // dialogs whose close event is not yet delivered
	field   string               // last argument of FocusField
	held    taptarget.Thing
	shown   int
	width   int
	other   *trace.State
	otherAt trace.Time
	space   struct {
		story    *spacetime.Story
		happened int
		t        trace.Time
		view     spacetime.View
		draws    int
	}
	rebuilds int // number of full rewrites of the event list
}

func newFakeView() *fakeView {
	return &fakeView{missing: []Part{StepCaption, SteppedRuns, Captions}, text: map[Part]string{}, attr: map[Part]map[string]string{}, html: map[Part]string{}, value: map[Part]string{}, width: 900}
}

func (v *fakeView) Has(p Part) bool                { return !slices.Contains(v.missing, p) }
func (v *fakeView) Enable()                        {}
func (v *fakeView) SetText(p Part, text string)    { v.text[p] = text }
func (v *fakeView) SetValue(p Part, value string)  { v.value[p] = value }
func (v *fakeView) Focus(p Part)                   { v.focus = p }
func (v *fakeView) FocusField(_ Part, name string) { v.field = name }
func (v *fakeView) Limits(_ Part, name string) (least, most string) {
	return v.limits[name][0], v.limits[name][1]
}
func (v *fakeView) Step(Part, bool)                        {}
func (v *fakeView) Fill(_ Part, values []Field)            { v.filled = values }
func (v *fakeView) Hold(t taptarget.Thing)                 { v.held = t }
func (v *fakeView) DrawOther(s *trace.State, t trace.Time) { v.other, v.otherAt = s, t }
func (v *fakeView) SpaceWidth() int                        { return v.width }

func (v *fakeView) OfferTaps(*tap.Rules, bool)        {}
func (v *fakeView) SetStep(bool, int)                 {}
func (v *fakeView) EndTimelineAt(walltime.Span)       {}
func (v *fakeView) MovedByClass() bool                { return false }
func (v *fakeView) InExercise() bool                  { return false }
func (v *fakeView) SetStory(*timechart.Story, bool)   {}
func (v *fakeView) DrawStoryToSave(trace.Time, bool)  {}
func (v *fakeView) HasStrips(string) bool             { return false }
func (v *fakeView) Repair(_, _ string) (string, bool) { return "", false }

func (v *fakeView) SetAttr(p Part, name, value string) {
	if v.attr[p] == nil {
		v.attr[p] = map[string]string{}
	}
	v.attr[p][name] = value
}

func (v *fakeView) DropAttr(p Part, name string) { delete(v.attr[p], name) }

func (v *fakeView) has(p Part, name string) bool {
	_, ok := v.attr[p][name]
	return ok
}

func (v *fakeView) SetHTML(p Part, markup []byte) {
	v.html[p] = string(markup)
	if p == Events {
		v.rebuilds++
		v.events = nil
		for _, item := range strings.SplitAfter(string(markup), "</li>") {
			if item != "" {
				v.events = append(v.events, item)
			}
		}
	}
}

func (v *fakeView) children(p Part) *[]string {
	if p == ConsoleLog {
		return &v.log
	}
	return &v.events
}

func (v *fakeView) Insert(p Part, index int, markup []byte) {
	*v.children(p) = slices.Insert(*v.children(p), index, string(markup))
}

func (v *fakeView) Replace(p Part, index int, markup []byte) {
	(*v.children(p))[index] = string(markup)
}

func (v *fakeView) Remove(p Part, index int) {
	*v.children(p) = slices.Delete(*v.children(p), index, index+1)
}

func (v *fakeView) Show(p Part, index int) {
	if p == Events {
		v.shown = index
	}
}

func (v *fakeView) Open(p Part) { v.open = p }

// Close hides the dialog. As in a browser, the close event arrives later.
func (v *fakeView) Close(p Part) {
	if v.open == p {
		v.open = Whole
	}
	v.closing = append(v.closing, p)
}

func (v *fakeView) DrawSpace(story *spacetime.Story, happened int, t trace.Time, view spacetime.View) {
	v.space.story, v.space.happened, v.space.t, v.space.view = story, happened, t, view
	v.space.draws++
}
