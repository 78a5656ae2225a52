package classpages

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"testing"
	"testing/fstest"

	"lockstep/server/classroom/classes"
	"lockstep/server/classroom/roomserver"
	"lockstep/server/classroom/teachmode"
	"lockstep/server/connections/clientaddr"
	"lockstep/server/course/demolist"
	"lockstep/server/course/talks"
	"lockstep/server/live/livepage"
	"lockstep/server/site"
	"lockstep/server/storage/sqlitestore"
	"lockstep/sim/scenario"
)

// countingLauncher counts the demos that it is allowed to start, and starts none.
type countingLauncher struct{ launches int }

func (*countingLauncher) Simulates() bool { return false }

func (l *countingLauncher) Launch(context.Context, *scenario.Library, demolist.Demo) (livepage.Source, func(), error) {
	l.launches++
	return livepage.Source{}, nil, errors.New("this test starts no process")
}

// laptopSite is a site as lockstep teach serves it.
type laptopSite struct {
	http.Handler
	laptop   *teachmode.Laptop
	launcher *countingLauncher
	key      string
	routes   []string
}

const wifiHost, cableHost = "192.0.2.20:8080", "198.51.100.3:8080"

func newLaptopSite(t *testing.T, door *clientaddr.Middleware) laptopSite {
	return serveOnLaptop(t, door, withClasses(t, newRoomSite(t, "").site.config))
}

func withClasses(t *testing.T, c site.Config) site.Config {
	db, err := sqlitestore.Open("")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })

	c.Classes = classes.New(db.Rosters(), nil, 1)
	return c
}

func serveOnLaptop(t *testing.T, door *clientaddr.Middleware, c site.Config) laptopSite {
	launcher := new(countingLauncher)
	c.Demos = livepage.NewHost(c.Rooms.(*roomserver.Rooms), launcher)
	c.Laptop = teachmode.New(c.Demos.Key(), &teachmode.Network{Scheme: "http", Port: 8080, List: func() []teachmode.Address {
		return []teachmode.Address{{IP: netip.MustParseAddrPort(wifiHost).Addr()}, {IP: netip.MustParseAddrPort(cableHost).Addr()}}
	}})
	door.Log = slog.New(slog.DiscardHandler)
	s := buildSite(t, c)
	return laptopSite{teachmode.MarkLocal(door.Wrap(s)), c.Laptop, launcher, c.Demos.Key(), s.routes()}
}

// A sender turns a request of the instructor's browser into someone else's.
type sender func(*http.Request)

func instructor(*http.Request) {}

func withHeaders(pairs ...string) sender {
	return func(r *http.Request) {
		for i := 0; i < len(pairs); i += 2 {
			r.Header.Set(pairs[i], pairs[i+1])
		}
	}
}

func (s laptopSite) send(from sender, path string, form url.Values, cookies ...*http.Cookie) *http.Response {
	r := httptest.NewRequest("GET", "http://localhost:8080"+path, strings.NewReader(form.Encode()))
	r.RemoteAddr = "127.0.0.1:50000"
	if form != nil {
		r.Method = "POST"
		withHeaders("Content-Type", "application/x-www-form-urlencoded", "Origin", "http://localhost:8080", "Sec-Fetch-Site", "same-origin")(r)
	}
	for _, c := range cookies {
		r.AddCookie(c)
	}
	from(r)
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	return w.Result()
}

func (s laptopSite) redeem(t *testing.T, ticket string) *http.Cookie {
	t.Helper()
	cookies := s.send(instructor, "/en/teach", url.Values{"ticket": {ticket}}).Cookies()
	if len(cookies) != 1 || !cookies[0].HttpOnly || cookies[0].SameSite != http.SameSiteStrictMode {
		t.Fatalf("a ticket gave the cookies %v", cookies)
	}
	return cookies[0]
}

// ticketCookie returns the cookie that a redeemed ticket gives.
func (s laptopSite) ticketCookie() *http.Cookie {
	return &http.Cookie{Name: demoKeyCookie, Value: s.key}
}

