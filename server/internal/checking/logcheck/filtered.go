package logcheck

import (
	"strconv"

	"lockstep/server/internal/checking/lockcheck"
	"lockstep/sim/trace"
)

// maxTransactionGap is the most time between two commands that are taken for one transaction.
const maxTransactionGap = 100 * trace.Microsecond

// A change is a client's write, which the next one may share a transaction with.
type change struct {
	client        string
	at            trace.Duration
	unit, watched int
}

// allowForFilter takes a write for atomic, with a warning, if grep may have removed the lines that
// show it: MULTI and EXEC, or a script's read of another key.
func (c *checker) allowForFilter(k *key, a *access) {
	if c.unfiltered || a.verb == reads || a.verb == inspects || a.verb == watches || a.compares {
		return
	}
	id, h := lockcheck.OwnerOnlyRenewal, k.hold
	if a.verb == deletes {
		id = lockcheck.OwnerOnlyRelease
	} else if !h.live(a.at) {
		id = lockcheck.MutualExclusion
	}
	if a.inScript() {
		changesLease := h != nil && h.end != 0 && h.unit != c.script.unit && (a.verb == deletes || a.verb == expires)
		if changesLease && !c.script.read && c.script.hasSeveralKeys() {
			c.script.read = true
			c.add(newWarning(id, "filtered", a.quote()))
		}
		return
	}
	previous := c.lastChange
	adjacent := previous.client == a.client && a.at-previous.at < maxTransactionGap
	switch watched, found := c.watches.Peek(watch{a.client, k.id}); {
	case found:
		c.watches.Remove(watch{a.client, k.id})
		c.script.watched = watched
		c.add(newWarning(id, "filtered", a.quote()))
	case adjacent && previous.watched > 0:
		c.script.unit, c.script.watched = previous.unit, previous.watched
	case adjacent && a.verb == expires && h != nil && h.end == 0:
		c.script.unit = previous.unit
		c.add(newWarning(lockcheck.CrashRecovery, "filtered", h.lease, a.quote()))
	}
	c.lastChange = change{a.client, a.at, c.script.unit, c.script.watched}
}

func (s *script) hasSeveralKeys() bool {
	if len(s.args) < 2 {
		return false
	}
	keys, err := strconv.Atoi(s.args[1])
	return err == nil && keys > 1
}
