package awaitsites

import (
	"maps"
	"slices"
)

// A value is what a [walk] knows about the result of an expression.
type value struct {
	known  bool
	truthy bool
	ofLock bool // it says whether the lock was granted
}

func constant(truthy bool) value { return value{known: true, truthy: truthy} }

func (v value) not() value {
	v.truthy = v.known && !v.truthy
	return v
}

// A status is what has happened to the lock on a path.
type status struct {
	stage    Stage
	tested   bool // a condition has read the result of the acquisition
	nested   bool // the lock was asked for while it was held, so a release may be that of either
	detached bool // the holder does not wait for this code
	otherKey bool // the last lock that was granted has a key which the trial did not test
}

// A state stands for all the paths that reach a place with one status. It knows what they agree on, which
// is enough to see that "if (lock) release()" releases on exactly the paths that hold the lock.
type state struct {
	status
	value value // of the last expression
	facts map[variable]value
}

// set returns the state with a new value for a variable.
func (s state) set(v variable, to value) state {
	if s.facts[v] == to {
		return s
	}
	facts := map[variable]value{}
	maps.Copy(facts, s.facts)
	facts[v] = to
	s.facts = facts
	return s
}

// A flow has a state for each status with which a place can be reached. It is never changed in place.
type flow []state

// join returns the paths of all the flows.
func join(flows ...flow) (joined flow) {
	for _, s := range slices.Concat(flows...) {
		i := slices.IndexFunc(joined, func(other state) bool { return other.status == s.status })
		if i < 0 {
			joined = append(joined, s)
			continue
		}

		if joined[i].value != s.value {
			joined[i].value = value{}
		}
		joined[i].facts = maps.Clone(joined[i].facts)
		maps.DeleteFunc(joined[i].facts, func(v variable, was value) bool { return s.facts[v] != was })
	}
	return joined
}

func (f flow) equal(other flow) bool {
	return slices.EqualFunc(f, other, func(a, b state) bool { return a.status == b.status && maps.Equal(a.facts, b.facts) })
}

// with changes a copy of each state.
func (f flow) with(change func(*state)) flow {
	f = slices.Clone(f)
	for i := range f {
		change(&f[i])
	}
	return join(f)
}

// yields sets the value of the last expression.
func (f flow) yields(v value) flow { return f.with(func(s *state) { s.value = v }) }

func (f flow) has(stage Stage) bool {
	return slices.ContainsFunc(f, func(s state) bool { return s.stage == stage })
}

// later is the flow after the holder has gone on for an unknown time, so that it may have acquired or released.
func (f flow) later() flow {
	return f.with(func(s *state) {
		if s.detached && (s.stage == Under || s.stage == Before) {
			s.stage = Unplaced
		}
	})
}

// released is the flow after a release. A client that was refused stays so.
func (f flow) released() flow {
	return f.with(func(s *state) {
		switch {
		case s.nested:
			s.stage = Unplaced
			s.nested = false
		case s.stage == Under || s.stage == Unplaced:
			s.stage = After
		}
	})
}

// attempted returns the flows after an attempt to acquire the lock. What another key protects is unknown.
func (f flow) attempted(ofOtherKey bool) (granted, refused flow) {
	granted = f.with(func(s *state) {
		s.status = status{stage: Under, nested: s.stage == Under}
		if ofOtherKey && !s.nested {
			s.stage = Unplaced
			s.otherKey = true
		}
	})
	refused = f.with(func(s *state) {
		if s.stage != Under {
			s.status = status{stage: Refused}
		}
	})
	return granted, refused
}
