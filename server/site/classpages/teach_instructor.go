package classpages

import (
	"crypto/rand"
	"net/http"
	"strconv"
	"time"

	"lockstep/server/classroom/classes"
	"lockstep/server/classroom/roomserver"
	"lockstep/server/classroom/teachmode"
	"lockstep/server/connections/clientaddr"
	"lockstep/server/connections/redisconn"
	"lockstep/server/site"
)

const (
	// instructorOnly refuses a browser without a ticket, where no token can stand in for one.
	instructorOnly classes.Refusal = "instructor"

	// noInstructors refuses a private talk on a server that cannot tell an instructor from a learner.
	noInstructors classes.Refusal = "no-token"
)

// instructorCookie holds the signed time at which a browser entered the instructor token.
const instructorCookie = "lockstep-instructor"

// signInLife is how long the server accepts that cookie. Closing a browser may not delete it, because
// browsers can restore their sessions.
const signInLife = 12 * time.Hour

// An instructorGate decides who may open a room, create a class or read a private talk.
//
// A hosted server without an instructor token lets everyone open a room or create a class, and nobody read a
// private talk. lockstep teach listens on the learners' network, so it admits only a browser that has
// redeemed a ticket or has the token.
type instructorGate struct {
	laptop    *teachmode.Laptop // nil except under lockstep teach
	tokens    *roomserver.TokenGate
	token     string // empty for none
	cookieKey func() []byte
	forAuthor bool // see site.Config.ForAuthor
}

func newInstructorGate(c *site.Config) *instructorGate {
	g := &instructorGate{laptop: c.Laptop, tokens: c.TokenGate, token: c.Token, cookieKey: c.TokenKey, forAuthor: c.ForAuthor}
	if g.tokens == nil {
		g.tokens = roomserver.NewTokenGate(c.Token, nil)
	}
	if g.cookieKey == nil {
		key := []byte(rand.Text())
		g.cookieKey = func() []byte { return key }
	}
	return g
}

func (g *instructorGate) hasToken() bool { return g.token != "" }

// refusesPrivateTalks reports whether the server has no way to tell an instructor from a learner, although
// learners can reach it.
func (g *instructorGate) refusesPrivateTalks() bool {
	return g.laptop == nil && !g.hasToken() && !g.forAuthor
}

// showsPrivateTalks reports whether [instructorGate.admitToTalk] would admit a request that brings no token.
func (g *instructorGate) showsPrivateTalks(r *http.Request) bool {
	return !g.refusesPrivateTalks() && !g.excludes(r) && !g.asksToken(r)
}

// hasTicket reports whether a request comes from a browser that has redeemed a ticket.
func (g *instructorGate) hasTicket(r *http.Request) bool {
	return g.laptop != nil && g.laptop.Admits(r, demoKeyOf(r))
}

// cookieSigner changes with the token. It also uses the server's secret, because cookies are not
// rate-limited, and a plain hash would let anybody test guesses at the token through them.
func (g *instructorGate) cookieSigner() redisconn.Signer {
	return redisconn.NewSigner(g.cookieKey(), instructorCookie+" "+g.token)
}

// hasEnteredToken reports whether a request comes from a browser that has entered the current token
// within [signInLife].
func (g *instructorGate) hasEnteredToken(r *http.Request) bool {
	cookie, err := r.Cookie(instructorCookie)
	if err != nil || !g.hasToken() {
		return false
	}
	text, ok := g.cookieSigner().Verify(cookie.Value)
	if !ok {
		return false
	}
	entered, err := strconv.ParseInt(text, 10, 64)
	return err == nil && time.Since(time.Unix(entered, 0)) < signInLife
}

// asksToken reports whether the browser must give the instructor token.
func (g *instructorGate) asksToken(r *http.Request) bool {
	return g.hasToken() && !g.hasTicket(r) && !g.hasEnteredToken(r)
}

// excludes reports whether the browser is refused, whatever token it gives.
func (g *instructorGate) excludes(r *http.Request) bool {
	return g.laptop != nil && !g.hasToken() && !g.hasTicket(r)
}

// admit checks a request's ticket or cookie, or else the token in its parsed form, which earns the cookie.
// It returns [instructorOnly], or the results of [roomserver.TokenGate.Admit].
func (g *instructorGate) admit(w http.ResponseWriter, r *http.Request) (*http.Request, error) {
	switch {
	case g.hasTicket(r):
		return r, nil
	case g.excludes(r):
		return nil, instructorOnly
	case g.hasEnteredToken(r):
		return roomserver.AsInstructor(r), nil
	}

	admitted, err := g.tokens.Admit(r, r.PostForm.Get("token"))
	if err == nil && g.hasToken() {
		http.SetCookie(w, &http.Cookie{
			Name:     instructorCookie,
			Value:    g.cookieSigner().Sign(strconv.FormatInt(time.Now().Unix(), 10)),
			Path:     "/",
			HttpOnly: true,
			Secure:   clientaddr.Secure(r),
			SameSite: http.SameSiteLaxMode,
		})
	}
	return admitted, err
}

// admitToTalk is [instructorGate.admit] for a private talk. It can also return [noInstructors].
func (g *instructorGate) admitToTalk(w http.ResponseWriter, r *http.Request) (*http.Request, error) {
	if g.refusesPrivateTalks() {
		return nil, noInstructors
	}
	return g.admit(w, r)
}
