package room

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"lockstep/sim/run"
)

// State is the persistent part of a room. People and votes are stored separately, because
// there are too many to rewrite on every change.
type State struct {
	Code      Code       `json:"code"`
	Key       [32]byte   `json:"key"`  // the hash of the owner's key
	Salt      [32]byte   `json:"salt"` // see [Name]
	Lang      string     `json:"lang"` // the language of the page on which it was opened
	Opened    time.Time  `json:"opened"`
	Used      time.Time  `json:"used"` // the time of the last command or, once the room has ended, of its end
	Scenes    []Scene    `json:"scenes"`
	Questions []Question `json:"questions"`
	Scene     int        `json:"scene"` // the index of the current scene
	Wheel     int        `json:"wheel"` // the person who has control; 0 for the owner
	CodeShown bool       `json:"codeShown"`
	Black     bool       `json:"black"`
	Details   bool       `json:"details,omitempty"`
	Deeper    bool       `json:"deeper,omitempty"`
	Summary   bool       `json:"summary,omitempty"`
	Task      string     `json:"task,omitempty"` // see [Room.Task]
	Polls     []*Poll    `json:"polls"`
	Asked     bool       `json:"asked"` // there is a current poll, which is the last in the list
	Ended     bool       `json:"ended"`
	Silent    bool       `json:"silent,omitempty"` // the room ended through inactivity

	Slide     string           `json:"slide,omitempty"`     // the slide of text that covers the scene
	Topic     int              `json:"topic,omitempty"`     // the index of the first scene of the current [Topic]
	Bookmarks map[int]bookmark `json:"bookmarks,omitempty"` // where each topic was left, by that index
	Restarts  int              `json:"restarts,omitempty"`  // how often the presenter has started over
	Rehearsed int              `json:"rehearsed,omitempty"` // the number of polls before the last restart

	Outlines map[string]outline `json:"outlines,omitempty"` // the presenter's choice of slides, by lesson
}

// Ending lets a server decide when to delete an ended room, without loading the room.
type Ending struct {
	At       time.Time
	HasVotes bool
}

// Errors of New and Check.
var (
	ErrNoScene  = errors.New("room: a room needs 1 to 100 scenes")
	ErrScene    = errors.New("room: invalid scene")
	ErrQuestion = errors.New("room: invalid question")
	ErrPoll     = errors.New("room: invalid poll state")
)

// New creates a room. It returns the errors of [State.Check].
func New(state State, now time.Time) (*Room, error) {
	state.Scenes = slices.Clone(state.Scenes)
	for i := range state.Scenes {
		state.Scenes[i].initialize()
	}
	if err := state.Check(); err != nil {
		return nil, err
	}
	state.Opened, state.Used = now, now
	return Restore(state, now), nil
}

// Check validates a state from storage or a request. A room cannot be restored safely from a
// state that fails it.
func (s *State) Check() error {
	if len(s.Scenes) == 0 || len(s.Scenes) > MaxScenes || s.Scene < 0 || s.Scene >= len(s.Scenes) || s.Topic < 0 || s.Topic >= len(s.Scenes) {
		return ErrNoScene
	}
	for i := range s.Scenes {
		if err := s.Scenes[i].check(); err != nil {
			return fmt.Errorf("%w: index %d: %w", ErrScene, i, err)
		}
	}
	for _, q := range s.Questions {
		if !q.valid(len(s.Scenes)) {
			return fmt.Errorf("%w: %q", ErrQuestion, q.ID)
		}
	}
	for _, p := range s.Polls {
		if p == nil || !p.valid() || !p.Question.valid(len(s.Scenes)) {
			return ErrPoll
		}
	}
	if (s.Asked && len(s.Polls) == 0) || s.Rehearsed < 0 || s.Rehearsed > len(s.Polls) {
		return ErrPoll
	}
	return nil
}

// check validates the scene's initial run and branches.
func (s *Scene) check() error {
	initial, err := run.Parse(s.Run)
	if err != nil {
		return err
	}
	if initial.Scenario != s.Slug {
		return fmt.Errorf("run uses scenario %q, expected %q", initial.Scenario, s.Slug)
	}
	if _, ok := s.selectedLink(s.Fragment); !ok {
		return errors.New("cannot parse the saved branches")
	}
	return nil
}

// Restore returns the room for a state that has passed [State.Check]. Its playhead is paused,
// and no one is connected. A demo is not restored, so its poll is closed.
func Restore(state State, now time.Time) *Room {
	r := fromState(state, now)
	r.closeDemoPoll()
	return r
}

func fromState(state State, now time.Time) *Room {
	r := &Room{state: state, people: newRoster(), lost: make(map[int]bool), awaySince: now}
	r.showScene(now)
	return r
}

// State returns the state to store. It shares its questions and polls with the room.
func (r *Room) State(now time.Time) State {
	s := r.state
	s.Scenes = slices.Clone(s.Scenes)
	s.Scenes[s.Scene].Head = r.head.pausedAt(now)
	return s
}

// RestorePerson restores a person's stored number.
func (r *Room) RestorePerson(name Name, number int) {
	r.people.numbers[name] = number
	r.people.lastNumber = max(r.people.lastNumber, number)
}

// RestoreVote restores a stored vote in any poll and round. It ignores a vote that matches
// none.
func (r *Room) RestoreVote(v Vote) {
	r.people.lastNumber = max(r.people.lastNumber, v.Person) // the voter's name may not have been stored
	for _, p := range r.state.Polls {
		if p.ID == v.Poll && v.Round >= 1 && v.Round <= p.Round && v.Choice >= 0 && v.Choice < p.Question.choices() {
			p.setChoice(v.Round, v.Person, v.Choice)
		}
	}
}
