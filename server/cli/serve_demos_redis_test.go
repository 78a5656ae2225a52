//go:build redis

package cli

import (
	"net"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"lockstep/server/live/realredis"
	"lockstep/server/live/realredis/realtest"
)

func TestServeDemos(t *testing.T) {
	s := serve(t, "--demos")
	key := s.DemoKey
	code, owner := s.OpenLessonRoom(t, "redlock-in-five-steps")
	at, host := "/en/room/"+code, owner+"; lockstep-demos="+key
	refused := func(t *testing.T, status int, cookie, form, why string) {
		t.Helper()
		if got := strings.TrimSpace(s.Expect(t, status, at+"/demo", cookie, form)); got != why {
			t.Errorf("%s: refused with %q, want %q", form, got, why)
		}
	}
	// start returns the address of the demo's first server.
	start := func(t *testing.T, name string) string {
		t.Helper()
		s.Expect(t, 204, at+"/demo", host, "do=start&name="+name)
		address := regexp.MustCompile(`127\.0\.0\.1:\d+`).FindString(s.Expect(t, 200, at+"/live/frame", owner, ""))
		if !listens(address) {
			t.Fatalf("%s: nothing listens at %q", name, address)
		}
		return address
	}

	t.Run("both keys are needed", func(t *testing.T) {
		refused(t, 403, owner, "do=start&name=sandbox", "demo-key")
		refused(t, 403, owner+"; lockstep-demos=", "do=start&name=sandbox", "demo-key")
		refused(t, 403, "lockstep-demos="+key, "do=start&name=sandbox", "not-owner")
		refused(t, 403, owner, "do=key&key=wrong", "demo-wrong-key")
		refused(t, 400, host, "do=start&name=other", "unknown")
		s.Expect(t, 204, at+"/demo", owner, "do=key&key=+"+strings.ToLower(key))
		for _, lang := range []string{"en", "zh"} {
			if page := s.Expect(t, 200, "/"+lang+"/room/"+code+"/drive", host, ""); strings.Contains(page, key) || !strings.Contains(page, `data-name="sandbox"`) {
				t.Errorf("%s: the presenter's page shows the key, or lacks the menu", lang)
			}
		}
	})
	t.Run("a sandbox ends with its scene", func(t *testing.T) {
		address := start(t, "sandbox")
		if !strings.Contains(s.Expect(t, 200, at, "", ""), `data-live="sandbox"`) {
			t.Error("a viewer's page does not show the sandbox")
		}
		s.RoomCommand(t, code, owner, `{"n":1,"do":"scene","index":1}`)
		for deadline := time.Now().Add(time.Minute); listens(address); time.Sleep(10 * time.Millisecond) {
			if time.Now().After(deadline) {
				t.Fatal("the sandbox outlived its scene")
			}
		}
		if strings.Contains(s.Expect(t, 200, at, "", ""), "data-live=") {
			t.Error("a viewer's page still shows the sandbox")
		}
		s.Expect(t, 404, at+"/live/frame", owner, "")
	})
	t.Run("one form takes both codes", func(t *testing.T) {
		class := createClass(t, s, "title=Locks").code
		follow := func(path string) string {
			response, err := http.Get(s.URL + path)
			mustSucceed(t, err)
			response.Body.Close()
			return response.Status + " " + response.Request.URL.Path
		}
		for path, want := range map[string]string{
			"en/class?code=" + code: "200 OK " + at, "en/class?code=" + class: "200 OK /en/class/" + class, "r/" + class: "200 OK /en/class/" + class,
			"en/room?code=" + strings.ToLower(class): "200 OK /en/class/" + class, "en/class?code=222222": "404 Not Found /en/room/222222",
		} {
			if got := follow(path); got != want {
				t.Errorf("%s leads to %s, want %s", path, got, want)
			}
		}
		for range 400 { // a lecture hall at one address
			s.Expect(t, 303, "/en/room/"+class, "", "")
		}
		s.Expect(t, 200, at, "", "")
	})
	t.Run("real processes end with the server", func(t *testing.T) {
		_, err := realredis.Program()
		realtest.Must(t, err)
		if !regexp.MustCompile(`(?s)"demo:redlock-crash".*"demo:redlock-no-fencing"`).MatchString(s.Expect(t, 200, "/zh/room/"+code+"/drive", host, "")) {
			t.Error("the translated lesson does not offer its demos in order")
		}
		address := start(t, "redlock-no-fencing")
		other, otherOwner := s.OpenLessonRoom(t, "redlock-in-five-steps")
		s.Expect(t, 409, "/en/room/"+other+"/demo", otherOwner+"; lockstep-demos="+key, "do=start&name=sandbox")
		if status := s.Stop(); status != exitOK || listens(address) {
			t.Errorf("exit status %d; Redis still listens: %v", status, listens(address))
		}
	})
}

// listens reports whether a server that the test has started still accepts connections.
func listens(address string) bool {
	conn, err := net.Dial("tcp", address)
	if err == nil {
		conn.Close()
	}
	return err == nil
}
