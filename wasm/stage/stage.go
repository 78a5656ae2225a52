package stage

import (
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/wasm/link"
	"lockstep/wasm/viewer"
	"lockstep/web/phrase"
)

// Stage adds linked views, fault injection and branches to a figure. It implements
// [viewer.Companion].
type Stage struct {
	figure  *viewer.Figure
	link    *link.Link
	view    View
	page    Page
	phrases phrase.Catalog

	playback    *playback
	history     *history
	cache       *runCache
	events      *eventList
	diagram     *diagram
	timeline    *timeline
	tabs        *tabs
	outcome     *outcomeChange
	dialogs     *dialogs
	address     *addressBar
	fragments   *fragmentParser
	redirect    *redirect
	share       *shareDialog
	rules       *challengeRules
	replay      *replay
	result      *challengeResult
	verdict     *verdictPanel
	switcher    *switcher
	editor      *editor
	navigation  *navigation
	names       *branchNames
	branches    *branchBar
	compare     *comparison
	console     *console
	faults      *faultMenu
	params      *paramsForm
	card        *challengeCard
	experiments *experiments
	reporter    *roomReporter
	follower    *roomFollower

	enabled bool // whether View.Enable has been called
}

// New creates a stage and its figure. It shows the run in the URL fragment, or else the
// scene's run. Pass the zero Challenge outside a challenge, and an empty room code outside a
// room.
func New(v *viewer.Viewer, figure viewer.View, view View, page Page, scene viewer.Scene, challenge Challenge, room string) (*Stage, *viewer.Figure) {
	s := &Stage{link: v.Link(), view: view, page: page, phrases: v.Phrases()}
	scene.Guided = scene.Guided || challenge.Name != "" // a challenge's named moments act like a guided scene's pause points
	s.figure = v.AddWithCompanion(figure, scene, s)
	defaultRun, err := run.Parse(scene.Run)
	if err != nil {
		defaultRun = new(run.Run) // the server reports it as unknown
	}
	s.playback = &playback{figure: s.figure, exactTime: challenge.Name != ""}
	s.history = &history{defaultRun: defaultRun}
	s.cache = &runCache{link: s.link, figure: s.figure, playback: s.playback, challenge: challenge.Name}
	s.events = &eventList{view: view, phrases: s.phrases, playback: s.playback}
	s.diagram = &diagram{view: view, playback: s.playback}
	s.timeline = &timeline{view: view}
	s.tabs = &tabs{view: view, names: tabNames(challenge.NoCode || defaultRun.Program() != "" && room == "" && challenge.Name == "")}
	s.outcome = &outcomeChange{view: view, figure: s.figure, link: s.link, playback: s.playback}
	s.dialogs = &dialogs{view: view, figure: s.figure, playback: s.playback}
	s.address = &addressBar{page: page, playback: s.playback, history: s.history, tabs: s.tabs, diagram: s.diagram}
	s.fragments = &fragmentParser{page: page, phrases: s.phrases, figure: s.figure, history: s.history, challenge: challenge.Name, room: room}
	s.redirect = &redirect{page: page, phrases: s.phrases, figure: s.figure, link: s.link}
	s.share = &shareDialog{view: view, page: page, phrases: s.phrases, dialogs: s.dialogs, address: s.address, inRoom: room != ""}
	s.rules = &challengeRules{challenge: &challenge, playback: s.playback, history: s.history}
	s.replay = &replay{view: view, figure: s.figure, playback: s.playback, dialogs: s.dialogs}
	s.result = &challengeResult{view: view, page: page, phrases: s.phrases, challenge: &challenge, history: s.history, replay: s.replay}
	s.verdict = &verdictPanel{view: view, phrases: s.phrases, figure: s.figure, playback: s.playback, result: s.result}
	s.switcher = &switcher{view: view, phrases: s.phrases, figure: s.figure, playback: s.playback, history: s.history, cache: s.cache, dialogs: s.dialogs, address: s.address, diagram: s.diagram, outcome: s.outcome}
	s.cache.onEvents = s.switcher.finishIfLoaded
	s.editor = &editor{phrases: s.phrases, figure: s.figure, playback: s.playback, history: s.history, switcher: s.switcher, address: s.address, redirect: s.redirect, outcome: s.outcome, rules: s.rules, result: s.result}
	s.navigation = &navigation{page: page, phrases: s.phrases, figure: s.figure, playback: s.playback, history: s.history, cache: s.cache, switcher: s.switcher, dialogs: s.dialogs, address: s.address, fragments: s.fragments, redirect: s.redirect, tabs: s.tabs, diagram: s.diagram}
	s.names = &branchNames{phrases: s.phrases, figure: s.figure, history: s.history}
	s.branches = &branchBar{view: view, phrases: s.phrases, playback: s.playback, history: s.history, names: s.names, dialogs: s.dialogs, editor: s.editor}
	s.dialogs.onClose = append(s.dialogs.onClose, s.branches.dialogClosed)
	s.compare = &comparison{view: view, phrases: s.phrases, figure: s.figure, link: s.link, playback: s.playback, history: s.history, cache: s.cache, names: s.names, dialogs: s.dialogs, address: s.address}
	s.console = &console{view: view, phrases: s.phrases, playback: s.playback, history: s.history, dialogs: s.dialogs, editor: s.editor}
	s.faults = &faultMenu{view: view, phrases: s.phrases, playback: s.playback, history: s.history, dialogs: s.dialogs, editor: s.editor, rules: s.rules, console: s.console}
	s.dialogs.onClose = append(s.dialogs.onClose, s.faults.dialogClosed)
	s.params = &paramsForm{view: view, page: page, phrases: s.phrases, playback: s.playback, history: s.history, dialogs: s.dialogs, editor: s.editor, inChallenge: challenge.Name != ""}
	s.card = &challengeCard{view: view, phrases: s.phrases, figure: s.figure, playback: s.playback, history: s.history, names: s.names, editor: s.editor, replay: s.replay, params: s.params, solution: challenge.Solution}
	s.experiments = &experiments{view: view, phrases: s.phrases, playback: s.playback, history: s.history, names: s.names, editor: s.editor, replay: s.replay}
	s.reporter = &roomReporter{view: view, page: page, figure: s.figure, playback: s.playback, history: s.history, inRoom: room != ""}
	s.follower = &roomFollower{figure: s.figure, playback: s.playback, history: s.history, fragments: s.fragments, switcher: s.switcher, dialogs: s.dialogs, reporter: s.reporter}
	s.navigation.start()
	return s, s.figure
}

