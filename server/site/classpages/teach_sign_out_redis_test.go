//go:build redis

package classpages

import (
	"context"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"lockstep/server/classroom/roomserver"
	"lockstep/server/connections/redisconn/redistest"
)

func TestSigningOutOnRedis(t *testing.T) {
	redis := redistest.Start(t)
	serve := func() lectern {
		shared, err := roomserver.New(roomserver.Config{
			Redis: redis.Client(t), Pushes: noPushes{}, Limits: roomserver.DefaultLimits(), Log: slog.New(slog.DiscardHandler),
		})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { shared.Shutdown(context.Background()) })
		c := lecternConfig(t, "serve with a token")
		c.Rooms = shared
		return newLectern(t, c)
	}
	here := serve().teach()
	there := serve().withCookies(here.cookies()...)
	there.room = here.room
	isTicked := func() bool { return strings.Contains(endBox.FindString(here.page(signOutPath)), "checked") }

	there.connect("drive")
	if !isTicked() {
		t.Error("the browser's own page on another server counts as another presenter")
	}
	there.withCookies(here.roomCookie()).connect("drive")
	if isTicked() {
		t.Error("a presenter on another server is not noticed")
	}

	redis.Kill()
	if !strings.Contains(here.page(signOutPath), "cannot be read") {
		t.Error("without Redis, the page does not say that its list is incomplete")
	}
	if response, _ := here.send("POST", signOutPath, "end="+here.room); response.StatusCode != http.StatusServiceUnavailable {
		t.Errorf("without Redis, ending the room has status %d, want 503", response.StatusCode)
	}
	if here.roomCookie() == nil {
		t.Error("the browser has lost the key of a room that could not be ended")
	}
	here.post(signOutPath, "")
	if here.roomCookie() != nil {
		t.Error("without Redis, the browser cannot sign out")
	}
}

func (l lectern) roomCookie() *http.Cookie {
	for _, c := range l.cookies() {
		if c.Name == "lockstep-room-"+l.room {
			return c
		}
	}
	return nil
}
