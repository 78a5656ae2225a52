package rooms

import (
	"crypto/rand"
	"errors"
	"net/http"
	"time"

	"lockstep/server/room"
	"lockstep/server/turns"
)

// Errors of Open and Find, besides those of package room.
var (
	ErrNoRoom   = errors.New("rooms: room not found")
	ErrTooOften = errors.New("rooms: too many requests from this address")
	ErrFull     = errors.New("rooms: room limit reached")
)

// Open opens a room with scenes and the questions that may be asked at them, on a page in a
// language, for whoever sends the request. The key makes its bearer the owner.
func (rs *Rooms) Open(from *http.Request, lang string, scenes []room.Scene, questions []room.Question) (*Room, room.Key, error) {
	key, err := room.NewKey(rand.Reader)
	if err != nil {
		return nil, "", err
	}
	state := room.State{Key: key.Hash(), Lang: lang, Scenes: scenes, Questions: questions}
	rand.Read(state.Salt[:]) // it never fails
	r, err := rs.open(from, state, time.Now())
	if err != nil {
		return nil, "", err
	}
	rs.log.Info("rooms: room opened", "room", r.code.Log(), "scenes", len(scenes))
	return r, key, nil
}

// open opens a room under a code that no other has.
func (rs *Rooms) open(from *http.Request, state room.State, now time.Time) (*Room, error) {
	if rs.cluster != nil {
		return rs.cluster.open(from, state)
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	switch {
	case rs.stopping:
		return nil, ErrGone
	case rs.live+len(rs.opening) >= rs.limits.Rooms:
		return nil, ErrFull
	}
	for taken := true; taken; taken = rs.opening[state.Code] || rs.rooms[state.Code] != nil || rs.ended[state.Code] != nil {
		code, err := room.NewCode(rand.Reader)
		if err != nil {
			return nil, err
		}
		state.Code = code
	}
	opened, err := room.New(state, now)
	if err != nil {
		return nil, err
	}
	if !rs.mayOpen(from) {
		return nil, ErrTooOften
	}
	rs.opening[state.Code] = true
	rs.mu.Unlock() // other rooms must not wait for this commit
	err = rs.save(opened.State(now))
	rs.mu.Lock()
	delete(rs.opening, state.Code)
	if err == nil && rs.stopping {
		err = ErrGone
	}
	if err != nil {
		rs.store.Delete(state.Code, func(error) {}) // undoes the write if a retry succeeds
		return nil, err
	}
	if rs.live+len(rs.ended) >= rs.limits.Kept {
		rs.forgetOldest()
	}
	return rs.begin(opened), nil
}

// mayOpen counts a new room against the request's address, unless an instructor sent it.
func (rs *Rooms) mayOpen(from *http.Request) bool {
	ctx := from.Context()
	return ctx.Value(instructorKey{}) != nil || rs.fresh.Take(ctx, turns.Place(from.RemoteAddr)) == 0
}

// Find returns the room of a code as people type it. A wrong code counts against the address
// that a request comes from; who has tried too many of them finds nothing for a while, but
// the rooms to which the browser belongs. The errors are ErrNoRoom, ErrTooOften, ErrUnavailable,
// and others of a room that has ended and cannot be brought back now.
func (rs *Rooms) Find(from *http.Request, typed string) (*Room, error) {
	code, err := room.ParseCode(typed)
	if err != nil {
		return nil, ErrNoRoom // it tells nobody anything of codes
	}
	ctx, place := from.Context(), turns.Place(from.RemoteAddr)
	r, err := rs.room(ctx, code)
	switch {
	case err != nil:
		return nil, err
	case r != nil && (r.knows(from) || rs.wrong.Delay(ctx, place) == 0):
		return r, nil
	case r != nil, rs.wrong.Take(ctx, place) > 0:
		return nil, ErrTooOften
	}
	rs.metrics.wrong.Inc()
	return nil, ErrNoRoom
}

// knows tells whether a browser has been in the room before, or owns it.
func (r *Room) knows(from *http.Request) bool {
	known, cookie, key := false, Person(from), keyOf(from, r.code)
	r.Look(from.Context(), func(state *room.Room, _ time.Time) {
		known = state.Owns(key) || cookie != "" && state.Knows(state.NameOf(cookie))
	})
	return known
}

// OwnedBy tells whether a browser holds the room's key.
func (r *Room) OwnedBy(from *http.Request) bool { return r.Owns(from.Context(), keyOf(from, r.code)) }
