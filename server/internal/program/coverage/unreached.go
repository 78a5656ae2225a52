package coverage

import (
	"maps"
	"slices"

	"github.com/grafana/sobek/ast"

	"lockstep/server/internal/program/syntax"
	"lockstep/server/internal/program/vocabulary"
	"lockstep/sim/trace"
)

// A module is a class, or the rest of a file.
type module struct {
	file  string
	class *ast.ClassLiteral
}

func (s *call) module() module { return module{s.File, s.in.class} }

// lockUse describes the sites that ran on a lock's key. A site that did not run has no key, so it
// is judged by how much it resembles them.
type lockUse struct {
	*code
	keys      []string
	shapes    map[shape]bool
	receivers map[string]bool
	functions map[*function]bool
	acquiring []*function // those that acquired the lock, and their callers
	modules   map[module]bool
	shared    map[module]bool // those that also keep other data
	library   bool            // a lock library sent the commands
	isString  bool            // SET acquired the lock
}

// unreached returns the sites on a lock's key that did not run, with the entry file's first.
func (c *code) unreached(r Request) (marks []Mark) {
	ran := make(map[Place]bool)
	for _, place := range r.Ran {
		ran[place] = true
	}
	use := c.lockUse(r.Evidence, ran)
	candidates := slices.DeleteFunc(slices.Clone(c.sites), func(s *call) bool { return ran[s.Place] })
	checked := maps.Clone(use.shapes)
	for _, s := range c.sites { // the calls of a lock that never ran are recognized by its key
		key := c.shapeOf(s.key)
		namesKey := !s.library && !key.bare()
		if namesKey && ((!ran[s.Place] && use.isAnotherLock(s)) || use.isLease(s)) {
			use.shapes[key] = true
		}
		// It ran, but no probe took its key for a lock.
		if ran[s.Place] && use.isLease(s) && !checked[key] && !slices.ContainsFunc(use.keys, key.fits) {
			marks = append(marks, Mark{Place: s.Place, Effects: s.effects | Overwrites, Direct: true})
		}
	}
	for _, s := range candidates {
		if len(marks) >= MaxMarks || !use.concerns(s) {
			continue
		}
		isUnknownScript := s.script && s.effects == unknown
		// The fallback after NOSCRIPT repeats a script that did run.
		if isUnknownScript && slices.ContainsFunc(s.in.sites, func(other *call) bool { return other.script && ran[other.Place] && other.Name != s.Name }) {
			s.effects = 0
		}
		key := c.shapeOf(s.key)
		mayBeCheckedKey := key.bare() || checked[key] || slices.ContainsFunc(use.keys, key.fits)
		onLock := s.library || mayBeCheckedKey || s.lockNamed() || use.isLeaseKey(s)
		mark := Mark{Place: s.Place, Effects: s.effects, Direct: onLock && (s.File == trace.ProgramFile || use.functions[s.in])}
		if s.overwrites(ran) || (s.effects == Releases && !s.library && c.runsOnTimer(s)) {
			mark.Effects |= Overwrites
		} else if use.isForcedRelease(s) {
			mark = Mark{Place: s.Place, Kind: ForcedRelease}
		}
		marks = append(marks, mark)
	}
	marks = slices.Concat(marks, use.unsentScripts(r.Scripts, ran), use.unreachedBypasses(ran), use.riskyCleanups(ran), use.entries(r))
	return marks[:min(len(marks), MaxMarks)]
}

