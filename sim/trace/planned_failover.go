package trace

import (
	"slices"
	"strings"
)

// In a run, SENTINEL FAILOVER is a command action whose node is a sentinel. The trace records it as a
// Fault event on that sentinel, and the Promote event that follows has no votes.

// WhatFailover is the value of Event.What for SENTINEL FAILOVER.
const WhatFailover = "failover"

// The reasons for which a sentinel refuses the command, as values of Event.Why.
const (
	WhyFailoverArguments  = "one name required"
	WhyFailoverInProgress = "failover in progress"
	WhyFailoverNoReplica  = "no good replica"
)

// FailoverError returns the text of Sentinel's error reply for one of those reasons. It reports false
// for any other reason, such as the empty one of an accepted command.
func FailoverError(why string) (text string, refused bool) {
	switch why {
	case WhyFailoverArguments:
		return "ERR wrong number of arguments for 'sentinel|failover' command", true
	case WhyFailoverInProgress:
		return "INPROG Failover already in progress", true
	case WhyFailoverNoReplica:
		return "NOGOODSLAVE No suitable replica to promote", true
	}
	return "", false
}

// FailoverCommand returns the command's arguments. A world has one primary, so any name would select it.
func FailoverCommand() []string { return []string{"SENTINEL", "FAILOVER", "mymaster"} }

// IsFailoverCommand reports whether the arguments begin with SENTINEL FAILOVER.
func IsFailoverCommand(args []string) bool {
	return len(args) >= 2 && strings.EqualFold(args[0], "SENTINEL") && strings.EqualFold(args[1], "FAILOVER")
}

// IsFailoverRequest reports whether e records a SENTINEL FAILOVER that the sentinel accepted.
func IsFailoverRequest(e *Event) bool {
	return e.Kind == Fault && e.What == WhatFailover && e.Why == ""
}

// FailoverBehind returns the request that led to a promotion, or nil if the event is no planned promotion.
func FailoverBehind(events []*Event, promotion *Event) *Event {
	if promotion == nil || promotion.Kind != Promote || len(promotion.Votes) > 0 {
		return nil
	}
	for _, e := range slices.Backward(events) {
		if e.Seq < promotion.Seq && IsFailoverRequest(e) && e.Who == promotion.Who {
			return e
		}
	}
	return nil
}
