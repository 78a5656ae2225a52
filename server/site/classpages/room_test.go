package classpages

import (
	"context"
	"encoding/csv"
	"html"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/lessons"
	"lockstep/server/classroom/room"
	"lockstep/server/classroom/roomserver"
	"lockstep/server/storage/sqlitestore"
	"lockstep/sim/run"
	"lockstep/web/text/phrase"
)

// noPushes pushes no traces, so pages must request them.
type noPushes struct{}

func (noPushes) Pushed(context.Context, string, string, int) ([][]byte, error) { return nil, nil }
func (noPushes) PushedVerdict(context.Context, string, string) ([]byte, error) { return nil, nil }

// roomSite sends requests to a site that has rooms.
type roomSite struct {
	t    *testing.T
	site *testSite
}

func newRoomSite(t *testing.T, token string) roomSite {
	t.Helper()
	db, err := sqlitestore.Open("")
	if err != nil {
		t.Fatal(err)
	}
	class, err := roomserver.New(roomserver.Config{Store: db, Pushes: noPushes{}, Limits: roomserver.DefaultLimits(), Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		class.Shutdown(context.Background())
		db.Close()
	})
	c := newConfig(t)
	c.Rooms = class
	c.Token = token
	return roomSite{t, buildSite(t, c)}
}

