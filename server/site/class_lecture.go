package site

import (
	"errors"
	"net/http"
	"time"

	"lockstep/server/internal/classroom/classes"
	"lockstep/server/room"
	"lockstep/server/rooms"
)

// classRooms leads the members of a class to the room that its instructor has opened for it.
type classRooms struct {
	classes *classes.Service // nil if the server has no classes
	rooms   Rooms            // nil if it has no rooms
}

// classChoice is a class that a room's presenter teaches.
type classChoice struct {
	classes.Class
	Announced bool // it leads to this room
}

func (c *classRooms) choices(v *roomRequest) (list []classChoice) {
	for _, class := range taughtClasses(c.classes, v.r) {
		code, err := c.classes.RoomOf(v.r.Context(), class.Code)
		list = append(list, classChoice{class.Class, err == nil && code == v.code})
	}
	return list
}

// announce makes a class lead to a room, or to none if code is empty. The request must carry the
// class's key.
func (c *classRooms) announce(r *http.Request, class string, code room.Code) error {
	for _, taught := range taughtClasses(c.classes, r) {
		switch {
		case string(taught.Code) != class:
		case code == "":
			return c.classes.ForgetRoom(r.Context(), taught.Code)
		default:
			return taught.SetRoom(r.Context(), code)
		}
	}
	return room.NotOwner
}

// toggle handles the presenter's checkbox for a class.
func (c *classRooms) toggle(v *roomRequest) error {
	code := v.code
	if v.r.PostFormValue("on") != "true" {
		code = ""
	}
	return c.announce(v.r, v.r.PostFormValue("class"), code)
}

// openRoom returns the code of a class's room while that is open, and otherwise "".
func (c *classRooms) openRoom(r *http.Request, class room.Code) (room.Code, error) {
	code, err := c.classes.RoomOf(r.Context(), class)
	if err != nil || code == "" || c.rooms == nil {
		return "", err
	}
	found, err := c.rooms.Find(r, string(code))
	if errors.Is(err, rooms.ErrNoRoom) { // further lookups would count as guessed codes
		return "", c.classes.ForgetRoom(r.Context(), class)
	} else if err != nil {
		return "", err
	}
	var ended bool
	err = found.Inspect(r.Context(), func(state *room.Room, _ time.Time) { ended = state.HasEnded() })
	if err != nil || ended {
		return "", err
	}
	return code, nil
}
