package because

import (
	"lockstep/internal/analysis/history"
	"lockstep/sim/trace"
)

// keyCopy is the history of a lock's key on one node.
type keyCopy struct {
	node    trace.NodeID
	key     string
	created *trace.Event // the event that first brought it to the node
	set     *trace.Event // the last command that set or renewed it
	removal *trace.Event // the event that removed it; nil if it still exists
}

// keyCopies returns the history of the key with a given token on each node that stored it. The
// members of a consensus service count as one node.
func (s *search) keyCopies(c *trace.ClientInfo, key, token string) []keyCopy {
	var all []keyCopy
	at := func(node trace.NodeID) *keyCopy {
		for i := range all {
			if all[i].node == node {
				return &all[i]
			}
		}
		return nil
	}
	for _, f := range s.effectsOn(key) {
		switch k := at(f.Node); {
		case f.Exists() && c.Lock == trace.LockProgram && f.Command != nil && f.Who != string(c.ID) && (f.After.Value == token || history.IsCounting(f.Cmd)):
			// A program's value may not identify it: all copies may store the same value, or a
			// counter.
		case f.Exists() && trace.HoldsToken(f.After.Value, token), k != nil && k.removal == nil && keepsOwner(f, c):
			if k == nil {
				all = append(all, keyCopy{node: f.Node, key: key, created: f.Event})
				k = &all[len(all)-1]
			}
			// Another client's refused command also reports the key, but does not renew it.
			if k.set == nil || k.removal != nil || f.Who == k.set.Who || f.Who == string(c.ID) {
				k.set, k.removal = f.Event, nil
			}
		case k != nil && k.removal == nil:
			k.removal = f.Event
		}
	}
	return all
}

// keepsOwner reports whether a key still belongs to a program after an effect, although the program
// may have replaced its token with another value.
func keepsOwner(f *history.Effect, c *trace.ClientInfo) bool {
	return c.Lock == trace.LockProgram && f.Exists() && f.Lease != nil && f.Lease.Owner == string(c.ID) && !f.InPlace()
}

// expiredOnArrival returns the nodes that granted the attempt that led to a Hold event but stored
// no key, because its expiry time had already passed on their clocks.
func (s *search) expiredOnArrival(hold *trace.Event) (all []keyCopy) {
	for _, f := range s.effectsOn(hold.Key) {
		if f.Command == nil || f.Purpose != trace.ToAcquire || !f.OK || f.Who != hold.Who || f.Exists() {
			continue
		}
		if name, ok := trace.ParseMsg(f.Msg); ok && name.Attempt == hold.Attempt {
			all = append(all, keyCopy{node: f.Event.Node, key: hold.Key, created: f.Event, set: f.Event, removal: f.Event})
		}
	}
	return all
}
