package site

import (
	"errors"
	"fmt"
	"log/slog"
	"net/http"

	"lockstep/server/room"
	"lockstep/server/rooms"
	"lockstep/web/phrase"
)

// maxOpenForm limits the body of the form that opens a room, in bytes. It can hold a
// playground link's fragment.
const maxOpenForm = 256 << 10

// roomOpener creates rooms.
type roomOpener struct {
	rooms   Rooms
	tokens  *rooms.TokenGate
	ready   func() error // reports why rooms cannot be stored; nil for always ready
	content *roomContent
	classes *classRooms
	forms   *joinForms
	csrf    *http.CrossOriginProtection
	errors  *errorPages
	log     *slog.Logger
}

func (o *roomOpener) register(mux *http.ServeMux) error {
	for _, lang := range phrase.Languages {
		mux.HandleFunc("POST /"+lang+"/room/open", o.open)
	}
	return nil
}

// open creates a room and redirects to its presenter's page.
func (o *roomOpener) open(w http.ResponseWriter, r *http.Request) {
	if err := o.csrf.Check(r); err != nil {
		o.errors.serve(w, r, http.StatusForbidden)
		return
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxOpenForm)
	if err := r.ParseForm(); err != nil {
		o.errors.serve(w, r, http.StatusBadRequest)
		return
	}
	lang := langOf(r)
	topic, ok := o.content.topic(lang, r.PostForm.Get("scene"), r.PostForm.Get("fragment"), r.PostForm.Get("lesson"))
	if !ok {
		o.errors.serve(w, r, http.StatusNotFound)
		return
	}
	admitted, err := o.tokens.Admit(r, r.PostForm.Get("token"))
	if err != nil {
		o.forms.serveTokenForm(w, r, err)
		return
	}
	if o.ready != nil {
		// The store retries failed writes, so do not let rejected rooms accumulate in its
		// queue.
		if err := o.ready(); err != nil {
			o.serveError(w, r, fmt.Errorf("%w: %w", rooms.ErrNotStored, err))
			return
		}
	}
	opened, key, err := o.rooms.Open(admitted, lang, topic.Scenes, topic.Questions)
	if err != nil {
		o.serveError(w, r, err)
		return
	}
	if err := o.prepare(r, opened, topic); err != nil { // the presenter's page can repeat both steps
		o.log.Error("site: cannot prepare room", "room", opened.Code().Redacted(), "err", err)
	}
	rooms.SetOwnerCookie(w, r, opened.Code(), key)
	seeOther(w, string(opened.Code())+"/drive")
}

// prepare shows a new room's first slide, and announces the room to the class that the form names.
func (o *roomOpener) prepare(r *http.Request, opened *rooms.Room, topic room.Topic) (err error) {
	if topic.Slide != "" {
		err = opened.MoveTo(topic)
	}
	if class := r.PostForm.Get("class"); class != "" {
		err = errors.Join(err, o.classes.announce(r, class, opened.Code()))
	}
	return err
}

// serveError explains why a room could not be opened.
func (o *roomOpener) serveError(w http.ResponseWriter, r *http.Request, err error) {
	problem, status := "room.open.full", http.StatusServiceUnavailable
	switch {
	case errors.Is(err, rooms.ErrFull):
	case errors.Is(err, room.ErrNoScene):
		problem, status = "room.open.scenes", http.StatusUnprocessableEntity
	case errors.Is(err, rooms.ErrTooOften):
		problem, status = "room.open.slow", http.StatusTooManyRequests
	case roomUnavailable(err):
		problem = "room.unavailable"
	case errors.Is(err, rooms.ErrNotStored):
		o.log.Error("site: cannot open room", "err", err)
		problem = "room.open.unsaved"
	default:
		o.log.Error("site: cannot open room", "err", err)
		o.errors.serve(w, r, http.StatusServiceUnavailable)
		return
	}
	o.forms.serveJoin(w, r, "", status, problem)
}
