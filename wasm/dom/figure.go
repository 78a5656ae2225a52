//go:build js

package dom

import (
	"math"
	"strconv"
	"strings"
	"syscall/js"

	"lockstep/sim/trace"
	"lockstep/wasm/figures"
	"lockstep/web/picture/still"
	"lockstep/web/text/phrase"
)

// figure is one figure.player element. It implements figures.View.
type figure struct {
	page       *page
	root       js.Value
	controller *figures.Figure
	container  js.Value   // the element that contains the picture
	stageView  *stageView // nil unless the figure is a stage
	guide      *guide     // nil unless it is a guided scene of a lesson
	editor     editorState
	ask        askState

	parts     [figures.Parts]element
	beatItem  element // repeats the narration among the author's captions
	topology  topology
	timeline  timeline
	labels    [2]string // the labels of the two compared runs; empty without a comparison
	sliderEnd int       // see stageView.EndTimelineAt
	speeds    []int     // the options of the speed menu, in percent

	sources      []sourcePanel
	followedLine element // the line that the followed client is executing

	// The values last written to the page.
	step     string // data-step
	underway bool   // data-underway
	height   int    // of the picture
}

// selectors finds each part in a figure, by its data-part name or by a selector; see partSelector.
var selectors = [figures.Parts]string{
	figures.Clock:         "clock",
	figures.ScrubTime:     "scrub-time",
	figures.Scrubber:      "scrubber",
	figures.Speed:         "speed",
	figures.Narration:     "now",
	figures.LiveRegion:    "said",
	figures.StatusLine:    "status",
	figures.Hash:          "hash",
	figures.PlayButton:    `[data-do="play"]`,
	figures.PlayIcon:      `[data-do="play"] path`,
	figures.PlayLabel:     `[data-do="play"] [data-part="label"]`,
	figures.RestartButton: `[data-do="restart"]`,
	figures.BackButton:    `[data-do="back"]`,
	figures.StepButton:    `[data-do="step"]`,
	figures.NextButton:    `[data-do="next"]`,
	figures.Legend:        "legend",
}

// partSelector expands the bare name of a part to a selector. It excludes the parts of
// pictures, which use data-part too.
func partSelector(name string) string {
	if name[0] == '[' {
		return name
	}
	return `[data-part="` + name + `"]:not(svg *)`
}

func newFigure(p *page, root js.Value, phrases phrase.Catalog) *figure {
	f := &figure{page: p, root: root, followedLine: noElement}
	f.addLiveRegion()
	f.addScrubTime()
	f.beatItem = f.addBeatItem()

	f.parts[figures.Root] = p.host.register(root)
	for part, selector := range selectors {
		if selector != "" {
			f.parts[part] = p.host.first(root, partSelector(selector))
		}
	}

	f.container = root.Call("querySelector", partSelector("stage"))
	f.topology.el = noElement
	if !f.container.IsNull() {
		f.topology.el = p.host.register(f.container)
	}
	f.topology.options = still.Options{
		Words:  phrases,
		Detail: still.Detail(data(root, "detail")),
		Lang:   root.Get("dataset").Get("lang").String(),
		ID:     root.Get("id").String(),
	}

	f.readSpeeds()
	f.readSources()
	return f
}

// addLiveRegion adds a separate region for announcements. The visible narration changes too
// fast for a screen reader.
func (f *figure) addLiveRegion() {
	now := f.root.Call("querySelector", partSelector(selectors[figures.Narration]))
	if now.IsNull() {
		return
	}
	now.Call("setAttribute", "aria-live", "off")
	if !f.root.Call("querySelector", partSelector(selectors[figures.LiveRegion])).IsNull() {
		return // a challenge has one, in which its page also announces the verdict
	}

	region := f.page.document.Call("createElement", "p")
	region.Set("className", "hidden")
	region.Call("setAttribute", "aria-live", "polite")
	region.Call("setAttribute", "data-part", "said")
	now.Call("after", region)
}

// addScrubTime adds a time label to the scrubber's thumb. Screen readers get the time from the
// scrubber itself.
func (f *figure) addScrubTime() {
	scrubber := f.root.Call("querySelector", partSelector(selectors[figures.Scrubber]))
	if scrubber.IsNull() {
		return
	}
	time := f.page.document.Call("createElement", "span")
	time.Set("className", "scrub-time num")
	time.Call("setAttribute", "aria-hidden", "true")
	time.Call("setAttribute", "data-part", "scrub-time")
	scrubber.Call("after", time)
}