// Framed implements viewer.Companion. It updates the stage after the figure draws a frame.
func (s *Stage) Framed() {
	s.redirect.handleLoadError()
	s.navigation.fallBackToDefault()
	if rejection := s.switcher.handleLoadError(); rejection != "" {
		s.console.setReply(rejection)
	}
	s.switcher.saveIfStalled()
	if s.playback.shown.player.Ready() && !s.enabled {
		s.enabled = true
		s.view.Enable()
	}
	s.branches.draw(s.enabled)
	s.verdict.draw()
	if !s.enabled {
		return
	}
	s.syncViews()
	s.compare.draw()
	s.timeline.drawLanes(s.playback.shown, s.compare.divergence())
	s.timeline.drawVisited(s.playback.shown)
	s.console.update()
	s.replay.startIfReady()
	if s.rules.active() {
		s.card.draw()
	} else {
		s.experiments.draw()
	}
	s.outcome.request()
	s.address.scheduleWrite()
	s.reporter.reportChanges()
}

// manyMessages is the number of in-flight messages above which the picture is slow to draw.
const manyMessages = 60

// syncViews moves the event list and the diagram to the playhead. During scrubbing they are
// updated on alternate frames, or every fourth frame if the picture is slow, so that the
// picture keeps up with the pointer. Both are updated when scrubbing stops.
func (s *Stage) syncViews() {
	if s.playback.shown.player.Hurried() {
		if !s.figure.SkipsText() {
			s.events.draw(scrubSteps)
		}
		s.diagram.draw()
		return
	}
	if !s.figure.Scrubbing() {
		s.events.draw(s.events.capacity())
		s.diagram.draw()
		return
	}
	period := 2
	if len(s.playback.shown.player.State().Messages) > manyMessages {
		period = 4
	}
	switch s.figure.ScrubTurn(period) {
	case 0:
		s.events.draw(scrubSteps)
	case period / 2:
		s.diagram.draw()
	}
}

