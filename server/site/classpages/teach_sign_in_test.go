package classpages

import (
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"testing"
	"time"

	"lockstep/server/site"
)

func tokenKey() []byte { return []byte("secret") }

// presentPrivateTalk returns a browser that has entered the token, and the presenter's page of its room.
func presentPrivateTalk(t *testing.T) (v visitor, drive string) {
	c := ownTalkConfig(t)
	c.Token = "sesame"
	c.TokenKey = tokenKey
	v = newVisitor(roomSite{t, buildSite(t, c)})
	opened := v.do("POST", "/en/room/open", url.Values{"talk": {"week-3"}, "token": {"sesame"}})
	return v, "/en/room/" + opened.Header.Get("Location")
}

func TestTheTokensCookieEndsAfterTwelveHoursAndItsTalkGoesOn(t *testing.T) {
	v, drive := presentPrivateTalk(t)
	signer := newInstructorGate(&site.Config{Token: "sesame", TokenKey: tokenKey}).cookieSigner()
	for age, want := range map[time.Duration]int{11 * time.Hour: http.StatusOK, 12 * time.Hour: http.StatusForbidden} {
		entered := strconv.FormatInt(time.Now().Add(-age).Unix(), 10)
		cookie := &http.Cookie{Name: instructorCookie, Value: signer.Sign(entered), Path: "/"}
		v.jar.SetCookies(&url.URL{Scheme: "http", Host: "example.com"}, []*http.Cookie{cookie})

		if got := v.do("GET", "/en/lesson/w", nil).StatusCode; got != want {
			t.Errorf("after %v, the talk has status %d, want %d", age, got, want)
		}
		if !strings.Contains(readBody(t, v.do("GET", drive, nil)), "Spoken") {
			t.Errorf("after %v, the presenter's page lacks the notes", age)
		}
	}
}
