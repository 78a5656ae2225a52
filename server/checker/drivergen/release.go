package drivergen

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/server/javascript/outline"
	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/filter"
)

const maxReleaseTrials = 14 // for one lock

// releaseFunctions lists the functions that may release the lock, the most likely first.
func (g *generator) releaseFunctions(d *draft) []heldFunction {
	found := filter.All(g.heldFunctions(d), func(h heldFunction) bool { return g.mayRelease(d, h) })

	// A leader that only resigns may campaign again.
	onlyResigns := func(h heldFunction) bool { return d.isElection() && !stopName.Matches(h.function.Name) }
	closesLocker := func(h heldFunction) bool {
		return !h.onResult && h.function.Name == "dispose" && len(h.function.Params) == 0
	}
	slices.SortStableFunc(found, func(a, b heldFunction) int {
		nameA, nameB := a.function.Name, b.function.Name
		return cmp.Or(
			trueLast(onlyResigns(a), onlyResigns(b)),
			trueFirst(vocabulary.Release.Matches(nameA), vocabulary.Release.Matches(nameB)),
			trueLast(a.function.Private, b.function.Private),
			trueLast(closesLocker(a), closesLocker(b)),
			trueFirst(d.usesResult(a), d.usesResult(b)),
			trueLast(a.onResult, b.onResult), // a function that takes the result wraps its method, and is the user's code
			trueLast(vocabulary.Storage.Matches(nameA), vocabulary.Storage.Matches(nameB)),
			cmp.Compare(d.nameDistance(nameA), d.nameDistance(nameB)),
		)
	})
	return found
}

// mayRelease reports whether a function is worth a trial as the release function.
func (g *generator) mayRelease(d *draft, h heldFunction) bool {
	f := h.function
	if chosen := strings.TrimSuffix(g.options.Release, "()"); chosen != "" {
		return f.Name == lastName(chosen)
	}
	if d.isElection() {
		return resignName.Matches(f.Name) && !f.Private
	}
	if hook := d.closingHook(); hook != nil {
		return f == hook
	}

	if words := d.ownWords(f.Name); forceName.Matches(words) || queryName.Matches(words) {
		return false
	}
	if vocabulary.Release.Matches(f.Name) || h.onResult && finishName.Matches(f.Name) {
		return true
	}

	isWrapper := len(workSlots(f)) > 0 && vocabulary.Lock.Matches(f.Name)
	acquires := namesAcquire(f.Name) || isWrapper || (reaches(f, d.acquire.Name) && !h.onResult)
	shutsDown := shutdownName.Matches(f.Name) && !h.onResult
	hasOtherJob := vocabulary.Renew.Matches(f.Name) || initName.Matches(f.Name) || shutsDown
	return f.Locks && !f.Private && !acquires && !hasOtherJob
}

// usesResult reports whether a function is a method of the acquire function's result, or seems to take
// that result, as release(lock) does.
func (d *draft) usesResult(h heldFunction) bool {
	if h.onResult {
		return true
	}
	f := h.function
	takesResult := len(f.Params) == 1 && !roleOf(f.Params[0]).isAny(keyRole, tokenRole)
	return takesResult && !f.Private && d.result.Type == "object"
}

// nameDistance measures how far a name is from the acquire function's. For acquireJobLock(), it is lower
// for releaseJobLock() than for releaseLock().
func (t target) nameDistance(name string) int {
	own := vocabulary.Words(t.acquire.Name)
	distance := 0
	for _, word := range vocabulary.Words(name) {
		if slices.Contains(own, word) {
			distance -= 2
		} else {
			distance++
		}
	}
	return distance
}

// ownWords returns a function's name without the words that it shares with the acquire function.
// Those say what is locked, as in releaseLoadTestLock(), and not what the function does.
func (t target) ownWords(name string) string {
	shared := vocabulary.Words(t.acquire.Name)
	isSubject := func(word string) bool { return word != "lock" && slices.Contains(shared, word) }
	return strings.Join(slices.DeleteFunc(vocabulary.Words(name), isSubject), " ")
}

// releaseSearch looks for the call that releases one lock.
type releaseSearch struct {
	*generator
	lock    *candidate // holds the lock, but does not release it yet
	budget  int        // the trials that remain
	touched bool       // some call sent a command for the key
}

// releaseOutcome is what the trials of one function showed.
type releaseOutcome struct {
	released *candidate // its call released the lock, or nil
	failed   *candidate // the most telling call that did not count as a release, or nil
	final    bool       // no other function needs a trial
}

