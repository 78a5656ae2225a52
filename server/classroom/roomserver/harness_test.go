package roomserver

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"
	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"

	"lockstep/server/classroom/room"
	"lockstep/server/connections/clientaddr"
	"lockstep/sim/run"
)

// The tests run in synctest bubbles over in-memory pipes. Deadlines are exact and take no real
// time, a write blocks until it is read, and a leaked goroutine fails the test.

const slug = "failover"

func linkOf(seed uint64) string { return (&run.Run{Scenario: slug, Seed: seed}).Link() }

// fragment returns a fragment with the scenario's run for a seed.
func fragment(seed uint64) string { return "r=" + linkOf(seed) + "&t=0" }

var prediction = room.Question{
	ID: "lesson/guess", Predict: true, At: 150_000, Ask: room.Text{"en": "Who wins?"},
	Options: []room.Text{{"en": "A"}, {"en": "B"}, {"en": "both"}}, Right: 1,
}

// testServer serves rooms and is its own in-memory listener.
type testServer struct {
	t       *testing.T
	rooms   *Rooms
	store   *fakeStore
	pushes  *fakePushes
	log     *bytes.Buffer // safe to read only while the server is idle
	dialed  chan net.Conn
	http    *http.Server
	wrap    func(net.Conn) net.Conn // if set, wraps the server's end of new connections
	stopped bool

	link     *redisLink    // nil without Redis
	balanced []*testServer // if set, connections go to each of these in turn
	dials    int
}

func serve(t *testing.T, limits Limits) *testServer { return serveFrom(t, limits, newFakeStore()) }

// serveFrom serves the rooms of a store.
func serveFrom(t *testing.T, limits Limits, store *fakeStore) *testServer {
	t.Helper()
	s := serveWith(t, limits, func(config Config) (*Rooms, error) {
		config.Store = store
		return New(config)
	})
	s.store = store
	return s
}

