package site

import (
	"errors"
	"net/http"
	"strings"
	"time"

	"lockstep/server/room"
	"lockstep/server/rooms"
	"lockstep/web/phrase"
)

// handleRooms adds the routes of rooms, if they are enabled.
func (s *Site) handleRooms() {
	if s.config.Rooms == nil {
		return
	}
	if s.tokens = s.config.TokenGate; s.tokens == nil {
		s.tokens = rooms.NewTokenGate(s.config.Token, nil)
	}
	s.mux.Handle("GET /room/{code}/ws", s.config.Rooms)
	s.mux.HandleFunc("GET /r", s.redirectToJoin)
	s.mux.HandleFunc("GET /r/{code}", s.redirectToRoom)
	for _, lang := range phrase.Languages {
		at := "/" + lang + "/room"
		s.mux.HandleFunc("GET "+at, s.serveEntry)
		s.mux.HandleFunc("POST "+at+"/open", s.openRoom)
		s.mux.HandleFunc("GET "+at+"/{code}", s.withRoom(s.serveViewer))
		s.mux.HandleFunc("GET "+at+"/{code}/screen", s.withRoom(s.serveScreen))
		s.mux.HandleFunc("GET "+at+"/{code}/drive", s.withRoom(s.servePresenter))
		s.mux.HandleFunc("POST "+at+"/{code}/claim", s.withRoom(s.claim))
		s.mux.HandleFunc("GET "+at+"/{code}/answers.csv", s.withRoom(s.serveAnswers))
		s.mux.HandleFunc("GET "+at+"/{code}/run", s.withRoom(s.redirectToRun))
		if demos := newRoomDemos(s.config); demos != nil {
			s.mux.HandleFunc("POST "+at+"/{code}/demo", s.withRoom(demos.serveCommand))
			s.mux.HandleFunc("GET "+at+"/{code}/live/{action}", s.withRoom(demos.serveControl))
			s.mux.HandleFunc("POST "+at+"/{code}/live/{action}", s.withRoom(demos.serveControl))
		}
	}
}

// roomRequest is a request for a room's page, with a snapshot of the room's state.
type roomRequest struct {
	w    http.ResponseWriter
	r    *http.Request
	lang string
	code room.Code
	room *rooms.Room

	owner     bool
	ended     time.Time // zero while the room is open
	scenes    []room.Scene
	index     int // index of the current scene
	questions []room.Question
	demo      *room.Demo // nil unless the room shows one
}

// scene returns the current scene.
func (v *roomRequest) scene() *room.Scene { return &v.scenes[v.index] }

// loadState fills in the snapshot.
func (v *roomRequest) loadState() error {
	v.owner = v.room.OwnedBy(v.r)
	return v.room.Inspect(v.r.Context(), func(state *room.Room, now time.Time) {
		v.scenes, v.index, v.questions = state.Scenes(now), state.Scene(), state.Questions()
		v.demo = state.Demo()
		if state.HasEnded() {
			v.ended = state.Used()
		}
	})
}

// withRoom loads the room named in the path and calls serve, or else writes an error page.
func (s *Site) withRoom(serve func(v *roomRequest)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		v := &roomRequest{w: w, r: r, lang: langOf(r)}
		typed := r.PathValue("code")
		var err error
		if v.code, err = room.ParseCode(typed); err != nil {
			s.serveMalformedCode(w, r, typed)
			return
		}
		if typed != string(v.code) && r.Method == http.MethodGet && strings.HasSuffix(r.URL.Path, typed) {
			redirect(w, r, string(v.code), http.StatusFound)
			return
		}
		if v.room, err = s.config.Rooms.Find(r, typed); err == nil {
			err = v.loadState()
		}
		w.Header().Set("Cache-Control", "no-store")
		switch {
		case err == nil:
			serve(v)
		case errors.Is(err, rooms.ErrTooOften):
			s.serveJoin(w, r, typed, http.StatusTooManyRequests, s.config.Phrases[v.lang].Say("room.enter.slow"))
		case errors.Is(err, rooms.ErrClassCode) && strings.HasSuffix(r.URL.Path, typed):
			seeOther(w, "../class/"+string(v.code))
		case errors.Is(err, rooms.ErrNoRoom):
			s.serveJoin(w, r, typed, http.StatusNotFound, s.config.Phrases[v.lang].Say("room.enter.unknown", "code", v.code.Shown()))
		case r.Context().Err() != nil: // the client has disconnected
		case roomUnavailable(err):
			s.serveReconnecting(v)
		default:
			s.config.Log.Error("site: cannot load room", "err", err)
			s.errors.serve(w, r, http.StatusServiceUnavailable)
		}
	}
}
