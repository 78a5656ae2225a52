package consoleguide

import (
	"slices"

	"lockstep/sim/trace"
)

// A Holder is a client that believes it holds the lock: it was granted the key, by a quorum if the nodes are
// independent, and has neither released it nor outlived its TTL.
type Holder struct {
	Value  string     // of its key, as the trace has it
	Until  trace.Time // when it has too few grants left; trace.Forever if its key has no TTL
	HasKey bool       // enough running primaries still have its key
}

// maxSearchedLocks limits the keys that [Holders] tries, because it reads the events again for each.
const maxSearchedLocks = 8

// Holders returns the holders of a lock at a time, in the order of their grants. Of the locks that have
// any, it takes the one that a command has used last. events are those up to then.
func Holders(events []*trace.Event, now trace.Time) (key string, holders []Holder) {
	keys := lockKeys(events)
	for _, key := range keys[:min(len(keys), maxSearchedLocks)] {
		l := newLedger(events[0], key)
		l.read(events, now)
		if holders := l.holders(); len(holders) > 0 {
			return key, holders
		}
	}
	return "", nil
}

func (l *ledger) holders() (holders []Holder) {
	needed := l.quorum()
	if l.replicated {
		needed = 1
	}

	beliefs := slices.Concat(l.displaced, l.grants)
	var seen []string
	for _, g := range beliefs {
		if slices.Contains(seen, g.client) {
			continue
		}
		seen = append(seen, g.client)

		if ends := voteEnds(beliefs, g.client); len(ends) >= needed {
			holders = append(holders, Holder{Value: g.stored, Until: ends[len(ends)-needed], HasKey: l.keysOf(g.client) >= needed})
		}
	}
	return holders
}

// voteEnds returns when each of a client's votes expires, earliest first.
func voteEnds(grants []grant, client string) (ends []trace.Time) {
	for _, g := range grants {
		if g.client == client && !g.leftOver {
			ends = append(ends, g.until)
		}
	}
	slices.Sort(ends)
	return ends
}

// keysOf returns the number of running primaries that have a client's key.
func (l *ledger) keysOf(client string) (count int) {
	for _, id := range l.standingOf(client).held {
		if l.state.Node(id).Follows == "" {
			count++
		}
	}
	return count
}
