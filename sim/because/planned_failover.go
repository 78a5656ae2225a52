package because

import (
	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/plannedfailover"
	"lockstep/sim/trace"
)

// findGrantAfterPlannedFailover looks for a lock that the old primary granted after SENTINEL FAILOVER had
// replaced it. The lock was lost from the start, whatever became of that node afterwards.
func (s *search) findGrantAfterPlannedFailover(hold *trace.Event) {
	now := s.servers()
	request := plannedfailover.Behind(s.all, now.Election)
	if request == nil {
		return
	}
	grant := last(s.history().Leases, func(l *history.Lease) bool {
		return l.Owner == hold.Who && l.Key == hold.Key && l.Origin == nil && l.Start.Seq < hold.Seq
	})
	if grant != nil && grant.Node == now.Former && grant.Start.Seq > now.Election.Seq {
		s.add(Cause{Kind: splitBrain, Who: hold.Who, With: string(now.Former), Nodes: []trace.NodeID{now.Primary}, Event: now.Election, Away: request})
	}
}
