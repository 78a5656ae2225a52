//go:build redis

package cli

import "testing"

func TestReleased80b8151Redis(t *testing.T) {
	t.Parallel()
	held := releasedJSON[ninthReleaseData](t, ninthRelease+"held.json")
	held.checkRooms(t, serveReleasedRedis(t, ninthRelease), held.Redis)
}
