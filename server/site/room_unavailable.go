package site

import (
	"errors"
	"net/http"
	"strings"

	"lockstep/server/internal/redisconn"
	"lockstep/server/rooms"
)

// roomUnavailable reports whether a room request failed because Redis is unavailable or
// this server is stopping.
func roomUnavailable(err error) bool {
	return errors.Is(err, rooms.ErrUnavailable) || errors.Is(err, rooms.ErrGone) || errors.Is(err, redisconn.ErrUnavailable)
}

// serveReconnecting serves a page that reloads when the room is available again. A reload
// cannot resubmit a presenter key, so the key form is shown again instead.
func (s *Site) serveReconnecting(v *roomRequest) {
	v.w.Header().Set("Retry-After", "3")
	if v.r.Method == http.MethodPost {
		s.serveKeyForm(v, http.StatusServiceUnavailable, s.config.Phrases[v.lang].Say("room.unavailable"))
		return
	}
	rest := strings.TrimPrefix(v.r.URL.EscapedPath(), "/"+v.lang+"/")
	if len(rest) > maxPathLength {
		s.errors.serve(v.w, v.r, http.StatusNotFound)
		return
	}
	page := s.layout.view(v.lang, rest)
	page.Join = &joinView{
		Title: page.Say("room.unavailable.title", "code", v.code.Shown()), About: page.Say("room.unavailable.retry"), Waiting: true,
	}
	s.writeJoinPage(v.w, page, http.StatusServiceUnavailable)
}
