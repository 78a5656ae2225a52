package cli

import (
	"net/http"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/gorilla/websocket"

	"lockstep/server/internal/redisconn/redistest"
)

func (s *testServer) waitUntilReady(t *testing.T) {
	t.Helper()
	redistest.WaitFor(t, "Redis", func() bool { return strings.Contains(s.get(t, "metrics"), "\nlockstep_redis_up 1") })
}

// newSession opens a socket and returns the session cookie that the server sets, if any.
func (s *testServer) newSession(t *testing.T, cookie string) string {
	t.Helper()
	ws, response, err := websocket.DefaultDialer.Dial("ws"+strings.TrimPrefix(s.url, "http")+"ws", http.Header{"Cookie": {cookie}})
	mustSucceed(t, err)
	ws.Close()
	cookie, _, _ = strings.Cut(response.Header.Get("Set-Cookie"), ";")
	return cookie
}

func TestTreeDigest(t *testing.T) {
	file := func(text string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(text)} }
	original := treeDigest(fstest.MapFS{"a/one.md": file("x")})
	if treeDigest(fstest.MapFS{"a/one.md": file("x"), ".git/index": file("y"), "a/.DS_Store": file("z")}) != original {
		t.Error("hidden files change the digest")
	}
	if treeDigest(fstest.MapFS{"a/one.md": file("y")}) == original || treeDigest(fstest.MapFS{"a/two.md": file("x")}) == original {
		t.Error("an edit or a rename does not change the digest")
	}
}

func TestDocumentedACLRuleIsTheTestedOne(t *testing.T) {
	page, err := os.ReadFile("../../docs/scaling.md")
	mustSucceed(t, err)
	wantContains(t, string(page), ">PASSWORD "+redistest.ACLRule+"\n")
}