func (s laptopSite) openRoom() (path string, owner *http.Cookie) {
	r := s.send(instructor, "/en/room/open", sceneForm, s.ticketCookie())
	return "/en/room/" + strings.TrimSuffix(r.Header.Get("Location"), "/drive"), r.Cookies()[0]
}

func phone(r *http.Request) {
	r.RemoteAddr, r.Host = "192.0.2.77:50000", "hall.test:8080"
	r.Header.Set("Origin", "http://hall.test:8080")
}

var strangers = map[string]sender{
	"another device":                      phone,
	"a device that claims localhost":      func(r *http.Request) { r.RemoteAddr = "192.0.2.77:50000" },
	"a device that claims to be loopback": func(r *http.Request) { r.RemoteAddr = "192.0.2.77:50000"; r.Header.Set("X-Forwarded-For", "127.0.0.1") },
	"another site":                        withHeaders("Origin", "http://other.test", "Sec-Fetch-Site", "cross-site"),
	"another local port":                  withHeaders("Origin", "http://localhost:3000", "Sec-Fetch-Site", "same-site"),
	"another site in an old browser":      withHeaders("Origin", "http://localhost:3000", "Sec-Fetch-Site", ""),
	"a name that resolves to loopback":    func(r *http.Request) { phone(r); r.RemoteAddr = "127.0.0.1:50000" },
	"a proxy that names its client":       withHeaders("X-Forwarded-For", "192.0.2.77"),
	"a proxy that names the host":         withHeaders("X-Forwarded-Host", "localhost:8080"),
	"a standard proxy":                    withHeaders("Forwarded", "for=192.0.2.77"),
	"a proxy that speaks HTTP/1.0":        func(r *http.Request) { r.Proto, r.ProtoMinor = "HTTP/1.0", 0 },
}

// Each stranger has photographed the ticket, and has even got hold of both cookies.
func TestTeachWithoutDemosLeadsToAFailover(t *testing.T) {
	s := newRoomSite(t, "")
	for _, lang := range []string{"en", "ms", "zh"} {
		_, notice, _ := strings.Cut(readBody(t, s.do("GET", "/"+lang+"/teach", nil)), `id="teach-demos"`)
		notice, _, _ = strings.Cut(notice, "</p>")
		for _, want := range []string{"lockstep teach", lang + `/play/try-sentinel"`} {
			if !strings.Contains(notice, want) {
				t.Errorf("%s is missing from %s", want, notice)
			}
		}
	}
}

func TestOnlyTheTicketsBrowserStartsDemos(t *testing.T) {
	trusting := &clientaddr.Middleware{Proxies: []netip.Prefix{netip.MustParsePrefix("0.0.0.0/0")}, Public: &url.URL{Scheme: "http", Host: "hall.test:8080"}}
	for _, door := range []*clientaddr.Middleware{{}, trusting} {
		s := newLaptopSite(t, door)
		room, owner := s.openRoom()
		ticket, start := s.laptop.NewTicket(), url.Values{"do": {"start"}, "name": {demolist.Failover}}
		for name, stranger := range strangers {
			if r := s.send(stranger, "/en/teach", url.Values{"ticket": {ticket}}); r.StatusCode != http.StatusForbidden || len(r.Cookies()) > 0 {
				t.Errorf("%s redeems the ticket: %d %v", name, r.StatusCode, r.Cookies())
			}
			if r := s.send(stranger, room+"/demo", start, owner, s.ticketCookie()); r.StatusCode != http.StatusForbidden {
				t.Errorf("%s starts a demo: %d", name, r.StatusCode)
			}
		}
		// A proxy that only rewrites Host leaves the page's own origin.
		if r := s.send(withHeaders("Origin", "http://hall.test:8080"), "/en/teach", url.Values{"ticket": {ticket}}); r.StatusCode != http.StatusForbidden {
			t.Errorf("a page behind a silent proxy redeems the ticket: %d", r.StatusCode)
		}
		s.send(instructor, room+"/demo", url.Values{"do": {"key"}, "key": {ticket}}, owner)
		if got := readBody(t, s.send(instructor, room+"/demo", start, owner)); got != "demo-ticket\n" {
			t.Errorf("loopback without a ticket: %q", got)
		}
		key := s.redeem(t, ticket)
		s.send(instructor, room+"/demo", start, key)
		if s.launcher.launches != 0 {
			t.Fatal("a demo was launched without permission")
		}
		if r := s.send(instructor, room+"/demo", url.Values{"do": {"check"}}, owner, key); r.StatusCode != http.StatusNoContent {
			t.Errorf("checking the key: %d", r.StatusCode)
		}
		if s.send(instructor, room+"/demo", start, owner, key); s.launcher.launches != 1 {
			t.Error("the ticket's browser cannot start a demo")
		}
	}
}

