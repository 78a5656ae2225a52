package socket

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"net/http"

	"lockstep/server/remote"
	"lockstep/server/turns"
)

// sessionCookie tells the browsers apart that share an address, so that each has its own
// turns: see package turns. It says nothing of anybody, ends with the browser's session,
// and is nowhere kept.
const sessionCookie = "lockstep-session"

// sessionBytes are the random part of a session's name, and as much of its seal.
const sessionBytes = 16

// sessions gives out names of sessions. It knows its own again: one that is made up is
// none, so that who wants many has to come for each.
type sessions struct{ key func() []byte }

func newSessions() sessions {
	key := []byte(rand.Text())
	return sessions{func() []byte { return key }}
}

// UseSessionKey sets the source of the key that signs session cookies, so that several
// servers accept each other's. Call it before serving.
func (h *Hub) UseSessionKey(key func() []byte) { h.sessions.key = key }

// WithSessions makes plain HTTP requests, such as the editor's runs and searches, queue
// under the browser's session as its WebSocket does. Sessions only divide their address's
// share, so an address gains nothing by collecting cookies.
func (h *Hub) WithSessions(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if session := h.sessions.of(r); session != "" {
			r = r.WithContext(turns.As(r.Context(), session))
		}
		next.ServeHTTP(w, r)
	})
}

// of is the session that a request is of; empty if it names none of ours.
func (s *sessions) of(r *http.Request) string {
	c, err := r.Cookie(sessionCookie)
	if err != nil {
		return ""
	}
	b, err := hex.DecodeString(c.Value)
	if err != nil || len(b) != 2*sessionBytes || !hmac.Equal(b[sessionBytes:], s.sealed(b[:sessionBytes])) {
		return ""
	}
	return c.Value
}

// begin is the cookie for a browser that has no session. The turns of its first
// connection are those of all who have none: else who keeps no cookies would have
// a session with each.
func (s *sessions) begin(r *http.Request) *http.Cookie {
	name := make([]byte, sessionBytes)
	rand.Read(name)
	return &http.Cookie{
		Name: sessionCookie, Value: hex.EncodeToString(append(name, s.sealed(name)...)), Path: "/",
		HttpOnly: true, Secure: remote.Secure(r), SameSite: http.SameSiteLaxMode,
	}
}

func (s *sessions) sealed(name []byte) []byte {
	mac := hmac.New(sha256.New, s.key())
	mac.Write(name)
	return mac.Sum(nil)[:sessionBytes]
}
