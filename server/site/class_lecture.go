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
	OpenedFor bool // the room was opened for it
	Invites   bool // the room offers its viewers to join it
}

func (c *classRooms) choices(v *roomRequest) (list []classChoice) {
	for _, class := range taughtClasses(c.classes, v.r) {
		code, err := c.classes.RoomOf(v.r.Context(), class.Code)
		invitation, _ := c.classes.InvitationOf(v.r.Context(), v.code) // after an error, the page has no switch
		own := invitation.Class.Code == class.Code
		list = append(list, classChoice{class.Class, err == nil && code == v.code, own, own && invitation.Offered})
	}
	return list
}

// taught returns a class whose key the request carries.
func (c *classRooms) taught(r *http.Request, class string) (*classes.Managed, error) {
	for _, taught := range taughtClasses(c.classes, r) {
		if string(taught.Code) == class {
			return taught, nil
		}
	}
	return nil, room.NotOwner
}

// openFor announces a new room to a class, and lets the room invite its viewers to join.
func (c *classRooms) openFor(r *http.Request, class string, code room.Code) error {
	taught, err := c.taught(r, class)
	if err != nil {
		return err
	}
	return taught.Invite(r.Context(), code)
}

// toggle handles the presenter's checkbox that announces the room to a class.
func (c *classRooms) toggle(v *roomRequest) error {
	taught, err := c.taught(v.r, v.r.PostFormValue("class"))
	switch {
	case err != nil:
		return err
	case v.r.PostFormValue("on") == "true":
		return taught.SetRoom(v.r.Context(), v.code)
	}
	return c.classes.ForgetRoom(v.r.Context(), taught.Code)
}

// openRoom returns the code of a class's room while that is open, and otherwise "".
func (c *classRooms) openRoom(r *http.Request, class room.Code) (room.Code, error) {
	code, err := c.classes.RoomOf(r.Context(), class)
	if err != nil || code == "" || c.rooms == nil {
		return "", err
	}
	open, err := c.isOpen(r, code)
	if errors.Is(err, rooms.ErrNoRoom) { // further lookups would count as guessed codes
		return "", c.classes.ForgetRoom(r.Context(), class)
	} else if err != nil || !open {
		return "", err
	}
	return code, nil
}

func (c *classRooms) isOpen(r *http.Request, code room.Code) (open bool, _ error) {
	found, err := c.rooms.Find(r, string(code))
	if err != nil {
		return false, err
	}
	err = found.Inspect(r.Context(), func(state *room.Room, _ time.Time) { open = !state.HasEnded() })
	return open, err
}
