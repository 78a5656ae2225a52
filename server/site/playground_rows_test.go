package site

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"lockstep/server/runs"
	"lockstep/server/testing/coursetest"
	"lockstep/sim/trace"
)

// rowsServer serves only the rows, and counts their runs.
type rowsServer struct {
	*rowsAPI
	pool   Runs
	played int
	onPlay func()
}

func useBuiltinScenarios(t *testing.T, c *Config) {
	c.Library = coursetest.Library(t)
	pool := runs.NewLibraryPool(1, 1<<20, c.Library)
	t.Cleanup(func() { pool.Close(context.Background()) })
	c.Runs = pool
}

func newRowsServer(t *testing.T) *rowsServer {
	s := &rowsServer{onPlay: func() {}}
	newSiteWith(t, func(c *Config) {
		useBuiltinScenarios(t, c)
		s.rowsAPI, s.pool = newRowsAPI(c), c.Runs
	})
	s.runs = s
	return s
}

func (s *rowsServer) Trace(ctx context.Context, link string) (runs.Trace, error) {
	s.played++
	s.onPlay()
	return s.pool.Trace(ctx, link)
}

func (s *rowsServer) Lend(ctx context.Context, link string, _ runs.LendOptions, read func([]trace.Event)) error {
	return lendTrace(ctx, s, link, read)
}

func (s *rowsServer) request(ctx context.Context, path string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	s.serve(w, httptest.NewRequestWithContext(ctx, http.MethodGet, path, nil))
	return w
}

func TestRowsLinkToTheirRuns(t *testing.T) {
	var pool Runs
	s, _ := newSiteWith(t, func(c *Config) {
		useBuiltinScenarios(t, c)
		pool = c.Runs
	})
	var typed, linked rowsReply
	json.Unmarshal(get(s, "/en/rows?setup=redlock&ttl=30&work=2s&only=fields").Body.Bytes(), &typed)
	w := get(s, "/en/rows?run="+typed.Run)
	if json.Unmarshal(w.Body.Bytes(), &linked); len(typed.Rows) != 0 || len(linked.Rows) != 6 || linked.Run != typed.Run {
		t.Fatalf("got %+v, and then %s", typed, w.Body)
	}
	pause := linked.Rows[0]
	played, err := pool.Trace(t.Context(), pause.Run)
	if err != nil || played.Events[len(played.Events)-1].Verdict != trace.VerdictBroken {
		t.Errorf("the row's run is not damaged: %v", err)
	}
	if pause.Wait != "up to 30\u00a0s" || pause.Result != "Breaks at about 28\u00a0s or more" || len(pause.Remedies) != 1 || pause.Remedies[0] != (rowRemedy{"fencing", "Fencing"}) {
		t.Errorf("got %+v", pause)
	}
}

func TestOnlyTheShopsOwnTimesHaveAPrompt(t *testing.T) {
	s := newRowsServer(t)
	for query, want := range map[string]bool{"setup=single": true, "setup=single&ttl=6": false, "setup=single&work=4.5": false} {
		var reply struct{ Conclusion struct{ Kind, Prompt string } }
		json.Unmarshal(s.request(t.Context(), "/en/rows?"+query).Body.Bytes(), &reply)
		if c := reply.Conclusion; c.Kind != "longer" || (c.Prompt != "") != want {
			t.Errorf("%s: got %+v, want the advice \"longer\", with a prompt: %t", query, c, want)
		}
	}
}

func TestTheReplyHasAConclusionThatCanBeEntered(t *testing.T) {
	s := newRowsServer(t)
	conclude := func(query string) (reply struct {
		Run        string
		Conclusion *struct{ Kind, Enter, Button string }
	}) {
		json.Unmarshal(s.request(t.Context(), "/en/rows?"+query).Body.Bytes(), &reply)
		return reply
	}
	short := conclude("setup=single&ttl=5&work=4")
	if c := short.Conclusion; c == nil || c.Kind != "longer" || c.Enter != "ttl=15s" || c.Button != "Try 15\u00a0s" {
		t.Fatalf("got %+v", c)
	}
	if c := conclude("run=" + short.Run + "&" + short.Conclusion.Enter).Conclusion; c == nil || c.Kind != "breaks" || c.Enter != "fencing=on" {
		t.Errorf("after the button: got %+v", c)
	}
	for _, query := range []string{"setup=single&only=fields", "scenario=first-lock"} {
		if reply := conclude(query); reply.Run == "" || reply.Conclusion != nil {
			t.Errorf("%s: got %+v", query, reply)
		}
	}
}

func TestRowsRefuseBadInputWithoutSimulating(t *testing.T) {
	s := newRowsServer(t)
	for path, want := range map[string]string{
		"/zh/rows?ttl=soon":       `1.5 分钟。","field":"ttl"`,
		"/ms/rows?work=2h":        `melebihi 60 min`,
		"/en/rows?setup=etcd":     `single, sentinel, redlock`,
		"/en/rows?run=%21":        `link is damaged`,
		"/en/rows?scenario=shopp": `shopp`,
	} {
		if w := s.request(t.Context(), path); w.Code != http.StatusBadRequest || !strings.Contains(w.Body.String(), want) || s.played > 0 {
			t.Errorf("%s: got %d %s after %d runs", path, w.Code, w.Body, s.played)
		}
	}
}

func TestOnlyNewRowsCostRuns(t *testing.T) {
	s := newRowsServer(t)
	s.request(t.Context(), "/en/rows")
	s.played = 0
	for _, path := range []string{"/zh/rows", "/en/rows?ttl=5&setup=sentinel&timings=slowed", "/en/rows?ttl=6&only=fields", "/en/rows?scenario=stampede"} {
		if w := s.request(t.Context(), path); w.Code != http.StatusOK || s.played > 0 {
			t.Errorf("%s: got %d after %d runs, want 200 after none", path, w.Code, s.played)
		}
	}
}

func TestCanceledRowsStopAndAreNotCached(t *testing.T) {
	s := newRowsServer(t)
	ctx, cancel := context.WithCancel(t.Context())
	s.onPlay = cancel
	if w := s.request(ctx, "/en/rows?setup=single"); w.Code == http.StatusOK || s.played != 1 {
		t.Errorf("got %d after %d runs", w.Code, s.played)
	}
	if w := s.request(t.Context(), "/en/rows?setup=single"); !strings.Contains(w.Body.String(), "key lost in the restart") {
		t.Errorf("got %s", w.Body)
	}
}
