package playground

import (
	"sort"
	"strconv"
	"strings"

	"lockstep/wasm/figures"
	"lockstep/web/picture/draw"
	"lockstep/web/playback/pacing"
	"lockstep/web/playback/stepper"
	"lockstep/web/playback/walltime"
	"lockstep/web/text/phrase"
)

// maxPressTime limits the animation of one press of Step.
const maxPressTime = 1300 * walltime.Millisecond

// stepControls runs the stepper, which shows Redlock beside its code as a debugger would. Each press
// of Step plays to the next waypoint, such as a node's reply to SET.
//
// It writes the waypoints' captions, and publishes their lines and values for
// web/static/stage/stepper.js.
type stepControls struct {
	view        View
	phrases     phrase.Catalog
	figure      *figures.Figure
	playback    *playback
	tabs        *tabs
	experiments *experiments

	// A cache, which visible keeps up to date with the shown run.
	script    *pacing.Script     // the one that offered and waypoints describe
	offered   bool               // the stepper supports this run
	waypoints []stepper.Waypoint // nil until the run is complete

	shown stepState
}

// stepState identifies what the stepper has put on the page.
type stepState struct {
	drawn    bool // false before the first update
	visible  bool
	stepping bool              // see stepControls.stepping
	underway bool              // a press is playing
	waypoint *stepper.Waypoint // the last one reached, or nil
	told     int               // the index of the waypoint whose caption shows: that one, or the next
	moves    int               // of the player
}

// visible reports whether the stepper replaces the Code view, or on its own page also the picture.
// If it does, the waypoints are current afterwards.
func (s *stepControls) visible() bool {
	l := s.playback.shown
	if !s.selected() || !l.player.Ready() {
		return false
	}

	s.updateCache()
	return s.offered && l.player.Moment().Telling == pacing.ByBeats
}

// selected reports whether the page has a stepper, and shows the tab that holds it.
func (s *stepControls) selected() bool {
	onOwnPage := s.tabs.index == 0 && s.view.Has(SteppedRuns)
	return (s.tabs.selected == "code" || onOwnPage) && s.view.Has(StepCaption)
}

func (s *stepControls) updateCache() {
	l := s.playback.shown
	if script := l.player.Moment().Script; script != s.script {
		s.script = script
		s.offered = stepper.Offered(l.events)
		s.waypoints = nil
	}

	if s.offered && l.complete && s.waypoints == nil {
		s.waypoints = stepper.Waypoints(l.events, s.script.Captions, s.phrases)
	}
}

// stepping reports whether the stepper has the caption. During Play, the ordinary captions keep up
// with the picture better, and the end has the verdict.
func (s *stepControls) stepping() bool {
	p := s.playback.shown.player
	_, underway := p.BeatDestination()
	return s.visible() && !p.AtEnd() && (underway || !p.Playing())
}

// reached returns the index of the last waypoint that the playhead has passed.
func (s *stepControls) reached() int {
	happened := s.playback.shown.player.Happened()
	return sort.Search(len(s.waypoints), func(i int) bool { return s.waypoints[i].Seq >= happened }) - 1
}

// finishPress skips the rest of the press that is playing, if any.
func (s *stepControls) finishPress() {
	p := s.playback.shown.player
	if to, underway := p.BeatDestination(); underway {
		p.StopAtBeat(to)
	}
}

// move handles the stepper's buttons. arg is "back", "on", "pause-end" or "add-fencing".
func (s *stepControls) move(arg string) {
	retry := func() {
		s.move(arg)
		s.figure.Update()
	}
	if s.playback.queueUntilShown(retry) {
		return
	}
	if !s.visible() || s.playback.deferUntilComplete(retry) {
		return
	}

	s.finishPress()
	switch arg {
	case "pause-end":
		s.skipPause()
	case "add-fencing":
		s.experiments.addFencing(s.showOpening)
	case "back":
		s.stepBack()
	default:
		s.stepOn()
	}
}

// skipPause jumps to where a client that is paused at this waypoint has resumed.
func (s *stepControls) skipPause() {
	if end := s.waypoints[s.reached()].PauseEnd; end > 0 {
		s.playback.pauseAtEvent(s.waypoints[end].Seq)
	}
}

// showOpening goes to where a prepared run opens, once the shown run has loaded.
func (s *stepControls) showOpening() {
	if s.playback.deferUntilComplete(s.showOpening) {
		return
	}
	s.playback.pauseAt(stepper.Opening(s.playback.shown.events))
}

// stepBack jumps to the last waypoint before the step that is shown.
func (s *stepControls) stepBack() {
	p := s.playback.shown.player
	i := s.reached()
	for i > 0 && p.StepOf(s.waypoints[i].Seq) >= p.Shown() {
		i--
	}
	s.playback.pauseAtEvent(s.waypoints[i].Seq)
}

// stepOn plays to the next waypoint. In place of the last one, it jumps to the end of the run.
func (s *stepControls) stepOn() {
	p := s.playback.shown.player
	next := s.reached() + 1
	if next >= len(s.waypoints)-1 {
		p.End()
		return
	}

	p.PlayToBeatWithin(s.positionOf(next), maxPressTime)
}

// positionOf returns the playhead position of waypoint i.
func (s *stepControls) positionOf(i int) walltime.Span {
	p := s.playback.shown.player
	return p.StepPosition(p.StepOf(s.waypoints[i].Seq))
}

