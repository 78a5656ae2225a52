package site

import (
	"errors"
	"fmt"
	"log/slog"
	"net/http"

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
	scenes, questions, ok := o.content.forNewRoom(lang, r.PostForm.Get("scene"), r.PostForm.Get("fragment"), r.PostForm.Get("lesson"))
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
	opened, key, err := o.rooms.Open(admitted, lang, scenes, questions)
	if err != nil {
		o.serveError(w, r, err)
		return
	}
	rooms.SetOwnerCookie(w, r, opened.Code(), key)
	seeOther(w, string(opened.Code())+"/drive")
}

// serveError explains why a room could not be opened.
func (o *roomOpener) serveError(w http.ResponseWriter, r *http.Request, err error) {
	problem, status := "room.open.full", http.StatusServiceUnavailable
	switch {
	case errors.Is(err, rooms.ErrFull):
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
