package classpages

import (
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"lockstep/server/classroom/classes"
	"lockstep/server/storage/sqlitestore"
)

// A visitor is a browser that keeps the cookies of a site.
type visitor struct {
	site roomSite
	jar  *cookiejar.Jar
}

func newVisitor(s roomSite) visitor {
	jar, _ := cookiejar.New(nil)
	return visitor{s, jar}
}

func (v visitor) do(method, path string, form url.Values) *http.Response {
	root := &url.URL{Scheme: "http", Host: "example.com", Path: "/"}
	response := v.site.do(method, path, form, v.jar.Cookies(root)...)
	v.jar.SetCookies(root, response.Cookies())
	return response
}

// newSchool returns a site with the token "sesame", whose holder can create any number of classes and rooms.
func newSchool(t *testing.T) roomSite {
	db, err := sqlitestore.Open("")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })

	c := newRoomSite(t, "sesame").site.config
	c.Classes = classes.New(db.Rosters(), nil, 100)
	return roomSite{t, buildSite(t, c)}
}

// createClass returns the path of a new class's pages, which ends in a slash.
func (v visitor) createClass() string {
	created := v.do("POST", "/en/class", url.Values{"title": {"Locks"}, "token": {"sesame"}})
	return "/en/" + strings.TrimSuffix(created.Header.Get("Location"), "table")
}

func TestABrowserKeepsItsOldestClassAndRoom(t *testing.T) {
	s := newSchool(t)
	for name, create := range map[string]func(visitor) (csvPath string){
		"class": func(v visitor) string { return v.createClass() + "results.csv" },
		"room": func(v visitor) string {
			opened := v.do("POST", "/en/room/open", url.Values{"scene": sceneForm["scene"], "token": {"sesame"}})
			return "/en/room/" + strings.TrimSuffix(opened.Header.Get("Location"), "drive") + "answers.csv"
		},
	} {
		owner, other := newVisitor(s), newVisitor(s)
		oldest := create(owner)
		for range 21 {
			create(owner)
		}
		create(other)

		if got := owner.do("GET", oldest, nil).StatusCode; got != http.StatusOK {
			t.Errorf("the owner's oldest %s has status %d, want 200", name, got)
		}
		if got := other.do("GET", oldest, nil).StatusCode; got != http.StatusForbidden {
			t.Errorf("another instructor gets status %d for the %s, want 403", got, name)
		}
	}
}

func TestAServerThatKeepsNothingOffersNoClasses(t *testing.T) {
	c := withClasses(t, newRoomSite(t, "").site.config)
	c.InMemory = true
	s := roomSite{t, buildSite(t, c)}
	code, key := s.open(sceneForm)
	offersClass := regexp.MustCompile(`href="([^"]*/)?class"|data-room-do="invitation"`)

	for _, path := range []string{"/en/class", "/en/classwork/join"} {
		if got := s.do("POST", path, url.Values{"title": {"Locks"}}).StatusCode; got != http.StatusNotFound {
			t.Errorf("%s has status %d, want 404", path, got)
		}
	}
	for _, path := range []string{"/en/", "/en/teach", "/en/progress", "/en/room/" + code} {
		if page := readBody(t, s.do("GET", path, nil)); offersClass.MatchString(page) {
			t.Errorf("%s offers a class", path)
		}
	}
	if got := s.do("GET", "/en/room/"+code+"/task", nil, key).StatusCode; got != http.StatusOK {
		t.Errorf("the room's exercises have status %d, want 200", got)
	}
}