func TestPageSaysWhatPhonesNeedUnderWSL(t *testing.T) {
	s := newLaptopSite(t, new(clientaddr.Middleware))
	key := s.redeem(t, s.laptop.NewTicket())
	for _, wsl := range []bool{false, true} {
		s.laptop.WSL = wsl
		if shown := strings.Contains(readBody(t, s.send(instructor, "/en/teach", nil, key)), "#under-wsl"); shown != wsl {
			t.Errorf("under WSL: %t; notice shown: %t", wsl, shown)
		}
	}
}

func TestPageDoubtsAVirtualAddress(t *testing.T) {
	s := newLaptopSite(t, new(clientaddr.Middleware))
	key := s.redeem(t, s.laptop.NewTicket())
	for name, want := range map[string]bool{"docker0": true, "wlan0": false} {
		s.laptop.List = func() []teachmode.Address {
			return []teachmode.Address{{IP: netip.MustParseAddr("172.17.0.1"), Interface: name}}
		}
		if shown := strings.Contains(readBody(t, s.send(instructor, "/en/teach", nil, key)), "Phones may not reach"); shown != want {
			t.Errorf("with only %s, notice shown: %t", name, shown)
		}
	}
}

func TestPageSaysWhyPhonesCannotJoin(t *testing.T) {
	const changeAddr, joinWifi = "with --addr :8080", "Connect it to their Wi-Fi"
	noNetwork := func() []teachmode.Address { return nil }
	for _, c := range []struct {
		name   string
		list   func() []teachmode.Address
		public string
		want   string
	}{
		{name: "on loopback", want: changeAddr},
		{name: "without a network", list: noNetwork, want: joinWifi},
		{name: "on loopback, behind a proxy", public: "https://locks.example/"},
	} {
		s := newLaptopSite(t, new(clientaddr.Middleware))
		s.laptop.List = c.list
		s.laptop.Public = c.public
		key := s.redeem(t, s.laptop.NewTicket())
		page := readBody(t, s.send(instructor, "/en/teach", nil, key))
		for _, advice := range []string{changeAddr, joinWifi} {
			if shown := strings.Contains(page, advice); shown != (advice == c.want) {
				t.Errorf("%s: %q shown: %t", c.name, advice, shown)
			}
		}
	}
}

func TestEveryPageGivesOneReasonWhyPhonesCannotJoin(t *testing.T) {
	for _, c := range []struct {
		name string
		list func() []teachmode.Address
		want string
	}{
		{name: "on loopback", want: "restart lockstep teach with --addr :9000."},
		{name: "without a network", list: func() []teachmode.Address { return nil }, want: "Connect it to their Wi-Fi"},
	} {
		s := newLaptopSite(t, new(clientaddr.Middleware))
		s.laptop.List = c.list
		s.laptop.Port = 9000

		key := s.redeem(t, s.laptop.NewTicket())
		room, owner := s.openRoom()
		class := s.send(instructor, "/en/class", url.Values{"title": {"Locks"}}, key)
		cookies := append(class.Cookies(), key, owner)

		for _, path := range []string{"/en/teach", room + "/drive", "/en/" + class.Header.Get("Location")} {
			response := s.send(instructor, path, nil, cookies...)
			if got := strings.Count(readBody(t, response), c.want); got != 1 {
				t.Errorf("%s: %s (%s) says %q %d times, want once", c.name, path, response.Status, c.want, got)
			}
		}
	}
}

