package room

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"slices"

	"lockstep/sim/truncate"
)

// MaxCommand is the maximum size of a command in bytes. It fits a fragment of a few dozen
// runs.
const MaxCommand = 132 << 10

// maxFieldName limits the field name that a FieldError echoes, in bytes.
const maxFieldName = 64

// Command is a request from a page to its room. Do names the action. The comments on the other
// fields give, in parentheses, the actions that use them. In action names, "wheel" means
// control of the room, and poll-ask has the fields of poll-open.
type Command struct {
	N  int    `json:"n"` // a sequence number that the reply echoes
	Do string `json:"do"`

	Poll    string   `json:"poll"` // the ID of the poll (vote)
	Round   int      `json:"round"`
	Choice  int      `json:"choice"`
	Receipt string   `json:"receipt"` // proof of a stored vote (vote-restore, which package roomserver handles)
	On      bool     `json:"on"`      // turns the option on or off (lost, wheel-ask, poll-show, poll-reveal); rewinds the scene (slide)
	To      int      `json:"to"`      // the number of the participant who receives control (wheel-give)
	Index   int      `json:"index"`   // the index of the scene to show (scene, slide, start-over); any scene of the lesson (choose)
	Code    bool     `json:"code"`    // shows the room's join code (screen)
	Black   bool     `json:"black"`   // blanks the screen (screen)
	Details bool     `json:"details"` // shows the full view of a lesson scene (screen)
	Deeper  bool     `json:"deeper"`  // includes the "Going deeper" sections (screen)
	Summary bool     `json:"summary"` // shows the lesson's summary (screen)
	Predict string   `json:"predict"` // the ID of a lesson's question (poll-open)
	Ask     string   `json:"ask"`     // the text of a custom question (poll-open)
	Options []string `json:"options"`
	Right   *int     `json:"right"` // the index of the correct option; nil for none (poll-open)

	Fragment string `json:"fragment"` // the URL fragment of the branches to show (run, task-show)
	Head     *Head  `json:"head"`     // the new playhead (run, head)

	Task string `json:"task"` // the exercise or challenge to assign (task)

	Slide string `json:"slide,omitempty"` // the slide of text that covers the scene; empty for none (slide, start-over)

	Chosen map[string]bool `json:"chosen,omitempty"` // whether the lecture includes each slide, poll or demo (choose)
}

// ErrCommand is wrapped by all errors of [ParseCommand].
var ErrCommand = errors.New("room: invalid command")

// FieldError reports an unknown field of a command, or one with the wrong type. It wraps
// ErrCommand.
type FieldError struct {
	Field string
	err   error
}

func (e *FieldError) Error() string { return fmt.Sprintf("%v: %v", ErrCommand, e.err) }

func (e *FieldError) Unwrap() error { return ErrCommand }

// ParseCommand decodes a command. Unknown fields are an error, because they come from a page
// of another version and cannot be honored. With a [FieldError] it also returns a command with
// the number that the reply must echo.
func ParseCommand(text []byte) (*Command, error) {
	if len(text) > MaxCommand {
		return nil, fmt.Errorf("%w: %d bytes exceeds the limit of %d", ErrCommand, len(text), MaxCommand)
	}

	halfCharacters := jsontext.AllowInvalidUTF8(true) // a script's string may end inside a surrogate pair
	c := new(Command)
	err := json.Unmarshal(text, c, json.RejectUnknownMembers(true), halfCharacters)
	if err == nil {
		return c, nil
	}
	invalid, ok := errors.AsType[*json.SemanticError](err)
	if !ok || invalid.JSONPointer == "" {
		return nil, fmt.Errorf("%w: %w", ErrCommand, err)
	}

	var numbered struct {
		N int `json:"n"`
	}
	json.Unmarshal(text, &numbered, halfCharacters) // an invalid number stays 0
	return &Command{N: numbered.N}, &FieldError{truncate.Bytes(fieldAt(invalid.JSONPointer), maxFieldName), err}
}

// fieldAt returns the field that contains a value, without a list's index or a map's key.
// Only head has fields of its own, such as head.at.
func fieldAt(pointer jsontext.Pointer) string {
	path := slices.Collect(pointer.Tokens())
	if path[0] == "head" && len(path) > 1 {
		return "head." + path[1]
	}
	return path[0]
}

// Refusal is the reason why a command was rejected. Pages display the phrase
// room.refused.REFUSAL.
type Refusal string

// Refusals. Add a new one to [Refusals] too.
const (
	NotOwner     Refusal = "not-owner"   // the command is for the owner only
	NotInControl Refusal = "not-driver"  // another participant has control
	Anonymous    Refusal = "nobody"      // the browser has no cookie, so it cannot be counted as one person
	NoPoll       Refusal = "no-poll"     // no poll is open, or a different one is
	HasPoll      Refusal = "has-poll"    // a poll is already open
	RoundOver    Refusal = "round-over"  // the round does not accept votes
	NoChoice     Refusal = "no-choice"   // the poll has no such option
	NoQuestion   Refusal = "no-question" // the scene has no such prediction
	BadQuestion  Refusal = "bad-ask"     // a question needs 1 to 300 characters, and 2 to 6 options of 1 to 120
	NoScene      Refusal = "no-scene"    // the scene index is out of range
	BadRun       Refusal = "bad-run"     // the fragment is invalid, or belongs to another scenario
	BadHead      Refusal = "bad-head"
	NoPerson     Refusal = "no-person" // no connected person has that number
	RoomEnded    Refusal = "over"
	Full         Refusal = "full"     // the limit on polls, people or scenes has been reached
	NotStored    Refusal = "not-kept" // the change could not be stored; it may be sent again
	Unknown      Refusal = "unknown"  // no such command
)

func (r Refusal) Error() string { return "room: refused: " + string(r) }

// Refusals returns all refusals, so that tests can check that each has a phrase.
func Refusals() []Refusal {
	return []Refusal{NotOwner, NotInControl, Anonymous, NoPoll, HasPoll, RoundOver, NoChoice, NoQuestion, BadQuestion, NoScene, BadRun, BadHead, NoPerson, RoomEnded, Full, NotStored, Unknown}
}
