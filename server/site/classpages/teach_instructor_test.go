package classpages

import (
	"log/slog"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"lockstep/server/connections/clientaddr"
	"lockstep/server/course/talks"
	"lockstep/server/site"
)

// ownTalkConfig has the instructor's own talk week-3, in the file w.
func ownTalkConfig(t *testing.T) site.Config {
	c := withClasses(t, newTalkRooms(t).site.config)
	c.ForAuthor = false
	return c
}

// instructorRequests are those that lockstep teach refuses to learners, with the status of a success.
var instructorRequests = []struct {
	name, path string
	form       url.Values
	status     int
}{
	{"open a room", "/en/room/open", url.Values{"talk": {"week-3"}}, http.StatusSeeOther},
	{"create a class", "/en/class", url.Values{"title": {"Locks"}}, http.StatusSeeOther},
	{"read the talk", "/en/lesson/w", nil, http.StatusOK},
	{"read the talk in another language", "/zh/lesson/w", nil, http.StatusOK},
}

func TestTeachRefusesABrowserWithoutATicket(t *testing.T) {
	s := serveOnLaptop(t, new(clientaddr.Middleware), ownTalkConfig(t))
	for _, c := range instructorRequests {
		if r := s.send(instructor, c.path, c.form, s.ticketCookie()); r.StatusCode != c.status {
			t.Errorf("the ticket's browser cannot %s: status %d, want %d", c.name, r.StatusCode, c.status)
		}

		for who, r := range map[string]*http.Response{
			"a phone":                   s.send(phone, c.path, c.form),
			"a phone with the cookie":   s.send(phone, c.path, c.form, s.ticketCookie()),
			"loopback without a ticket": s.send(instructor, c.path, c.form),
		} {
			if r.StatusCode != http.StatusForbidden {
				t.Errorf("%s can %s: status %d", who, c.name, r.StatusCode)
			}
			if !strings.Contains(readBody(t, r), "--instructor-token") {
				t.Errorf("%s is not told how to %s", who, c.name)
			}
		}
	}
}

func TestTeachAdmitsAnotherDeviceWithTheToken(t *testing.T) {
	for _, c := range instructorRequests {
		config := ownTalkConfig(t)
		config.Token = "sesame"
		s := serveOnLaptop(t, new(clientaddr.Middleware), config)

		if page := readBody(t, s.send(phone, c.path, c.form)); !strings.Contains(page, `name="token"`) {
			t.Errorf("%s: a phone is not asked for the token", c.name)
		}
		for token, want := range map[string]int{"guess": http.StatusForbidden, "sesame": http.StatusSeeOther} {
			form := url.Values{"token": {token}}
			maps.Copy(form, c.form)
			if r := s.send(phone, c.path, form); r.StatusCode != want {
				t.Errorf("%s with the token %q: status %d, want %d", c.name, token, r.StatusCode, want)
			}
		}
	}
}

func TestTheTicketStandsInForTheToken(t *testing.T) {
	config := ownTalkConfig(t)
	config.Token = "sesame"
	s := serveOnLaptop(t, new(clientaddr.Middleware), config)
	for _, c := range instructorRequests {
		if r := s.send(instructor, c.path, c.form, s.ticketCookie()); r.StatusCode != c.status {
			t.Errorf("%s: status %d, want %d", c.name, r.StatusCode, c.status)
		}
	}
}

func TestLearnersSeeATalkWithoutItsNotes(t *testing.T) {
	s := serveOnLaptop(t, new(clientaddr.Middleware), ownTalkConfig(t))
	opened := s.send(instructor, "/en/room/open", url.Values{"talk": {"week-3"}}, s.ticketCookie())
	code, _, _ := strings.Cut(opened.Header.Get("Location"), "/")

	for path, want := range map[string]string{
		"/en/room/" + code:             "The lesson",
		"/en/room/" + code + "/screen": "The lesson",
		"/en/lesson/breaking":          `id="lesson"`,
	} {
		page := readBody(t, s.send(phone, path, nil))
		if !strings.Contains(page, want) {
			t.Errorf("%s lacks %q", path, want)
		}
		if strings.Contains(page, "Spoken") {
			t.Errorf("%s has the speaker's notes", path)
		}
	}
}

func TestABuiltInTalkIsPublic(t *testing.T) {
	builtIn := ownTalkConfig(t)
	l, _ := builtIn.Course.Lesson("en", "w")
	l.Custom = false
	talks.Find(builtIn.Talks, "week-3").BuiltIn = true
	if r := serveOnLaptop(t, new(clientaddr.Middleware), builtIn).send(phone, "/en/lesson/w", nil); r.StatusCode != http.StatusOK {
		t.Errorf("a built-in talk has status %d, want 200", r.StatusCode)
	}
}

func TestTheTeachPageSaysWhichTalksArePrivate(t *testing.T) {
	s := serveOnLaptop(t, new(clientaddr.Middleware), ownTalkConfig(t))
	page := readBody(t, s.send(phone, "/en/teach", nil))
	for _, want := range []string{"the notes of their own talks", "The built-in talks are public"} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}

