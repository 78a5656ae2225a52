package verdict

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/availability"
	"lockstep/sim/because"
)

// inOrderOfTime sorts causes by their fault, or else by the loss of the key. A cause without an event is a
// remark, which stays after the cause before it. The quorum that outages left follows all of them.
func inOrderOfTime(causes []because.Cause) []*because.Cause {
	sorted, seqs := make([]*because.Cause, len(causes)), make(map[*because.Cause]int)
	seq, latest := 0, 0
	for i := range causes {
		c := &causes[i]
		if c.Event != nil && because.IsFault(c.Event) && c.Away == nil {
			seq = c.Event.Seq
		} else if e := cmp.Or(c.Away, c.Gone, c.Event); e != nil {
			seq = e.Seq
		} else if c.Kind == availability.TooFewNodes {
			seq = latest
		}
		sorted[i], seqs[c], latest = c, seq, max(latest, seq)
	}
	slices.SortStableFunc(sorted, func(a, b *because.Cause) int { return cmp.Compare(seqs[a], seqs[b]) })
	return sorted
}
