package drivergen

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/server/javascript/outline"
	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

const (
	maxRenewalTrials = 10 // for one lock
	maxRenewalCalls  = 3  // argument lists that are tried for one function
)

// renewalSearch looks for the ways to renew one lock: an extend function that the driver calls on a timer,
// a watchdog that the caller starts, or a flag such as { autoRenew: true }. In its trials, one client
// holds the lock for most of the lease.
type renewalSearch struct {
	*generator
	lock      *candidate
	budget    int  // the trials that remain
	automatic bool // the lock renews by itself, which makes every function look like a watchdog
}

func usesTimer(f *outline.Function) bool { return reaches(f, "setInterval", "setTimeout") }

// renewals returns a candidate with the ways to renew its lock. A watchdog that the caller must start
// becomes part of the first path.
func (g *generator) renewals(c *candidate) ([]*candidate, error) {
	if c.ttl <= 0 {
		return []*candidate{c}, nil
	}
	s := &renewalSearch{generator: g, lock: c, budget: maxRenewalTrials}
	functions := g.renewalFunctions(c)

	if usesTimer(c.acquire) && (len(c.switches) > 0 || len(functions) > 0) {
		alone, err := s.hold(func(*guess) {})
		if err != nil {
			return nil, err
		}
		s.automatic = alone.renews
	}

	flagged, err := s.optionalWatchdogs()
	if err != nil {
		return nil, err
	}
	paths := append([]*candidate{c}, flagged...)

	for _, f := range functions {
		callsIt := func(p *candidate) bool { return !p.renewal.futile && reaches(p.renewal.function, f.function.Name) }
		if slices.ContainsFunc(paths, callsIt) {
			continue
		}
		path, err := s.learnRenewal(f)
		if err != nil {
			return nil, err
		}
		if path == nil {
			continue
		}

		isWatchdog := path.renewal.everyMs == 0 && !path.renewal.futile && path.renewal.certainty == certain
		if isWatchdog && paths[0] == c {
			paths[0] = path
		} else {
			paths = append(paths, path)
		}
	}
	return paths, nil
}

// hold plays a long trial of the lock with a changed guess. The trial is empty once the budget is spent.
func (s *renewalSearch) hold(change func(*guess)) (*candidate, error) {
	if s.budget == 0 {
		return &candidate{trial: &trial{}}, nil
	}
	s.budget--

	next := s.lock.guess
	next.reader = nil
	change(&next)
	return s.try(s.lock.target, next, forLongWork)
}

// optionalWatchdogs returns a path for each flag or mode whose other value makes the lock renew itself.
func (s *renewalSearch) optionalWatchdogs() ([]*candidate, error) {
	if !s.all || s.automatic {
		return nil, nil
	}

	c := s.lock
	var paths []*candidate
	for _, o := range firstN(c.switches, maxOptions) {
		if !usesTimer(c.acquire) && !vocabulary.Renew.Matches(o.name) {
			continue
		}
		enabled, err := s.hold(withValue(o.name, o.others[0]))
		if err != nil {
			return nil, err
		}
		if enabled.renews {
			path := c.derive(enabled.guess, c.trial)
			path.name = " + { " + o.name + ": " + o.others[0] + " }"
			paths = append(paths, path)
		}
	}
	return paths, nil
}

// renewalFunctions lists the functions that may renew a lock, starting with those that use a timer.
func (g *generator) renewalFunctions(c *candidate) []heldFunction {
	found := filter.All(g.heldFunctions(c.draft), func(h heldFunction) bool { return g.mayRenew(c, h) })
	slices.SortStableFunc(found, func(a, b heldFunction) int {
		return cmp.Or(
			trueFirst(usesTimer(a.function), usesTimer(b.function)),
			trueFirst(vocabulary.Renew.Matches(a.function.Name), vocabulary.Renew.Matches(b.function.Name)),
		)
	})
	return found
}

