//go:build linux

package clustertest

import (
	"os"
	"testing"

	"lockstep/server/internal/redisconn/redistest"
	"lockstep/server/real/realtest"
)

func TestSentinelFailover(t *testing.T) {
	longTest(t)
	voteThroughSentinelFailover(t, redistest.StartGroup(t))
}

func TestSentinelFailoverOnValkey(t *testing.T) {
	if testing.Short() {
		t.Skip("starts several servers")
	}
	path := os.Getenv("PATH")
	t.Setenv("PATH", realtest.ValkeyPath(t))
	group := redistest.StartGroup(t)
	t.Setenv("PATH", path)
	voteThroughSentinelFailover(t, group)
}

func voteThroughSentinelFailover(t *testing.T, group *redistest.Group) {
	c := startServers(t, 2, "--redis", group.URL()).openRoom().startClass(classSize / 10)
	defer c.violations.report(t.Errorf)
	c.voteThrough("before the failover", func(*poll) {})
	c.voteThrough("lose the primary", func(p *poll) {
		group.FailOver(t)
		p.waitForVotes(c.viewers)

		// Replication is asynchronous, so the primary's last votes may have been lost.
		c.violations.mu.Lock()
		defer c.violations.mu.Unlock()
		delete(c.violations.byKind, lostVote)
	})
	c.checkSameState()
	c.waitForPages()
	for _, s := range c.running() {
		c.checkExport(s)
	}
}
