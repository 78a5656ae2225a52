package roomserver

import (
	"slices"
	"time"

	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomstate"
)

// joinError is the close code and human-readable reason of a refused join.
type joinError struct {
	code   int
	reason string
}

func (e *joinError) Error() string { return e.reason }

var (
	errJoinFailed     = &joinError{CloseLater, "Could not join the room. Retrying shortly."}
	errTooManyMembers = &joinError{CloseFull, "This room is full."}
	errTooManyPeople  = &joinError{CloseFull, "This room has reached its participant limit."}
	errTooManyTabs    = &joinError{CloseTooMany, "This room is open in too many tabs. Close one and reload."}
	errReconnectRate  = &joinError{CloseLater, "Too many reconnections. Retrying shortly."}
)

// joinRefusals maps the room state's errors to the refusals that the page receives.
var joinRefusals = map[error]error{
	roomstate.ErrMembers: errTooManyMembers,
	roomstate.ErrPeople:  errTooManyPeople,
	roomstate.ErrTabs:    errTooManyTabs,
}

// join admits a member, or returns why it was refused. err is the error from [Room.do].
func (r *Room) join(m *member, request joinRequest, events *push) (refusal, err error) {
	var join roomstate.Join
	err = r.Inspect(m.ctx, func(state *room.Room, _ time.Time) {
		join.Presenter = state.Owns(request.key)

		// A projector is anonymous, so it is not counted and cannot vote. The owner's is not counted anyway,
		// and its name tells [Room.IsPresentedElsewhere] whose it is.
		isAnonymous := request.cookie == "" || (request.isProjector && !join.Presenter)
		if !isAnonymous {
			m.name = state.NameOf(request.cookie)
			join.Name = m.name[:]
		}
	})
	if err != nil {
		return nil, err
	}
	if join.Name != nil && r.rooms.joins.Take(m.ctx, string(join.Name)) > 0 {
		return errReconnectRate, nil
	}

	refusal = errJoinFailed
	err = r.replica.submit(roomstate.Op{Join: &join}, func(result roomstate.Result) {
		if result.Err != nil {
			if known := joinRefusals[result.Err]; known != nil {
				refusal = known
			}
			return
		}
		m.who, m.conn = result.Who, result.Conn
		r.addMember(m)
		now := time.Now()
		if resumed := r.resume(m, request.epoch, request.seq, now); !resumed {
			r.sendSnapshot(m, events, now)
		}
		refusal = nil
	})
	return refusal, err
}

// addMember adds an admitted member to the fan-out.
func (r *Room) addMember(m *member) {
	m.index = len(r.members)
	r.members = append(r.members, m)
	if person := m.who.Person; person > 0 {
		r.people[person] = append(r.people[person], m)
	}
	r.rooms.metrics.members.Inc()
}

// removeMember removes a member from the fan-out and submits its leave, if it was admitted.
func (r *Room) removeMember(m *member) {
	if m.conn == 0 {
		return
	}

	// Move the last member into the gap.
	last := len(r.members) - 1
	r.members[m.index] = r.members[last]
	r.members[m.index].index = m.index
	r.members[last] = nil
	r.members = r.members[:last]
	r.rooms.metrics.members.Dec()

	if person := m.who.Person; person > 0 {
		index := slices.Index(r.people[person], m)
		r.people[person] = slices.Delete(r.people[person], index, index+1)
		if len(r.people[person]) == 0 {
			delete(r.people, person)
		}
	}
	r.replica.post(roomstate.Op{Conn: m.conn, Leave: true}, func(roomstate.Result) {})
}
