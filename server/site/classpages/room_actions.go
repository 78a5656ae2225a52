package classpages

import (
	"net/http"
	"strconv"
	"strings"

	"lockstep/server/classroom/keyring"
	"lockstep/server/classroom/room"
	"lockstep/server/site"
	"lockstep/sim/scenario"
	"lockstep/web/text/phrase"
)

// maxKeyForm limits the body of the key form, in bytes.
const maxKeyForm = 4 << 10

// roomActions handles the requests about a room that do not show it: claiming it with its key,
// moving it to another topic, announcing it to a class, exporting and scoring its votes,
// and opening its run in the playground.
type roomActions struct {
	loader  *roomLoader
	content *roomContent
	private *privateTalks
	classes *classRooms
	forms   *joinForms
	library *scenario.Library
}

func (a *roomActions) register(mux *http.ServeMux) {
	for _, lang := range phrase.Languages {
		at := "/" + lang + "/room/{code}"
		mux.HandleFunc("POST "+at+"/claim", a.loader.withRoom(a.claim))
		mux.HandleFunc("POST "+at+"/move", a.ownerCommand(a.move))
		mux.HandleFunc("POST "+at+"/class", a.ownerCommand(a.classes.toggle))
		mux.HandleFunc("POST "+at+"/invitation", a.ownerCommand(a.classes.toggleInvitation))
		mux.HandleFunc("GET "+at+"/answers.csv", a.loader.withRoom(a.serveAnswers))
		mux.HandleFunc("GET "+at+"/score", a.loader.withRoom(a.serveScore))
		mux.HandleFunc("GET "+at+"/run", a.loader.withRoom(a.redirectToRun))
	}
}

// claim sets the owner's cookie if the form has the room's key.
func (a *roomActions) claim(v *roomRequest) {
	v.r.Body = http.MaxBytesReader(v.w, v.r.Body, maxKeyForm)
	key := room.Key(strings.TrimSpace(v.r.PostFormValue("key")))
	if !v.room.Owns(v.r.Context(), key) {
		a.forms.serveKeyForm(v, http.StatusForbidden, "room.claim.wrong")
		return
	}
	keyring.Rooms.Keep(v.w, v.r, v.code, string(key))
	site.SeeOther(v.w, "drive")
}

// redirectToRun redirects to the playground with the presenter's branches of a scene: the one
// in ?scene=, or else the current one.
func (a *roomActions) redirectToRun(v *roomRequest) {
	scene := v.scene()
	if i, err := strconv.Atoi(v.r.FormValue("scene")); err == nil && i >= 0 && i < len(v.scenes) {
		scene = &v.scenes[i]
	}
	site.SeeOther(v.w, "../../"+site.PlaygroundPath(a.library, scene)+"#"+scene.FragmentWithPosition())
}
