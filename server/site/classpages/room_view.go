package classpages

import (
	"html/template"

	"lockstep/server/classroom/classes"
	"lockstep/server/classroom/room"
	"lockstep/server/course/deck"
	"lockstep/server/course/lecture"
	"lockstep/server/live/livepage"
	"lockstep/server/site"
)

// A room has a page for each of three roles. The page's scripts read these values too.
const (
	roleViewer    = "view"   // a member of the audience, on their own device
	roleProjector = "screen" // the screen that the whole audience sees
	rolePresenter = "drive"  // the presenter's own screen, with the notes and the controls
)

// roomData is the data for a room's pages: a stage, with the room's controls around it.
type roomData struct {
	*site.StageData
	Room *roomView
}

var roomTemplate = site.NewPageTemplate[*roomData](
	site.WithStage("live-frame", "live.html", "room.html", "room/*.html", "room-frame.html", "invitation.html", "lecture/*.html")...,
)

// Detailed overrides the stage's rule: only the presenter of a plain scenario starts with the toolbars.
func (v *roomData) Detailed() bool {
	isPlainScenario := v.Room.Guide == nil && v.Stage.Shop == "" && v.Stage.Challenge == nil
	return v.Room.Role == rolePresenter && isPlainScenario
}

// HasTapHint overrides the stage's rule: only the owner is invited to tap.
func (v *roomData) HasTapHint() bool { return v.Room.Owner }

// HasSimpleScene reports whether the stage shows a lesson's figure or the shop.
func (v *roomData) HasSimpleScene() bool {
	return v.Room.Live == nil && (v.Room.Guide != nil || v.Stage.Shop != "")
}

// JoinPrompt tells the audience where to enter the room's code.
func (v *roomData) JoinPrompt() string { return v.Say("room.code.join", "address", v.Room.ShortURL) }

// RecordingURL returns the relative URL from which the owner saves a live room's events.
func (v *roomData) RecordingURL() string {
	return v.Root + v.Lang + "/room/" + v.Room.Code + "/live/recording"
}

// MaxNickname returns the longest nickname with which a viewer can join the room's class.
func (*roomData) MaxNickname() int { return classes.MaxNickname }

// roomView is the data for room.html. A page is built in layers, and each embedded struct is one of them.
// A layer that a page does not need stays zero.
type roomView struct {
	Code    string // as it appears in URLs
	Shown   string // the code, formatted for display
	Role    string // roleViewer, roleProjector or rolePresenter
	Socket  string // relative URL of the room's WebSocket
	Build   string // see site.Config.Build
	Version string // see site.Config.FilesVersion
	Run     string // relative URL of the presenter's branches; append a scene's index

	roomSceneView     // always set
	roomPageView      // set for a whole page, but not for the other scenes in its Templates
	roomTopicView     // likewise
	roomOwnerView     // set for the owner, as presenter or on the projector
	roomPresenterView // set for rolePresenter
}

// roomSceneView describes the scene that a page shows. [roomViewBuilder.buildScene] fills it in.
type roomSceneView struct {
	Scene  int        // its index in the room
	Own    string     // relative URL of the scene in the playground, where a viewer has their own copy
	Notice string     // set if the scene is from an earlier engine or scenario version
	Extra  bool       // the scene was added to the room later, and the clicker skips it
	Guide  *roomGuide // nil unless the scene is from a lesson

	Live        *room.Demo     // the sandbox, demo or live session that replaces the scene; nil for none
	Predictions []roomQuestion // about that demo
}

// roomPageView holds what does not change with the scene. [roomViewBuilder.build] fills it in.
type roomPageView struct {
	Phrases string // for the page's scripts; see phrase.Catalog.Lines
	TalkID  string // empty unless the topic is part of a talk

	PublicTalk string // the slug of the room's talk, if it has a page that anybody may read

	Scenes      []roomScene // the list from which the presenter picks
	Templates   []*roomData // the scenes that the page can switch to without a request
	RoundScenes []int       // the topic's other scenes that play rounds, and so need their own page

	Address  string // absolute URL for joining
	ShortURL string // that URL without its scheme and code, for display
	QR       qrView // encodes Address
}

// roomTopicView is the outline of the lesson or scenario that the room presents.
// [roomContent.addSlides] fills it in.
type roomTopicView struct {
	Topic      int    // the index of its first scene
	Slug       string // of its lesson or rounds; empty for a scenario
	TopicTitle string
	Lesson     *roomLesson // nil unless the room presents a lesson

	Slides  []roomSlide
	Slide   string // the screen that covers the scene as the page loads, if that is known
	Changed bool   // the lesson's figures are no longer those that the room has stored
}

