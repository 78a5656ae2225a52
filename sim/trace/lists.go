package trace

// Complete lists of the constants in words.go that users can choose from, in display
// order. Callers must not modify them.
var (
	// LockKinds are all kinds of lock.
	LockKinds = append(Locks[:], LockGetSet, LockRow, LockAdvisory, LockAdvisoryXact)

	// Locks are the kinds of lock that make guarantees or that a library may claim to be.
	Locks = [...]string{
		LockSetNX, LockSetNXExpire, LockSetPX, LockToken, LockWatchdog, LockReentrant, LockRedlock, LockFencing, LockConsensus,
	}

	// Phases are the steps of an algorithm.
	Phases = [...]string{
		PhaseReadClock, PhaseAsk, PhaseReadClockAgain, PhaseCount, PhaseWork, PhaseLetGo, PhaseWait, PhaseLocate, PhaseExpire,
		PhaseConfirm, PhaseNumber, PhaseRead, PhaseWrite, PhaseRenew, PhaseRest, PhaseEnterAgain, PhaseLeaveAgain, PhaseGiveBack,
		PhaseDone, PhaseGaveUp, PhaseUndecided,
	}

	// Rules are the invariants.
	Rules = [...]string{
		RuleMutualExclusion, RuleTwoBelievers, RuleStaleWrite, RuleLostUpdate, RuleOversold, RuleDoubleCharge, RuleDeadlock,
		RuleOrphanKey, RuleForeignRelease, RuleFencingOrder, RuleDoubleVote,
	}

	// Verdicts are the outcomes of a completed run, from best to worst.
	Verdicts = [...]string{VerdictOK, VerdictStuck, VerdictGuarded, VerdictBroken}

	// Outcomes are all values of an End event's Verdict.
	Outcomes = append(Verdicts[:], VerdictIncomplete, VerdictError)
)