// do sends a request with optional cookies and form.
func (s roomSite) do(method, path string, form url.Values, cookies ...*http.Cookie) *http.Response {
	s.t.Helper()
	r := httptest.NewRequest(method, path, strings.NewReader(form.Encode()))
	if form != nil {
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	for _, c := range cookies {
		r.AddCookie(c)
	}
	w := httptest.NewRecorder()
	s.site.ServeHTTP(w, r)
	return w.Result()
}

func readBody(t *testing.T, r *http.Response) string {
	t.Helper()
	b, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// open opens a room, and returns its code and the cookie with its key.
func (s roomSite) open(form url.Values) (code string, key *http.Cookie) {
	s.t.Helper()
	r := s.do("POST", "/en/room/open", form)
	code, _, ok := strings.Cut(r.Header.Get("Location"), "/drive")
	if r.StatusCode != http.StatusSeeOther || !ok || len(r.Cookies()) == 0 {
		s.t.Fatalf("opening a room: status %d, location %q, cookies %v", r.StatusCode, r.Header.Get("Location"), r.Cookies())
	}
	cookies := r.Cookies()
	return code, cookies[slices.IndexFunc(cookies, func(c *http.Cookie) bool { return c.Name != instructorCookie })]
}

var sceneForm = url.Values{"scene": {"habit-uncounted"}}

func TestRoomPages(t *testing.T) {
	s := newRoomSite(t, "")
	code, key := s.open(sceneForm)
	if !key.HttpOnly || key.SameSite != http.SameSiteStrictMode || key.Path != "/" || key.Secure {
		t.Errorf("the key's cookie: %v", key)
	}
	shown := room.Code(code).Shown()
	for _, row := range []struct {
		path   string
		as     []*http.Cookie
		status int
		has    []string
		hasNot []string
	}{
		{"/en/room/" + code, nil, 200, []string{shown, `data-role="view"`, `data-room-do="lost"`}, []string{key.Value, `data-room-do="scene"`, "answers.csv", `class="qr"`}},
		{"/zh/room/" + code, []*http.Cookie{key}, 200, []string{"我没跟上", `lang="zh"`}, []string{key.Value}},
		{"/en/room/" + code + "/screen", nil, 200, []string{`data-role="screen"`, `class="qr"`, "example.com/r"}, []string{key.Value, `data-room-do="poll-show"`, `data-room-do="code"`}},
		{"/en/room/" + code + "/screen", []*http.Cookie{key}, 200, []string{`data-room-do="poll-show"`}, []string{key.Value}},
		{"/en/room/" + code + "/drive", nil, 200, []string{`name="key"`}, []string{`data-role="drive"`}},
		{"/en/room/" + code + "/drive", []*http.Cookie{key}, 200, []string{`data-role="drive"`, "#key=" + key.Value, `data-room-do="scene"`, "answers.csv"}, nil},
		{"/en/room/" + code + "/drive", []*http.Cookie{{Name: key.Name, Value: key.Value[1:] + "a"}}, 200, []string{`name="key"`}, []string{`data-role="drive"`}},
		{"/en/room/" + code + "/answers.csv", nil, 403, []string{`name="key"`}, nil},
		{"/en/room/23456Z", nil, 404, []string{"234 56Z", `name="code"`}, nil},
		{"/ms/room/nonsense", nil, 404, []string{"nonsense", `name="code"`}, nil},
		{"/en/room/%3Cscript%3E", nil, 404, []string{"&lt;script&gt;"}, []string{"<script>"}},
		{"/en/room", nil, 200, []string{`name="code"`, `name="robots" content="noindex"`}, nil},
		{"/en/room?code=zz", nil, 404, []string{`value="zz"`}, nil},
		{"/en/room?code=%00", nil, 404, []string{`name="code"`}, nil},
		{"/en/room?code=" + strings.Repeat("z", 999), nil, 404, []string{`value="zz`}, []string{strings.Repeat("z", 99)}},
	} {
		r := s.do("GET", row.path, nil, row.as...)
		text := readBody(t, r)
		if r.StatusCode != row.status {
			t.Errorf("%s: %d, want %d", row.path, r.StatusCode, row.status)
		}
		for _, want := range row.has {
			if !strings.Contains(text, want) {
				t.Errorf("%s: no %q", row.path, want)
			}
		}
		for _, not := range row.hasNot {
			if strings.Contains(text, not) {
				t.Errorf("%s, as %v: it has %q", row.path, row.as, not)
			}
		}
	}
}

func TestRoomAddresses(t *testing.T) {
	s := newRoomSite(t, "")
	code, key := s.open(sceneForm)
	for path, want := range map[string]string{
		"/r":                                     "en/room",
		"/r/" + code:                             "../en/room/" + code,
		"/r/" + strings.ToLower(code):            "../en/room/" + code,
		"/r/%00":                                 "../en/room?code=%00",
		"/r/a%2Fb":                               "../en/room?code=a%2Fb",
		"/en/room/" + strings.ToLower(code):      code,
		"/en/room?code=" + strings.ToLower(code): "room/" + code,
		"/en/room?code=" + code[:3] + "+" + code[3:]: "room/" + code,
		"/en/room/" + code + "/run":                  "../../play/habit-uncounted#",
	} {
		r := s.do("GET", path, nil)
		if got := r.Header.Get("Location"); r.StatusCode/100 != 3 || !strings.HasPrefix(got, want) || want[len(want)-1] != '#' && got != want {
			t.Errorf("%s: %d, redirects to %q, want %q", path, r.StatusCode, got, want)
		}
	}
	// The viewer's cookie is set only once.
	first := s.do("GET", "/en/room/"+code, nil)
	if c := first.Cookies(); len(c) != 1 || !c[0].HttpOnly || len(s.do("GET", "/en/room/"+code, nil, c[0]).Cookies()) != 0 {
		t.Errorf("cookies %v", c)
	}
	if h := s.do("GET", "/en/room/"+code+"/drive", nil, key).Header; !strings.Contains(h.Get("Content-Security-Policy"), "frame-ancestors 'self'") || h.Get("Cache-Control") != "no-store" {
		t.Errorf("the presenter's page may be framed or cached: %v", h)
	}
}

func TestRoomKeys(t *testing.T) {
	s := newRoomSite(t, "")
	code, key := s.open(sceneForm)
	claim := "/en/room/" + code + "/claim"
	if r := s.do("POST", claim, url.Values{"key": {"wrong"}}); r.StatusCode != 403 || len(r.Cookies()) > 0 {
		t.Errorf("a wrong key: %d, %v", r.StatusCode, r.Cookies())
	}
	r := s.do("POST", claim, url.Values{"key": {" " + key.Value + "\n"}})
	if c := r.Cookies(); r.StatusCode != 303 || r.Header.Get("Location") != "drive" || len(c) != 1 || c[0].Value != key.Value {
		t.Errorf("the key: %d, %v", r.StatusCode, c)
	}
}

func TestWhoMayOpenRooms(t *testing.T) {
	s := newRoomSite(t, "s3cret")
	for _, token := range []string{"", "wrong"} {
		r := s.do("POST", "/en/room/open", url.Values{"scene": sceneForm["scene"], "token": {token}, "fragment": {"r=x"}})
		text := readBody(t, r)
		if r.StatusCode != 403 || !strings.Contains(text, `name="token"`) || !strings.Contains(text, `value="r=x"`) || strings.Contains(text, "s3cret") {
			t.Errorf("the token %q: %d", token, r.StatusCode)
		}
	}
	s.open(url.Values{"scene": sceneForm["scene"], "token": {"s3cret"}})

	open := newRoomSite(t, "")
	for _, form := range []url.Values{{"scene": {"none"}}, {"lesson": {"none"}}, {}} {
		if r := open.do("POST", "/en/room/open", form); r.StatusCode != 404 {
			t.Errorf("%v: %d", form, r.StatusCode)
		}
	}
	for range 30 { // opening rooms is rate limited per address
		if r := open.do("POST", "/en/room/open", sceneForm); r.StatusCode == 429 {
			return
		}
	}
	t.Error("30 rooms were opened at once")
}

func TestWrongCodesAreCounted(t *testing.T) {
	s := newRoomSite(t, "")
	code, _ := s.open(sceneForm)
	for range 200 {
		if r := s.do("GET", "/en/room/23456Z", nil); r.StatusCode == 429 {
			if r := s.do("GET", "/en/room/"+code, nil); r.StatusCode == 200 {
				t.Error("a rate-limited client can still confirm a valid code")
			}
			return
		}
	}
	t.Error("200 wrong codes were tried at once")
}

// A room opened from a lesson has that lesson's scenes.
func TestRoomsOfLessons(t *testing.T) {
	s := newRoomSite(t, "")
	code, key := s.open(url.Values{"lesson": {"first"}})
	text := readBody(t, s.do("GET", "/en/room/"+code+"/drive", nil, key))
	for _, want := range []string{"Two clients", `data-room-do="scene"`, "First &amp; foremost"} {
		if !strings.Contains(text, want) {
			t.Errorf("the presenter's page has no %q", want)
		}
	}
}

// A room opened from a run's page starts at time 0, so that the class sees the run unfold.
func TestRoomsOfRuns(t *testing.T) {
	s := newRoomSite(t, "")
	of := &run.Run{Scenario: "habit-uncounted", Seed: 7}
	page := readBody(t, s.do("GET", "/en/run/"+of.Link(), nil))
	page, _, _ = strings.Cut(page, "</main>") // only there does the form have the page's margins
	_, form, _ := strings.Cut(page, `<form class="open-room"`)
	fields := make(url.Values)
	for _, found := range regexp.MustCompile(`name="(\w+)" value="([^"]*)"`).FindAllStringSubmatch(form, -1) {
		fields.Set(found[1], html.UnescapeString(found[2]))
	}
	if !strings.HasSuffix(fields.Get("fragment"), "&t=0") {
		t.Fatalf("the page's form has %v", fields)
	}
	code, _ := s.open(fields)
	location := s.do("GET", "/en/room/"+code+"/run", nil).Header.Get("Location")
	if want := "../../play/habit-uncounted#" + fields.Get("fragment"); location != want {
		t.Errorf("the room shows %q, want %q", location, want)
	}
}

func TestAnswersAsCSV(t *testing.T) {
	s := newRoomSite(t, "")
	code, key := s.open(sceneForm)
	r := s.do("GET", "/en/room/"+code+"/answers.csv", nil, key)
	text := strings.TrimPrefix(readBody(t, r), "\ufeff")
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil || len(rows) != 1 || rows[0][0] != "poll" || !strings.HasPrefix(r.Header.Get("Content-Type"), "text/csv") {
		t.Errorf("%q, %v, %v", text, err, r.Header)
	}
	question := room.Question{ID: "q", Predict: true, Ask: room.Text{"en": "<code>SET</code> &amp; get?"}, Options: []room.Text{{"": "=1+1"}, {"en": "two"}}, Right: 1}
	of, err := room.New(room.State{Scenes: []room.Scene{{Slug: "x", Run: (&run.Run{Scenario: "x"}).Link()}}, Questions: []room.Question{question}}, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := of.Do(time.Now(), room.Participant{Owner: true}, &room.Command{Do: "poll-open", Predict: "q"}); err != nil {
		t.Fatal(err)
	}
	for _, do := range []string{"poll-close", "poll-again"} {
		if _, err := of.Do(time.Now(), room.Participant{Owner: true}, &room.Command{Do: do}); err != nil {
			t.Fatal(err)
		}
	}
	poll := of.Polls()[0]
	for _, v := range []room.Vote{{Round: 1, Person: 7, Choice: 1}, {Round: 2, Person: 7, Choice: 0}, {Round: 1, Person: 3, Choice: 0}} {
		v.Poll = poll.ID
		of.RestoreVote(v)
	}
	got := answerRows("zh", 1, poll)
	want := [][]string{{"1", "SET & get?", "'=1+1", "", "two"}, {"1", "SET & get?", "two", "'=1+1", "two"}}
	if !slices.EqualFunc(got, want, slices.Equal[[]string]) {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestNoRooms(t *testing.T) {
	s := roomSite{t, buildSite(t, newConfig(t))}
	for _, path := range []string{"/en/room", "/r/234567", "/en/room/234567"} {
		if r := s.do("GET", path, nil); r.StatusCode != 404 {
			t.Errorf("%s: %d", path, r.StatusCode)
		}
	}
	if strings.Contains(readBody(t, s.do("GET", "/en/lesson/first", nil)), "open-room") {
		t.Error("a lesson offers a room")
	}
}

// Browser tests check the other phrases of rooms: they fail if a page shows a raw key.
func TestEveryRefusalHasAPhrase(t *testing.T) {
	say, err := lessons.Phrases(lessons.FS, phrase.Languages[0])
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range append(room.Refusals(), "gone") {
		if key := "room.refused." + string(r); !say.Has(key) {
			t.Errorf("there is no phrase %s", key)
		}
	}
}

// The presenter's page warns if other devices cannot open its URL.
func TestPresenterPageWarnsOfLoopbackURL(t *testing.T) {
	s := newRoomSite(t, "")
	code, key := s.open(sceneForm)
	warning := s.site.config.Phrases["en"].Say("site.class.loopback")
	for host, want := range map[string]bool{"localhost:8080": true, "lockstep.test": false} {
		r := httptest.NewRequest("GET", "http://"+host+"/en/room/"+code+"/drive", nil)
		r.AddCookie(key)
		w := httptest.NewRecorder()
		s.site.ServeHTTP(w, r)
		if text := html.UnescapeString(w.Body.String()); strings.Contains(text, warning) != want {
			t.Errorf("host %s: warning shown = %t", host, !want)
		}
	}
}
