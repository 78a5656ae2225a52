package playground

import (
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/wasm/figures"
)

// Stage adds linked views, fault injection and branches to a figure. It implements
// [figures.Companion].
type Stage struct {
	view    View
	figure  *figures.Figure
	enabled bool // whether View.Enable has been called
	early   earlyMove

	// Each feature may use only the features above it. The callbacks runCache.onEvents and
	// dialogs.onClose are the only way that a feature notifies a later one.

	// The runs and the branches.
	playback playback
	history  history
	rules    challengeRules
	cache    runCache
	names    branchNames

	// The views of the shown run.
	events   eventList
	diagram  diagram
	timeline timeline
	tabs     tabs
	prefetch prefetch
	outcome  outcomeChange
	dialogs  dialogs

	// The URL.
	address   addressBar
	fragments fragmentParser
	redirect  redirect

	// The verdict and the challenge.
	replay  replay
	result  challengeResult
	verdict verdictPanel
	answer  answerPanel

	// Editing the tree and replacing the shown run.
	switcher   switcher
	editor     editor
	navigation navigation

	// The controls.
	share       shareDialog
	branches    branchBar
	compare     comparison
	stepper     stepControls
	terminal    terminal
	console     console
	cluster     clusterGuide
	faults      faultMenu
	params      paramsForm
	moves       challengeMoves
	panel       challengePanel
	experiments experiments
	faultList   faultList
	scenario    scenarioStory
	taps        taps
	shop        shopControls
	shopPanel   shopPanel
	lock        lockPanel
	story       storyPanel

	// The room.
	captions roomCaptions
	whatIf   whatIf
	reporter roomReporter
	follower roomFollower
}

