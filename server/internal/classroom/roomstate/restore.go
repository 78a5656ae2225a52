package roomstate

import (
	"cmp"
	"fmt"
	"slices"

	"lockstep/server/room"
)

// maxBallots keeps a [Restore] well within one batch.
const maxBallots = 500

// Restore repairs a poll after a Redis failover has rolled the room back. It comes from a
// server that saw the lost updates, or from a voter's receipt. It changes only what is
// older in the room, so any number of servers and pages may send it, in any order.
type Restore struct {
	Origin    string     `json:"origin,omitempty"` // identifies the poll, whose ID a rollback can reuse
	Poll      *room.Poll `json:"poll,omitempty"`   // nil in a receipt
	PollEnded bool       `json:"pollEnded,omitempty"`
	Ballots   []Ballot   `json:"ballots,omitempty"`

	RoomEnded bool `json:"roomEnded,omitempty"` // if set, the other fields are empty
}

// Ballot is an accepted vote. It identifies the voter by name, because a rollback can reuse
// people's numbers.
type Ballot struct {
	Name   []byte `json:"name"` // a room.Name
	Round  int    `json:"round"`
	Choice int    `json:"choice"`
	Time   int64  `json:"time"` // Unix microseconds; a person's later vote has a greater one
}

func slot(poll string, round, person int) string { return fmt.Sprint(poll, "/", round, "/", person) }

func (s *State) origin(poll string) string { return cmp.Or(s.Origins[poll], poll) }

func (s *State) poll(origin string) *room.Poll {
	for _, p := range s.Room.Polls() {
		if s.origin(p.ID) == origin {
			return p
		}
	}
	return nil
}

// do executes a command, and records what a [Restore] needs to know about it.
func (s *State) do(who room.Participant, c *Command) (room.Result, error) {
	polls := len(s.Room.Polls())
	done, err := s.Room.Do(s.Now, who, (*room.Command)(c))
	if !s.restorable {
		return done, err
	}
	if v := done.Vote; v != nil {
		key := slot(v.Poll, v.Round, v.Person)
		s.VoteTimes[key] = max(s.Now.UnixMicro(), s.VoteTimes[key]+1)
	}
	for _, p := range s.Room.Polls()[polls:] {
		s.Origins[p.ID] = fmt.Sprint(p.ID, "@", s.Now.UnixMicro())
		for key := range s.Lost {
			s.Lost[key] = false
		}
	}
	return done, err
}

// Ballot returns the origin of a counted vote's poll (see [Restore]), and the vote in the form
// that a [Restore] holds.
func (s *State) Ballot(name room.Name, v room.Vote) (origin string, b Ballot) {
	return s.origin(v.Poll), Ballot{name[:], v.Round, v.Choice, s.VoteTimes[slot(v.Poll, v.Round, v.Person)]}
}

// Backup returns the operations that restore all polls and votes, and the room's end.
func (s *State) Backup() (backup []Restore) {
	names := s.Room.Names()
	for _, p := range s.Room.Polls() {
		poll := room.Poll{ID: p.ID, Question: p.Question, Round: p.Round, Phase: p.Phase, Shown: p.Shown, Revealed: p.Revealed, Reopened: p.Reopened}
		r := Restore{Origin: s.origin(p.ID), Poll: &poll, PollEnded: p != s.Room.Poll()}
		for _, v := range p.Votes() {
			if len(r.Ballots) == maxBallots {
				backup, r.Ballots = append(backup, r), nil
			}
			if name, ok := names[v.Person]; ok {
				_, b := s.Ballot(name, v)
				r.Ballots = append(r.Ballots, b)
			}
		}
		backup = append(backup, r)
	}
	if s.Room.HasEnded() {
		backup = append(backup, Restore{RoomEnded: true})
	}
	return backup
}

// Missing returns the parts of the operations that would change the room.
func (s *State) Missing(all ...Restore) (missing []Restore) {
	for _, r := range all {
		needed := !r.RoomEnded || !s.Room.HasEnded()
		if p := s.poll(r.Origin); p != nil {
			r.Ballots = slices.DeleteFunc(slices.Clone(r.Ballots), func(b Ballot) bool {
				return b.Time <= s.VoteTimes[slot(p.ID, b.Round, s.Room.PersonOf(room.Name(b.Name)))]
			})
			needed = len(r.Ballots) > 0 || r.Poll != nil && s.Room.Behind(p, r.Poll, r.PollEnded)
		}
		if needed {
			missing = append(missing, r)
		}
	}
	return missing
}

// Unrestored counts the votes that were found to be lost since the last poll opened.
func (s *State) Unrestored() (n int) {
	for _, recent := range s.Lost {
		if recent {
			n++
		}
	}
	return n
}

// restore applies r. It is refused with [room.NoPoll] if a vote cannot be restored.
func (s *State) restore(r *Restore, result *Result) {
	if r.RoomEnded {
		result.Result, _ = s.do(room.Participant{Owner: true}, &Command{Do: "end"}) // it may have ended already
		return
	}
	p := s.poll(r.Origin)
	if p == nil && r.Poll != nil {
		if p = s.Room.AddLostPoll(r.Poll); p != nil {
			s.Origins[p.ID] = r.Origin
			result.Changed |= room.PollChanged | room.OwnerViewChanged
		}
	}
	if p != nil && r.Poll != nil {
		result.Changed |= s.Room.CatchUp(p, r.Poll, r.PollEnded)
	}
	for _, b := range r.Ballots {
		result.Changed |= room.AnswersChanged | room.OwnerViewChanged
		person, _, err := s.Room.Register(room.Name(b.Name))
		lost := slot(r.Origin, b.Round, person)
		if p == nil || err != nil {
			if _, known := s.Lost[lost]; !known {
				s.Lost[lost] = true
			}
			result.Err = room.NoPoll
			continue
		}
		delete(s.Lost, lost)
		if key := slot(p.ID, b.Round, person); b.Time > s.VoteTimes[key] {
			result.Changed |= s.Room.CatchUp(p, &room.Poll{Round: b.Round, Phase: room.Open}, false) // the vote proves that its round began
			s.Room.RestoreVote(room.Vote{Poll: p.ID, Round: b.Round, Person: person, Choice: b.Choice})
			s.VoteTimes[key] = b.Time
			result.Restored = append(result.Restored, person)
		}
	}
}
