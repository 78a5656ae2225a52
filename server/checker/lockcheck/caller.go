package lockcheck

import (
	"slices"

	"lockstep/server/checker/requirements"
)

// The order and the atomicity of a lock's commands are the same for every caller. These probes test
// only that, and these requirements need them in order to pass.
var (
	lockProbes = []*probe{
		betweenSteps, halfOfNodes, mixedQuorum, lateGrants, slowAcquisition, crashes,
		waiter, staleHolder, expiredKey, fencingTokens, knownLimits,
	}
	lockRequirements = []requirements.ID{
		requirements.MajorityQuorum,
		requirements.CrashRecovery,
		requirements.OwnerOnlyRelease,
		requirements.OwnerOnlyRenewal,
		requirements.ValidityCheck,
		requirements.FailedAttemptCleanup,
		requirements.FencingOrder,
	}
)

// isCaller reports whether the program only calls a lock that has been probed, and passes it nothing
// that could change the outcome of [lockProbes].
func (c *checker) isCaller() bool {
	sendsItself := func(cmd *command) bool { return cmd.onLock && !slices.Contains(c.options.Probed, cmd.pos) }
	for _, h := range c.ordinaryRuns() {
		if slices.ContainsFunc(h.commands, sendsItself) {
			return false
		}
	}
	plainLock := len(c.nodes) == 1 && c.section.fence == 0 && c.options.ReadSide == ""
	return plainLock && c.ttl > 0 && !c.tokensCollide
}

// leftToLock keeps a caller from passing what was not checked for it.
func leftToLock() (results []result) {
	for _, id := range lockRequirements {
		results = append(results, inapplicable(id, text("skip.caller")))
	}
	return results
}

// ProbedFully reports whether the lock's callers can rely on this check. See [Options.Probed].
func (r *Report) ProbedFully() bool {
	return !r.Stopped && !slices.ContainsFunc(r.NotChecked, func(s Skipped) bool { return slices.Contains(lockRequirements, s.ID) })
}
