package site

import (
	"errors"
	"fmt"
	"net/http"

	"lockstep/server/rooms"
)

// openMost bounds the form that opens a room, in bytes: it may hold a fragment.
const openMost = 256 << 10

// openRoom opens a room and leads to its desk.
func (s *Site) openRoom(w http.ResponseWriter, r *http.Request) {
	if err := s.cross.Check(r); err != nil {
		s.serveError(w, r, http.StatusForbidden)
		return
	}
	r.Body = http.MaxBytesReader(w, r.Body, openMost)
	if err := r.ParseForm(); err != nil {
		s.serveError(w, r, http.StatusBadRequest)
		return
	}
	lang := langOf(r)
	scenes, questions, ok := s.planned(lang, r.PostForm.Get("scene"), r.PostForm.Get("fragment"), r.PostForm.Get("lesson"))
	if !ok {
		s.serveError(w, r, http.StatusNotFound)
		return
	}
	admitted, err := s.tokens.Admit(r, r.PostForm.Get("token"))
	if err != nil {
		s.askToken(w, r, err)
		return
	}
	if s.config.Ready != nil {
		// The store retries failed writes, so do not let rejected rooms pile up in its queue.
		if err := s.config.Ready(); err != nil {
			s.notOpened(w, r, fmt.Errorf("%w: %w", rooms.ErrNotStored, err))
			return
		}
	}
	opened, key, err := s.config.Rooms.Open(admitted, lang, scenes, questions)
	if err != nil {
		s.notOpened(w, r, err)
		return
	}
	rooms.SetOwner(w, r, opened.Code(), key)
	w.Header().Set("Location", string(opened.Code())+"/drive")
	w.WriteHeader(http.StatusSeeOther)
}

// askToken answers with a form for the token, which opens the same room.
func (s *Site) askToken(w http.ResponseWriter, r *http.Request, err error) {
	v := s.view(langOf(r), "room/open")
	v.Join = &joinView{Title: v.Say("room.open"), About: v.Say("room.open.about"), Action: "open", Opens: true}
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
	s.answerJoin(w, v, status)
}

// notOpened answers why no room was opened.
func (s *Site) notOpened(w http.ResponseWriter, r *http.Request, err error) {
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
		s.serveError(w, r, http.StatusServiceUnavailable)
		return
	}
	s.serveJoin(w, r, "", status, s.say(langOf(r), problem))
}
