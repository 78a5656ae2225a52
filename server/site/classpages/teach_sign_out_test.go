package classpages

import (
	"fmt"
	"html"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"lockstep/server/classroom/classes"
	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomserver"
	"lockstep/server/classroom/teachmode"
	"lockstep/server/connections/clientaddr"
	"lockstep/server/live/livepage"
	"lockstep/server/site"
	"lockstep/server/storage/sqlitestore"
)

const signOutPath = "/en/teach/sign-out"

// A lectern is a browser on a shared computer, together with the server that it uses.
type lectern struct {
	t    *testing.T
	site *testSite
	root *url.URL
	jar  *cookiejar.Jar

	room, class string // the codes of those that it has created
}

// serverKinds are the ways in which a server recognizes an instructor.
var serverKinds = map[string]func(*site.Config){
	"teach": func(c *site.Config) {
		c.Laptop = teachmode.New(c.Demos.Key(), &teachmode.Network{Scheme: "http", Port: 8080})
	},
	"serve with a token":    func(c *site.Config) { c.Token = "sesame" },
	"serve without a token": func(*site.Config) {},
}

// lecternConfig describes a server that has a private talk, rooms, classes and demos.
func lecternConfig(t *testing.T, kind string) site.Config {
	db, err := sqlitestore.Open("")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })

	c := ownTalkConfig(t)
	c.Classes = classes.New(db.Rosters(), nil, 100)
	c.Demos = livepage.NewHost(c.Rooms.(*roomserver.Rooms), new(countingLauncher))
	serverKinds[kind](&c)
	return c
}

// newLectern starts a server, and returns a new browser.
func newLectern(t *testing.T, c site.Config) lectern {
	s := buildSite(t, c)
	door := &clientaddr.Middleware{Log: slog.New(slog.DiscardHandler)}
	server := httptest.NewServer(teachmode.MarkLocal(door.Wrap(s)))
	t.Cleanup(server.Close)

	root, _ := url.Parse(strings.Replace(server.URL, "127.0.0.1", "localhost", 1))
	return lectern{t: t, site: s, root: root}.withCookies()
}

// withCookies returns another browser of the same server.
func (l lectern) withCookies(cookies ...*http.Cookie) lectern {
	l.jar, _ = cookiejar.New(nil)
	l.jar.SetCookies(l.root, cookies)
	return l
}

func (l lectern) cookies() []*http.Cookie { return l.jar.Cookies(l.root) }

