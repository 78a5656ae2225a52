package classpages

import (
	"net/http"
	"time"

	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomserver"
	"lockstep/server/site"
)

// An ownedRoom is a room whose cookie a browser holds.
type ownedRoom struct {
	*roomserver.Room
	Title    string
	HasEnded bool
}

// ownedRooms returns the browser's rooms, newest first. After an error, the list lacks those that could not
// be read. rooms may be nil.
func ownedRooms(rooms site.Rooms, content *roomContent, r *http.Request) (list []ownedRoom, failure error) {
	all, ok := rooms.(*roomserver.Rooms)
	if !ok {
		return nil, nil
	}

	owned, failure := all.Owned(r)
	for _, found := range owned {
		entry := ownedRoom{Room: found}
		var scene room.Scene
		err := found.Inspect(r.Context(), func(state *room.Room, now time.Time) {
			s := state.State(now)
			scene = s.Scenes[s.Topic]
			entry.HasEnded = state.HasEnded()
		})
		if err != nil {
			failure = err
			continue
		}

		if l, ok := content.course.Lesson(site.LangOf(r), scene.Lesson); ok {
			entry.Title = l.Title
		} else {
			entry.Title = content.sceneTitle(site.LangOf(r), &scene)
		}
		list = append(list, entry)
	}
	return list, failure
}
