package clitest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"lockstep/sim/trace"
	"lockstep/web/wire"
)

// EnterToken gives the server its instructor token, so that the later requests of [Server.Get],
// [Server.Expect] and [Server.Submit] are an instructor's.
func (s *Server) EnterToken(t *testing.T, token string) *Server {
	t.Helper()
	s.instructor = s.Submit(t, "/en/class", "token="+token, "lockstep-instructor").String() // without a title, it creates no class
	return s
}

// Submit posts a form, and returns the name and value of the cookie with the given prefix that the reply sets.
func (s *Server) Submit(t *testing.T, path, form, cookiePrefix string) *http.Cookie {
	t.Helper()
	r, err := http.NewRequest("POST", s.URL+path[1:], strings.NewReader(form))
	MustSucceed(t, err)
	r.Header = http.Header{"Cookie": {s.instructor}, "Content-Type": {"application/x-www-form-urlencoded"}}
	response, err := http.DefaultTransport.RoundTrip(r)
	MustSucceed(t, err)
	response.Body.Close()

	for _, cookie := range response.Cookies() {
		if strings.HasPrefix(cookie.Name, cookiePrefix) && cookie.HttpOnly {
			return &http.Cookie{Name: cookie.Name, Value: cookie.Value}
		}
	}
	t.Fatalf("POST %s: status %d, without an HttpOnly cookie %s", path, response.StatusCode, cookiePrefix)
	return nil
}

func (s *Server) Get(t *testing.T, path string) string {
	t.Helper()
	r, err := http.NewRequest("GET", s.URL+path, nil)
	MustSucceed(t, err)
	r.Header.Set("Cookie", s.instructor)
	resp, err := http.DefaultClient.Do(r)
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

// Expect sends a GET, or a POST if form is set, and checks the status. It returns the
// body, or the location of a redirect.
func (s *Server) Expect(t *testing.T, status int, path, cookie, form string) string {
	t.Helper()
	method := http.MethodGet
	if form != "" {
		method = http.MethodPost
	}
	r, err := http.NewRequest(method, s.URL+path[1:], strings.NewReader(form))
	MustSucceed(t, err)
	r.Header = http.Header{"Cookie": {cookie, s.instructor}, "Content-Type": {"application/x-www-form-urlencoded"}}
	resp, err := http.DefaultTransport.RoundTrip(r)
	MustSucceed(t, err)
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != status {
		t.Errorf("%s %s: status %d, want %d (%v)", method, path, resp.StatusCode, status, err)
	}
	return cmp.Or(resp.Header.Get("Location"), string(body))
}

// CallJSON sends a GET, or a POST if body is set, and returns the status and the decoded reply.
func (s *Server) CallJSON(t *testing.T, path, cookie string, body map[string]any) (status int, reply map[string]any) {
	t.Helper()
	method, content := http.MethodGet, []byte(nil)
	if body != nil {
		var err error
		method = http.MethodPost
		content, err = json.Marshal(body)
		MustSucceed(t, err)
	}
	r, err := http.NewRequest(method, s.URL+path[1:], bytes.NewReader(content))
	MustSucceed(t, err)
	r.Header = http.Header{"Cookie": {cookie}, "Content-Type": {"application/json"}}
	response, err := http.DefaultClient.Do(r)
	MustSucceed(t, err)
	defer response.Body.Close()
	if response.StatusCode == http.StatusOK {
		MustSucceed(t, json.NewDecoder(response.Body).Decode(&reply))
	}
	return response.StatusCode, reply
}

func PostJSON[T any](t *testing.T, s *Server, status int, path, cookie string, request map[string]any) (reply T) {
	t.Helper()
	body, err := json.Marshal(request)
	MustSucceed(t, err)
	MustSucceed(t, json.Unmarshal([]byte(s.Expect(t, status, path, cookie, string(body))), &reply))
	return reply
}

func GetJSON[T any](t *testing.T, s *Server, path, cookie string) (reply T) {
	t.Helper()
	MustSucceed(t, json.Unmarshal([]byte(s.Expect(t, 200, path, cookie, "")), &reply))
	return reply
}

type ClassReply struct {
	Token, Error string
	Ungraded     []string
}

func Classwork(t *testing.T, s *Server, status int, action string, request map[string]any) ClassReply {
	t.Helper()
	return PostJSON[ClassReply](t, s, status, "/en/classwork/"+action, "", request)
}

func (s *Server) DialSocket(t *testing.T, path, cookie string) *websocket.Conn {
	t.Helper()
	ws, _, err := websocket.DefaultDialer.Dial("ws"+strings.TrimPrefix(s.URL, "http")+path, http.Header{"Cookie": {cookie}})
	MustSucceed(t, err)
	ws.SetReadDeadline(time.Now().Add(time.Minute))
	return ws
}

// LastStreamedEvent requests a run as the viewer does, and reads all its events.
func LastStreamedEvent(t *testing.T, ws *websocket.Conn, link string) trace.Event {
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
