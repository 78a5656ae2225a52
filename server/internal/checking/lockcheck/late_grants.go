package lockcheck

import (
	"slices"

	"lockstep/sim/run"
)

// probeLateGrants makes a majority of the nodes, and then all of them, set A's key but reply late.
// A client whose timeout fails that attempt has keys on nodes from which it saw no OK, and must
// remove those too.
func (c *checker) probeLateGrants() []result {
	grants := grantsOf(c.solo, c.section)
	if len(c.nodes) < 2 || c.ttl == 0 || c.ttl > maxLease {
		return nil
	}
	majority := grants[:min(len(grants), len(c.nodes)-len(c.nodes)/2)]
	if results := c.playLateGrants(majority); results != nil || len(majority) == len(grants) {
		return results
	}
	return c.playLateGrants(grants)
}

func (c *checker) playLateGrants(grants []*command) []result {
	var actions []run.Action
	for _, grant := range grants {
		actions = append(actions, delayReply(grant, min(c.ttl/4, settle)))
	}
	h := c.play(plan{roles: []role{c.holder(0)}, actions: actions, until: c.section.leave.at.Add(c.ttl + settle)})
	for _, lease := range h.lock().Abandoned(c.subject) {
		left := h.commandOf[lease.Start.Command]
		if lease.End == nil || !slices.ContainsFunc(grants, func(grant *command) bool { return grant.msg == left.msg }) {
			continue
		}
		// A release that the client sent may have timed out in the same way, which is no mistake.
		if !slices.ContainsFunc(h.lockCommands(c.subject, left.sent, moment{lease.End.Seq, lease.End.T}), func(cmd *command) bool {
			return cmd.node == left.node && cmd.signature() != left.signature()
		}) {
			return []result{warn(FailedAttemptCleanup, "late", left.pos, h.replay(left.ran), "command", left.ref(), "node", left.node)}
		}
	}
	return nil
}