// send makes a request, and follows only a redirect that repeats it.
func (l lectern) send(method, path, body string) (*http.Response, string) {
	l.t.Helper()
	r, _ := http.NewRequest(method, l.root.String()+path, strings.NewReader(body))
	r.Header.Set("Origin", l.root.String())
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if strings.HasPrefix(body, "{") {
		r.Header.Set("Content-Type", "application/json")
	}

	client := http.Client{Jar: l.jar, CheckRedirect: func(next *http.Request, _ []*http.Request) error {
		if next.Response.StatusCode == http.StatusTemporaryRedirect {
			return nil
		}
		return http.ErrUseLastResponse
	}}
	response, err := client.Do(r)
	if err != nil {
		l.t.Fatal(err)
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(response.Body)
	return response, string(text)
}

func (l lectern) page(path string) string {
	l.t.Helper()
	_, text := l.send("GET", path, "")
	return text
}

// post submits a form that must succeed, and returns the address that it leads to.
func (l lectern) post(path, form string) string {
	l.t.Helper()
	response, text := l.send("POST", path, form)
	if response.StatusCode >= http.StatusBadRequest {
		l.t.Fatalf("POST %s %s: status %d: %s", path, form, response.StatusCode, text)
	}
	return response.Header.Get("Location")
}

// connect opens a page's WebSocket to the room, and returns what the room says about that page.
func (l lectern) connect(role string) room.MemberView {
	l.t.Helper()
	dialer := websocket.Dialer{Jar: l.jar}
	ws, _, err := dialer.Dial("ws://"+l.root.Host+"/room/"+l.room+"/ws?role="+role, nil)
	if err != nil {
		l.t.Fatal(err)
	}
	l.t.Cleanup(func() { ws.Close() })

	for {
		var frame struct{ You *room.MemberView }
		if err := ws.ReadJSON(&frame); err != nil {
			l.t.Fatal(err)
		}
		if frame.You != nil {
			return *frame.You
		}
	}
}

// teach gives the browser every key that its server has. It creates a class, and presents a talk to it.
func (l lectern) teach() lectern {
	c := l.site.config
	if c.Laptop != nil {
		l.post("/en/teach", "ticket="+c.Laptop.NewTicket())
	}
	l.class = strings.Split(l.post("/en/class", "title=Locks+101&token=sesame"), "/")[1]

	topic := "talk=week-3"
	if c.Laptop == nil && c.Token == "" {
		topic = sceneForm.Encode() // such a server shows no private talk
	}
	l.room, _, _ = strings.Cut(l.post("/en/room/open", topic+"&class="+l.class), "/")
	l.page("/en/room/" + l.room + "/drive")
	if c.Demos != nil {
		l.post("/en/room/"+l.room+"/demo", "do=key&key="+c.Demos.Key())
	}
	return l
}

// classroomRequests returns a request, as "METHOD PATH BODY", for each route that this package registers or
// that names a lesson, with each form that an instructor's pages send. The languages share their handlers,
// so it leaves out all but English.
func (l lectern) classroomRequests() (requests []string) {
	own := &testSite{mux: http.NewServeMux()}
	Register(own.mux, &l.site.config, l.site.shared)
	ownRoutes := own.routes()

	forms := []string{
		"", "{}", "do=check", "do=start&name=failover", "do=stop", "do=open", "do=list", "title=Another",
		"talk=week-3", "lesson=w", "address=x", "on=true&class=" + l.class, "end=" + l.room, "do=delete",
	}
	for _, route := range l.site.routes() {
		inOtherLanguage := strings.Contains(route, " /ms/") || strings.Contains(route, " /zh/")
		isOurs := slices.Contains(ownRoutes, route) || strings.Contains(route, "{slug}") || strings.Contains(route, "{code}")
		if inOtherLanguage || !isOurs {
			continue
		}

		code := l.room
		if strings.Contains(route, "/class/") || strings.Contains(route, "/c/") {
			code = l.class
		}
		named := strings.NewReplacer("{code}", code, "{slug}", "w", "{scene}", "slow", "{$}", "").Replace(route)
		request := wildcard.ReplaceAllString(named, "frame")
		if strings.HasPrefix(route, "GET ") {
			requests = append(requests, request+"?lesson=w ")
			continue
		}
		for _, form := range forms {
			requests = append(requests, request+" "+form)
		}
	}
	return requests
}

// reply returns the response to one of those requests, which leaves the browser's cookies as they are.
func (l lectern) reply(request string) string {
	parts := strings.SplitN(request, " ", 3)
	response, text := l.withCookies(l.cookies()...).send(parts[0], parts[1], parts[2])
	return response.Status + "\n" + text
}

func TestASignedOutBrowserIsLikeANewOne(t *testing.T) {
	for kind := range serverKinds {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			l := newLectern(t, lecternConfig(t, kind)).teach()
			before := l.withCookies(l.cookies()...)
			fresh := l.withCookies(clientaddr.NewPersonCookie(false)) // which any room gives to any visitor
			l.post(signOutPath, "")

			requests := l.classroomRequests()
			for _, request := range requests {
				if got, want := l.reply(request), fresh.reply(request); got != want {
					t.Errorf("%s:\ngot %.300s\nbut a new browser gets %.300s", request, got, want)
				}
			}
			if you := l.connect("drive"); you.Owner {
				t.Errorf("the room's socket says %+v, want no owner", you)
			}

			// The control: the same requests tell a browser that still has the keys from a new one.
			for _, request := range []string{
				"GET /en/teach?lesson=w ",
				"GET /en/class/" + l.class + "/results.csv?lesson=w ",
				"GET /en/room/" + l.room + "/drive?lesson=w ",
				"POST /en/room/" + l.room + "/demo do=check",
			} {
				if !slices.Contains(requests, request) {
					t.Errorf("the comparison lacks %s", request)
				}
				if before.reply(request) == fresh.reply(request) {
					t.Errorf("%s: another browser with the same keys has lost them", request)
				}
			}
		})
	}
}

func TestSigningOutKeepsOnlyALearnersCookies(t *testing.T) {
	l := newLectern(t, lecternConfig(t, "serve with a token")).teach()
	l.post("/en/classwork/join", `{"code": "`+l.class+`", "nickname": "Mei"}`)
	for i := range 2 * maxExpiredCookies { // as an early release could leave them
		l.jar.SetCookies(l.root, []*http.Cookie{{Name: fmt.Sprint("lockstep-room-", i), Value: "key"}})
	}
	l.post(signOutPath, "")

	var got []string
	for _, c := range l.cookies() {
		got = append(got, c.Name)
	}
	slices.Sort(got)
	want := []string{joinedCookie, "lockstep-member-" + l.class, "lockstep-person", signedOutCookie}
	if !slices.Equal(got, want) {
		t.Errorf("cookies = %q, want %q", got, want)
	}
}

