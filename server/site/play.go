package site

import (
	"context"
	"html/template"
	"strconv"
	"strings"

	"lockstep/server/attempt"
	"lockstep/server/lesson"
	"lockstep/sim/because"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/board"
	"lockstep/web/icon"
	"lockstep/web/narrate"
	"lockstep/web/player"
	"lockstep/web/scene"
	"lockstep/web/verdict"
	"lockstep/web/words"
)

// stageView is the data for play.html. The stage is the full interactive player, which the
// playground, challenges, the editor and rooms share. The server renders its first frame.
type stageView struct {
	Editable bool // the run uses a program file, which the editor can open

	Scenario, Title, Summary string
	Link                     string // the initial run, on the current engine
	Run                      string // relative URL of that run's page
	Start                    int64  // time of the first frame, in microseconds
	*lesson.Stage
	Verdict   verdictView
	Example   string // a sample command for the console
	Earlier   string // notice that earlier steps are omitted, if any are
	Events    []eventView
	Fieldsets []fieldset
	Seed      string
	Challenge *challengeView // nil outside a challenge
	Lab       *labView       // nil outside the playground
	Detail    scene.Detail   // the detail level of the simple picture, if the page offers one
	Simple    bool           // the page opens with that picture
	Autoplay  bool

	view *view
}

// stageSpec selects what a stage shows: a scenario, or a challenge based on one.
type stageSpec struct {
	scenario  *scenario.Scenario
	run       run.Run
	lesson    *lesson.Lesson    // the challenge's lesson
	challenge *lesson.Challenge // nil outside a challenge
	start     *trace.Time       // the start time in a room, which avoids revealing the outcome; nil outside a room

	lab    bool // a playground page, with experiments and the scenario picker
	simple bool // it opens with the simple picture
	front  bool // it is the playground's front page
}

// path returns the page's path relative to the language root.
func (spec *stageSpec) path() string {
	if spec.challenge != nil {
		return "lesson/" + spec.challenge.Slug + "/" + spec.challenge.ID
	}
	if spec.front {
		return "play"
	}
	return "play/" + spec.scenario.ID
}

// verdictView shows the outcome of a run. The Go field is the label of the button that jumps
// to the decisive moment, and is empty if there is none. The Gap field is the language's
// sentence separator.
type verdictView struct{ Outcome, Headline, Why, Promise, Go, Gap string }

// eventView is a step in the list of events.
type eventView struct {
	Seq        int // sequence number of the step's last event
	Time, Text string
	Changes    string // summary of the state changes
	Sign       template.HTML
	Now        bool
}

func (s *Site) renderStage(ctx context.Context, lang string, spec stageSpec) (*page, error) {
	v, err := s.stagePage(ctx, lang, spec, spec.path())
	if err != nil {
		return nil, err
	}
	return renderPage(s.stageTemplate, v)
}

// stagePage builds the view of a page with a stage. The rest argument is the page's path
// relative to the language root.
func (s *Site) stagePage(ctx context.Context, lang string, spec stageSpec, rest string) (*view, error) {
	definition := spec.scenario
	shown := &lesson.Scene{ID: "stage", Run: spec.run, Link: s.config.Library.Link(&spec.run), Title: definition.Title(lang), Lang: lang}
	played, err := s.config.Runs.Trace(ctx, shown.Link)
	if err != nil {
		return nil, err
	}
	knobs, err := s.editableKnobs(&spec)
	if err != nil {
		return nil, err
	}
	v := s.layout.view(lang, rest)
	if x := spec.challenge; x == nil || x.Kind == lesson.ChallengeRepair {
		shown.Start = keyMoment(played.Events)
	} // other challenges start at 0, since nothing has failed yet
	if spec.start != nil {
		shown.Start = *spec.start
	}
	if spec.front {
		shown.Start = 0
	}
	x := &stageView{
		Scenario: definition.ID, Title: shown.Title, Summary: definition.Summary(lang),
		Link: shown.Link, Run: strings.Repeat("../", strings.Count(rest, "/")) + v.runPath(&spec.run), Start: int64(shown.Start), Seed: strconv.FormatUint(spec.run.Seed, 10), view: v,
	}
	if spec.challenge != nil {
		x.Detail, x.Simple = spec.challenge.Detail, spec.challenge.Detail.Simple()
	} else if spec.lab || spec.simple {
		x.Detail, x.Simple, x.Autoplay = scene.DetailKeys, spec.simple, spec.front
	}
	if x.Simple {
		shown.Detail = x.Detail
	}
	x.Stage, err = lesson.NewStage(shown, played.Events, lesson.Options{Phrases: s.config.Phrases, Source: s.sourcesOf(&spec.run)})
	if err != nil {
		return nil, err
	}
	if err := s.showProgramFiles(x, definition, &spec.run); err != nil {
		return nil, err
	}
	x.Example = exampleCommand(&played.Events[0])
	j := verdict.Judge(v.phrases, because.Pointers(played.Events))
	x.Verdict = v.verdictView(&j)
	x.listEvents(played.Events, x.Wide.Happened)
	x.Fieldsets = v.fieldsets(knobs)
	v.Stage = x
	v.Title = x.Title + " · Lockstep"
	v.Description = x.Summary
	v.Main, v.Canonical, v.Translations = "play", lang+"/"+spec.path(), v.Languages
	if spec.challenge != nil {
		v.addChallenge(&spec, attempt.Judge(v.phrases, spec.challenge, &spec.run, played.Events).Judge)
	} else {
		x.Fieldsets = append(x.Fieldsets, v.seedField())
	}
	if spec.lab {
		x.addLab(played.Events)
		s.addPicker(v, &spec)
	}
	v.Viewer = s.layout.viewerIn(lang)
	return v, nil
}

