package trace

import "slices"

// The lists in this file are in display order, and callers must not modify them.

// The kinds of lock. [LockProgram] is in none of these lists.
var (
	// Locks are the kinds of lock that make guarantees or that a library may claim to be.
	Locks = []string{
		LockSetNX, LockSetNXExpire, LockSetPX, LockToken, LockWatchdog,
		LockReentrant, LockRedlock, LockFencing, LockConsensus,
	}

	// LockKinds are Locks and the other built-in kinds that can take their place in a scenario.
	LockKinds = slices.Concat(Locks, []string{LockGetSet, LockRow, LockAdvisory, LockAdvisoryXact})

	// SharedLockKinds are the kinds that admit several holders, or take several keys in turn. They are
	// not interchangeable with LockKinds.
	SharedLockKinds = []string{LockCounter, LockSemaphore, LockReadWrite, LockNested}
)

// Phases are the steps of the built-in algorithms. They omit the phases that only programs and real
// clients have, such as [PhaseSleep].
var Phases = []string{
	PhaseReadClock, PhaseAsk, PhaseReadClockAgain, PhaseCount, PhaseWork, PhaseLetGo, PhaseWait,
	PhaseLocate, PhaseExpire, PhaseConfirm, PhaseNumber, PhaseRead, PhaseWrite, PhaseRenew, PhaseRest,
	PhaseEnterAgain, PhaseLeaveAgain, PhaseGiveBack, PhaseDone, PhaseGaveUp, PhaseUndecided,
}

// The invariants.
var (
	// Rules are the invariants of a lock with one holder.
	Rules = []string{
		RuleMutualExclusion, RuleTwoBelievers, RuleStaleWrite, RuleLostUpdate, RuleOversold, RuleDoubleCharge,
		RuleDeadlock, RuleOrphanKey, RuleForeignRelease, RuleFencingOrder, RuleDoubleVote,
	}

	// AllRules are Rules, followed by those of shared locks, scheduled jobs, conditional updates and traffic.
	AllRules = slices.Concat(
		Rules,
		[]string{RuleOverCapacity, RuleReaderWrites, RuleCircularWait, RuleDuplicateRun, RuleDoubleSale},
		TrafficRules,
	)
)

// The values of an End event's Verdict.
var (
	// Verdicts are the outcomes of a completed run, from best to worst.
	Verdicts = []string{VerdictOK, VerdictStuck, VerdictGuarded, VerdictBroken}

	// Outcomes are Verdicts, followed by the outcomes of a run that could not be judged.
	Outcomes = slices.Concat(Verdicts, []string{VerdictIncomplete, VerdictError})
)