// serveWith serves the rooms that start creates from a config without storage.
func serveWith(t *testing.T, limits Limits, start func(Config) (*Rooms, error)) *testServer {
	t.Helper()
	s := &testServer{t: t, pushes: new(fakePushes), log: new(bytes.Buffer), dialed: make(chan net.Conn)}
	var err error
	s.rooms, err = start(Config{
		Pushes: s.pushes, Limits: limits, Metrics: prometheus.NewPedanticRegistry(),
		Log: slog.New(slog.NewTextHandler(s.log, &slog.HandlerOptions{Level: slog.LevelDebug})),
	})
	if err != nil {
		t.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.Handle("/room/{code}/ws", s.rooms)
	s.http = &http.Server{Handler: mux}
	go s.http.Serve(s)
	t.Cleanup(s.stop)
	synctest.Wait() // let the first sweep finish
	return s
}

// stop shuts the server down gracefully.
func (s *testServer) stop() {
	if s.stopped {
		return
	}
	s.stopped = true
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	if err := s.rooms.Shutdown(ctx); err != nil {
		s.t.Error(err)
	}
	s.http.Close()
	synctest.Wait()
	if n := metricValue(s.rooms.metrics.members); n != 0 {
		s.t.Errorf("a stopped server still counts %v members", n)
	}
}

// roomCounts counts the rooms that the log holds in memory, those that have ended, and those
// in the store.
func (s *testServer) roomCounts() (loaded, ended, stored int) {
	synctest.Wait()
	local := s.rooms.journal.(*localLog)
	local.mu.Lock()
	defer local.mu.Unlock()
	for _, r := range local.rooms {
		if r.state != nil {
			loaded++
		}
	}
	s.store.mu.Lock()
	defer s.store.mu.Unlock()
	return loaded, len(local.rooms) - local.countOpen(), len(s.store.states)
}

func (s *testServer) Accept() (net.Conn, error) {
	if c, ok := <-s.dialed; ok {
		return c, nil
	}
	return nil, net.ErrClosed
}

func (s *testServer) Close() error { close(s.dialed); return nil }

func (s *testServer) Addr() net.Addr { return &net.UnixAddr{Name: "server"} }

func (s *testServer) dial(context.Context, string, string) (net.Conn, error) {
	clientEnd, serverEnd := net.Pipe()
	if s.wrap != nil {
		serverEnd = s.wrap(serverEnd)
	}
	to := s
	if len(s.balanced) > 0 {
		to = s.balanced[s.dials%len(s.balanced)]
		s.dials++
	}
	to.dialed <- serverEnd
	return clientEnd, nil
}

// testRoom is an open room and its owner's credentials.
type testRoom struct {
	s     *testServer
	room  *Room
	key   room.Key
	owner http.Header
}

// open opens a room with two scenes.
func (s *testServer) open() *testRoom {
	s.t.Helper()
	scenes := []room.Scene{{Slug: slug, Run: linkOf(1), Start: 100_000}, {Slug: slug, Run: linkOf(2)}}
	r, key, err := s.rooms.Open(httptest.NewRequest("POST", "/", nil), "en", scenes, []room.Question{prediction})
	if err != nil {
		s.t.Fatal(err)
	}
	return &testRoom{s, r, key, cookies(OwnerCookie(r.code, key, false))}
}

// person returns the cookie header of the nth test person.
func person(n int) http.Header {
	c := clientaddr.NewPersonCookie(false)
	c.Value = strings.Repeat("0", len(c.Value)-6) + strconv.Itoa(100_000+n)
	return cookies(c)
}

func cookies(all ...*http.Cookie) http.Header {
	r := httptest.NewRequest("GET", "/", nil)
	for _, c := range all {
		r.AddCookie(c)
	}
	return http.Header{"Cookie": r.Header["Cookie"]}
}

// clientMu guards the received state of all test clients.
var clientMu sync.Mutex

// testClient is the browser's end of a connection, with the state that it has received.
type testClient struct {
	t  *testing.T
	s  *testServer
	ws *websocket.Conn

	// Guarded by clientMu. Tests may read these directly after advance.
	seq       int
	epoch     string
	room      map[string]json.RawMessage
	you       room.MemberView
	own       *ownerView
	pushed    []string // the binary frames, and "frame" for each that showed a run
	frames    []receivedFrame
	snapshots int
	missed    bool // an update or a heartbeat revealed a gap
	acks      map[int]string
	receipts  []string
	closed    error // how the connection ended
	bytes     []byte
}

// receivedFrame is a decoded text frame and its arrival time.
type receivedFrame struct {
	Seq, By, N int
	Prev       *int
	Epoch      string
	Room       map[string]json.RawMessage
	Beat       int
	Head       *room.Head
	You        *room.MemberView
	Own        *ownerView
	Receipt    string
	Ack, No    *int
	Why, Field string
	at         time.Time
}

// connectWithoutReading opens a connection that reads nothing until listen is called.
func (c *testRoom) connectWithoutReading(header http.Header, query string) *testClient {
	c.s.t.Helper()
	d := websocket.Dialer{NetDialContext: c.s.dial}
	ws, _, err := d.DialContext(c.s.t.Context(), "ws://lockstep.test/room/"+string(c.room.code)+"/ws?"+query, header)
	if err != nil {
		c.s.t.Fatal(err)
	}
	c.s.t.Cleanup(func() { ws.Close() })
	return &testClient{t: c.s.t, s: c.s, ws: ws, room: make(map[string]json.RawMessage), acks: make(map[int]string)}
}

// connect opens a connection and waits until it has the room's state.
func (c *testRoom) connect(header http.Header) *testClient { return c.reconnect(header, "", 0) }

// reconnect is like connect, for a page that has the updates up to seq.
func (c *testRoom) reconnect(header http.Header, epoch string, seq int) *testClient {
	p := c.connectWithoutReading(header, "lang=en&epoch="+epoch+"&seq="+strconv.Itoa(seq))
	p.epoch, p.seq = epoch, seq
	go p.listen()
	synctest.Wait()
	if c.s.link != nil && p.part("scene") == "" {
		advance(flushRate.Each) // joins are batched, so wait for the next flush
	}
	return p
}

// reload closes the connection and resumes on a new one.
func (p *testClient) reload(c *testRoom, header http.Header) *testClient {
	p.ws.Close()
	synctest.Wait()
	n := c.reconnect(header, p.epoch, p.seq)
	if n.snapshots == 0 {
		clientMu.Lock()
		for part, text := range p.room {
			if _, ok := n.room[part]; !ok {
				n.room[part] = text
			}
		}
		clientMu.Unlock()
	}
	return n
}

func (p *testClient) listen() {
	for {
		kind, b, err := p.ws.ReadMessage()
		clientMu.Lock()
		if err != nil {
			p.closed = err
			clientMu.Unlock()
			return
		}
		p.bytes = append(p.bytes, b...)
		if kind == websocket.BinaryMessage {
			p.pushed = append(p.pushed, string(b))
		} else {
			p.handleFrame(b)
		}
		clientMu.Unlock()
	}
}

func (p *testClient) handleFrame(b []byte) {
	var f receivedFrame
	if err := json.Unmarshal(b, &f); err != nil {
		p.t.Errorf("invalid JSON frame: %s", b)
	}
	f.at = time.Now()
	p.frames = append(p.frames, f)
	switch {
	case f.Room != nil:
		if *f.Prev == 0 {
			clear(p.room)
			p.snapshots++
		} else if *f.Prev != p.seq {
			p.missed = true
		}
		p.seq, p.epoch = f.Seq, f.Epoch
		maps.Copy(p.room, f.Room)
		if _, ok := f.Room["run"]; ok {
			p.pushed = append(p.pushed, "frame")
		}
	case f.Beat > 0:
		p.missed = p.missed || f.Beat != p.seq
		head, _ := json.Marshal(f.Head)
		p.room["head"] = head
	case f.You != nil:
		p.you = *f.You
	case f.Own != nil:
		p.own = f.Own
	case f.Ack != nil:
		p.acks[*f.Ack] = "ok"
		if f.Receipt != "" {
			p.receipts = append(p.receipts, f.Receipt)
		}
	case f.No != nil:
		p.acks[*f.No] = f.Why
	}
}

// send sends a command and returns its reply: "ok", a refusal, or "" if there is none yet.
func (p *testClient) send(c room.Command) string {
	p.t.Helper()
	p.post(c)
	synctest.Wait()
	clientMu.Lock()
	defer clientMu.Unlock()
	return p.acks[c.N]
}

// post sends a command without waiting for the reply.
func (p *testClient) post(c room.Command) {
	p.t.Helper()
	text, err := json.Marshal(c)
	if err != nil {
		p.t.Fatal(err)
	}
	if err := p.ws.WriteMessage(websocket.TextMessage, text); err != nil {
		p.t.Fatal(err)
	}
}

// mustSend sends a command and fails the test unless it succeeds.
func (p *testClient) mustSend(c room.Command) {
	p.t.Helper()
	if got := p.send(c); got != "ok" {
		p.t.Fatalf("%s: %q", c.Do, got)
	}
}

// part returns the client's copy of one field of room.View, as JSON.
func (p *testClient) part(name string) string {
	clientMu.Lock()
	defer clientMu.Unlock()
	return string(p.room[name])
}

// sharedState returns the parts of the view on which all clients must agree.
func (p *testClient) sharedState() string {
	return p.part("scene") + p.part("run") + p.part("head") + p.part("wheel") + p.part("poll") + p.part("screen")
}

// closeCode returns the code with which the server closed the connection, or 0.
func (p *testClient) closeCode() int {
	clientMu.Lock()
	defer clientMu.Unlock()
	if ce, ok := errors.AsType[*websocket.CloseError](p.closed); ok {
		return ce.Code
	}
	return 0
}

// advance moves the fake clock forward and waits until all goroutines are idle.
func advance(d time.Duration) {
	func() {
		clientMu.Lock() // orders the test's reads before the clients' next writes
		defer clientMu.Unlock()
	}()
	time.Sleep(d)
	synctest.Wait()
}

func metricValue(g prometheus.Metric) float64 {
	var m dto.Metric
	g.Write(&m)
	return m.GetGauge().GetValue() + m.GetCounter().GetValue()
}
