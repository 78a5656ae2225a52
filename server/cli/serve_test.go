package cli

import (
	"bufio"
	"bytes"
	"context"
	"encoding/xml"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"lockstep/internal/testing/testenv"
	"lockstep/server/runs"
	"lockstep/server/socket"
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/web"
	"lockstep/web/phrase"
	"lockstep/web/wire"
)

// needClient skips the test if the browser client has not been built.
func needClient(t *testing.T) {
	t.Helper()
	_, err := web.Load()
	testenv.Require(t, err)
}

// testServer is a running lockstep serve.
type testServer struct {
	url    string
	stop   func() (status int)
	stderr *bytes.Buffer // read it only after stop

	demoKey string // set with --demos
}

// serve starts lockstep serve on a free port.
func serve(t *testing.T, args ...string) *testServer {
	t.Helper()
	needClient(t)
	ctx, cancel := context.WithCancel(t.Context())
	out, stdout := io.Pipe()
	s := &testServer{stderr: &bytes.Buffer{}}
	ended := make(chan int, 1)
	go func() {
		ended <- Run(ctx, append([]string{"serve", "--addr", "127.0.0.1:0"}, args...), stdout, s.stderr)
		stdout.Close()
	}()
	s.stop = sync.OnceValue(func() int {
		cancel()
		return testenv.Receive(t, ended)
	})
	t.Cleanup(func() { s.stop() })
	deadline := time.AfterFunc(2*time.Minute, func() { out.CloseWithError(os.ErrDeadlineExceeded) })
	lines := bufio.NewReader(out)
	line, err := lines.ReadString('\n')
	if slices.Contains(args, "--demos") {
		second, _ := lines.ReadString('\n')
		_, s.demoKey, _ = strings.Cut(strings.TrimSpace(second), ": ")
	}
	if !deadline.Stop() {
		t.Fatal("the server printed no address")
	}
	if err != nil {
		t.Fatalf("the server exited with status %d: %s", s.stop(), s.stderr)
	}
	s.url = strings.TrimSuffix(strings.TrimPrefix(strings.TrimSpace(line), "Lockstep is at "), " (Ctrl-C stops it)")
	if !strings.Contains(s.url, "://localhost:") {
		t.Fatalf("first line: %q", line)
	}
	go io.Copy(io.Discard, out)
	return s
}

func (s *testServer) get(t *testing.T, path string) string {
	t.Helper()
	resp, err := http.Get(s.url + path)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s, %v", path, resp.Status, err)
	}
	return string(b)
}

// TestServe shares one server among its subtests, because each start loads the whole course.
func TestServe(t *testing.T) {
	s := serve(t)
	t.Run("pages have no inline code", func(t *testing.T) { testNoInlineCode(t, s) })
	t.Run("programs", func(t *testing.T) { testServePrograms(t, s) })
	t.Run("replay of a finding", func(t *testing.T) { testCheckJSONAndReplay(t, s) })
	t.Run("socket and command line agree", func(t *testing.T) { testSocketThenStop(t, s) })
	s.stop()
	if n := strings.Count(s.stderr.String(), inMemoryNotice); n != 1 {
		t.Errorf("the in-memory notice was logged %d times, want 1: %s", n, s.stderr)
	}
}

// inMemoryNotice is part of the message that a server without --data logs.
const inMemoryNotice = "rooms are kept in memory"

// testSocketThenStop checks that a lesson's run has the same hash over the WebSocket as on
// the command line, and that stopping the server closes the socket properly.
func testSocketThenStop(t *testing.T, s *testServer) {
	page := s.get(t, "en/lesson/redlock-in-five-steps")
	_, rest, _ := strings.Cut(page, `data-run="`)
	link, _, ok := strings.Cut(rest, `"`)
	if !ok {
		t.Fatal("the page has no run")
	}
	ws, _, err := websocket.DefaultDialer.Dial("ws"+strings.TrimPrefix(s.url, "http")+"ws", http.Header{"Origin": {strings.TrimSuffix(s.url, "/")}})
	if err != nil {
		t.Fatal(err)
	}
	defer ws.Close()
	ws.SetReadDeadline(time.Now().Add(time.Minute))
	r, err := run.Parse(link)
	if err != nil {
		t.Fatal(err)
	}
	last := lastStreamedEvent(t, ws, link)
	text := mustRun(t, "run", r.Scenario)
	if want := "hash " + last.Hash + ", run " + link + "\n"; last.Hash == "" || !strings.HasSuffix(text, want) {
		t.Errorf("over the socket %s, on the command line %s", last.Hash, text[strings.LastIndex(text, "\n\n")+2:])
	}

	if status := s.stop(); status != exitOK {
		t.Errorf("exit status %d: %s", status, s.stderr)
	}
	var ce *websocket.CloseError
	if _, _, err := ws.ReadMessage(); !errors.As(err, &ce) || ce.Code != socket.CloseStopping {
		t.Errorf("the socket ended with %v", err)
	}
}

