package rooms

import (
	"context"
	"slices"
	"time"

	"lockstep/server/room"
)

// notIn is why a page is not let into a room, as the close frame says it. The reasons are for
// people.
type notIn struct {
	code   int
	reason string
}

func (e *notIn) Error() string { return e.reason }

// Why a page is not let in.
var (
	errFault   = &notIn{CloseLater, "Could not join the room. Retrying shortly."}
	errMembers = &notIn{CloseFull, "This room is full."}
	errPeople  = &notIn{CloseFull, "This room has reached its participant limit."}
	errPages   = &notIn{CloseTooMany, "This room is open in too many tabs. Close one and reload."}
	errAgain   = &notIn{CloseLater, "Too many reconnections. Retrying shortly."}
)

// join lets a member in, and tells it where the room is. The push is for a member that begins
// with the room as a whole.
func (r *Room) join(m *member, by caller, p *push, now time.Time) error {
	m.who = room.Who{Owner: r.state.Owns(by.key)}
	seats := r.all.limits.Members
	if m.who.Owner {
		seats += r.all.limits.PerPerson // reserved, so viewers cannot lock the presenter out
	}
	if len(r.members) >= seats {
		return errMembers
	}
	if by.cookie != "" {
		var err error
		m.who.Person, err = r.number(by.cookie)
		if err != nil && !(m.who.Owner && err == errPeople) { // the presenter needs no number
			return err
		}
	}
	if n := m.who.Person; n > 0 && len(r.people[n]) >= r.all.limits.PerPerson {
		return errPages
	}
	r.numbered++
	m.conn = r.numbered
	r.seat(m)
	r.change(now, r.state.Come(m.who))
	r.greet(m, by, p, now)
	return nil
}

// seat adds an admitted member to the fan-out.
func (r *Room) seat(m *member) {
	m.at = len(r.members)
	r.members = append(r.members, m)
	if n := m.who.Person; n > 0 {
		r.people[n] = append(r.people[n], m)
	}
	r.all.metrics.members.Inc()
}

// greet sends a new member the frames it missed, or the whole room.
func (r *Room) greet(m *member, by caller, p *push, now time.Time) {
	if !r.resume(m, by.epoch, by.seq, now) {
		r.catchUp(m, p, now)
	}
}

// number is that of whoever has a cookie, who may not come too often: a browser that is let
// in and breaks off, again and again, would have the room as a whole each time.
func (r *Room) number(cookie string) (int, error) {
	name := r.state.NameOf(cookie)
	if r.all.comes.Take(context.Background(), string(name[:])) > 0 {
		return 0, errAgain
	}
	n, fresh, err := r.state.Number(name)
	if err != nil {
		return 0, errPeople
	}
	if fresh {
		r.all.store.Person(r.code, name, n, func(err error) {
			if err != nil {
				r.all.log.Error("rooms: cannot save participant", "room", r.code.Log(), "err", err)
			}
		})
	}
	return n, nil
}

// part lets a member go, if it was let in.
func (r *Room) part(m *member, now time.Time) {
	if m.conn == 0 {
		return
	}
	last := len(r.members) - 1
	r.members[m.at] = r.members[last]
	r.members[m.at].at = m.at
	r.members[last] = nil
	r.members = r.members[:last]
	r.all.metrics.members.Dec()
	if n := m.who.Person; n > 0 {
		at := slices.Index(r.people[n], m)
		if r.people[n] = slices.Delete(r.people[n], at, at+1); len(r.people[n]) == 0 {
			delete(r.people, n)
		}
	}
	if r.replica != nil {
		r.replica.leave(m)
		return
	}
	r.change(now, r.state.Go(now, m.who))
}
