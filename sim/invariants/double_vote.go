package invariants

import (
	"slices"
	"strconv"

	"lockstep/sim/trace"
)

// doubleVote checks that a client that acquires a lock has a quorum of distinct nodes.
func doubleVote(_ *view, e *trace.Event, report reportFunc) {
	if !e.OK {
		return
	}
	found := trace.Event{Rule: trace.RuleDoubleVote, Who: e.Who, Since: e.T}
	for i, id := range e.Acks {
		if slices.Contains(e.Acks[:i], id) {
			found.Node, found.Detail = id, string(id)+" was counted twice"
			report(found)
			return
		}
	}
	if len(e.Acks) < e.Need {
		found.Detail = strconv.Itoa(len(e.Acks)) + " nodes said OK, and " + strconv.Itoa(e.Need) + " are needed"
		report(found)
	}
}