// Pages have no inline scripts or styles and no external resources, as the CSP requires.
func testNoInlineCode(t *testing.T, s *testServer) {
	for _, lang := range phrase.Languages {
		for _, path := range []string{lang + "/", lang + "/lesson/redlock-in-five-steps"} {
			page := s.get(t, path)
			d := xml.NewDecoder(strings.NewReader(page))
			d.Strict, d.AutoClose, d.Entity = false, xml.HTMLAutoClose, xml.HTMLEntity
			for {
				tok, err := d.Token()
				if err == io.EOF {
					break
				} else if err != nil {
					t.Fatalf("%s: %v", path, err)
				}
				e, ok := tok.(xml.StartElement)
				if !ok {
					continue
				}
				inline := e.Name.Local == "style" || e.Name.Local == "script"
				for _, a := range e.Attr {
					name := strings.ToLower(a.Name.Local)
					// Only links may point to other sites, and only over HTTPS.
					external := name == "href" && strings.Contains(a.Value, ":") && !strings.HasPrefix(a.Value, s.url)
					if e.Name.Local == "a" && strings.HasPrefix(a.Value, "https://") {
						external = false
					}
					if name == "style" || strings.HasPrefix(name, "on") || external {
						t.Errorf("%s: <%s %s=%q>", path, e.Name.Local, a.Name.Local, a.Value)
					}
					if name == "src" && e.Name.Local == "script" {
						inline = false
					}
				}
				if inline {
					t.Errorf("%s: inline %s", path, e.Name.Local)
				}
			}
		}
	}
}

func TestServeReportsPortInUse(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	var stdout, stderr bytes.Buffer
	status := Run(t.Context(), []string{"serve", "--addr", l.Addr().String()}, &stdout, &stderr)
	want := "lockstep: " + l.Addr().String() + " is already in use, possibly by another Lockstep server. Choose another port, such as --addr 127.0.0.1:9000\n"
	if status != exitFailed || stderr.String() != want || stdout.Len() > 0 {
		t.Errorf("exit status %d, %q, want %q", status, &stderr, want)
	}
}

// blockedWorld is a fake simulator whose runs block until its channel is closed.
type blockedWorld struct{ end chan struct{} }

func (s blockedWorld) Play(*run.Run) ([]trace.Event, error) { <-s.end; return nil, nil }
func (s blockedWorld) Close()                               {}

// Shutdown returns at its deadline even if a simulation is still running.
func TestShutdownDoesNotWaitForSimulations(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		end := make(chan struct{})
		defer close(end)
		pool := runs.NewPool(1, 1<<20, func() runs.World { return blockedWorld{end} })
		hub := socket.NewHub(pool, nil, nil, slog.New(slog.DiscardHandler), socket.DefaultLimits())
		go pool.Trace(t.Context(), (&run.Run{Scenario: "x"}).Link())
		synctest.Wait()
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		defer cancel()
		stopped := make(chan error, 1)
		go func() { stopped <- (&services{hub: hub, pool: pool}).Shutdown(ctx) }()
		select {
		case err := <-stopped:
			if !errors.Is(err, context.DeadlineExceeded) || !strings.Contains(err.Error(), "simulations still running: 1") {
				t.Errorf("got %v, want a deadline error about the running simulation", err)
			}
		case <-time.After(time.Hour):
			t.Error("Shutdown ignored its deadline")
		}
	})
}

// lastStreamedEvent requests a run as the viewer does, and reads all its events.
func lastStreamedEvent(t *testing.T, ws *websocket.Conn, link string) trace.Event {
	t.Helper()
	if err := ws.WriteMessage(websocket.BinaryMessage, wire.AppendAsk(nil, wire.Ask{ID: 1, Run: link, Until: 1e9})); err != nil {
		t.Fatal(err)
	}
	var events []trace.Event
	for more := true; more; {
		_, b, err := ws.ReadMessage()
		if err != nil {
			t.Fatal(err)
		}
		answer, err := wire.ReadAnswer(b)
		batch, ok := answer.(*wire.Batch)
		if !ok {
			t.Fatalf("%v, %+v", err, answer)
		}
		events, more = append(events, batch.Events...), batch.More
	}
	return events[len(events)-1]
}