// Redraw redraws everything after a resize.
func (s *Stage) Redraw() {
	s.compare.invalidate()
	s.events.invalidate()
	s.figure.Redraw()
}

// commands maps data-do attributes to handlers. The figure handles its own commands.
var commands = [...]struct {
	name string
	do   func(s *Stage, arg string)
}{
	{"event", func(s *Stage, arg string) { s.events.goToEvent(arg) }},
	{"earlier", func(s *Stage, arg string) { s.events.showEarlier() }},
	{"verdict", func(s *Stage, arg string) { s.verdict.seek() }},
	{"zoom-in", func(s *Stage, arg string) { s.diagram.zoomAtPlayhead(zoomInPercent) }},
	{"zoom-out", func(s *Stage, arg string) { s.diagram.zoomAtPlayhead(zoomOutPercent) }},
	{"fit", func(s *Stage, arg string) { s.diagram.fit() }},
	{"fold", func(s *Stage, arg string) { s.diagram.toggleFold() }},
	{"pan", func(s *Stage, arg string) { s.diagram.panStep(arg) }},
	{"middle", func(s *Stage, arg string) { s.diagram.seekMiddle() }},
	{"hands", func(s *Stage, arg string) { s.faults.openTargetList(arg) }},
	{"thing", func(s *Stage, arg string) { s.faults.openTarget(arg) }},
	{"offer", func(s *Stage, arg string) { s.faults.choose(arg) }},
	{"amount", func(s *Stage, arg string) { s.faults.choosePreset(arg) }},
	{"other", func(s *Stage, arg string) { s.faults.openAmountDialog(arg) }},
	{"menu-back", func(s *Stage, arg string) { s.faults.back() }},
	{"branch", func(s *Stage, arg string) { s.branches.choose(arg) }},
	{"branch-menu", func(s *Stage, arg string) { s.branches.openMenu(arg) }},
	{"rename", func(s *Stage, arg string) { s.branches.openRenameDialog() }},
	{"delete", func(s *Stage, arg string) { s.branches.delete() }},
	{"undo", func(s *Stage, arg string) { s.branches.undo() }},
	{"redo", func(s *Stage, arg string) { s.branches.redo() }},
	{"compare", func(s *Stage, arg string) { s.compare.openMenu(arg) }},
	{"compare-to", func(s *Stage, arg string) { s.compare.start(parseIndex(arg)) }},
	{"compare-end", func(s *Stage, arg string) { s.compare.end() }},
	{"difference", func(s *Stage, arg string) { s.compare.seekDifference() }},
	{"share", func(s *Stage, arg string) { s.share.open() }},
	{"copy", func(s *Stage, arg string) { s.share.copyLink() }},
	{"params", func(s *Stage, arg string) { s.params.open(arg) }},
	{"seed", func(s *Stage, arg string) { s.params.newSeed() }},
	{"tab", func(s *Stage, arg string) { s.tabs.choose(arg); s.address.write(false) }},
	{"tab-step", func(s *Stage, arg string) { s.tabs.step(arg); s.address.write(false) }},
	{"keys", func(s *Stage, arg string) { s.openKeys(arg) }},
	{"failure", func(s *Stage, arg string) { s.experiments.showFailure(arg) }},
	{"solution", func(s *Stage, arg string) { s.card.watchSolution(arg) }},
	{"moment", func(s *Stage, arg string) { s.card.goToMoment(arg) }},
	{"fault", func(s *Stage, arg string) { s.faults.openForVerb(arg) }},
	{"start-over", func(s *Stage, arg string) { s.card.startOver() }},
	{"experiment", func(s *Stage, arg string) { s.experiments.start(arg) }},
	{"fencing", func(s *Stage, arg string) { s.experiments.toggleFencing(arg) }},
}

