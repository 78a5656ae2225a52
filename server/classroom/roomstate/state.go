// Package roomstate is the state machine of a room on every store: a [room.Room], its
// connections on all servers, and the admission and idle rules. It is deterministic, so
// servers that apply the same updates to the same snapshot agree. A change to the encoding
// or to the result of an update needs a new format number in package roomlog.
//
// Each server has a session in the room, and submits its connections' operations in batches. The
// server that holds the room's lease, called its owner, commits those batches as updates.
package roomstate

import (
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomlog"
)

// State is one replica's copy. Its JSON is the snapshot.
type State struct {
	Room     *room.Room          `json:"room"`
	Sessions map[string]*session `json:"sessions"`
	Conns    map[int]*conn       `json:"conns"`
	LastConn int                 `json:"lastConn"`
	Now      time.Time           `json:"now"`  // the time of the last update
	Skew     time.Duration       `json:"skew"` // how far Redis's clock has stepped back in total

	// These fields are needed to apply a [Restore].
	Origins   map[string]string `json:"origins,omitempty"`   // by poll ID
	VoteTimes map[string]int64  `json:"voteTimes,omitempty"` // by poll ID, round and person
	Lost      map[string]bool   `json:"lost,omitempty"`      // by origin, round and person; true until the next poll opens

	tabs map[int][]int // connection numbers by person
}

// session is one server's presence in the room.
type session struct {
	Seq  int       `json:"seq"` // the sequence number of the last batch applied
	Seen time.Time `json:"seen"`
}

// conn is a page's connection to one of the servers.
type conn struct {
	Session     string `json:"session"`
	Presenter   bool   `json:"presenter,omitempty"`
	Person      int    `json:"person,omitempty"`      // 0 if the page has no registered person
	RemoteVotes int    `json:"remoteVotes,omitempty"` // see [State.RemoteVotes]
}

func (c *conn) who() room.Participant { return room.Participant{Owner: c.Presenter, Person: c.Person} }

// New returns the state of a room without connections.
func New(r *room.Room) *State {
	return &State{
		Room:      r,
		Sessions:  make(map[string]*session),
		Conns:     make(map[int]*conn),
		Origins:   make(map[string]string),
		VoteTimes: make(map[string]int64),
		Lost:      make(map[string]bool),
		tabs:      make(map[int][]int),
	}
}

// Decode reads a snapshot.
func Decode(snapshot string) (*State, error) {
	s := New(nil)
	if err := json.Unmarshal([]byte(snapshot), s); err != nil {
		return nil, err
	}
	if s.Room == nil {
		return nil, errors.New("snapshot has no room")
	}
	for number, c := range s.Conns {
		if c.Person > 0 {
			s.tabs[c.Person] = append(s.tabs[c.Person], number)
		}
	}
	return s, nil
}

// Status returns the room's entry in the index.
func (s *State) Status() roomlog.Status {
	return roomlog.Status{Ended: s.Room.HasEnded(), Used: s.Room.Used(), HasVotes: s.Room.HasVotes()}
}

// RemoteVotes returns how often a connection's person has voted through other servers
// since it joined.
func (s *State) RemoteVotes(conn int) int {
	if c := s.Conns[conn]; c != nil {
		return c.RemoteVotes
	}
	return 0
}

// HasOtherPresenter reports whether a page of anyone but the given person has the room's key, or has been
// given control. A page without a person may be anyone's.
func (s *State) HasOtherPresenter(person int) bool {
	for number, c := range s.Conns {
		isOwnPage := c.Person > 0 && c.Person == person
		if !isOwnPage && (c.Presenter || s.Room.MemberView(c.who(), number).Driver) {
			return true
		}
	}
	return false
}

// Time converts a reading of Redis's clock to the room's clock.
func (s *State) Time(unixMicro int64) time.Time { return time.UnixMicro(unixMicro).UTC().Add(s.Skew) }

// Apply applies an update, ignoring repeated batches and those of expired sessions.
// It calls observe after each operation, and once more with only the remaining changes.
func (s *State) Apply(entry roomlog.Entry, observe func(Result)) error {
	var u Update
	if err := json.Unmarshal([]byte(entry.Data), &u); err != nil {
		return err
	}

	// The room's clock never goes back, even if Redis's does.
	s.Skew += max(0, s.Now.Sub(s.Time(entry.Time)))
	s.Now = s.Time(entry.Time)

	var changed room.Part
	for _, b := range u.Batches {
		if b.Close {
			changed |= s.closeSession(b.Session)
			continue
		}
		if !s.accept(b) {
			continue
		}
		for _, op := range b.Ops {
			observe(s.execute(&u, b.Session, op, entry.Refused))
		}
	}

	changed |= s.runTimers(u.Limits)
	observe(Result{Changed: changed})
	return nil
}

// accept records a heartbeat and reports whether b is its session's next batch.
func (s *State) accept(b Batch) bool {
	if s.Sessions[b.Session] == nil && b.Seq == 1 {
		s.Sessions[b.Session] = new(session)
	}
	from := s.Sessions[b.Session]
	if from == nil {
		return false
	}

	from.Seen = s.Now
	if b.Seq != from.Seq+1 {
		return false
	}
	from.Seq = b.Seq
	return true
}

// runTimers expires silent sessions, and applies the room's rules for absence and idleness.
func (s *State) runTimers(limits Limits) (changed room.Part) {
	for _, id := range slices.Sorted(maps.Keys(s.Sessions)) {
		if s.Now.Sub(s.Sessions[id].Seen) > limits.Session {
			changed |= s.closeSession(id)
		}
	}
	changed |= s.Room.CheckAway(s.Now)
	if !s.Room.HasEnded() && s.Room.IdleTime(s.Now) >= limits.Idle {
		s.Room.EndIdleAt(s.Now)
		changed |= room.Ended
	}
	return changed | s.Room.WarnIdle(s.Now, limits.Idle)
}

// CloseSessions ends all sessions and their connections.
func (s *State) CloseSessions() {
	for _, id := range slices.Sorted(maps.Keys(s.Sessions)) {
		s.closeSession(id)
	}
}

func (s *State) closeSession(id string) (changed room.Part) {
	delete(s.Sessions, id)
	for _, number := range slices.Sorted(maps.Keys(s.Conns)) {
		if s.Conns[number].Session == id {
			changed |= s.leave(number)
		}
	}
	return changed
}
