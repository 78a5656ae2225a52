package roomserver

import (
	"errors"
	"net/http"
	"slices"
	"time"

	"lockstep/server/classroom/keyring"
	"lockstep/server/classroom/room"
	"lockstep/server/connections/clientaddr"
)

// Owned returns the rooms whose cookies the request's browser holds, newest first. It reveals no
// other room, so a key that has outlived its room does not count as a wrong code. After an error, the
// list lacks the rooms that could not be loaded.
func (rs *Rooms) Owned(request *http.Request) (owned []*Room, failure error) {
	for _, entry := range slices.Backward(keyring.Rooms.List(request)) {
		r, err := rs.rejoin(request, string(entry.Code))
		if err == nil && r.OwnedBy(request) {
			owned = append(owned, r)
		} else if err != nil && !errors.Is(err, ErrNoRoom) {
			failure = err
		}
	}
	return owned, failure
}

// IsPresentedElsewhere reports whether a browser other than the request's is presenting the room, through
// any server. It also reports true if the room cannot be read.
func (r *Room) IsPresentedElsewhere(request *http.Request) bool {
	elsewhere := true
	r.Inspect(request.Context(), func(state *room.Room, _ time.Time) {
		person := state.PersonOf(state.NameOf(clientaddr.PersonID(request)))
		elsewhere = r.replica.state.HasOtherPresenter(person)
	})
	return elsewhere
}

// End ends the room, as the presenter's page would. The room may have ended already.
func (r *Room) End() error {
	if err := r.command(&room.Command{Do: "end"}); !errors.Is(err, room.RoomEnded) {
		return err
	}
	return nil
}

// DrivenBy reports whether the request comes from the browser that has control of the room.
func (r *Room) DrivenBy(request *http.Request) (inControl bool) {
	cookie, key := clientaddr.PersonID(request), keyOf(request, r.code)
	r.Inspect(request.Context(), func(state *room.Room, _ time.Time) {
		who := room.Participant{Owner: state.Owns(key)}
		if cookie != "" {
			who.Person = state.PersonOf(state.NameOf(cookie))
		}
		inControl = state.MemberView(who, 0).Driver
	})
	return inControl
}

// Choose stores the outline of the lesson that a scene belongs to, as the presenter's page would.
func (r *Room) Choose(scene int, chosen map[string]bool) error {
	return r.command(&room.Command{Do: "choose", Index: scene, Chosen: chosen})
}
