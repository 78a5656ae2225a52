package classpages

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/server/connections/clientaddr"
	"lockstep/server/course/talks"
	"lockstep/server/site"
)

const tokenVariable = "LOCKSTEP_INSTRUCTOR_TOKEN"

func TestEveryRouteOfAnOwnTalkIsRefused(t *testing.T) {
	inTalk := strings.NewReplacer("{slug}", "w", "{scene}", "slow", "{id}", "why", "{card}", "start", "{layout}", "short", "{$}", "")
	for token, remedy := range map[string]string{"": tokenVariable, "sesame": `name="token"`} {
		c := ownTalkConfig(t)
		c.Token = token
		s := roomSite{t, buildSite(t, c)}

		paths := []string{"/en/stills/%77/slow", "/%65n/lesson/w"} // other spellings
		for _, route := range s.site.routes() {
			path, isGet := strings.CutPrefix(route, "GET ")
			isAlias := strings.HasPrefix(path, "/lesson/") // it redirects to a language
			if isGet && strings.Contains(path, "{slug}") && !isAlias {
				paths = append(paths, inTalk.Replace(path))
			}
		}

		for _, path := range paths {
			r := s.do("GET", path, nil)
			if r.StatusCode != http.StatusForbidden {
				t.Errorf("token %q: %s has status %d, want 403", token, path, r.StatusCode)
			} else if !strings.Contains(readBody(t, r), remedy) {
				t.Errorf("token %q: the refusal of %s lacks %s", token, path, remedy)
			}
		}
	}
}

func TestAnOwnTalkHasNoPreviewAndIsNotListed(t *testing.T) {
	s := roomSite{t, buildSite(t, ownTalkConfig(t))}
	for _, path := range []string{"/preview/en/rounds/w.png", "/preview/en/table/w.png"} {
		if got := s.do("GET", path, nil).StatusCode; got != http.StatusNotFound {
			t.Errorf("%s has status %d, want 404", path, got)
		}
	}
	if strings.Contains(readBody(t, s.do("GET", "/sitemap.xml", nil)), "/lesson/w<") {
		t.Error("the sitemap lists the talk")
	}
}

func TestOnlyAnInstructorSeesOwnTalksInTheList(t *testing.T) {
	hosted := func(change func(*site.Config)) *http.Response {
		c := ownTalkConfig(t)
		change(&c)
		return roomSite{t, buildSite(t, c)}.do("GET", "/en/teach", nil)
	}
	laptop := serveOnLaptop(t, new(clientaddr.Middleware), ownTalkConfig(t))

	for _, c := range []struct {
		name string
		list *http.Response
		want bool
	}{
		{"a visitor of a server without a token", hosted(func(*site.Config) {}), false},
		{"a visitor without the token", hosted(func(c *site.Config) { c.Token = "sesame" }), false},
		{"an author", hosted(func(c *site.Config) { c.ForAuthor = true }), true},
		{"a phone under teach", laptop.send(phone, "/en/teach", nil), false},
		{"the ticket's browser", laptop.send(instructor, "/en/teach", nil, laptop.ticketCookie()), true},
	} {
		page := readBody(t, c.list)
		if got := strings.Contains(page, "Week 3"); got != c.want {
			t.Errorf("%s sees the talk: %t, want %t", c.name, got, c.want)
		}
		if got := strings.Contains(page, `href="teach/own"`); got == c.want {
			t.Errorf("%s gets the link to hidden talks: %t, want %t", c.name, got, !c.want)
		}
	}
}

func TestTheLinkToOwnTalksSaysWhatIsMissing(t *testing.T) {
	for token, remedy := range map[string]string{"": tokenVariable, "sesame": `name="token"`} {
		c := ownTalkConfig(t)
		c.Token = token
		page := readBody(t, roomSite{t, buildSite(t, c)}.do("GET", "/en/teach/own", nil))
		if !strings.Contains(page, remedy) {
			t.Errorf("token %q: the page lacks %s", token, remedy)
		}
	}
}

func TestTheTokenAddsOwnTalksToTheList(t *testing.T) {
	c := ownTalkConfig(t)
	c.Token = "sesame"
	s := roomSite{t, buildSite(t, c)}
	for token, want := range map[string]bool{"guess": false, "sesame": true} {
		cookies := s.do("POST", "/en/teach/own", url.Values{"token": {token}}).Cookies()
		if got := strings.Contains(readBody(t, s.do("GET", "/en/teach", nil, cookies...)), "Week 3"); got != want {
			t.Errorf("after the token %q, the list has the talk: %t, want %t", token, got, want)
		}
	}
}

