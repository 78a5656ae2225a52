package cli

import (
	"net/http"
	"strings"
	"testing"
	"time"
)

// openLessonRoom returns the code of a new room and its owner's cookie.
func (s *testServer) openLessonRoom(t *testing.T, slug string) (code, owner string) {
	t.Helper()
	return s.openRoomWith(t, "lesson="+slug)
}

func (s *testServer) openRoomWith(t *testing.T, form string) (code, owner string) {
	t.Helper()
	r, err := http.NewRequest("POST", s.url+"en/room/open", strings.NewReader(form))
	mustSucceed(t, err)
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	response, err := http.DefaultTransport.RoundTrip(r)
	mustSucceed(t, err)
	response.Body.Close()
	key := response.Cookies()[0]
	return strings.TrimPrefix(key.Name, "lockstep-room-"), key.Name + "=" + key.Value
}

func TestDemosAreRefusedWithRedis(t *testing.T) {
	c := serveCommand{Demos: true, MaxRooms: 1, RoomSilence: time.Hour, RoomKeep: time.Hour}
	_, err := c.options()
	mustSucceed(t, err)
	c.Redis = "redis://redis.invalid"
	if _, err := c.options(); err == nil || !strings.Contains(err.Error(), "--demos cannot be used with --redis") {
		t.Errorf("got %v", err)
	}
}
