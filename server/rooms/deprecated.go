package rooms

import (
	"context"
	"net/http"
	"time"

	"lockstep/server/room"
)

// Person is an alias of [PersonID].
//
// Deprecated: Use [PersonID].
func Person(r *http.Request) string { return PersonID(r) }

// NewPerson is an alias of [NewPersonCookie].
//
// Deprecated: Use [NewPersonCookie].
func NewPerson(secure bool) *http.Cookie { return NewPersonCookie(secure) }

// Owner is an alias of [OwnerCookie].
//
// Deprecated: Use [OwnerCookie].
func Owner(code room.Code, key room.Key, secure bool) *http.Cookie {
	return OwnerCookie(code, key, secure)
}

// SetOwner is an alias of [SetOwnerCookie].
//
// Deprecated: Use [SetOwnerCookie].
func SetOwner(w http.ResponseWriter, r *http.Request, code room.Code, key room.Key) {
	SetOwnerCookie(w, r, code, key)
}

// Look is an alias of [Room.Inspect].
//
// Deprecated: Use [Room.Inspect].
func (r *Room) Look(ctx context.Context, f func(state *room.Room, now time.Time)) error {
	return r.Inspect(ctx, f)
}

// OpenStream makes a room live for good. A private one admits only its owner. If the room cannot
// show it, no member receives the stream.
//
// Deprecated: Use [Rooms.ShowDemo].
func (rs *Rooms) OpenStream(code room.Code, kind string, private bool) *Stream {
	demo := room.Demo{Kind: kind, Private: private, Pinned: true}
	if s, err := rs.ShowDemo(context.Background(), code, demo); err == nil {
		return s
	}
	return rs.newStream(code, demo)
}