func TestEnteringTheTokenKeepsTheSelectedClass(t *testing.T) {
	c := ownTalkConfig(t)
	c.Token = "sesame"
	s := roomSite{t, buildSite(t, c)}
	for path, want := range map[string]string{
		"/en/teach?class=K7M":     `href="teach/own?class=K7M"`,
		"/en/teach/own?class=K7M": `name="class" value="K7M"`,
	} {
		if !strings.Contains(readBody(t, s.do("GET", path, nil)), want) {
			t.Errorf("%s lacks %s", path, want)
		}
	}

	entered := s.do("POST", "/en/teach/own", url.Values{"token": {"sesame"}, "class": {"K7M"}})
	if got, want := entered.Header.Get("Location"), "../teach?class=K7M"; got != want {
		t.Errorf("the form leads to %q, want %q", got, want)
	}
}

func TestWithoutATokenNoRoomOpensOnAnOwnTalk(t *testing.T) {
	s := roomSite{t, buildSite(t, ownTalkConfig(t))}
	for _, form := range []url.Values{{"talk": {"week-3"}}, {"lesson": {"w"}}, {"talk": {"lecture"}}} {
		r := s.do("POST", "/en/room/open", form)
		if r.StatusCode != http.StatusForbidden {
			t.Errorf("%v: status %d, want 403", form, r.StatusCode)
		} else if !strings.Contains(readBody(t, r), tokenVariable) {
			t.Errorf("%v: the refusal does not name the variable", form)
		}
	}
}

func TestOnlyAnInstructorContinuesWithAnOwnTalk(t *testing.T) {
	for _, c := range []struct {
		name, serverToken, givenToken string
		want                          int
	}{
		{"a server without a token", "", "", http.StatusForbidden},
		{"a presenter without the token", "sesame", "", http.StatusForbidden},
		{"an instructor", "sesame", "sesame", http.StatusNoContent},
	} {
		config := ownTalkConfig(t)
		code, key := roomSite{t, buildSite(t, config)}.open(url.Values{"lesson": {"breaking"}})
		config.Token = c.serverToken
		s := roomSite{t, buildSite(t, config)}

		form := url.Values{"lesson": {"w"}, "token": {c.givenToken}}
		if got := s.do("POST", "/en/room/"+code+"/move", form, key).StatusCode; got != c.want {
			t.Errorf("%s: status %d, want %d", c.name, got, c.want)
		}
	}
}

func TestAnOpenRoomGoesOnWithoutAToken(t *testing.T) {
	before := newTalkRooms(t)
	code, key := before.open(url.Values{"talk": {"week-3"}})
	c := before.site.config
	c.ForAuthor = false
	s := roomSite{t, buildSite(t, c)}

	for _, slug := range []string{"breaking", "w"} {
		if got := s.do("POST", "/en/room/"+code+"/move", url.Values{"lesson": {slug}}, key).StatusCode; got != http.StatusNoContent {
			t.Errorf("continuing with %s has status %d, want 204", slug, got)
		}
	}
	if !strings.Contains(readBody(t, s.do("GET", "/en/room/"+code+"/drive", nil, key)), "Spoken welcome.") {
		t.Error("the presenter has lost the notes")
	}
	if !strings.Contains(readBody(t, s.do("GET", "/en/room/"+code, nil)), "The lesson") {
		t.Error("a phone has lost the slides")
	}
}

func TestAStrangersRoomLacksAnOwnTalksNotesOnALesson(t *testing.T) {
	c := newRoomSite(t, "").site.config
	list := fstest.MapFS{talks.File: {Data: []byte("- {id: ours, title: Ours, lessons: [{lesson: first, notes: {~title: Our secret.}}]}")}}
	var err error
	if c.Talks, err = talks.Load(nil, list, c.Course); err != nil {
		t.Fatal(err)
	}
	showsNotes := func(c site.Config) bool {
		s := roomSite{t, buildSite(t, c)}
		code, key := s.open(url.Values{"lesson": {"first"}})
		return strings.Contains(readBody(t, s.do("GET", "/en/room/"+code+"/drive", nil, key)), "Our secret.")
	}

	if showsNotes(c) {
		t.Error("a stranger reads the notes")
	}
	c.ForAuthor = true
	if !showsNotes(c) {
		t.Error("the author lacks the notes")
	}
}