// update pauses playback when the stepper appears, and redraws it if its state has changed.
func (s *stepControls) update() {
	p := s.playback.shown.player
	visible := s.visible()
	if appeared := visible && !s.shown.visible; appeared && p.Playing() {
		p.Pause()
		s.figure.Update()
	}

	state := stepState{drawn: true, visible: visible}
	if visible && s.waypoints != nil {
		state.stepping = s.stepping()
		state.waypoint = &s.waypoints[s.reached()]
		state.moves = p.Moves()
		_, state.underway = p.BeatDestination()
		state.told = s.told(state.underway)
	}

	if state == s.shown {
		return
	}
	changesPicture := state.stepping || s.shown.stepping
	s.shown = state
	s.draw(state)
	if changesPicture {
		s.redrawPicture(state)
	}
}

// told returns the index of the waypoint whose caption shows. On the way to a waypoint, that is its lead.
func (s *stepControls) told(underway bool) int {
	next := s.reached() + 1
	if (underway && s.isAhead(next)) || s.isWithin(next) {
		return next
	}
	return next - 1
}

// redrawPicture makes the picture show the events that the caption describes.
func (s *stepControls) redrawPicture(state stepState) {
	opens := 0
	if state.stepping {
		opens = s.waypoints[state.told].Opens
	}
	s.view.SetStep(state.stepping, opens)
	s.figure.Redraw()
}

func (s *stepControls) draw(state stepState) {
	setFlag(s.view, Whole, "data-stepper", state.visible)
	setFlag(s.view, Whole, "data-at-waypoint", state.stepping)
	setFlag(s.view, Whole, "data-in-pause", state.stepping && state.waypoint.PauseEnd > 0)
	setFlag(s.view, Whole, "data-before-faults", state.stepping && state.waypoint.BeforeFaults)
	setFlag(s.view, Whole, "data-can-write-first", state.stepping && state.waypoint.CanWriteFirst)
	if state.waypoint == nil {
		return
	}

	w := *state.waypoint
	presses := s.reached()
	if state.told > presses {
		w = w.Toward(s.waypoints[state.told], s.playback.shown.player.Happened())
	}
	if state.underway {
		presses = state.told
	}
	s.view.SetAttr(Whole, "data-progress", strconv.Itoa(presses)+"\t"+strconv.Itoa(len(s.waypoints)-1))

	var caption html
	caption.write("% <b>%</b>", w.Lead, w.Result)
	s.view.SetHTML(StepCaption, caption)
	s.publish(&w)
	s.publishScript(&w.Script)
	if !s.playback.shown.player.Playing() {
		s.announce(&w)
	}
}

// isAhead reports whether the press that is playing will reach waypoint i.
func (s *stepControls) isAhead(i int) bool {
	destination, _ := s.playback.shown.player.BeatDestination()
	return i < len(s.waypoints) && s.positionOf(i) <= destination
}

// isWithin reports whether the playhead has left the waypoint before i for the events that the lead of i describes.
// A link can open in the middle of an attempt that takes one press.
func (s *stepControls) isWithin(i int) bool {
	p := s.playback.shown.player
	if i >= len(s.waypoints) || p.Shown() == p.StepOf(s.waypoints[i-1].Seq) {
		return false
	}
	next := &s.waypoints[i]
	return next.Lead != "" && next.Opens < p.Happened()
}

// announce reads out a waypoint's caption, in place of the figure's own.
func (s *stepControls) announce(w *stepper.Waypoint) {
	switch l := s.playback.shown; {
	case !l.player.AtEnd() || l.verdict == nil:
		s.figure.Announce(strings.TrimSpace(w.Lead + " " + w.Result))
	case !l.hasAnswer(): // an answer announces itself
		s.figure.Announce(w.Result + " " + l.verdict.Headline)
	}
}

// publish writes a waypoint's positions and values as rows of tab-separated fields.
func (s *stepControls) publish(w *stepper.Waypoint) {
	var positions string
	for _, p := range w.Positions {
		positions += s.fieldsOf(p) + "\n"
	}

	s.view.SetAttr(Whole, "data-positions", positions)
	s.view.SetAttr(Whole, "data-values", rowsOfValues(w.Values))
}

func rowsOfValues(values []stepper.Value) (rows string) {
	for _, v := range values {
		rows += string(v.Slot) + "\t" + v.Text + "\n"
	}
	return rows
}

// publishScript publishes the JavaScript listing.
func (s *stepControls) publishScript(pane *stepper.ScriptPane) {
	var traits, functions, marks, notes string
	for _, trait := range pane.Traits {
		traits += string(trait) + "\n"
	}
	for _, function := range pane.Functions {
		functions += string(function) + "\n"
	}
	for _, m := range pane.Marks {
		state := "running"
		if m.Paused {
			state = "paused"
		}
		marks += s.fieldsOf(m.Position) + "\t" + state + "\n"
	}
	for _, n := range pane.Notes {
		tone := ""
		if n.Damage {
			tone = "damage"
		}
		notes += s.fieldsOf(n.Position) + "\t" + n.Text + "\t" + tone + "\n"
	}

	s.view.SetAttr(Whole, "data-traits", traits)
	s.view.SetAttr(Whole, "data-functions", functions)
	s.view.SetAttr(Whole, "data-marks", marks)
	s.view.SetAttr(Whole, "data-variables", rowsOfValues(pane.Values))
	s.view.SetAttr(Whole, "data-notes", notes)
	s.view.SetAttr(Whole, "data-highest", pane.Highest)
}

// fieldsOf returns a position's client, the class of that client's color, and its block.
func (s *stepControls) fieldsOf(p stepper.Position) string {
	client := s.playback.shown.events[0].Clients[p.Client].ID
	return string(client) + "\t" + draw.ClassOf(p.Client) + "\t" + string(p.Block)
}