func TestAnyKeyOffersSignOut(t *testing.T) {
	l := newLectern(t, lecternConfig(t, "serve without a token")).teach()
	browsers := map[string]lectern{"no cookie": l.withCookies()}
	for _, c := range append(l.cookies(), &http.Cookie{Name: instructorCookie, Value: "expired"}) {
		browsers[c.Name] = l.withCookies(c)
	}

	for _, name := range slices.Sorted(maps.Keys(browsers)) {
		want := name != "no cookie" && name != "lockstep-person"
		for _, path := range []string{"/en/teach", "/ms/class", "/zh/class/" + l.class, "/en/class/" + l.class + "/table"} {
			if got := strings.Contains(browsers[name].page(path), `teach/sign-out"`); got != want {
				t.Errorf("with %s, %s offers to sign out: %t, want %t", name, path, got, want)
			}
		}
	}
}

func TestAPrivateTalkIsNeverStored(t *testing.T) {
	l := newLectern(t, lecternConfig(t, "teach")).teach()
	for _, path := range []string{"/en/lesson/w", "/zh/lesson/w", "/en/stills/w/slow", "/en/control/w/slow", "/en/lesson/w/"} {
		response, _ := l.send("GET", path, "")
		if got := response.Header.Get("Cache-Control"); got != "no-store" {
			t.Errorf("%s has Cache-Control %q, want no-store", path, got)
		}
	}
}

var (
	linkToCopy = regexp.MustCompile(`data-link="(.*?)"`)
	endBox     = regexp.MustCompile(`<input type="checkbox" name="end".*?>`)
)

func TestSigningOutOffersTheExistingLinks(t *testing.T) {
	for kind := range serverKinds {
		l := newLectern(t, lecternConfig(t, kind)).teach()
		page := l.page(signOutPath)
		links := linkToCopy.FindAllStringSubmatch(page, -1)
		if len(links) != 2 {
			t.Fatalf("%s: links = %q, want the room's and the class's", kind, links)
		}

		for i, path := range []string{"/en/room/" + l.room + "/drive", "/en/class/" + l.class + "/table"} {
			link := links[i][1]
			if !strings.Contains(l.page(path), `value="`+link+`"`) {
				t.Errorf("%s: %s does not have the link %s", kind, path, link)
			}
			_, key, _ := strings.Cut(html.UnescapeString(link), "#key=")
			if strings.Contains(linkToCopy.ReplaceAllString(page, ""), key) {
				t.Errorf("%s: the page prints the key of %s", kind, path)
			}
		}
		if !strings.Contains(page, l.room+"/answers.csv") {
			t.Errorf("%s: the page lacks the room's answers", kind)
		}
		if got, want := strings.Contains(page, "lockstep teach"), kind == "teach"; got != want {
			t.Errorf("%s: the page mentions teach: %t, want %t", kind, got, want)
		}
	}
}

func TestEndingARoomIsTickedUnlessAnotherBrowserPresentsIt(t *testing.T) {
	l := newLectern(t, lecternConfig(t, "teach"))
	withKey := func(l lectern) lectern {
		other := l.withCookies(slices.DeleteFunc(l.cookies(), func(c *http.Cookie) bool { return c.Name == "lockstep-person" })...)
		other.page("/en/room/" + l.room + "/drive")
		return other
	}
	for _, c := range []struct {
		name string
		open func(lectern)
		want bool
	}{
		{"no page", func(lectern) {}, true},
		{"its own pages", func(l lectern) { l.connect("drive"); l.connect("screen"); l.connect("view") }, true},
		{"a learner", func(l lectern) { l.withCookies().connect("view") }, true},
		{"a projector without the key", func(l lectern) { l.withCookies().connect("screen") }, true},
		{"another presenter", func(l lectern) { withKey(l).connect("drive") }, false},
		{"another projector with the key", func(l lectern) { withKey(l).connect("screen") }, false},
	} {
		presenter := l.withCookies().teach()
		c.open(presenter)
		if got := strings.Contains(endBox.FindString(presenter.page(signOutPath)), "checked"); got != c.want {
			t.Errorf("with %s, ticked = %t, want %t", c.name, got, c.want)
		}
	}
}

func TestSigningOutEndsOnlyTheChosenRoomsOfTheBrowser(t *testing.T) {
	l := newLectern(t, lecternConfig(t, "serve with a token"))
	chosen, unticked, foreign := l.teach(), l.teach(), l.withCookies().teach()
	owner := l.withCookies(append(l.cookies(), foreign.cookies()...)...)
	l.post(signOutPath, "end="+chosen.room+"&end="+foreign.room)

	page := owner.page(signOutPath)
	for code, wantOpen := range map[string]bool{chosen.room: false, unticked.room: true, foreign.room: true} {
		if !strings.Contains(page, code+"/answers.csv") {
			t.Errorf("room %s is not listed", code)
		}
		if got := strings.Contains(page, `name="end" value="`+code); got != wantOpen {
			t.Errorf("room %s is open: %t, want %t", code, got, wantOpen)
		}
	}
}
