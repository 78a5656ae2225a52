package classpages

import (
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"

	"lockstep/server/classroom/keyring"
	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomserver"
	"lockstep/server/site"
	"lockstep/web/text/phrase"
)

// maxOpenForm limits the body of the form that opens a room, in bytes. It can hold a
// playground link's fragment.
const maxOpenForm = 256 << 10

// roomOpener creates rooms.
type roomOpener struct {
	rooms   site.Rooms
	gate    *instructorGate
	private *privateTalks
	ready   func() error // reports why rooms cannot be stored; nil for always ready
	content *roomContent
	classes *classRooms
	forms   *joinForms
	errors  *site.ErrorPages
	log     *slog.Logger
}

func (o *roomOpener) register(mux *http.ServeMux) {
	for _, lang := range phrase.Languages {
		mux.HandleFunc("POST /"+lang+"/room/open", o.open)
	}
}

// open creates a room and redirects to its presenter's page.
func (o *roomOpener) open(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxOpenForm)
	if err := r.ParseForm(); err != nil {
		o.errors.Serve(w, r, http.StatusBadRequest)
		return
	}

	lang := site.LangOf(r)
	start, ok := o.openingOf(lang, r.PostForm)
	if !ok {
		o.errors.Serve(w, r, http.StatusNotFound)
		return
	}
	r = keyring.WithSecret(r)
	admit := o.gate.admit
	if o.private.revealedBy(lang, r.PostForm.Get("talk"), start.Scenes) {
		admit = o.gate.admitToTalk
	}
	admitted, err := admit(w, r)
	if err != nil {
		o.serveRefusal(w, r, err)
		return
	}
	if o.ready != nil {
		// The store retries failed writes, so do not let rejected rooms accumulate in its
		// queue.
		if err := o.ready(); err != nil {
			o.serveError(w, r, fmt.Errorf("%w: %w", roomserver.ErrNotStored, err))
			return
		}
	}

	opened, key, err := o.rooms.Open(admitted, lang, start.Scenes, start.Questions)
	if err != nil {
		o.serveError(w, r, err)
		return
	}
	if err := o.prepare(r, opened, start); err != nil {
		// The room is still usable, because the presenter's page can repeat these steps.
		o.log.Error("site: cannot prepare room", "room", opened.Code().Redacted(), "err", err)
	}

	keyring.Rooms.Keep(w, r, opened.Code(), string(key))
	page := string(opened.Code()) + "/drive"
	if start.outlines != nil {
		page += "?present" // a talk needs no preparation
	}
	site.SeeOther(w, page)
}

// serveRefusal refuses to open a room, or asks for the instructor token and keeps the request's other fields.
func (o *roomOpener) serveRefusal(w http.ResponseWriter, r *http.Request, err error) {
	page := instructorPage{target: "room/open", phrase: "room.open"}
	for _, name := range []string{"talk", "scene", "lesson", "fragment", "class"} {
		page.fields = append(page.fields, hiddenField{Name: name, Value: r.PostForm.Get(name)})
	}
	o.forms.serveRefusal(w, r, err, page)
}

// openingOf returns the talk that a form names, or else its lesson or scenario.
func (o *roomOpener) openingOf(lang string, form url.Values) (_ opening, ok bool) {
	if id := form.Get("talk"); id != "" {
		return o.content.talk(lang, id)
	}
	topic, ok := o.content.topic(lang, form.Get("scene"), form.Get("fragment"), form.Get("lesson"))
	return opening{Topic: topic}, ok
}

// prepare shows a new room's first slide, stores its outlines, and links it to the class that the form names.
func (o *roomOpener) prepare(r *http.Request, opened *roomserver.Room, start opening) (err error) {
	if start.Slide != "" {
		// One scene is enough, because the room has the others already.
		err = opened.MoveTo(room.Topic{Scenes: start.Scenes[:1], Slide: start.Slide})
	}
	for scene, outline := range start.outlines {
		err = errors.Join(err, opened.Choose(scene, outline))
	}
	if class := r.PostForm.Get("class"); class != "" {
		err = errors.Join(err, o.classes.openFor(r, class, opened.Code()))
	}
	return err
}

// serveError explains why a room could not be opened.
func (o *roomOpener) serveError(w http.ResponseWriter, r *http.Request, err error) {
	explain := func(status int, phraseKey string) { o.forms.serveJoin(w, r, "", status, phraseKey) }
	switch {
	case errors.Is(err, roomserver.ErrFull):
		explain(http.StatusServiceUnavailable, "room.open.full")
	case errors.Is(err, room.ErrNoScene):
		explain(http.StatusUnprocessableEntity, "room.open.scenes")
	case errors.Is(err, roomserver.ErrTooOften):
		explain(http.StatusTooManyRequests, "room.open.slow")
	case roomUnavailable(err):
		explain(http.StatusServiceUnavailable, "room.unavailable")
	case errors.Is(err, roomserver.ErrNotStored):
		o.log.Error("site: cannot open room", "err", err)
		explain(http.StatusServiceUnavailable, "room.open.unsaved")
	default:
		o.log.Error("site: cannot open room", "err", err)
		o.errors.Serve(w, r, http.StatusServiceUnavailable)
	}
}