// roomOwnerView holds the controls of the person who opened the room. [roomPages.addOutline] fills it in.
type roomOwnerView struct {
	Owner bool           // the page has these controls
	Steps []lecture.Step // what each press of Next does
	Demos *demoMenu      // nil unless the server runs live demos
}

// roomPresenterView holds the presenter's links and menus. [roomPages.addPresenterControls] fills it in.
type roomPresenterView struct {
	Screen   string // relative URL of the projector's page
	CSV      string // relative URL of the exported votes
	KeyLink  string // absolute URL of the presenter's page, with the key
	LinkRoot string // the URL that the absolute ones start with

	Unreachable string // why phones cannot open LinkRoot, or ""

	Options   []string      // option numbers for a poll that the presenter writes
	Retention string        // says when the room will be deleted
	Classes   []classChoice // the classes that the presenter teaches

	// The topics that the room can move to.
	Lessons   []topicChoice
	Scenarios []topicChoice
	HasShop   bool   // the shop is among the scenarios
	ReturnTo  string // the lesson that the room opened with, once it has moved on
}

// roomScene is an item in a room's list of scenes.
type roomScene struct {
	Index   int
	Title   string
	Offered bool // a learner's run
}

// roomQuestion is a prediction that the presenter can open as a poll.
type roomQuestion struct {
	ID  string
	Ask template.HTML
}

// DemoLock returns the refusal that starting a demo would get for lack of the host's key, or "".
func (r *roomView) DemoLock() string {
	switch {
	case !r.Demos.NeedsKey:
		return ""
	case r.Demos.ByTicket:
		return "demo-ticket"
	}
	return "demo-key"
}

// HasRedisLog reports whether the room's live system is a demo or a live session, unlike a sandbox.
func (r *roomView) HasRedisLog() bool { return livepage.Kind(r.Live.Kind).IsReal() }

// PlaysRecording reports whether the room's live system is a recording, which has no present to return to.
func (r *roomView) PlaysRecording() bool { return livepage.Kind(r.Live.Kind).IsRecorded() }

// FirstPrediction returns the prediction that the clicker asks about a demo. It is nil if there is none.
func (r *roomView) FirstPrediction() *roomQuestion {
	if len(r.Predictions) == 0 {
		return nil
	}
	return &r.Predictions[0]
}

func (r *roomView) IsViewer() bool    { return r.Role == roleViewer }
func (r *roomView) IsProjector() bool { return r.Role == roleProjector }
func (r *roomView) IsPresenter() bool { return r.Role == rolePresenter }

// IsFirstTopic reports whether the room is still on the topic that it opened with.
func (r *roomView) IsFirstTopic() bool { return r.Topic == 0 }

// WaitsOn reports whether a slide is the one that is shown while the audience joins.
func (r *roomView) WaitsOn(s roomSlide) bool { return s.IsTitle() && r.IsFirstTopic() }

// ShowsLecture reports whether the room presents a lesson or rounds, and no demo has replaced them.
func (r *roomView) ShowsLecture() bool { return r.Slug != "" && r.Live == nil }

// ShowsProgress reports whether the progress line is visible. The rounds have none.
func (r *roomView) ShowsProgress() bool { return r.Lesson != nil && r.Live == nil }

// HasHandout reports whether the page can print the slides.
func (r *roomView) HasHandout() bool { return r.Owner && r.ShowsLecture() }

// IsPinnedToDemo reports whether the room exists only for its live system, and so has no other topics.
func (r *roomView) IsPinnedToDemo() bool { return r.Live != nil && r.Live.Pinned }

// StoppableDemo returns the live system, unless the room is pinned to it. It is nil if there is none.
func (r *roomView) StoppableDemo() *room.Demo {
	if r.IsPinnedToDemo() {
		return nil
	}
	return r.Live
}

// LiveDemoSlides returns the outline's rows for the demo that is running.
func (r *roomView) LiveDemoSlides() []roomSlide {
	var rows []roomSlide
	for _, row := range r.Slides {
		if row.Kind == deck.Demo && row.Demo == r.Live.Name {
			rows = append(rows, row)
		}
	}
	return rows
}

// OffersSimulatedShop reports whether the shop stands in for the live demos.
func (r *roomView) OffersSimulatedShop() bool {
	return r.HasShop && r.Demos == nil
}

// ProposedLesson returns the slug that the menu of topics starts with.
func (r *roomView) ProposedLesson() string {
	if r.Lesson != nil {
		return r.Lesson.Slug
	}
	return r.ReturnTo
}
