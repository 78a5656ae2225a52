package coverage

import (
	"maps"
	"slices"

	"lockstep/server/javascript/syntax"
	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/trace"
)

// unreached answers a request in the [Unreached] mode.
func (c *code) unreached(r Request) []Mark {
	u := c.newLockUse(r.Evidence)
	checked := maps.Clone(u.shapes)
	u.addOtherLockShapes()

	marks := u.uncheckedLeases(checked)
	for _, s := range c.sites {
		if u.ran[s.Place] || !u.concerns(s) {
			continue
		}
		if u.setsFlag(s) || u.isInDataHelper(s) {
			marks = append(marks, Mark{Place: s.Place, Kind: Data})
			continue
		}
		if u.isScriptFallback(s) {
			s.effects = 0
		}
		marks = append(marks, u.markUnreached(s, checked))
	}

	return slices.Concat(marks, u.unsentScripts(r.Scripts), u.unreachedBypasses(), u.riskyCleanups(), u.entries(r))
}

// addOtherLockShapes adds the keys of leases and of the locks that never ran, so that the other
// calls on those keys are recognized.
func (u *lockUse) addOtherLockShapes() {
	for _, s := range u.sites {
		key := u.shapeOf(s.key)
		if s.library || key.isOpaque() {
			continue
		}
		if (!u.ran[s.Place] && u.isAnotherLock(s) && !u.setsFlag(s)) || u.isLease(s) {
			u.shapes[key] = true
		}
	}
}

// uncheckedLeases marks the leases that ran, but whose key no probe took for a lock. checked holds
// the shapes of the keys that a probe did take for one.
func (u *lockUse) uncheckedLeases(checked map[shape]bool) (marks []Mark) {
	for _, s := range u.sites {
		if !u.ran[s.Place] || !u.isLease(s) {
			continue
		}
		if key := u.shapeOf(s.key); !checked[key] && !u.matchesLockKey(key) {
			marks = append(marks, Mark{Place: s.Place, Effects: s.effects | Overwrites, Direct: true})
		}
	}
	return marks
}

// isScriptFallback reports whether a site seems to repeat a script that did run, as eval() does
// after evalsha() has failed with NOSCRIPT.
func (u *lockUse) isScriptFallback(s *call) bool {
	return s.runsUnknownScript() && slices.ContainsFunc(s.in.sites, func(other *call) bool {
		return other.script && u.ran[other.Place] && other.Name != s.Name
	})
}

// markUnreached returns the mark for a site that concerns the lock and did not run.
func (u *lockUse) markUnreached(s *call, checked map[shape]bool) Mark {
	key := u.shapeOf(s.key)
	mayBeCheckedKey := key.isOpaque() || checked[key] || u.matchesLockKey(key)
	onLock := s.library || mayBeCheckedKey || s.hasLockName() || u.isLeaseKey(s)
	nearby := s.File == trace.ProgramFile || u.lockFunctions[s.in]
	mark := Mark{Place: s.Place, Effects: s.effects, Direct: onLock && nearby}

	if u.overwrites(s) || (s.effects == Releases && !s.library && u.runsOnTimer(s)) {
		mark.Effects |= Overwrites
		return mark
	}
	if u.isForcedRelease(s) {
		return Mark{Place: s.Place, Kind: ForcedRelease}
	}
	return mark
}

// overwrites reports whether a site could take the key from its holder: it sets the key
// unconditionally, or it deletes another client's key in a function that only acquires.
func (u *lockUse) overwrites(s *call) bool {
	if s.effects&Acquires == 0 && vocabulary.Command(s.command).Has(Overwrites) {
		return true
	}

	var observed Effects // of the sites that ran in the same function
	for _, other := range s.in.sites {
		if u.ran[other.Place] {
			observed |= other.effects
		}
	}
	onlyAcquires := observed.Has(Acquires) && !observed.Has(Releases)
	return s.effects.Has(Releases) && !s.library && onlyAcquires && !s.releasesOwnToken()
}

// releasesOwnToken reports whether a site is a script that only releases, and is given the token that its
// function stores with SET NX. A takeover would compare the holder's token instead.
func (s *call) releasesOwnToken() bool {
	if !s.script || s.effects != Releases {
		return false
	}
	given := syntax.Names(s.node.ArgumentList)
	return slices.ContainsFunc(s.in.sites, func(acquire *call) bool {
		args := acquire.node.ArgumentList
		return acquire.isSetNX() && len(args) > 1 && slices.Contains(given, syntax.LastName(args[1]))
	})
}

// runsOnTimer reports whether the callback of a timer makes a call, directly or not. It may then run
// at any moment, such as during the work of a holder.
func (c *code) runsOnTimer(s *call) bool {
	leadsToSite := c.leadingTo(func(other *call) bool { return other == s })
	return slices.ContainsFunc(c.calls, func(timer *call) bool {
		return timer.isTimer() && slices.ContainsFunc(c.callsIn(timer.node), leadsToSite)
	})
}

var leaseKey = vocabulary.AnyWord(`leader|lease`)

// isLeaseKey reports whether a site's key is that of a leader election.
func (u *lockUse) isLeaseKey(s *call) bool {
	return leaseKey.Matches(string(u.shapeOf(s.key)))
}

// isLease reports whether a site of the entry file gives a leader's key a TTL without NX.
func (u *lockUse) isLease(s *call) bool {
	expires := s.command == "setex" || s.command == "psetex" || (s.command == "set" && len(s.node.ArgumentList) > 2)
	return expires && s.effects&Acquires == 0 && s.File == trace.ProgramFile && u.isLeaseKey(s)
}

// isForcedRelease reports whether a site is in a function such as forceUnlock(), and no code that
// acquires the lock leads to it.
func (u *lockUse) isForcedRelease(s *call) bool {
	if s.effects != Releases || !slices.Contains(vocabulary.Words(s.in.name), "force") {
		return false
	}
	acquires := func(f *function) bool { return f.name != "" && slices.Contains(u.acquiring, f) }
	return !slices.ContainsFunc(u.withCallers([]*call{s}), acquires)
}
