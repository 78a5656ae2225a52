//go:build redis

package releasetest

import "testing"

func TestReleased397d0faRedis(t *testing.T) {
	t.Parallel()
	checkOwnedPages(t, serveReleasedRedis(t, "397d0fa"), "397d0fa", "redis")
}

func TestReleased7ea4171Redis(t *testing.T) {
	t.Parallel()
	checkOwnedPages(t, serveReleasedRedis(t, "7ea4171"), "7ea4171", "redis")
}
