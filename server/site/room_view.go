package site

import (
	"html/template"

	"lockstep/server/internal/classroom/classes"
	"lockstep/server/internal/course/lecture"
	"lockstep/server/internal/livepage"
	"lockstep/server/room"
)

// roomData is the data for a room's pages.
type roomData struct {
	*stageData
	Room *roomView
}

var roomTemplate = newPageTemplate[*roomData](withStage("live-frame", "live.html", "room.html", "room-frame.html", "invitation.html", "lecture.html")...)

// Detailed overrides the stage's rule: only the presenter of a plain scenario starts with the toolbars.
func (v *roomData) Detailed() bool {
	return v.Room.Role == "drive" && v.Room.Guide == nil && v.Stage.Shop == "" && v.Stage.Challenge == nil
}

// HasTapHint overrides the stage's rule: only the owner is invited to tap.
func (v *roomData) HasTapHint() bool { return v.Room.Owner }

// MaxNickname returns the longest nickname with which a viewer can join the room's class.
func (*roomData) MaxNickname() int { return classes.MaxNickname }

// roomView is the data for room.html.
type roomView struct {
	Code    string     // as it appears in URLs
	Shown   string     // formatted for display
	Role    string     // "view" (audience), "drive" (presenter) or "screen" (projector)
	Owner   bool       // the page is for the person who opened the room
	Scene   int        // index of the scene shown
	Socket  string     // relative URL of the room's WebSocket
	Build   string     // see Config.Build
	Phrases string     // for the page's scripts; see phrase.Catalog.Lines
	Own     string     // relative URL of the scene in the playground
	Notice  string     // set if the scene is from an earlier engine or scenario version
	Live    *room.Demo // nil unless the room shows a sandbox, demo or live session
	Scenes  []roomScene
	Run     string // relative URL of the presenter's branches; append a scene index

	RoundScenes []int       // the topic's other scenes that play rounds, and so need their own page
	Templates   []*roomData // the scenes, for switching without a request

	Topic      int         // index of the first scene of the lesson or scenario that the room presents
	Slides     []roomSlide // of that topic
	Slug       string      // of its lesson or rounds; empty for a scenario
	Slide      string      // the one that covers the scene as the page loads, if that is known
	TalkID     string      // empty unless the topic is part of a talk
	TopicTitle string
	Changed    bool           // the lesson's figures are no longer those that the room has stored
	Steps      []lecture.Step // only for the owner
	Lesson     *roomLesson    // nil unless the room presents a lesson
	Extra      bool           // the scene was added to the room later, and the clicker skips it

	Guide       *roomGuide     // nil unless the scene is from a lesson
	Predictions []roomQuestion // of a live demo

	// The remaining fields are for the presenter and the projector.
	LinkRoot    string   // the URL that the absolute ones start with; only for the presenter
	Address     string   // absolute URL for joining
	ShortURL    string   // the join URL without its scheme and code, for display
	QR          qrView   // encodes the join URL
	Loopback    bool     // other devices cannot open the join URL
	Screen, CSV string   // relative URLs of the projector's page and the vote export
	KeyLink     string   // absolute URL of the presenter's page, with the key
	Options     []string // option numbers for a poll that the presenter writes
	Retention   string   // when the room will be deleted

	Lessons, Scenarios []topicChoice // where the room can move
	ReturnTo           string        // the lesson that the room opened with, once it has moved on
	HasShop            bool
	Classes            []classChoice // the classes that the presenter teaches

	Demos *demoMenu // nil unless the server runs live demos and the page is the owner's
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

// qrView is a QR code as SVG. Size is its width and height in modules, including the quiet
// zone, and Path draws the dark modules.
type qrView struct {
	Size int
	Path string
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

// OnRealRedis reports whether the room's live system runs on real servers, unlike a sandbox.
func (r *roomView) OnRealRedis() bool { return livepage.Kind(r.Live.Kind).IsReal() }