func TestOnlyTheTicketsBrowserChoosesTheAddress(t *testing.T) {
	s := newLaptopSite(t, new(clientaddr.Middleware))
	room, owner := s.openRoom()
	key, choice := s.redeem(t, s.laptop.NewTicket()), url.Values{"address": {"http://" + cableHost + "/"}}
	mentions := func(r *http.Response) string {
		page := readBody(t, r)
		if strings.Contains(page, s.key) {
			t.Error("a page holds the key")
		}
		var found []string
		for _, host := range []string{wifiHost, cableHost} {
			if strings.Contains(page, host) {
				found = append(found, host)
			}
		}
		return strings.Join(found, " ")
	}
	if got := mentions(s.send(instructor, "/en/teach", nil, key)); got != wifiHost+" "+cableHost {
		t.Errorf("the instructor sees %q", got)
	}
	if got := mentions(s.send(instructor, "/en/teach", nil)) + mentions(s.send(phone, "/en/teach", nil, key)) + mentions(s.send(phone, room+"/screen", nil)); got != "" {
		t.Errorf("others see %q", got)
	}
	s.send(instructor, "/en/teach", choice)
	for _, stranger := range strangers {
		s.send(stranger, "/en/teach", choice, key)
	}
	if got := mentions(s.send(instructor, room+"/screen", nil, owner)); got != wifiHost {
		t.Errorf("after the choices of others, the projector shows %q", got)
	}
	s.send(instructor, "/en/teach", choice, key)
	if got := mentions(s.send(instructor, room+"/screen", nil, owner)); got != cableHost {
		t.Errorf("after the instructor's choice, the projector shows %q", got)
	}
}

func TestTalksOnAHostedServer(t *testing.T) {
	c := newRoomSite(t, "secret").site.config
	var err error
	c.Talks, err = talks.Load(nil, fstest.MapFS{talks.File: {Data: []byte(`
- {id: both, title: <Both>, lessons: [{lesson: first, notes: {~title: Say <b>hello}}, {lesson: second, only: ["demo:failover"]}]}
- {id: stale, title: Stale, lessons: [removed]}`)}}, c.Course)
	if err != nil {
		t.Fatal(err)
	}
	s := roomSite{t, buildSite(t, c)}
	wantIn := func(r *http.Response, wanted ...string) {
		t.Helper()
		page := readBody(t, r)
		for _, text := range wanted {
			if text, absent := strings.CutPrefix(text, "!"); strings.Contains(page, text) == absent {
				t.Errorf("status %d: the page has %q: %t", r.StatusCode, text, absent)
			}
		}
	}
	entered := s.do("POST", "/en/teach/own", url.Values{"token": {"secret"}}).Cookies()
	wantIn(s.do("GET", "/zh/teach", nil, entered...), "&lt;Both&gt;", "第一课", c.Phrases["zh"]["room.demo.name.failover"], "!Stale", "!teach-address", "!teach.js")
	if r := s.do("POST", "/en/teach", url.Values{"ticket": {"any"}}); r.StatusCode != http.StatusMethodNotAllowed {
		t.Errorf("serve takes a ticket: %d", r.StatusCode)
	}
	wantIn(s.do("POST", "/en/room/open", url.Values{"talk": {"both"}}), `name="token"`, `name="talk" value="both"`)
	if r := s.do("POST", "/en/room/open", url.Values{"talk": {"stale"}, "token": {"secret"}}); r.StatusCode != http.StatusNotFound {
		t.Errorf("a talk without its lesson: %d", r.StatusCode)
	}

	code, owner := s.open(url.Values{"talk": {"both"}, "lesson": {"second"}, "token": {"secret"}})
	wantIn(s.do("GET", "/en/teach", nil, owner), "room/"+code+"/drive", "is still open: First &amp; foremost")
	wantIn(s.do("GET", "/en/teach", nil, &http.Cookie{Name: owner.Name, Value: "guess"}), "!"+code)
	wantIn(s.do("GET", "/en/room/"+code+"/drive", nil, owner), "Say &lt;b&gt;hello")
	wantIn(s.do("GET", "/en/room/"+code, nil), "!hello")
}
