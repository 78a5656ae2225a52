package classpages

import (
	"net/http"
	"net/url"
	"testing"
	"testing/synctest"

	"lockstep/server/classroom/roomserver"
)

func TestWrongHostKeysAreLimited(t *testing.T) {
	c := withClasses(t, newRoomSite(t, "").site.config)
	c.HostKey = roomserver.NewTokenGate("right", nil)
	s := roomSite{t, buildSite(t, c)}
	table := "/en/" + s.do("POST", "/en/class", url.Values{"title": {"Locks"}}).Header.Get("Location")
	enter := func(key string) int { return s.do("POST", table, url.Values{"do": {"open"}, "key": {key}}).StatusCode }

	synctest.Test(t, func(t *testing.T) { // no time passes, so the limit does not refill
		for range 10 {
			if got := enter("guess"); got != http.StatusForbidden {
				t.Fatalf("an early guess has status %d, want 403", got)
			}
		}
		if got := enter("guess"); got != http.StatusTooManyRequests {
			t.Errorf("the eleventh guess has status %d, want 429", got)
		}
	})
}