// mayRenew reports whether a function is worth a trial as an extend function or a watchdog.
func (g *generator) mayRenew(c *candidate, h heldFunction) bool {
	f := h.function
	inLibrary := f.ID == 0 // a library's methods are not the user's code
	if inLibrary || f.Private || c.isElection() || c.spansMoreNodesThan(f) {
		return false
	}
	if !g.all && !usesTimer(f) {
		return false // only a watchdog can be a part of the first path
	}
	if stopName.Matches(f.Name) || queryName.Matches(c.ownWords(f.Name)) {
		return false
	}

	runsOnTimer := !usesTimer(f) && slices.ContainsFunc(c.called(), func(called *outline.Function) bool {
		return usesTimer(called) && reaches(called, f.Name)
	})
	if c.calls(f) || (runsOnTimer && !h.onResult && len(c.switches) == 0) {
		return false
	}

	namedRenew := vocabulary.Renew.Matches(f.Name)
	isOtherLock := slices.ContainsFunc(g.tried, func(other *candidate) bool { return other.acquire.ID == f.ID && other.named })
	isWrapper := len(workSlots(f)) > 0 && !namedRenew
	if isOtherLock || isWrapper || vocabulary.Acquire.Matches(f.Name) {
		return false
	}

	hasOtherJob := namesStorage(f.Name) || vocabulary.Release.Matches(f.Name) || isHousekeeping(f.Name) || reaches(f, c.acquire.Name)
	return namedRenew || f.Locks && !hasOtherJob
}

// learnRenewal returns the path that renews the lock with a function, or tries to. It returns nil if
// the function has another purpose.
func (s *renewalSearch) learnRenewal(f heldFunction) (*candidate, error) {
	c := s.lock
	namedRenew := vocabulary.Renew.Matches(f.function.Name)
	calls := c.heldCalls(f)
	converted := *c.draft
	converted.otherUnit = !c.otherUnit
	inOtherUnit := converted.heldCalls(f)

	var failed []heldCall
	for i, call := range firstN(calls, maxRenewalCalls) {
		renamed := c.passesFullKey(call) && !strings.Contains(c.release.code, quote(c.key))
		if renamed && c.sharesKeyName(f.function) && s.isOwnRenewal(c, f) {
			continue
		}

		tried, err := s.hold(withRenewalCall(call))
		if err != nil {
			return nil, err
		}
		if tried.extendedTo > 0 && !isPlausible(tried.extendedTo) && inOtherUnit[i] != call {
			call = inOtherUnit[i]
			tried, err = s.hold(withRenewalCall(call))
			if err != nil {
				return nil, err
			}
		}

		r := renewal{heldCall: call, renamed: renamed, certainty: c.renewalCertainty(call, tried.trial)}
		switch {
		case r.certainty == unrelated:
			return nil, nil
		case tried.renews && !s.automatic:
			r.stop = s.stopCall(&converted, f)
			return c.withRenewal(r), nil
		case tried.rewritten && !namedRenew && !timestamp.MatchString(c.value):
			return nil, nil // the function stores an outcome in the key
		case tried.extendedTo > 0:
			return c.withRenewal(c.periodicRenewal(r, tried.trial)), nil
		case !namedRenew:
			return nil, nil
		}
		if tried.entered && !tried.releasedEarly && tried.failure == nil && len(tried.skipped) <= len(c.skipped) {
			failed = append(failed, call)
		}
	}

	if !s.all || s.automatic || failed == nil || !s.isOwnRenewal(c, f) {
		return nil, nil
	}
	return c.withRenewal(s.futileRenewal(&converted, f, failed)), nil
}

func withRenewalCall(call heldCall) func(*guess) {
	return func(next *guess) { next.renewal = renewal{heldCall: call} }
}

// periodicRenewal returns the renewal that repeats a call which extended the key in a trial.
func (c *candidate) periodicRenewal(r renewal, t *trial) renewal {
	r.everyMs = renewalInterval(min(c.ttl, t.extendedTo))
	if t.extendedTo < c.ttl/100 && !isPlausible(t.extendedTo) { // no caller expects a TTL in the wrong unit
		r.everyMs = renewalInterval(c.ttl)
		r.guessed = !c.mirrorsRelease(r.heldCall)
	}

	held, renewed := c.guess.result, t.renewed
	sameHandle := held.Type == "object" && len(renewed.Members) == len(held.Members)
	sameToken := held.Type == "string" && held.isText() && len(renewed.Text) == len(held.Text)
	r.reassign = renewed.Type == held.Type && (sameHandle || sameToken)
	return r
}

