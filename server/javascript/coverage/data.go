package coverage

import (
	"slices"

	"lockstep/server/javascript/vocabulary"
)

// setsFlag reports whether a site is a SET NX that cannot keep anybody out, on a key that is not the
// lock's. Its function ignores the reply, and neither reads nor deletes anything.
func (u *lockUse) setsFlag(s *call) bool {
	if !s.isSetNX() || !s.discarded || s.hasLockName() || u.mayBeLockKey(s.key) {
		return false
	}
	return !slices.ContainsFunc(u.calls, func(other *call) bool {
		return other.in == s.in && (other.effects.Has(Releases) || vocabulary.Command(other.Name).Has(vocabulary.Reads))
	})
}

// isInDataHelper reports whether a site is in a function such as redisIncr(key), which counts or stores a
// value under whichever key it is given, and no call gives it what may be the lock's key.
func (u *lockUse) isInDataHelper(s *call) bool {
	if s.in.parameters == nil || s.hasLockName() || u.lockFunctions[s.in] {
		return false
	}
	storesData := func(site *call) bool {
		return !site.isSetNX() && vocabulary.Command(site.command).Has(vocabulary.Overwrites|vocabulary.Counts)
	}
	key := foundCall{call: s, key: u.keyOfCommand(s)}.parametersInKey()
	if s.isSetNX() || !key.Whole || !slices.ContainsFunc(s.in.sites, storesData) {
		return false
	}

	index := key.Arguments[0].Index
	return !slices.ContainsFunc(u.calls, func(caller *call) bool {
		args := caller.node.ArgumentList
		_, name := caller.target()
		return name == s.in.name && (index >= len(args) || u.mayBeLockKey(value{args[index], caller.scope}))
	})
}

// mayBeLockKey reports whether a key is unknown, resembles the lock's, or is named like a lock.
func (u *lockUse) mayBeLockKey(v value) bool {
	key := u.shapeOf(v)
	return key.isOpaque() || u.shapes[key] || u.matchesLockKey(key) || vocabulary.Locking.Matches(string(key))
}
