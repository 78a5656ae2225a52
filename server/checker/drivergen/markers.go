package drivergen

import (
	"slices"
	"strings"

	"lockstep/server/checker/inlinelock"
	"lockstep/server/javascript/outline"
	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/filter"
)

// maxOutcomeTrials limits the functions that are tried for one pair.
const maxOutcomeTrials = 3

// dropMarkers removes the paths of the pairs that the file uses only to set a marker. A marker is a key
// such as "email:42:sent", which stays after successful work so that the work is not repeated. A driver
// would delete it after every success, which the real caller never does.
//
// Without such a caller, an outcome function only suggests a marker. The pair is still checked if the
// user chose the file and it has no other lock. Every pair that may be a marker gets [Result.Marker].
func (s *inlineSearch) dropMarkers() error {
	var uncertain []*Result
	for i, c := range slices.Backward(s.paths) { // they are the first paths of the plan
		path := s.plan.Paths[i]
		if slices.ContainsFunc(s.found, func(r *inlinelock.Result) bool { return r.At == c.acquired }) {
			continue // a caller in the file uses the pair as a lock
		}
		if !s.options.statesLock() && s.maySetFlag(c) {
			path.Flag = new(text("question.flag", "function", c.acquire.Name))
		}
		if vocabulary.Lock.Matches(c.label()) || c.presented {
			continue
		}

		if slices.Contains(s.markers, c.acquired) {
			s.plan.Paths = slices.Delete(s.plan.Paths, i, i+1)
			continue
		}

		outcome, err := s.outcomeFunction(c)
		if err != nil {
			return err
		}
		if outcome == "" {
			if c.style == pairStyle {
				path.Marker = s.markerQuestion(c.target, c.key, identifiesOwner(c.value, c.tokens))
			}
			continue
		}

		if !s.options.statesLock() {
			path.Marker = c.askIfMarker()
		}
		uncertain = slices.Insert(uncertain, 0, path)
		s.spareRefusals = slices.Insert(s.spareRefusals, 0, c.refuse(NoLock, c.acquired, "outcome", "name", outcome))
		s.plan.Paths = slices.Delete(s.plan.Paths, i, i+1)
	}

	if !s.options.Searched && len(s.sparePaths) == 0 {
		s.sparePaths = uncertain
	}
	return nil
}

// statesLock reports whether the user has said that there is a lock, by naming its function or its size.
func (o Options) statesLock() bool { return o.Acquire != "" || o.Permits != 0 }

func (t target) askIfMarker() *Text { return new(text("question.marker", "function", t.acquire.Name)) }

// maySetFlag reports whether a function may only switch a state on and off, such as a maintenance mode.
// A pair that merely lacks NX still has a TTL, a token, a lock's key or a result that reports success.
// Such a wrapper has a lock's name or a token.
func (g *generator) maySetFlag(c *candidate) bool {
	admitsAll := c.overlapped && !c.rivalRefused && !c.shared && len(c.dropped) == 0
	if c.style == wrapperStyle {
		unnamed := !c.named && g.markerQuestion(c.target, c.key, identifiesOwner(c.value, c.tokens)) != nil
		return admitsAll && c.unconditional && unnamed
	}

	hasLease := c.ttl > 0 || c.presented
	namedLikeLock := vocabulary.Acquire.Matches(c.acquire.Name) || vocabulary.LockKey.Matches(c.key)
	returnsRecord := c.guess.result.Type == "object" && c.guess.result.first(func(m *shape) bool {
		return m.Type == "boolean" || m.Type == "function"
	}) == nil
	return c.style == pairStyle && admitsAll && returnsRecord && !hasLease && !namedLikeLock
}

// markerQuestion asks whether a pair is a lock, or returns nil if something says so. A marker has the
// same commands, but its callers delete it only to allow a retry. owned says that the key stores a token.
func (g *generator) markerQuestion(t target, key string, owned bool) *Text {
	names := []string{t.label(), t.group.Class, key}
	for _, v := range t.acquire.Params {
		names = append(names, v.Name)
	}

	namedLikeLock := slices.ContainsFunc(names, vocabulary.Locking.Matches)
	namedLikeMarker := vocabulary.MarkerKey.Matches(t.label()) || vocabulary.MarkerKey.Matches(key)
	alwaysReleases := t.closingHook() != nil || t.isElection()
	if g.options.statesLock() || namedLikeLock || alwaysReleases || (owned && !namedLikeMarker) {
		return nil
	}
	return t.askIfMarker()
}

// identifiesOwner reports whether a key's value tells its holders apart. given names the caller's
// values in it. A marker often records a user or a time.
func identifiesOwner(value string, given []string) bool {
	if len(given) > 0 {
		return !allShared(given)
	}
	isTime := timestamp.MatchString(value) && strings.Trim(value, "0123456789") == ""
	return ownEntropy.MatchString(value) && !isTime
}

// outcomeFunction returns the name of a function beside a pair that replaces the value of its key, or "".
// It shows that the key is meant to stay, even if no caller of the pair can be run.
func (g *generator) outcomeFunction(c *candidate) (string, error) {
	// A holder that stores a time may replace it to renew its lease.
	if c.style != pairStyle || vocabulary.LockKey.Matches(c.key) || timestamp.MatchString(c.value) {
		return "", nil
	}

	functions := filter.All(g.heldFunctions(c.draft), c.mayStoreOutcome)
	for _, h := range firstN(functions, maxOutcomeTrials) {
		next := c.guess
		next.reader = nil
		next.renewal = renewal{heldCall: c.heldCalls(h)[0]}
		tried, err := g.try(c.target, next, forLongWork)
		if err != nil {
			return "", err
		}
		if tried.rewritten {
			return h.function.Name, nil
		}
	}
	return "", nil
}

// mayStoreOutcome reports whether a function is worth a trial as one that records the end of the work.
// It must choose the value itself, because a general set(key, value) can overwrite any lock.
func (c *candidate) mayStoreOutcome(h heldFunction) bool {
	f := h.function
	acquires := namesAcquire(f.Name) || reaches(f, c.acquire.Name)
	isPartOfLock := acquires || f == c.release.function || vocabulary.Renew.Matches(f.Name)
	return f.Locks && areAmong(f.Params, c.acquire.Params) && !isPartOfLock && !isHousekeeping(f.Name)
}

// areAmong reports whether each parameter has one of the same name among others. Destructured ones are
// compared by their fields.
func areAmong(params, others []*outline.Value) bool {
	for _, v := range params {
		isSame := func(other *outline.Value) bool {
			return baseName(v) == baseName(other) && (v.Name != "" || areAmong(fields(v), fields(other)))
		}
		if !slices.ContainsFunc(others, isSame) {
			return false
		}
	}
	return true
}
