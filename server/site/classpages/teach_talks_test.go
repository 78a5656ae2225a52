package classpages

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"testing/fstest"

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