// New creates a stage and its figure. It shows the run in the URL fragment, or else the
// scene's run. Pass the zero Challenge outside a challenge, and an empty room code outside a
// room.
func New(v *figures.Viewer, figure figures.View, view View, page Page, scene figures.Scene, challenge Challenge, room string) (*Stage, *figures.Figure) {
	inChallenge, inRoom := challenge.Name != "", room != ""
	scene.Guided = scene.Guided || inChallenge // a challenge's named moments act like a guided scene's pause points
	defaultRun, err := run.Parse(scene.Run)
	if err != nil {
		defaultRun = new(run.Run) // the server reports it as unknown
	}
	s := new(Stage)
	f, link, phrases := v.AddWithCompanion(figure, scene, s), v.Link(), v.Phrases()
	tabList := tabNames(challenge.NoCode || (defaultRun.Program() != "" && !inRoom && !inChallenge))

	// One literal compiles to much less WebAssembly than an assignment for each feature.
	*s = Stage{
		view: view, figure: f,

		playback: playback{figure: f, exactTime: inChallenge},
		history:  history{defaultRun: defaultRun},
		cache: runCache{
			link: link, figure: f,
			playback: &s.playback, rules: &s.rules, onEvents: s.addEvents,
		},
		names: branchNames{phrases: phrases, figure: f, history: &s.history, rules: &s.rules},

		events:   eventList{view: view, phrases: phrases, playback: &s.playback},
		diagram:  diagram{view: view, playback: &s.playback},
		timeline: timeline{view: view},
		tabs:     tabs{view: view, names: tabList},
		prefetch: prefetch{view: view, page: page, playback: &s.playback, history: &s.history, tabs: &s.tabs, inRoom: inRoom},
		outcome:  outcomeChange{view: view, phrases: phrases, figure: f, link: link, playback: &s.playback},
		dialogs:  dialogs{view: view, figure: f, playback: &s.playback},

		address:   addressBar{view: view, page: page, playback: &s.playback, history: &s.history, tabs: &s.tabs, diagram: &s.diagram},
		fragments: fragmentParser{page: page, phrases: phrases, figure: f, history: &s.history, challenge: challenge.Name, room: room},
		redirect:  redirect{page: page, phrases: phrases, figure: f, link: link},

		rules:  challengeRules{puzzles: parsePuzzles(&challenge, defaultRun), playback: &s.playback, history: &s.history},
		replay: replay{view: view, figure: f, playback: &s.playback, dialogs: &s.dialogs},
		result: challengeResult{
			view: view, page: page, figure: f,
			playback: &s.playback, history: &s.history, dialogs: &s.dialogs, rules: &s.rules, inRoom: inRoom,
		},
		verdict: verdictPanel{view: view, phrases: phrases, figure: f, playback: &s.playback, result: &s.result},
		answer:  answerPanel{view: view, figure: f, playback: &s.playback, verdict: &s.verdict},

		switcher: switcher{
			view: view, phrases: phrases, figure: f,
			playback: &s.playback, history: &s.history, cache: &s.cache, dialogs: &s.dialogs,
			address: &s.address, diagram: &s.diagram, outcome: &s.outcome, prefetch: &s.prefetch,
		},
		editor: editor{
			phrases: phrases, figure: f,
			playback: &s.playback, history: &s.history, switcher: &s.switcher, address: &s.address,
			redirect: &s.redirect, outcome: &s.outcome, rules: &s.rules, result: &s.result,
		},
		navigation: navigation{
			view: view, page: page, phrases: phrases, figure: f,
			playback: &s.playback, history: &s.history, cache: &s.cache, switcher: &s.switcher,
			dialogs: &s.dialogs, address: &s.address, fragments: &s.fragments, redirect: &s.redirect,
			tabs: &s.tabs, diagram: &s.diagram,
		},

		share: shareDialog{view: view, page: page, phrases: phrases, dialogs: &s.dialogs, address: &s.address, inRoom: inRoom},
		branches: branchBar{
			view: view, phrases: phrases,
			playback: &s.playback, history: &s.history, names: &s.names, dialogs: &s.dialogs, editor: &s.editor,
		},
		compare: comparison{
			view: view, phrases: phrases, figure: f, link: link,
			playback: &s.playback, history: &s.history, cache: &s.cache, names: &s.names, dialogs: &s.dialogs,
			address: &s.address,
		},
		terminal: terminal{view: view, phrases: phrases, playback: &s.playback, history: &s.history, dialogs: &s.dialogs},
		console: console{
			view: view, page: page, phrases: phrases,
			playback: &s.playback, history: &s.history, cache: &s.cache, editor: &s.editor, terminal: &s.terminal,
			address: &s.address, inRoom: inRoom,
		},
		cluster: clusterGuide{
			view: view, page: page, phrases: phrases, figure: f,
			playback: &s.playback, history: &s.history, editor: &s.editor, terminal: &s.terminal, inRoom: inRoom,
		},
		faults: faultMenu{
			view: view, phrases: phrases,
			playback: &s.playback, history: &s.history, dialogs: &s.dialogs, editor: &s.editor, rules: &s.rules,
			terminal: &s.terminal, stepper: &s.stepper,
		},
		params: paramsForm{
			view: view, page: page, phrases: phrases,
			playback: &s.playback, history: &s.history, dialogs: &s.dialogs, editor: &s.editor,
			inChallenge: inChallenge,
		},
		moves: challengeMoves{
			view: view, phrases: phrases,
			playback: &s.playback, history: &s.history, rules: &s.rules, result: &s.result, editor: &s.editor,
			terminal: &s.terminal,
		},
		panel: challengePanel{view: view, phrases: phrases, figure: f, playback: &s.playback, history: &s.history, result: &s.result},
		experiments: experiments{
			view: view, phrases: phrases,
			playback: &s.playback, history: &s.history, names: &s.names, editor: &s.editor, replay: &s.replay,
		},
		faultList: faultList{view: view, phrases: phrases, playback: &s.playback, history: &s.history, editor: &s.editor},
		scenario:  scenarioStory{view: view, phrases: phrases, figure: f, playback: &s.playback},
		stepper:   stepControls{view: view, phrases: phrases, figure: f, playback: &s.playback, tabs: &s.tabs, experiments: &s.experiments},
		taps: taps{
			phrases: phrases, figure: f, link: link,
			playback: &s.playback, history: &s.history, switcher: &s.switcher, editor: &s.editor, replay: &s.replay,
			faults: &s.faults, stepper: &s.stepper, inRoom: inRoom,
		},
		shop:      shopControls{view: view, playback: &s.playback, history: &s.history, editor: &s.editor, inRoom: inRoom},
		shopPanel: shopPanel{view: view, answer: &s.answer, phrases: phrases, figure: f, playback: &s.playback},
		lock:      lockPanel{view: view, playback: &s.playback, history: &s.history, editor: &s.editor, replay: &s.replay, shop: &s.shop},
		story: storyPanel{
			view: view, phrases: phrases, figure: f,
			playback: &s.playback, history: &s.history, cache: &s.cache, dialogs: &s.dialogs, answer: &s.answer, panel: &s.panel,
		},

		whatIf:   whatIf{view: view, phrases: phrases, answer: &s.answer, playback: &s.playback, faults: &s.faultList},
		captions: roomCaptions{view: view, playback: &s.playback, history: &s.history},
		reporter: roomReporter{
			page: page, figure: f,
			playback: &s.playback, history: &s.history, captions: &s.captions, whatIf: &s.whatIf, inRoom: inRoom,
		},
		follower: roomFollower{
			figure:   f,
			playback: &s.playback, history: &s.history, fragments: &s.fragments, switcher: &s.switcher,
			dialogs: &s.dialogs, terminal: &s.terminal, reporter: &s.reporter,
		},
	}
	s.dialogs.onClose = []func(){s.branches.dialogClosed, s.faults.dialogClosed}
	s.navigation.start()
	if inChallenge {
		s.panel.open()
	}
	return s, f
}

