// Package plannedfailover defines how SENTINEL FAILOVER appears in a run and in its trace.
//
// In a run, it is a command action whose node is a sentinel. The trace records it as a Fault event on
// that sentinel, and the Promote event that follows has no votes.
package plannedfailover

import (
	"slices"
	"strings"

	"lockstep/sim/trace"
)

// What is the value of Event.What for the command.
const What = "failover"

// The reasons for which a sentinel refuses the command, as values of Event.Why.
const (
	WhyArguments  = "one name required"
	WhyInProgress = "failover in progress" // INPROG
	WhyNoReplica  = "no good replica"      // NOGOODSLAVE
)

// Command returns the command's arguments. A world has one primary, so any name would select it.
func Command() []string { return []string{"SENTINEL", "FAILOVER", "mymaster"} }

// IsCommand reports whether the arguments begin with SENTINEL FAILOVER.
func IsCommand(args []string) bool {
	return len(args) >= 2 && strings.EqualFold(args[0], "SENTINEL") && strings.EqualFold(args[1], "FAILOVER")
}

// IsRequest reports whether e records a SENTINEL FAILOVER that the sentinel accepted.
func IsRequest(e *trace.Event) bool { return e.Kind == trace.Fault && e.What == What && e.Why == "" }

// Behind returns the request that led to a promotion, or nil if the event is no planned promotion.
func Behind(events []*trace.Event, promotion *trace.Event) *trace.Event {
	if promotion == nil || promotion.Kind != trace.Promote || len(promotion.Votes) > 0 {
		return nil
	}
	for _, e := range slices.Backward(events) {
		if e.Seq < promotion.Seq && IsRequest(e) && e.Who == promotion.Who {
			return e
		}
	}
	return nil
}