// futileRenewal returns the renewal for a function that should extend the lock, but whose calls all failed
// to. A check of that path shows the bug. d supplies the arguments that stop a watchdog.
func (s *renewalSearch) futileRenewal(d *draft, f heldFunction, failed []heldCall) renewal {
	c := s.lock
	mirrored := slices.IndexFunc(failed, c.mirrorsRelease)
	hasOtherLock := slices.ContainsFunc(s.tried, func(other *candidate) bool { return other.key != c.key })
	r := renewal{
		heldCall: failed[max(mirrored, 0)],
		futile:   true,
		guessed:  mirrored < 0 || hasOtherLock || c.mayHaveOtherClient(),
	}

	if usesTimer(f.function) {
		r.stop = s.stopCall(d, f)
		r.guessed = r.guessed || len(c.durations) > 0
	} else {
		r.everyMs = renewalInterval(c.ttl)
	}
	return r
}

func renewalInterval(ttl trace.Duration) int { return max(1, int(ttl/trace.Millisecond/3)) }

func (c *candidate) withRenewal(r renewal) *candidate {
	path := c.derive(c.guess, c.trial)
	path.renewal = r
	path.name = " + " + r.function.Name + "()"
	return path
}

// isOwnRenewal reports whether a function is meant to renew a candidate's lock, and not a cache or another lock.
func (g *generator) isOwnRenewal(c *candidate, h heldFunction) bool {
	name := h.function.Name
	ofLock := h.onResult || vocabulary.Locking.Matches(name) || len(vocabulary.Words(c.ownWords(name))) == 1
	isMutex := !c.shared && c.reader == nil
	// A loop that acquires by itself is not meant for a client that already holds the lock.
	onlyRenews := vocabulary.Renew.Matches(name) && h.function.Locks && !reaches(h.function, c.acquire.Name)
	return onlyRenews && ofLock && isMutex && g.isCounterpart(c, h) && !c.lacksArgument(h)
}

// mirrorsRelease reports whether a call has the arguments that released the lock, and otherwise only a TTL.
func (c *candidate) mirrorsRelease(call heldCall) bool {
	if c.release.function == nil || !c.released {
		return false
	}
	_, releaseArguments, _ := strings.Cut(strings.TrimSuffix(c.release.code, ")"), "(")
	required := filter.All(call.function.Params, func(v *outline.Value) bool { return !v.Optional && c.roleOf(v) != ttlRole })
	return strings.Contains(call.code, "("+releaseArguments) && areAmong(required, c.release.function.Params)
}

// stopCall returns the call that stops a watchdog. It is empty if the watchdog's own result must do.
func (g *generator) stopCall(d *draft, start heldFunction) heldCall {
	byName := func(f *outline.Function) bool { return stopName.Matches(f.Name) && vocabulary.Renew.Matches(f.Name) }
	byBehavior := func(f *outline.Function) bool {
		return reaches(f, "clearInterval", "clearTimeout") && !f.Locks && !f.Private && !isHousekeeping(f.Name)
	}

	for _, stops := range []func(*outline.Function) bool{byName, byBehavior} {
		for _, h := range g.heldFunctions(d) {
			if f := h.function; stops(f) && f.ID != start.function.ID {
				return heldCall{f, h.callee + "(" + arguments(f.Params, d.stopArgument) + ")"}
			}
		}
	}
	return heldCall{}
}

// stopArgument returns an argument for the function that stops a watchdog. A parameter that the driver
// does not recognize gets the watchdog's own result.
func (d *draft) stopArgument(v *outline.Value) string {
	_, given := d.given[baseName(v)]
	if !given && !d.roleOf(v).isAny(keyRole, tokenRole) {
		return d.variable("watchdog")
	}
	byCost := func(a, b expression) int { return cmp.Compare(a.cost, b.cost) }
	return slices.MinFunc(d.writer().heldArguments(v, false), byCost).code
}