// overwrites reports whether a call could take the key from its holder: it sets the key
// unconditionally, or it deletes the key in a function that only acquires.
func (s *call) overwrites(ran map[Place]bool) bool {
	if s.effects&Acquires == 0 && vocabulary.Command(s.command).Has(Overwrites) {
		return true
	}
	does := func(effect Effects) bool {
		return slices.ContainsFunc(s.in.sites, func(other *call) bool { return ran[other.Place] && other.effects&effect != 0 })
	}
	return s.effects&Releases != 0 && !s.library && does(Acquires) && !does(Releases)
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

func (c *code) lockUse(e Evidence, ran map[Place]bool) *lockUse {
	u := &lockUse{
		code: c, keys: e.Keys, shapes: make(map[shape]bool), receivers: make(map[string]bool),
		functions: make(map[*function]bool), modules: make(map[module]bool), shared: make(map[module]bool),
	}
	add := func(s *call) {
		u.shapes[c.shapeOf(s.key)], u.receivers[s.receiver], u.functions[s.in], u.modules[s.module()] = true, true, true, true
		u.library = u.library || s.library
		u.isString = u.isString || (s.effects == Acquires && (s.command == "set" || s.command == "setnx"))
	}
	for _, s := range c.sites {
		if ran[s.Place] && slices.ContainsFunc(e.OnLock, func(at Place) bool { return at.File == s.File && s.Line <= at.Line && at.Line <= s.lastLine }) {
			add(s)
		}
	}
	for _, s := range c.sites {
		key := c.shapeOf(s.key)
		if ran[s.Place] && slices.ContainsFunc(s.wraps, func(f *function) bool { return u.functions[f] }) && (key.bare() || slices.ContainsFunc(u.keys, key.fits)) {
			add(s)
		}
	}
	for _, s := range c.sites {
		key := c.shapeOf(s.key)
		ownKey := !key.bare() && !key.derived() && !u.shapes[key]
		otherKey := ownKey && !u.functions[s.in] && !s.lockNamed()
		if !s.library && (s.in.isDataMethod() || (otherKey && !s.vague)) {
			u.shared[s.module()] = true
		}
	}
	u.acquiring = c.withCallers(slices.DeleteFunc(slices.Clone(c.sites), func(s *call) bool {
		return !ran[s.Place] || !u.functions[s.in] || s.effects&Acquires == 0 || s.in.isDataMethod()
	}))
	return u
}

// isForcedRelease reports whether a site is in a function such as forceUnlock(), and no code that
// acquires the lock leads to it.
func (u *lockUse) isForcedRelease(s *call) bool {
	acquires := func(f *function) bool { return f.name != "" && slices.Contains(u.acquiring, f) }
	return s.effects == Releases && slices.Contains(vocabulary.Words(s.in.name), "force") && !slices.ContainsFunc(u.withCallers([]*call{s}), acquires)
}

// lockNamed reports whether the names of a site's function or key speak of a lock.
func (s *call) lockNamed() bool {
	if vocabulary.Locking.Matches(syntax.Describe(syntax.Unwrap(s.key.Expression))) {
		return true
	}
	for f := s.in; f != nil && !f.isDataMethod(); f = f.parent {
		if vocabulary.Locking.Matches(f.name) {
			return true
		}
	}
	return false
}

// isAnotherLock reports whether a site acquires a lock, whatever its key.
func (u *lockUse) isAnotherLock(s *call) bool {
	sets := s.command == "set" || s.command == "setnx"
	if s.effects == Acquires && sets && s.File == trace.ProgramFile && !s.in.isDataMethod() {
		return true
	}
	nearby := s.File == trace.ProgramFile || u.modules[s.module()]
	acquires := (s.script || sets) && s.effects&Acquires != 0
	return acquires && s.lockNamed() && nearby
}

// concerns reports whether a site is likely to use a lock's key.
func (u *lockUse) concerns(s *call) bool {
	switch {
	case s.library:
		onHandle := s.effects&Acquires == 0 && (vocabulary.Locking.Matches(s.receiver) || s.lockNamed())
		return u.library && (u.receivers[s.receiver] || (onHandle && u.modules[s.module()]))
	case s.vague && !u.receivers[s.receiver]:
		return false
	case u.isAnotherLock(s):
		return true
	}
	key := u.shapeOf(s.key)
	if !key.bare() && (u.shapes[key] || slices.ContainsFunc(u.keys, key.fits)) {
		return true
	}
	// The key is the caller's, so the surroundings decide. A general wrapper's callers are sites
	// themselves, and the locks of another module are checked with that module.
	if !key.derived() || s.in.isDataMethod() || (s.File != trace.ProgramFile && !u.modules[s.module()]) {
		return false
	}
	if s.lockNamed() {
		return true
	}
	if u.isString && s.onCollections { // Redis would reject the command on the lock's key
		return false
	}
	inLock := u.functions[s.in] || u.functions[s.in.parent] && s.in.parent.name != ""
	mayBeLockKey := u.shapes[key] || u.shapes[hole] || !key.bare()
	return mayBeLockKey && (inLock || (u.modules[s.module()] && !u.shared[s.module()]))
}
