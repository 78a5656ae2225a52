//go:build redis && unix

package demo

import "testing"

var realServers = servers{simulated: false}

func TestOnRealRedis(t *testing.T) { realServers.runSharedTests(t) }

func TestEarlierRuns(t *testing.T) {
	t.Parallel()
	testEarlierRuns(t, realServers)
}

func TestPlannedFailoverWaitsForThePresenter(t *testing.T) {
	testPlannedFailoverWaitsForThePresenter(t, realServers)
}