// addEvents adds a batch to a run. That may complete a room's seek or reveal its beat, so a
// following page catches up again. Otherwise the move would be reported as the user's.
func (s *Stage) addEvents(l *loadedRun, events []trace.Event, complete bool) {
	following := s.follower.pausedIn(l)
	l.add(events, complete)
	if following {
		s.follower.catchUp()
	}
	s.switcher.finishIfLoaded(l)
}

// Shown returns the run in the picture and its link.
func (s *Stage) Shown() (*run.Run, string) { return s.playback.shown.run, s.playback.shown.link }

// Restore shows the state in the URL after the user has edited it or navigated back or
// forward.
func (s *Stage) Restore() { s.navigation.restore() }

// Leave saves the stage's state when the user may be leaving the page. It updates the URL at
// once. The undo history is too long for a URL, so it goes to session storage.
func (s *Stage) Leave() {
	s.console.leave()
	s.navigation.leave()
}

// OpenVariant shows a run chosen with a lesson's control, paused at the given time. It
// replaces the branch of the previous choice, so dragging a slider adds only one.
func (s *Stage) OpenVariant(link string, at trace.Time) { s.navigation.openVariant(link, at) }

// SetScene switches a room's stage to another scene, which may be of another scenario. The
// old picture stays until the next call of Follow.
func (s *Stage) SetScene(scene figures.Scene) {
	defaultRun, err := run.Parse(scene.Run)
	if err != nil {
		return
	}
	s.dialogs.close()
	s.terminal.close()
	s.console.cancelPaste()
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
// diagram viewport are kept. If the room only repeats its state, a local change that has
// not been reported yet is also kept.
func (s *Stage) Follow(to Standing) { s.follower.follow(to) }

// Present moves a room's playhead to a pause point. The room receives only the destination and
// every page animates there itself, so network delay cannot make one overshoot.
func (s *Stage) Present(t trace.Time, animate bool) { s.reporter.present(t, animate) }
