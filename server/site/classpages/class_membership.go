package classpages

import (
	"errors"
	"net/http"

	"lockstep/server/classroom/classes"
	"lockstep/server/classroom/keyring"
	"lockstep/server/connections/clientaddr"
	"lockstep/server/site"
)

// A membership is also kept in a cookie, because Safari erases localStorage after a period without visits,
// but keeps the cookies that a server has set. joinedCookie tells scripts, which cannot read those, that
// there may be some.
const joinedCookie = "lockstep-joined"

// keepMembership stores a learner's token in the browser's cookies.
func keepMembership(w http.ResponseWriter, r *http.Request, m *classes.Member) {
	keyring.Members.Keep(w, r, m.Class.Code, m.Token)
	http.SetCookie(w, &http.Cookie{
		Name: joinedCookie, Value: "1", Path: "/", MaxAge: int(classes.Retention.Seconds()),
		Secure: clientaddr.Secure(r), SameSite: http.SameSiteLaxMode,
	})
}

// dropMembership expires the cookie that holds a token.
func dropMembership(w http.ResponseWriter, r *http.Request, token string) {
	cookies := keyring.Members.List(r)
	for _, c := range cookies {
		if c.Key != token {
			continue
		}
		keyring.Members.Drop(w, c.Code)
		if len(cookies) == 1 {
			keyring.Expire(w, joinedCookie)
		}
	}
}

// dropMemberships expires all of the browser's memberships. The classes keep the learner's rows.
func dropMemberships(w http.ResponseWriter, r *http.Request) {
	for _, c := range keyring.Members.List(r) {
		keyring.Members.Drop(w, c.Code)
	}
	keyring.Expire(w, joinedCookie)
}

// restore returns the memberships in the browser's cookies.
func (a *learnerAPI) restore(w http.ResponseWriter, r *http.Request) (any, error) {
	list := []membership{} // encodes as [] rather than null
	cookies := keyring.Members.List(r)
	if len(cookies) == 0 {
		keyring.Expire(w, joinedCookie)
	}
	for _, c := range cookies {
		member, err := a.member(r, classes.Credential{Token: c.Key})
		switch {
		case errors.Is(err, classes.NoRow):
			dropMembership(w, r, c.Key)
		case errors.Is(err, classes.NoClass):
			// Keep the cookie, because the server that has the class may return.
		case err != nil:
			return nil, err
		default:
			list = append(list, a.describe(site.LangOf(r), a.outliner.outline(site.LangOf(r)), member))
		}
	}
	return map[string]any{"memberships": list}, nil
}