func TestAHostedServerWithATokenKeepsOwnTalksPrivate(t *testing.T) {
	c := ownTalkConfig(t)
	c.Token = "sesame"
	s := roomSite{t, buildSite(t, c)}
	for token, want := range map[string]int{"": http.StatusForbidden, "guess": http.StatusForbidden, "sesame": http.StatusSeeOther} {
		if got := s.do("POST", "/en/lesson/w", url.Values{"token": {token}}).StatusCode; got != want {
			t.Errorf("with the token %q: status %d, want %d", token, got, want)
		}
	}
	if got := s.do("GET", "/en/lesson/w", nil).StatusCode; got != http.StatusForbidden {
		t.Errorf("without the form: status %d, want 403", got)
	}
}

func TestABrowserEntersTheTokenOnce(t *testing.T) {
	for _, first := range instructorRequests {
		c := ownTalkConfig(t)
		c.Token = "sesame"
		s := roomSite{t, buildSite(t, c)}

		form := url.Values{"token": {"sesame"}}
		maps.Copy(form, first.form)
		cookies := s.do("POST", first.path, form).Cookies()
		i := slices.IndexFunc(cookies, func(c *http.Cookie) bool { return c.Name == instructorCookie })
		if i < 0 {
			t.Fatalf("to %s with the token sets no cookie", first.name)
		}
		if lasts := cookies[i].MaxAge != 0 || !cookies[i].Expires.IsZero(); lasts {
			t.Errorf("the cookie outlasts the browser: %v", cookies[i])
		}

		for _, next := range instructorRequests {
			if next.name == first.name { // the site has space for one class
				continue
			}
			if got := s.do("POST", next.path, next.form, cookies[i]).StatusCode; got != http.StatusSeeOther {
				t.Errorf("to %s after the first request: status %d, want 303", next.name, got)
			}
		}
		if strings.Contains(readBody(t, s.do("GET", "/en/class", nil, cookies[i])), `name="token"`) {
			t.Error("the form for a new class asks for the token again")
		}
	}
}

func TestTheTokensCookieEndsWithTheTokenOrTheSecret(t *testing.T) {
	serve := func(token, secret string) roomSite {
		c := ownTalkConfig(t)
		c.Token = token
		c.TokenKey = func() []byte { return []byte(secret) }
		return roomSite{t, buildSite(t, c)}
	}
	cookie := serve("sesame", "secret").do("POST", "/en/lesson/w", url.Values{"token": {"sesame"}}).Cookies()[0]

	for _, c := range []struct {
		name, token, secret string
		want                int
	}{
		{"a restart", "sesame", "secret", http.StatusOK},
		{"another token", "barley", "secret", http.StatusForbidden},
		{"no token", "", "secret", http.StatusForbidden},
		{"another server", "sesame", "other", http.StatusForbidden},
	} {
		if got := serve(c.token, c.secret).do("GET", "/en/lesson/w", nil, cookie).StatusCode; got != c.want {
			t.Errorf("after %s: status %d, want %d", c.name, got, c.want)
		}
	}
}

// createClass returns the path of a new class's pages, which ends in a slash.
func (s laptopSite) createClass() string {
	created := s.send(instructor, "/en/class", url.Values{"title": {"Locks 101"}}, s.ticketCookie())
	return "/en/" + strings.TrimSuffix(created.Header.Get("Location"), "table")
}

func TestTheTicketManagesAClassWithoutItsKey(t *testing.T) {
	s := newLaptopSite(t, new(clientaddr.Middleware))
	class := s.createClass()
	ticket := s.redeem(t, s.laptop.NewTicket())

	for _, path := range []string{"/en/teach", "/en/class", class + "table"} {
		if !strings.Contains(readBody(t, s.send(instructor, path, nil, ticket)), "Locks 101") {
			t.Errorf("%s lacks the class", path)
		}
		if strings.Contains(readBody(t, s.send(phone, path, nil, ticket)), "Locks 101") {
			t.Errorf("%s shows the class to a phone", path)
		}
	}
	if strings.Contains(readBody(t, s.send(instructor, class+"table", nil, ticket)), "#key=") {
		t.Error("the page offers an instructor link without a key")
	}

	got := []int{
		s.send(phone, class+"results.csv", nil, ticket).StatusCode,
		s.send(instructor, class+"results.csv", nil).StatusCode,
		s.send(instructor, class+"results.csv", nil, ticket).StatusCode,
		s.send(instructor, class+"table", url.Values{"do": {"delete"}}, ticket).StatusCode,
		s.send(instructor, class+"results.csv", nil, ticket).StatusCode,
	}
	if want := []int{403, 403, 200, 303, 403}; !slices.Equal(got, want) {
		t.Errorf("a phone, loopback, the ticket, its deletion and the ticket again got %v, want %v", got, want)
	}
}

func TestTheTicketOpensNoClassOfASharedStore(t *testing.T) {
	c := withClasses(t, newRoomSite(t, "").site.config)
	c.Classes.Recover(t.Context(), func() []byte { return []byte("key") }, slog.New(slog.DiscardHandler)) // as with --redis
	s := serveOnLaptop(t, new(clientaddr.Middleware), c)
	if r := s.send(instructor, s.createClass()+"table", nil, s.ticketCookie()); r.StatusCode != http.StatusForbidden {
		t.Errorf("status %d, want 403", r.StatusCode)
	}
}
