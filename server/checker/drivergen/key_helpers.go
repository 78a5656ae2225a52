package drivergen

import (
	"slices"

	"lockstep/server/javascript/outline"
	"lockstep/sim/filter"
)

// dropKeyHelpers removes the key helpers from g.tried. A key helper takes a whole key, where the lock's
// acquire and release functions take a name:
//
//	setLock(key, token)      // SET key token NX
//	acquireLock(name)        // setLock(`gate:${name}`, token)
//	releaseLock(name, token) // deletes `gate:${name}`
//
// A driver that gave setLock() and releaseLock() the same text would blame the release for missing the key.
// One that left releaseLock() to acquireLock() would report a second lock that is never released.
// skipped holds the targets that the search left out as redundant.
func (g *generator) dropKeyHelpers(skipped []target) error {
	for _, helper := range slices.Clone(g.tried) {
		releases := g.releasesThatMissKey(helper)
		if len(releases) == 0 {
			continue
		}

		callsHelper := func(t target) bool {
			return t.acquire.ID != helper.acquire.ID && !t.acquire.Private && reaches(t.acquire, helper.acquire.Name)
		}
		untried, complete, err := g.driveAll(filter.All(skipped, callsHelper))
		if err != nil {
			return err
		}
		tried := filter.All(g.tried, func(c *candidate) bool { return callsHelper(c.target) })
		if !complete || !helper.isKeyHelperOf(slices.Concat(tried, untried), releases) {
			continue
		}

		g.tried = filter.All(g.tried, func(c *candidate) bool { return c != helper })
		g.keyHelpers = append(g.keyHelpers, helper.acquire.ID)
		for _, c := range untried {
			if !g.redundant(c.target) { // it only forwards to the helper, which no longer stands for it
				g.record(c)
			}
		}
	}
	return nil
}

// driveAll drives each target, and reports whether the runs of the search sufficed.
func (g *generator) driveAll(targets []target) (driven []*candidate, complete bool, err error) {
	for _, t := range targets {
		if g.runs >= MaxRuns-reservedRuns {
			return nil, false, nil
		}
		c, err := g.drive(t, guess{oneCall: t.isElectionStep()})
		if err != nil {
			return nil, false, err
		}
		driven = append(driven, c)
	}
	return driven, true, nil
}

// releasesThatMissKey returns a pair's release function, if that did not use the key that was acquired.
// It may still have sent the key's name as a token, because the search also tries the arguments swapped.
// For a pair that got no release, it returns the functions that [generator.learnRelease] chose from.
func (g *generator) releasesThatMissKey(c *candidate) (releases []*outline.Function) {
	isUsablePair := c.style == pairStyle && c.refusal == nil
	missesKey := c.held && !c.released && !c.usedKey
	if !isUsablePair || !missesKey {
		return nil
	}
	if c.release.function != nil {
		return []*outline.Function{c.release.function}
	}
	for _, f := range g.releaseFunctions(c.draft) {
		releases = append(releases, f.function)
	}
	return releases
}

// releaseFindsKey reports whether the holder tried to release the key that it acquired, with or without success.
func (t *trial) releaseFindsKey() bool { return t.released || t.touched }

// isKeyHelperOf reports whether a function's callers pass it another key than their own argument, which one of
// the releases then finds. One caller that forgets to do so is a real bug, so the function keeps its own path.
func (c *candidate) isKeyHelperOf(callers []*candidate, releases []*outline.Function) bool {
	callers = filter.All(callers, func(caller *candidate) bool { return caller.acquired == c.acquired })
	forgets := func(caller *candidate) bool { return caller.key == c.key || !caller.releaseFindsKey() }
	if slices.ContainsFunc(callers, forgets) {
		return false
	}

	return slices.ContainsFunc(callers, func(caller *candidate) bool {
		usesRelease := slices.ContainsFunc(releases, func(release *outline.Function) bool {
			return caller.calls(release) || reaches(caller.acquire, release.Name)
		})
		return caller.refusal == nil && caller.workedUnderLock() && caller.isLock() && usesRelease
	})
}
