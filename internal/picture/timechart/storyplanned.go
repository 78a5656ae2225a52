package timechart

import (
	"slices"

	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/plannedfailover"
)

// readOldPrimary labels the first lock that the old primary grants after a planned failover, because the
// lock's row follows only the new one. It reports whether there is such a lock on the axis.
func (p *storyPanel) readOldPrimary(s lockState) bool {
	if plannedfailover.Behind(p.events, s.nodes.Election) == nil {
		return false
	}
	i := slices.IndexFunc(p.h.Leases, func(l *history.Lease) bool {
		granted := l.Origin == nil && l.Key == p.start.Clients[0].Key && p.client(l.Owner) != nobody
		return granted && l.Node == s.nodes.Former && l.Start.T <= p.frame.To && p.timeline.At(l.Start.Event).Election == s.nodes.Election
	})
	if i < 0 {
		return false
	}
	grant := p.h.Leases[i]
	args := []string{"node", string(grant.Node), "who", grant.Owner}
	p.addCause(grant.Start.T, plain, effect, p.say("story.old-primary", args...), p.say("story.old-primary.short", args...))
	p.addMark(lockRow, p.client(grant.Owner), grant.Start.T, flagMark, "")
	return true
}
