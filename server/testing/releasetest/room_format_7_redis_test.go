//go:build redis

package releasetest

import "testing"

func TestReleasedDadbb33Redis(t *testing.T) {
	t.Parallel()
	checkOwnedRooms(t, serveReleasedRedis(t, "dadbb33"), "dadbb33", "redis")
}