// readSpeeds reads the options of the speed menu, whose values are factors.
func (f *figure) readSpeeds() {
	options := f.root.Call("querySelectorAll", partSelector(selectors[figures.Speed])+" option")
	for i := range options.Length() {
		if percent, ok := figures.ParseSpeed(options.Index(i).Get("value").String()); ok {
			f.speeds = append(f.speeds, percent)
		}
	}
}

// scene reads the figure's data attributes.
func (f *figure) scene() figures.Scene {
	data := f.root.Get("dataset")
	return figures.Scene{
		Run:    data.Get("run").String(),
		Seed:   data.Get("seed").String(),
		Lang:   data.Get("lang").String(),
		Start:  trace.Time(number(data.Get("start"))),
		Until:  trace.Time(number(data.Get("until"))),
		Speeds: f.speeds,
		InText: data.Get("scenario").IsUndefined(),
		Guided: f.root.Get("classList").Call("contains", "guided").Bool() || f.page.room() != "",
	}
}

// data returns a data attribute of el, or "".
func data(el js.Value, name string) string {
	v := el.Get("dataset").Get(name)
	if v.Type() != js.TypeString {
		return ""
	}
	return v.String()
}

// number parses a string as a non-negative integer. It returns 0 for any other value.
func number(v js.Value) int {
	if v.Type() != js.TypeString {
		return 0
	}
	return parseCount(v.String())
}

// parseCount parses a non-negative integer. It returns 0 for any other text.
func parseCount(text string) int {
	n, _ := trace.ParseWhole(text, math.MaxInt)
	return int(n)
}

// compare plots a second run beside the figure's own: see [figures.Figure.Compare].
func (f *figure) compare(changes, label, otherLabel string) {
	f.labels = [2]string{label, otherLabel}
	f.controller.Compare(changes)
}

// SetText sets the text of a part. In the narration, what follows the first line is the result, in bold.
func (f *figure) SetText(p figures.Part, text string) {
	if lead, result, ok := strings.Cut(text, "\n"); ok && p == figures.Narration {
		f.page.changes.html(f.parts[p], []byte(escapeText(lead)+"\n<b>"+escapeText(result)+"</b>"))
	} else {
		f.page.changes.text(f.parts[p], text)
	}
	if p == figures.Narration {
		f.page.changes.text(f.beatItem, text)
	}
}

func (f *figure) SetAttr(p figures.Part, name, value string) {
	f.page.changes.attr(f.parts[p], name, value)
}

func (f *figure) DropAttr(p figures.Part, name string) { f.page.changes.removeAttr(f.parts[p], name) }

func (f *figure) SetSlider(value, limit int) {
	if f.sliderEnd > 0 && f.topology.options.Detail.Simple() {
		limit = max(f.sliderEnd, value)
	}
	f.page.changes.slider(f.parts[figures.Scrubber], value, limit)
	f.page.changes.fraction(f.parts[figures.ScrubTime], value, limit)
}

func (f *figure) SetSpeed(percent int) {
	f.page.changes.value(f.parts[figures.Speed], figures.FormatSpeed(percent))
}

func (f *figure) Draw(s *trace.State, t trace.Time, scrubbing bool) {
	f.topology.options.Timeline = f.updateTimeline(s)
	f.topology.options.Passing = scrubbing
	f.topology.options.Playback.Moment = f.controller.Player().Moment()
	f.markProgress()

	f.topology.draw(&f.page.changes, s, t)
	if height := f.topology.screen.Picture().Height; height != f.height {
		f.height = height
		f.page.changes.pictureHeight(f.parts[figures.Root], height)
	}
}

// markProgress sets data-underway while a step plays whose caption is not due yet, and data-step
// during Redlock's steps.
func (f *figure) markProgress() {
	p := f.controller.Player()
	step := ""
	if n, ok := p.Moment().Step(); ok {
		step = strconv.Itoa(n)
	}
	if step != f.step {
		f.step = step
		if step == "" {
			f.DropAttr(figures.Root, "data-step")
		} else {
			f.SetAttr(figures.Root, "data-step", step)
		}
	}

	underway := step == "" && p.Underway()
	if underway != f.underway {
		f.underway = underway
		f.page.changes.flag(f.parts[figures.Root], "data-underway", underway)
	}
}

func (f *figure) Unfold(p figures.Part) { f.page.changes.expand(f.parts[p]) }
