//go:build redis

package releasetest

import "testing"

func TestReleasedEefd3c6Redis(t *testing.T) {
	t.Parallel()
	checkOwnedRooms(t, serveReleasedRedis(t, "eefd3c6"), "eefd3c6", "redis")
}