// exampleCommand returns a console command for the run with the given start event: a GET of
// the lock key, or PING if there is none.
func exampleCommand(start *trace.Event) string {
	for i := range start.Clients {
		if key := start.Clients[i].Key; key != "" {
			return "GET " + key
		}
	}
	return "PING"
}

func (v *view) verdictView(j *verdict.Verdict) verdictView {
	x := verdictView{Outcome: j.Outcome, Headline: words.Unbroken(j.Headline), Why: words.Unbroken(j.Why), Promise: words.Unbroken(j.Promise), Gap: v.Say("sentence.and", "sentence", "", "more", "")}
	if j.Seq >= 0 {
		x.Go = v.Say("stage.go", "t", words.Reading(v.phrases, trace.Local(j.At)))
	}
	return x
}

// stepsOf groups the events of a finished run into steps.
func stepsOf(events []trace.Event) []player.Step { return player.Steps(because.Pointers(events), true) }

// listEvents narrates the latest steps within events[:happened], up to the number that the
// browser lists.
func (x *stageView) listEvents(events []trace.Event, happened int) {
	state := &trace.State{}
	for _, s := range stepsOf(events) {
		if s.End > happened {
			break
		}
		group := events[s.First:s.End]
		narration := narrate.What(x.view.phrases, state, group)
		x.Events = append(x.Events, eventView{
			Seq: s.End - 1, Time: words.Clocked(group[0].T), Text: narration.Text,
			Changes: strings.Join(narration.Changes, " · "), Sign: template.HTML(icon.Of(narration.Mark)),
		})
		for i := range group {
			state.Apply(&group[i])
		}
	}
	if over := len(x.Events) - board.ListedSteps; over > 0 {
		x.Earlier = x.view.Say("play.events.earlier", "n", strconv.Itoa(over))
		x.Events = x.Events[over:]
	}
	if n := len(x.Events); n > 0 {
		x.Events[n-1].Now = true
	}
}

// Clock formats the time of the first frame as the player does.
func (x *stageView) Clock() string { return words.Clocked(x.Wide.At) }

// TimeOf formats the time of a named moment.
func (x *stageView) TimeOf(t trace.Time) string { return words.Clocked(t) }

// Control returns the label and shortcut of a playback control that the stage shares with
// lesson figures.
func (x *stageView) Control(do string) string { return lesson.ShortcutLabel(x.view.Say, do) }

// Keyed appends an action's keyboard shortcut to a button's text.
func (x *stageView) Keyed(text, do string) string {
	return x.view.Say("figure.keyed", "what", text, "key", x.view.Say("stage.key."+do))
}

// tab is one of the panels that a narrow screen shows one at a time.
type tab struct{ Name, Text string }

// Tabs returns the tabs in display order.
func (x *stageView) Tabs() []tab {
	var tabs []tab
	for _, name := range board.Tabs {
		if name == "code" && x.view.Editor != nil {
			continue // the editor already shows the code
		}
		tabs = append(tabs, tab{name, x.view.Say("play.tab." + name)})
	}
	return tabs
}

// dialogHeader holds a dialog's name, title and close label.
type dialogHeader struct{ Name, Title, Close string }

// Sheet returns the header of the named dialog.
func (x *stageView) Sheet(name string) dialogHeader {
	return dialogHeader{name, x.view.Say("play." + name), x.view.Say("play.do.close")}
}

// shortcut is a row of the keyboard help.
type shortcut struct {
	Names []string
	Text  string
}

// Keys returns the keyboard help: the shortcuts of every figure, then the stage's own.
func (x *stageView) Keys() []shortcut {
	say := x.view.Say
	return []shortcut{
		{[]string{say("key.play"), "K"}, say("legend.key.play")},
		{[]string{"←", "→"}, say("legend.key.step")},
		{[]string{say("key.next"), say("key.on")}, say("legend.key.next")},
		{[]string{say("key.home"), say("key.restart"), say("key.end")}, say("legend.key.ends")},
		{[]string{"[", "]"}, say("legend.key.speed")},
		{[]string{say("stage.key.verdict")}, say("stage.legend.verdict")},
		{[]string{say("stage.key.enter")}, say("stage.legend.menu")},
		{[]string{say("stage.key.hands")}, say("stage.legend.hands")},
		{[]string{say("stage.key.undo"), say("stage.key.redo")}, say("stage.legend.undo")},
		{[]string{say("stage.key.compare")}, say("stage.legend.compare")},
		{[]string{"1", "2", "3", "4"}, say("stage.legend.tabs")},
		{[]string{say("stage.key.zoom-in"), say("stage.key.zoom-out")}, say("stage.legend.zoom")},
		{[]string{say("stage.key.keys")}, say("stage.legend.keys")},
		{[]string{say("stage.key.escape")}, say("stage.legend.escape")},
	}
}
