package playground

import (
	"lockstep/sim/trace"
	"lockstep/web/picture/spacetime"
	"lockstep/web/picture/timechart"
	"lockstep/web/playback/walltime"
	"lockstep/web/playground/tap"
	"lockstep/web/playground/taptarget"
)

// Part identifies an element of the stage.
type Part uint8

const (
	// Whole is the root element. As a dialog, it means that none is open.
	Whole Part = iota
	Verdict
	VerdictHeadline
	VerdictWhy
	VerdictPromise
	VerdictChange // how the last edit changed the outcome
	VerdictButton
	VerdictGo // the label of VerdictButton
	Compare   // replaces Verdict while two branches are compared
	// In a comparison, parts ending in "This" belong to the shown branch, and parts ending in
	// "That" to the other.
	NameThis
	NameThat
	PictureThis // branch names above the pictures
	PictureThat
	VerdictThis
	VerdictThat
	Changed
	Difference
	DifferenceButton
	Space
	FoldButton
	Events
	TabTopology // the tab buttons, in the order of runtree.Tabs
	TabTime
	TabEvents
	TabCode
	Branches
	UndoButton
	RedoButton
	CompareButton
	Seed
	Lanes
	Seen // the visited part of the timeline
	Menu
	MenuTitle
	MenuList
	Amount
	AmountTitle
	AmountLabel
	AmountHint
	AmountValue
	Console
	ConsoleTitle
	ConsoleLog
	ConsoleLine
	ConsoleWait // the notice above the prompt
	ConsoleList // the nodes' addresses
	Share
	ShareAddress
	ShareCopied
	Name
	NameValue
	Params
	ParamsForm
	ParamsProblem
	KeysList
	Attempt     // the challenge's result
	AttemptSaid // the text of that result
	Other       // the compared branch's picture
	Experiments
	FencingSwitch
	TimeValue
	TimeProblem
	ActionsUsed
	VerdictEvidence // the commands that led to a program's failure
	Hint            // the line that suggests a tap
	Faults          // the list of the visitor's faults
	Story           // the shop's beats since the last fault
	Captions        // the list of a scenario's captions
	Answer          // the answer to the last fault
	Headline        // of a challenge's answer
	StoryAside      // the hidden story that Share saves
	Panel           // "Your lock"
	StepCaption     // the stepper's caption
	SteppedRuns     // the links between the stepper's own pages
	ConsoleNode     // the menu of nodes at the prompt
	ConsoleTime     // says why time stands still
	ConsoleNext     // what to try next in an empty cluster
	ConsoleQuestion // asks which node an address means
	ConsoleUndo     // the terminal's own Undo button
)

// View is the stage's interface to the DOM. Changes appear at the next repaint.
type View interface {
	// Has reports whether the page contains p.
	Has(p Part) bool

	// Enable activates the server-rendered controls.
	Enable()

	SetText(p Part, text string)
	SetAttr(p Part, name, value string)
	DropAttr(p Part, name string)
	SetValue(p Part, value string)

	// SetHTML replaces p's content. The focus moves to the equivalent new control.
	SetHTML(p Part, markup []byte)

	// Insert, Replace and Remove edit p's children by index. Show scrolls a child into view
	// within p.
	Insert(p Part, index int, markup []byte)
	Replace(p Part, index int, markup []byte)
	Remove(p Part, index int)
	Show(p Part, index int)

	// Open shows a modal dialog. Close hides it and restores the previous focus.
	Open(p Part)
	Close(p Part)

	// Focus selects a field's text, or focuses the first focusable element in p.
	Focus(p Part)

	// FocusField selects the text of the named field in form p, or of its first field if name
	// is empty.
	FocusField(p Part, name string)

	// Limits returns the named field's minimum and maximum as text, or empty strings if it has
	// none. They hold only while the other fields have their defaults.
	Limits(p Part, name string) (least, most string)

	// Step moves the focus to the next or previous focusable element in p.
	Step(p Part, next bool)

	// Fill resets form p to its defaults and then sets the given values.
	Fill(p Part, values []Field)

	// Hold outlines the object whose menu is open. The zero Thing clears the outline.
	Hold(t taptarget.Thing)

	// DrawOther draws state s at time t in the second picture. A nil state clears it.
	DrawOther(s *trace.State, t trace.Time)

	// DrawSpace draws the space-time diagram in viewport v at time t. happened is the number
	// of events that have been played.
	DrawSpace(story *spacetime.Story, happened int, t trace.Time, v spacetime.View)

	// SpaceWidth returns the diagram's available width in pixels, or 0 if it is hidden.
	SpaceWidth() int

	// OfferTaps makes the picture follow a challenge's rules. on says whether it marks their taps.
	OfferTaps(rules *tap.Rules, on bool)

	// SetStep tells the picture whether the stepper has the caption, and the first event that this describes.
	SetStep(stepping bool, opens int)

	// EndTimelineAt shortens the simple picture's scrubber to a position. 0 restores its full length.
	EndTimelineAt(position walltime.Span)

	// MovedByClass reports whether the last move was a class's, and not one learner's.
	MovedByClass() bool

	// InExercise reports whether the page announces an exercise's result itself.
	InExercise() bool

	// SetStory makes the picture's lanes a story, or ordinary lanes again if s is nil.
	SetStory(s *timechart.Story, whole bool)

	// DrawStoryToSave draws the story at time t in a hidden place, or clears that place.
	DrawStoryToSave(t trace.Time, wanted bool)

	// HasStrips reports whether the page compares a challenge's cards by their strips.
	HasStrips(challenge string) bool

	// Repair reports whether a challenge is a repair, and returns the name of its card with a link, if any.
	Repair(challenge, link string) (card string, ok bool)
}

// setFlag adds or removes a boolean attribute of p.
func setFlag(v View, p Part, name string, on bool) {
	if on {
		v.SetAttr(p, name, "")
	} else {
		v.DropAttr(p, name)
	}
}

// Field is a form field.
type Field struct {
	Name  string
	Value string
	Usual string // the default, as rendered by the server
}

// Page is the stage's interface to the browser.
type Page interface {
	// Address returns the page's URL, including the fragment.
	Address() string

	// Alone returns the URL, without a fragment, of the standalone page for a room's scene.
	Alone() string

	// SetAddress sets the URL fragment, given without "#", and adds a history entry if push is
	// set. It reports whether it succeeded: browsers throttle frequent updates.
	SetAddress(fragment string, push bool) bool

	// Keep writes to session storage, if available. Kept reads from it, and returns "" for a
	// missing key.
	Keep(name, text string)
	Kept(name string) string

	// Save writes to local storage, if available.
	Save(name, text string)

	// Visit navigates to a relative URL.
	Visit(address string)

	// Later calls f once after d. A new call replaces the pending one.
	Later(d walltime.Span, f func())

	// Copy copies the selection in p to the clipboard and reports whether it succeeded.
	Copy(p Part) bool

	// Moved reports a new playback state to the room. byUser is false when playback stopped
	// because it reached the end.
	Moved(to Standing, byUser bool)

	// DrivesRoom reports whether the page has control of its room.
	DrivesRoom() bool

	// Random returns a random number in [0, below).
	Random(below int64) int64
}
