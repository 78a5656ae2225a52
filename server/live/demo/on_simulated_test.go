//go:build long && unix

package demo

import "testing"

var simulatedServers = servers{simulated: true}

func TestOnSimulatedServers(t *testing.T) { simulatedServers.runSharedTests(t) }

// The simulated demos have the same deciding lines and conclusions as the runs on real Redis.
func TestSimulatedDemosEndAsTheEarlierRuns(t *testing.T) {
	t.Parallel()
	testEarlierRuns(t, simulatedServers)
}

func TestSimulatedPlannedFailoverWaitsForThePresenter(t *testing.T) {
	testPlannedFailoverWaitsForThePresenter(t, simulatedServers)
}
