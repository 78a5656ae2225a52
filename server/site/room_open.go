package site

import (
	"errors"
	"fmt"
	"net/http"

	"lockstep/server/rooms"
)

// maxOpenForm limits the body of the form that opens a room, in bytes. It can hold a
// playground link's fragment.
const maxOpenForm = 256 << 10

// openRoom creates a room and redirects to its presenter's page.
func (s *Site) openRoom(w http.ResponseWriter, r *http.Request) {
	if err := s.csrf.Check(r); err != nil {
		s.errors.serve(w, r, http.StatusForbidden)
		return
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxOpenForm)
	if err := r.ParseForm(); err != nil {
		s.errors.serve(w, r, http.StatusBadRequest)
		return
	}
	lang := langOf(r)
	scenes, questions, ok := s.roomContent(lang, r.PostForm.Get("scene"), r.PostForm.Get("fragment"), r.PostForm.Get("lesson"))
	if !ok {
		s.errors.serve(w, r, http.StatusNotFound)
		return
	}
	admitted, err := s.tokens.Admit(r, r.PostForm.Get("token"))
	if err != nil {
		s.serveTokenForm(w, r, err)
		return
	}
	if s.config.Ready != nil {
		// The store retries failed writes, so do not let rejected rooms accumulate in its
		// queue.
		if err := s.config.Ready(); err != nil {
			s.serveOpenError(w, r, fmt.Errorf("%w: %w", rooms.ErrNotStored, err))
			return
		}
	}
	opened, key, err := s.config.Rooms.Open(admitted, lang, scenes, questions)
	if err != nil {
		s.serveOpenError(w, r, err)
		return
	}
	rooms.SetOwnerCookie(w, r, opened.Code(), key)
	seeOther(w, string(opened.Code())+"/drive")
}

// serveTokenForm asks for the instructor token, keeping the other fields of the request.
func (s *Site) serveTokenForm(w http.ResponseWriter, r *http.Request, err error) {
	v := s.layout.view(langOf(r), "room/open")
	v.Join = &joinView{Title: v.Say("room.open"), About: v.Say("room.open.about"), Action: "open", AsksToken: true}
	status := http.StatusForbidden
	if errors.Is(err, rooms.ErrTooOften) {
		w.Header().Set("Retry-After", "2")
		v.Join.Problem, status = v.Say("room.open.token.slow"), http.StatusTooManyRequests
	} else if r.PostForm.Get("token") != "" {
		v.Join.Problem = v.Say("room.open.token.wrong")
	}
	for _, name := range []string{"scene", "lesson", "fragment"} {
		v.Join.Fields = append(v.Join.Fields, field{Name: name, Value: r.PostForm.Get(name)})
	}
	s.writeJoinPage(w, v, status)
}

// serveOpenError explains why a room could not be opened.
func (s *Site) serveOpenError(w http.ResponseWriter, r *http.Request, err error) {
	problem, status := "room.open.full", http.StatusServiceUnavailable
	switch {
	case errors.Is(err, rooms.ErrFull):
	case errors.Is(err, rooms.ErrTooOften):
		problem, status = "room.open.slow", http.StatusTooManyRequests
	case roomUnavailable(err):
		problem = "room.unavailable"
	case errors.Is(err, rooms.ErrNotStored):
		s.config.Log.Error("site: cannot open room", "err", err)
		problem = "room.open.unsaved"
	default:
		s.config.Log.Error("site: cannot open room", "err", err)
		s.errors.serve(w, r, http.StatusServiceUnavailable)
		return
	}
	s.serveJoin(w, r, "", status, s.config.Phrases[langOf(r)].Say(problem))
}
