package labels

import "lockstep/sim/trace"

// GuaranteePhrase returns the phrase key for whether e's rule was guaranteed under the run's
// faults.
func GuaranteePhrase(e *trace.Event) string {
	if e.Promised {
		return "scene.promised"
	}
	return "scene.not-promised"
}

// RulePhrase returns the phrase key for the rule that e violates.
func RulePhrase(e *trace.Event) string {
	switch e.Rule {
	case trace.RuleMutualExclusion:
		return "scene.two-inside"
	case trace.RuleTwoBelievers:
		return "scene.two-believe"
	case trace.RuleStaleWrite:
		return "scene.stale-write"
	case trace.RuleLostUpdate:
		return "scene.lost-update"
	case trace.RuleOversold:
		return "scene.oversold"
	case trace.RuleDoubleSale:
		return "scene.double-sale"
	case trace.RuleDoubleCharge:
		return "scene.double-charge"
	case trace.RuleDuplicateRun:
		return "scene.duplicate-run"
	case trace.RuleDeadlock:
		return "scene.deadlock"
	case trace.RuleOrphanKey:
		return "scene.orphan-key"
	case trace.RuleForeignRelease:
		return "scene.foreign-release"
	case trace.RuleFencingOrder:
		return "scene.fencing-order"
	case trace.RuleOverCapacity, trace.RuleReaderWrites, trace.RuleCircularWait, trace.RuleStaleRead, trace.RuleOverload,
		trace.RuleUnanswered, trace.RuleLostMessage, trace.RuleDuplicateEffect, trace.RuleOverLimit, trace.RuleUnderLimit:
		return "scene." + e.Rule
	case trace.RuleDoubleVote:
		return "scene.double-vote"
	}
	return "scene.rule-broken"
}
