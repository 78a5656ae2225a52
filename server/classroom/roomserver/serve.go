package roomserver

import (
	"errors"
	"net/http"
	"slices"
	"strconv"

	"lockstep/server/classroom/room"
	"lockstep/server/connections/clientaddr"
	"lockstep/web/text/phrase"
)

// ServeHTTP upgrades a request and serves it in the background. Cross-origin requests get an
// HTTP error. Failures to find or join the room are reported in a close frame, because
// browsers hide a failed handshake's response from scripts.
func (rs *Rooms) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if why := clientaddr.CrossOriginReason(r); why != "" {
		http.Error(w, "403: "+why, http.StatusForbidden)
		return
	}
	if !rs.beginRequest() {
		w.Header().Set("Retry-After", "5")
		http.Error(w, "503: the server is stopping; try again in a moment", http.StatusServiceUnavailable)
		return
	}

	find := rs.Find
	if r.URL.Query().Has("rejoin") {
		find = rs.rejoin
	}
	found, findErr := find(r, r.PathValue("code"))
	request := parseJoinRequest(r, found)

	header := http.Header{}
	if clientaddr.PersonID(r) == "" {
		header.Set("Set-Cookie", clientaddr.NewPersonCookie(clientaddr.Secure(r)).String())
	}
	ws, err := rs.upgrader.Upgrade(w, r, header)
	if err != nil {
		rs.log.Debug("rooms: WebSocket handshake failed", "err", err) // Upgrade has sent the HTTP error
		rs.serving.Done()
		return
	}

	m := rs.newMember(found, ws, langOf(r))
	m.tallies = r.URL.Query().Has("tallies")
	// Returning from the handler frees the request, its buffers and its goroutine's enlarged
	// stack, which halves the memory per connection.
	go func() {
		defer rs.serving.Done()
		switch {
		case errors.Is(findErr, ErrTooOften):
			m.reject(CloseLater, "Too many incorrect room codes from your address. Try again in a moment.")
		case errors.Is(findErr, ErrNoRoom):
			m.reject(CloseNoRoom, noRoomText)
		case findErr != nil:
			m.reject(CloseLater, unavailableText)
		default:
			m.serve(request)
		}
	}()
}

// joinRequest holds the credentials and position from a handshake. It is discarded after
// joining.
type joinRequest struct {
	cookie      string // the person's ID, or ""
	key         room.Key
	isProjector bool

	// The last update that a reconnecting page received.
	epoch string
	seq   int

	keepalive bool   // the client wants keepalive frames
	build     string // the build that served the page, or "" if it does not say
}

// parseJoinRequest reads a handshake's cookies and query. found is nil if there is no such
// room.
func parseJoinRequest(r *http.Request, found *Room) joinRequest {
	query := r.URL.Query()
	request := joinRequest{
		cookie:      clientaddr.PersonID(r),
		isProjector: query.Get("role") == "screen",
		epoch:       query.Get("epoch"),
		keepalive:   query.Has("keepalive"),
		build:       query.Get("build"),
	}
	request.seq, _ = strconv.Atoi(query.Get("seq")) // 0 if missing or invalid
	if found != nil {
		request.key = keyOf(r, found.code)
	}
	return request
}

const (
	noRoomText      = "This room does not exist or has been deleted."
	unavailableText = "The room could not be loaded. Try again in a moment."
)

// reject closes a connection that has no room to join.
func (m *member) reject(code int, reason string) {
	m.rooms.metrics.refused.Inc()
	m.ws.Refuse(code, reason)
}

// langOf returns the language in the request's query, or English.
func langOf(r *http.Request) string {
	index := slices.Index(phrase.Languages[:], r.URL.Query().Get("lang"))
	return phrase.Languages[max(index, 0)]
}

var _ http.Handler = (*Rooms)(nil)