// learnRelease returns the first candidate whose call releases the lock. It prefers a call that
// uses the lock's token. If none works, it returns one whose function is meant to, or else one
// without a release.
func (g *generator) learnRelease(c *candidate) (*candidate, error) {
	c.fullKey = c.key
	s := &releaseSearch{generator: g, lock: c, budget: maxReleaseTrials}

	var working *candidate  // the best call that released the lock
	var intended *candidate // the best failed call of a function that is meant to release it
	for _, f := range g.releaseFunctions(c.draft) {
		if g.options.Release == "" && c.spansMoreNodesThan(f.function) {
			continue
		}
		named := s.isNamedRelease(c, f.function)
		calls := c.heldCalls(f)
		if working != nil && (len(calls) == 0 || !c.passesToken(calls[0].code)) {
			continue // only a call with the token can be better
		}
		if intended != nil && intended.touched && !named {
			continue
		}

		outcome, err := s.tryCalls(f, calls)
		if err != nil {
			return nil, err
		}
		if outcome.final {
			return outcome.released, nil
		}
		if outcome.released != nil && (working == nil || outcome.released.presented) {
			working = outcome.released
		}
		needsNoToken := !c.hasToken() || f.onResult
		if working != nil && (working.presented || c.passesToken(working.release.code) || needsNoToken) {
			return working, nil
		}

		if !named || outcome.failed == nil {
			continue
		}
		// A release function that uses other keys, under a name of its own, belongs to another lock.
		firstToTouch := outcome.failed.touched && (intended == nil || !intended.touched)
		if firstToTouch || intended == nil && g.isCounterpart(c, f) {
			intended = outcome.failed
		}
	}
	if best := cmp.Or(working, intended); best != nil {
		return best, nil
	}

	alone, err := g.try(c.target, c.guess, forTrial)
	if err != nil {
		return nil, err
	}
	alone.touched = alone.touched || s.touched // a rival that was let in may have deleted the key first
	return alone, nil
}

// isNamedRelease reports whether a name or the user says that a function releases a candidate's lock.
func (g *generator) isNamedRelease(c *candidate, f *outline.Function) bool {
	return vocabulary.Release.Matches(f.Name) || g.options.Release != "" || f == c.closingHook() || c.isElection()
}

// tryCalls plays the calls of one function in order, until one releases the lock.
func (s *releaseSearch) tryCalls(f heldFunction, calls []heldCall) (releaseOutcome, error) {
	c := s.lock
	named := s.isNamedRelease(c, f.function)

	var failed *candidate
	for _, call := range calls {
		if s.budget == 0 {
			break
		}
		s.budget--

		next := c.guess
		next.release = call
		tried, err := s.try(c.target, next, forTrial)
		if err != nil {
			return releaseOutcome{}, err
		}
		s.touched = s.touched || tried.touched

		if tried.released && (named || !c.isPlainDelete(call)) {
			if !c.passesFullKey(call) {
				return releaseOutcome{released: tried, failed: failed}, nil
			}
			if failed == nil { // the function takes a key that the acquire function does not
				return releaseOutcome{released: tried, final: true}, nil
			}
			failed.releaseDoubt = !c.sharesKeyName(f.function) // it may expect the prefix from its caller
			break
		}

		if failed == nil || tried.touched && !failed.touched {
			failed = tried
			mayMissCall := len(calls) == maxHeldCalls && !tried.presented && !c.sharesParameters(f.function)
			failed.releaseDoubt = c.lacksArgument(f) || mayMissCall
		}
		if !named && !tried.sentLater && tried.problem() == "" {
			break
		}
	}
	return releaseOutcome{failed: failed}, nil
}

// isPlainDelete reports whether a call is like a del(key) beside the lock, which is not its release function.
func (c *candidate) isPlainDelete(call heldCall) bool {
	takesOnlyKey := !c.passesToken(call.code) && (c.key == c.keyText() || strings.Contains(call.code, quote(c.key)))
	return takesOnlyKey && vocabulary.Storage.Matches(call.function.Name) && !vocabulary.Lock.Matches(c.group.Path)
}

// passesFullKey reports whether a call passes the key as Redis saw it, such as 'lock:example-42', although
// the acquire function got another text.
func (c *candidate) passesFullKey(call heldCall) bool {
	return c.key != c.keyText() && strings.Contains(call.code, quote(c.key))
}

// isCounterpart reports whether no other acquire function has a name that is closer to a release function's.
func (g *generator) isCounterpart(c *candidate, f heldFunction) bool {
	if f.onResult {
		return true
	}
	own := similarity(c.acquire.Name, f.function.Name)
	return !slices.ContainsFunc(findTargets(g.outline), func(t target) bool {
		isSibling := t.named && t.style == pairStyle && t.group == c.group && t.acquire.Locks
		return isSibling && similarity(t.acquire.Name, f.function.Name) > own && !reaches(c.acquire, t.acquire.Name)
	})
}

// similarity scores an acquire function's name by the words that it shares with a release function's.
func similarity(acquire, release string) int {
	const sharedWord = 100 // so that the length of a name only breaks a tie
	words := vocabulary.Words(acquire)
	score := -len(words)
	for _, word := range vocabulary.Words(release) {
		if slices.Contains(words, word) {
			score += sharedWord
		}
	}
	return score
}
