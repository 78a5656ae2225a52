package invariants

import (
	"slices"

	"lockstep/sim/trace"
)

// twoBelievers checks that no two clients believe they hold the same key. Each overlap is
// reported once, when it begins: at a Hold, at a renewal after the validity time ended, or
// when a clock steps back.
func twoBelievers(v *view, e *trace.Event, report reportFunc) {
	if v.who == nil {
		return
	}
	mine := v.believedTenure(v.who)
	if mine == nil {
		return
	}
	for i := range v.clients {
		other := &v.clients[i]
		theirs := v.believedTenure(other)
		if other == v.who || theirs == nil || !overlap(mine.keys, theirs.keys) || v.mayShare(mine, theirs) || !v.recordOverlap(v.who.tenure, other.tenure) {
			continue
		}
		key, _ := firstShared(mine.keys, theirs.keys)
		report(trace.Event{
			Rule: trace.RuleTwoBelievers, Who: e.Who, With: v.name(i), Key: key, Resource: mine.resource, Since: e.T,
			Detail: v.name(i) + " believes that it holds " + key + " too",
		})
	}
}

// recordOverlap records that two holding periods overlap, and reports whether the overlap is
// new.
func (v *view) recordOverlap(a, b int) bool {
	later := &v.tenures[max(a, b)]
	if slices.Contains(later.overlaps, min(a, b)) {
		return false
	}
	later.overlaps = append(later.overlaps, min(a, b))
	return true
}