// Do runs a button's command and reports whether the stage knows it.
func (s *Stage) Do(name, arg string) bool {
	for i := range commands {
		if commands[i].name == name {
			s.Retry()
			commands[i].do(s, arg)
			s.figure.Update()
			return true
		}
	}
	return false
}

// Retry implements viewer.Companion. Every user action calls it to resend the requests that a
// busy server rejected.
func (s *Stage) Retry() {
	s.cache.retry()
	s.redirect.retry()
	s.compare.retry()
	s.outcome.retry()
}

// Submit handles the submission of the named form.
func (s *Stage) Submit(name string, fields []Field) {
	s.Retry()
	switch name {
	case "console":
		s.console.submit(fieldValue(fields, "line"))
	case "amount":
		s.faults.submitAmount(fieldValue(fields, "amount"))
	case "name":
		s.branches.rename(fieldValue(fields, "name"))
	case "time":
		s.card.submitTime(fieldValue(fields, "time"))
	case "params":
		s.params.submit(fields)
	}
	s.figure.Update()
}

// fieldValue returns the trimmed value of the named field, or "" if it is missing.
func fieldValue(fields []Field, name string) string {
	for _, f := range fields {
		if f.Name == name {
			return strings.TrimSpace(f.Value)
		}
	}
	return ""
}

// Zoom multiplies the diagram's scale by percent/100, around the point x pixels from its left
// edge.
func (s *Stage) Zoom(percent, x int) {
	s.diagram.zoom(percent, x)
	s.figure.Update()
}

// Pan scrolls the diagram by a number of pixels. Positive values move to later times.
func (s *Stage) Pan(by int) {
	s.diagram.pan(by)
	s.figure.Update()
}

// SeekAt moves the playhead to the time x pixels from the diagram's left edge.
func (s *Stage) SeekAt(x int) { s.diagram.seekAt(x) }

// Closed handles the closing of dialog p by the user or the stage. The browser also reports
// dialogs that the stage closed itself; those late calls are ignored.
func (s *Stage) Closed(p Part) { s.dialogs.closed(p) }

// Shown returns the run in the picture and its link.
func (s *Stage) Shown() (*run.Run, string) { return s.playback.shown.run, s.playback.shown.link }

// Restore shows the state in the URL after the user has edited it or navigated back or
// forward.
func (s *Stage) Restore() { s.navigation.restore() }

// Leave saves the stage's state when the user may be leaving the page. It updates the URL at
// once. The undo history is too long for a URL, so it goes to session storage.
func (s *Stage) Leave() { s.navigation.leave() }

// OpenVariant shows a run chosen with a lesson's control, paused at the given time. It
// replaces the branch of the previous choice, so dragging a slider adds only one.
func (s *Stage) OpenVariant(link string, at trace.Time) { s.navigation.openVariant(link, at) }

// SetScene switches a room's stage to another scene, which may be of another scenario. The
// old picture stays until the next call of Follow.
func (s *Stage) SetScene(scene viewer.Scene) {
	defaultRun, err := run.Parse(scene.Run)
	if err != nil {
		return
	}
	s.dialogs.close()
	s.figure.SetScene(scene)
	s.history.defaultRun = defaultRun
	s.follower.sceneChanged()
	s.reporter.sceneChanged()
	s.names.invalidate()
	s.branches.invalidate()
	s.verdict.invalidate()
	s.Redraw()
}

// Follow shows another stage's state, loading its run first if necessary. The local tab and
// diagram viewport are kept.
func (s *Stage) Follow(to Standing) { s.follower.follow(to) }

// Present moves a room's playhead to a pause point. The room receives only the destination and
// every page animates there itself, so network delay cannot make one overshoot.
func (s *Stage) Present(t trace.Time, animate bool) { s.reporter.present(t, animate) }
