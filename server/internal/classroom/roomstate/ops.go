package roomstate

import (
	"errors"
	"fmt"
	"slices"

	"lockstep/server/room"
)

// Errors in a [Result], besides a [room.Refusal].
var (
	ErrMembers = errors.New("connection limit reached")
	ErrPeople  = errors.New("participant limit reached")
	ErrTabs    = errors.New("tab limit reached")
	ErrPanic   = errors.New("operation panicked")
)

// Result is the outcome of an operation. For a join, Conn is the new connection.
type Result struct {
	Op
	room.Result
	Session string
	Who     room.Participant
	Err     error

	NewPerson bool  // the join assigned a number to a new person
	Restored  []int // the people whose votes were restored
}

func (s *State) execute(session string, op Op, limits Limits, refused bool) (r Result) {
	// The operation is already stored, so a panic would recur on every load of the room.
	defer func() {
		if v := recover(); v != nil {
			r.Err = fmt.Errorf("%w: %v", ErrPanic, v)
		}
	}()
	r = Result{Op: op, Session: session}
	switch c := s.Conns[op.Conn]; {
	case op.Join != nil:
		known := len(op.Join.Name) == 0 || s.Room.HasPerson(room.Name(op.Join.Name))
		if r.Conn, r.Err = s.join(session, op.Join, limits); r.Err == nil {
			r.Who = s.Conns[r.Conn].who()
			r.Changed = s.Room.Join(r.Who)
			r.NewPerson = !known && r.Who.Person > 0
		}
	case refused && op.Command != nil:
		r.Err = room.NotStored
	case op.needsLectures() && !s.lectures, op.needsOutlines() && !s.outlines:
		r.Err = room.Unknown
	case op.Topic != nil:
		r.Result, r.Err = s.Room.MoveTo(s.Now, *op.Topic)
	case op.Restore != nil:
		s.restore(op.Restore, &r)
	case op.ShowDemo != nil:
		r.Result, r.Err = s.Room.ShowDemo(s.Now, *op.ShowDemo)
	case op.EndDemo != "":
		r.Changed = s.Room.EndDemo(op.EndDemo)
	case op.Server:
		r.Result, r.Err = s.do(room.Participant{Owner: true}, op.Command)
	case c == nil:
		r.Err = room.NotStored
	case op.Leave:
		r.Changed = s.leave(op.Conn)
	default:
		r.Who = c.who()
		r.Result, r.Err = s.command(c, op)
	}
	return r
}

func (s *State) join(session string, j *Join, limits Limits) (number int, err error) {
	seats := limits.Members
	if j.Presenter {
		seats += limits.PerPerson // reserved, so viewers cannot lock the presenter out
	}
	if len(s.Conns) >= seats {
		return 0, ErrMembers
	}
	c := &conn{Session: session, Presenter: j.Presenter}
	if len(j.Name) > 0 {
		if c.Person, _, err = s.Room.Register(room.Name(j.Name)); err != nil && !j.Presenter {
			return 0, ErrPeople
		}
	}
	if c.Person > 0 && len(s.tabs[c.Person]) >= limits.PerPerson {
		return 0, ErrTabs
	}
	s.LastConn++
	s.Conns[s.LastConn] = c
	if c.Person > 0 {
		s.tabs[c.Person] = append(s.tabs[c.Person], s.LastConn)
	}
	return s.LastConn, nil
}

func (s *State) leave(number int) room.Part {
	c := s.Conns[number]
	delete(s.Conns, number)
	s.tabs[c.Person] = slices.DeleteFunc(s.tabs[c.Person], func(n int) bool { return n == number })
	return s.Room.Leave(s.Now, c.who())
}

// command executes a connection's command. It refuses a vote that may have been sent
// before the person's latest vote through another server.
func (s *State) command(c *conn, op Op) (room.Result, error) {
	if op.Command.Do == "vote" && op.RemoteVotes < c.RemoteVotes {
		return room.Result{}, room.NotStored
	}
	done, err := s.do(c.who(), op.Command)
	if done.Vote != nil {
		for _, n := range s.tabs[c.Person] {
			if other := s.Conns[n]; other.Session != c.Session {
				other.RemoteVotes++
			}
		}
	}
	return done, err
}
