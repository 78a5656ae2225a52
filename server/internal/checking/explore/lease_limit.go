package explore

import (
	"slices"

	"lockstep/internal/analysis/diagnosis"
	"lockstep/sim/because"
	"lockstep/sim/trace"
)

// leaseLimits are the causes that also break a correct lock with a TTL.
var leaseLimits = []string{
	because.Paused, because.NodeClock, because.DataLost, because.Flushed, because.Evicted, because.Promoted,
	because.WriteDelayed, because.WriteDuplicated, string(diagnosis.WatchdogPaused),
}

// circumstances are the causes that only name a fault behind another cause.
var circumstances = []string{
	because.Partitioned, because.Slowed, because.MessageLost, because.MessageFault, because.NodeDown,
	because.PausedInSection, because.PausedWithKey,
}

// programClaim returns the key of the phrase that says how a program's failure relates to the lock
// check. If every cause would also break a correct lock with a TTL, such as a long pause, the
// phrase calls it a limit of such locks. Otherwise the failure may be a bug in the program.
func programClaim(events []trace.Event) string {
	pointers := because.Pointers(events)
	why := because.Of(pointers)
	causes := slices.DeleteFunc(because.Causes(pointers, &why), func(c because.Cause) bool { return slices.Contains(circumstances, c.Kind) })
	other := func(c because.Cause) bool { return !slices.Contains(leaseLimits, c.Kind) }
	ownFault := slices.ContainsFunc(why.Events, func(e *trace.Event) bool { return e.Rule == trace.RuleForeignRelease })
	if len(causes) == 0 || ownFault || slices.ContainsFunc(causes, other) || len(because.UnlockedEntries(pointers)) > 0 {
		return "explore.program-claim"
	}
	return "explore.program-limit"
}
