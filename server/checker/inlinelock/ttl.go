package inlinelock

import (
	"maps"
	"slices"
	"strconv"

	"lockstep/server/javascript/awaitsites"
	"lockstep/sim/trace"
)

// These lie far from the number of any stand-in, so that they also change a TTL that has a cap or a floor.
const (
	lowNumber  = 7
	highNumber = 10_000_000_000_000 // also as a time in milliseconds, it is far in the future
)

// ttlSources returns the stand-ins that may decide the TTL of a lone client's lock. A TTL can be
// computed in any way, so further trials give them other numbers and look for a difference.
func (s *search) ttlSources(solo *attempt) ([]string, error) {
	if len(solo.TTLs) > 0 {
		return slices.Sorted(maps.Keys(solo.TTLs)), nil
	}
	names := solo.convertedOutsideKey()
	if len(names) == 0 || s.trials >= MaxTrials {
		return names, nil
	}

	// A low number can give a TTL that Redis rejects, so a trial without a lock is a difference too.
	low, err := s.tryNumber(solo, names, lowNumber)
	if err != nil || low == nil || low.PTTL != solo.section.PTTL {
		return names, err
	}
	if s.trials >= MaxTrials {
		return names, nil
	}

	// A high number can stop the function for many other reasons, such as a delay before the lock.
	high, err := s.tryNumber(solo, names, highNumber)
	if high != nil && high.PTTL != solo.section.PTTL {
		return names, err
	}
	return nil, err
}

// convertedOutsideKey returns the stand-ins that became a number or a text before the release, apart from those in the key.
func (a *attempt) convertedOutsideKey() (names []string) {
	inKey := a.holder.standInsIn(a.section.Name)
	for _, n := range a.holder.notesOf(awaitsites.Converted) {
		if n.at < a.section.until() && !slices.Contains(inKey, n.Label) {
			names = append(names, n.Label)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// tryNumber repeats a solo trial in which some stand-ins convert to another number, and returns its lock or nil.
// They remain stand-ins, because one that is serialized may also be used as a list or an object.
func (s *search) tryNumber(solo *attempt, names []string, number int64) (*section, error) {
	c := solo.clone()
	c.renumbered = names
	c.number = number
	a, err := s.try(c, true)
	return a.section, err
}

// ttlUnit returns the milliseconds by which a stand-in was multiplied to give the TTL, or 0.
func (s *section) ttlUnit(converted note) int {
	number, _ := strconv.Atoi(converted.Text)
	for _, unit := range ttlUnits {
		// Redis rounds the time of expiry to a millisecond.
		excess := s.PTTL - trace.Duration(number*unit)*trace.Millisecond
		if len(converted.Text) >= minStandInDigits && max(excess, -excess) <= trace.Millisecond {
			return unit
		}
	}
	return 0
}

func (s *section) isTTL(name string) bool {
	return slices.ContainsFunc(s.notesOf(awaitsites.Converted), func(n note) bool { return n.Label == name && s.ttlUnit(n) > 0 })
}
