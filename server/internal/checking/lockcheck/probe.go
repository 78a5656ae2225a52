package lockcheck

import (
	"cmp"
	"slices"
)

// A probe plays runs with chosen faults and judges them. One probe may judge several
// requirements, and a check plays it once for all of them.
type probe struct {
	// holder and permit play the probe for the holder of a lock and of a semaphore's permit. A
	// role without a function is not probed.
	holder func(*checker) []result
	permit func(*semaphore) []result

	// early marks a probe that is played before the others, because they use what it measures or
	// because its findings usually end the check.
	early bool
}

var (
	clientClocks      = &probe{permit: (*semaphore).probeClientClocks, early: true}
	simultaneousStart = &probe{holder: (*checker).probeSimultaneousStart, permit: (*semaphore).probeRaces, early: true}
	betweenSteps      = &probe{holder: (*checker).probeAcquireSteps}
	exhaustedRetries  = &probe{holder: (*checker).probeExhaustedRetries, permit: (*semaphore).probePatience}
	staggeredLeases   = &probe{permit: (*semaphore).probeStaggeredLeases}
	overlappingCalls  = &probe{holder: (*checker).probeOverlappingCalls, permit: (*semaphore).probeCalls}
	halfOfNodes       = &probe{holder: (*checker).probeQuorum, permit: (*semaphore).probeQuorum}
	failedNodes       = &probe{holder: (*checker).probeFailedNodes, permit: (*semaphore).probeFailedNodes}
	crashes           = &probe{holder: (*checker).probeRecovery, permit: (*semaphore).probeLeaks}
	staleHolder       = &probe{holder: (*checker).probeOwnership, permit: (*semaphore).probeOwnership}
	lateCall          = &probe{holder: (*checker).probeLateCall}
	endOfWork         = &probe{holder: (*checker).probeRelease, permit: (*semaphore).probeFailedWork}
	slowAcquisition   = &probe{holder: (*checker).probeValidity, permit: (*semaphore).probeValidity}
	fencingTokens     = &probe{holder: (*checker).probeFencing, permit: (*semaphore).probeFencing}
	readers           = &probe{holder: (*checker).probeReaders}
	knownLimits       = &probe{holder: (*checker).probeLimits, permit: (*semaphore).probeLimits}
	longWork          = &probe{
		holder: func(c *checker) []result { return c.probeRenewal(c.judgeRenewals) },
		permit: func(s *semaphore) []result { return s.probeRenewal(s.judgeRenewals) },
	}
)

// chosen returns the requirements to check, in the order of a report.
func (c *checker) chosen() []requirement {
	return filter(table, func(r requirement) bool { return len(c.options.Only) == 0 || slices.Contains(c.options.Only, r.id) })
}

// neededProbes returns the early or the other probes of the chosen requirements.
func (c *checker) neededProbes(early bool) (probes []*probe) {
	for _, r := range c.chosen() {
		for _, p := range r.probes {
			if p.early == early && !slices.Contains(probes, p) {
				probes = append(probes, p)
			}
		}
	}
	if !early && len(c.options.Only) == 0 {
		probes = append(probes, knownLimits)
	}
	return probes
}

// playProbes plays the early or the other probes that the check needs, for the holder of a lock
// or, if s is not nil, of a permit.
func (c *checker) playProbes(s *semaphore, early bool) []result {
	var tasks []task
	for _, p := range c.neededProbes(early) {
		tasks = append(tasks, func() (results []result) {
			if s == nil && p.holder != nil {
				results = p.holder(c)
			} else if s != nil && p.permit != nil {
				results = p.permit(s)
			}
			for i := range results {
				results[i].probe = p
			}
			return results
		})
	}
	return c.all(tasks...)
}

// byPrecedence orders the results about one requirement as its entry lists their probes.
func byPrecedence(a, b result) int {
	rank := func(r result) int {
		probes := r.id.requirement().probes
		if i := slices.Index(probes, r.probe); i >= 0 || r.probe == nil {
			return i
		}
		return len(probes)
	}
	return cmp.Compare(rank(a), rank(b))
}
