package site

import (
	"net/http"
	"strconv"
	"time"

	"lockstep/server/room"
	"lockstep/server/rooms"
)

// servePresenter serves the presenter's page to the room's owner, and the key form to anyone
// else.
func (s *Site) servePresenter(v *roomRequest) {
	if v.owner {
		s.serveOwnerPage(v, "drive")
		return
	}
	s.serveKeyForm(v, http.StatusOK, "")
}

// addPresenterControls adds the fields that only the presenter's page has.
func (s *Site) addPresenterControls(v *roomRequest, page *view) {
	x := page.Room
	x.Screen, x.CSV = "screen", "answers.csv"
	x.Retention = s.retention(v)
	x.Options = []string{"1", "2", "3", "4", "5", "6"} // package room allows up to six options
	x.KeyLink = s.layout.rootURL(v.r) + v.lang + "/room/" + x.Code + "/drive#key=" + string(v.key())
}

// retention returns the notice of when the room will be deleted. An open room shows the
// earliest possible date, which stays true however long the page is left open.
func (s *Site) retention(v *roomRequest) string {
	if s.config.RoomKeep == 0 {
		return ""
	}
	key, end := "room.retention.ended", v.ended
	if end.IsZero() {
		key, end = "room.retention.open", time.Now()
	}
	text := s.config.Phrases[v.lang].Say(key, "date", end.Add(s.config.RoomKeep).UTC().Format("2006-01-02 15:04 UTC"))
	if s.config.InMemory {
		return s.config.Phrases[v.lang].Say("sentence.and", "sentence", text, "more", s.config.Phrases[v.lang].Say("room.retention.memory"))
	}
	return text
}

// key returns the room's key from the owner's cookie, or "".
func (v *roomRequest) key() room.Key {
	c, err := v.r.Cookie(rooms.OwnerCookie(v.code, "", false).Name)
	if err != nil {
		return ""
	}
	return room.Key(c.Value)
}

// redirectToRun redirects to the playground with the presenter's branches of a scene: the one
// in ?scene=, or else the current one.
func (s *Site) redirectToRun(v *roomRequest) {
	scene := v.scene()
	if i, err := strconv.Atoi(v.r.FormValue("scene")); err == nil && i >= 0 && i < len(v.scenes) {
		scene = &v.scenes[i]
	}
	seeOther(v.w, "../../"+playgroundPath(s.config.Library, scene)+"#"+scene.FragmentWithPosition())
}
