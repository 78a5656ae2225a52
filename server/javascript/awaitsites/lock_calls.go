package awaitsites

import (
	"slices"

	"github.com/grafana/sobek/ast"

	"lockstep/server/javascript/syntax"
	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/filter"
)

// A role is what a call does to the lock.
type role uint8

const (
	noRole       role = iota
	acquires          // it returns with the lock, or is refused
	wraps             // it holds the lock during its callback, in code that is not the file's
	releases          // it is a release that the trial made, or one like it
	maybeRelease      // it may be the release of another lock
	runsScript        // it runs a script on the key that the trial did not, which may release or renew
	maintains         // it reads or renews the lock
)

// lockCalls extends what a trial saw on one path to the calls on the others.
type lockCalls struct {
	roles    map[*ast.CallExpression]role
	tried    map[*ast.CallExpression]bool // the calls through which the trial asked for the lock
	touching map[any]bool                 // the functions that lead to a call with a role

	keys    []string   // the fingerprints of the arguments that name the key
	handles []variable // what the acquisitions return
}

func (r *workReader) findLockCalls() {
	r.lock = lockCalls{
		roles:    make(map[*ast.CallExpression]role),
		tried:    make(map[*ast.CallExpression]bool),
		touching: make(map[any]bool),
	}
	r.findAttempts()

	released := r.callsOf(r.releases()...)
	for _, call := range r.calls {
		// A release that is not awaited may have no site.
		sentRelease := r.Line(call.LeftParenthesis) == r.section.ReleaseLine && traits(call).Has(vocabulary.Releases|vocabulary.Script)
		if sentRelease && (len(r.lock.keys) == 0 || r.namesLock(call)) {
			released = append(released, call)
		}
	}
	others := r.callsOf(r.nodes(r.section.LockCalls)...)
	for _, call := range r.callAt {
		if r.lock.roles[call.CallExpression] == noRole {
			r.lock.roles[call.CallExpression] = r.roleAfterAttempt(call, released, others)
		}
	}

	// A function touches the lock if it has such a call, or calls or passes a function that does.
	for before := -1; before < len(r.lock.touching); {
		before = len(r.lock.touching)
		for _, call := range r.callAt {
			if r.lock.roles[call.CallExpression] == noRole && !r.lock.touching[r.definition(call.Callee)] {
				continue
			}
			for _, function := range filter.All(call.ancestors, syntax.IsFunction) {
				r.lock.touching[function] = true
			}
		}
	}
}

// findAttempts gives a role to the calls that ask for the lock.
func (r *workReader) findAttempts() {
	sites := r.nodes(r.section.Acquisition)
	for _, label := range r.section.Acquisition {
		for _, tried := range r.callsOf(r.nodes([]string{label})...) {
			r.lock.tried[tried.CallExpression] = true
			role := acquires
			if slices.Contains(r.section.Work, label) {
				role = wraps
			}

			// The walk finds the lock by itself in a function of the file, and in a transaction's callback.
			leadsOn := hasSite(tried.CallExpression, sites)
			if role == wraps && (leadsOn || r.definition(tried.Callee) != nil || r.builtIns.has(tried)) {
				continue
			}

			for _, call := range filter.All(r.calls, tried.isLike) {
				r.lock.roles[call.CallExpression] = role
				if role == acquires {
					r.noteNames(call)
				}
			}
		}
	}
}

// asksForOtherKey reports whether a call is like one through which the trial asked for the lock, except
// for its first argument.
func (r *workReader) asksForOtherKey(call sourceCall) (differs bool) {
	if len(call.ArgumentList) == 0 || r.isFunction(call.ArgumentList[0]) {
		return false
	}
	for tried := range r.lock.tried {
		if len(tried.ArgumentList) == 0 || !call.isLike(r.callAt[tried]) {
			continue
		}
		if fingerprint(tried.ArgumentList[0]) == fingerprint(call.ArgumentList[0]) {
			return false
		}
		differs = true
	}
	return differs
}

// noteNames records the key and the result of an acquisition.
func (r *workReader) noteNames(call sourceCall) {
	if len(call.ArgumentList) > 0 && !traits(call).Has(vocabulary.Script) {
		r.lock.keys = append(r.lock.keys, fingerprint(call.ArgumentList[0]))
	}
	switch n := innermost(local(call.ancestors), isAssignment).(type) {
	case *ast.Binding:
		r.lock.handles = append(r.lock.handles, r.scopes.targets(n.Target)...)
	case *ast.AssignExpression:
		r.lock.handles = append(r.lock.handles, r.scopes.targets(n.Left)...)
	}
}

// roleAfterAttempt returns the role of a call that does not ask for the lock. released are the trial's
// releases, and others the rest of its calls on the key.
func (r *workReader) roleAfterAttempt(call sourceCall, released, others []sourceCall) role {
	isSame := func(other sourceCall) bool { return isSameCall(call.CallExpression, other.CallExpression) }
	isLike := slices.ContainsFunc(released, call.isLike)

	if function := r.definition(call.Callee); function != nil && isLike && hasSite(function, r.releases()) {
		if slices.ContainsFunc(released, isSame) && !r.callsService(function) {
			return releases // whatever its conditions are, as in a test of the token
		}
		return noRole // the walk enters it
	}

	namesLock := r.namesLock(call)
	switch {
	case slices.ContainsFunc(released, isSame), syntax.Name(call.Callee) == "__callDispose" && r.disposesLock(call):
		return releases
	case namesLock && (isLike || traits(call).Has(vocabulary.Releases)):
		return releases
	case isLike:
		return maybeRelease
	case slices.ContainsFunc(others, isSame), r.sentCommand(call):
		return maintains
	case traits(call).Has(vocabulary.Script) && r.mentionsKey(call):
		return runsScript
	case namesLock && traits(call) != 0:
		return maintains
	}
	return noRole
}

func hasSite(function any, sites []siteNode) bool {
	return slices.ContainsFunc(sites, func(site siteNode) bool { return site.isIn(function) })
}

// callsService reports whether a function calls anything but built-ins and Redis.
func (r *workReader) callsService(function any) bool {
	return slices.ContainsFunc(r.calls, func(call sourceCall) bool {
		return call.isIn(function) && r.mayBeWork(call) && traits(call) == 0
	})
}

// disposesLock reports whether esbuild's call at the end of a block disposes of await using lock = acquire().
func (r *workReader) disposesLock(call sourceCall) bool {
	block := innermost(call.ancestors, func(node any) bool { _, ok := node.(*ast.TryStatement); return ok })
	return hasSite(block, r.acquisitions())
}

// namesLock reports whether a call is given the lock's key or an acquisition's result, or is a method of the latter.
func (r *workReader) namesLock(call sourceCall) bool {
	isHandle := func(e ast.Expression) bool {
		return e != nil && slices.Contains(r.lock.handles, r.scopes.variable(syntax.Bare(e)))
	}
	return isHandle(receiver(call.Callee)) || slices.ContainsFunc(call.ArgumentList, func(argument ast.Expression) bool {
		return isHandle(argument) || slices.Contains(r.lock.keys, fingerprint(argument))
	})
}

// mentionsKey reports whether the lock's key is anywhere in a call's arguments, as in { keys: [key] }.
func (r *workReader) mentionsKey(call sourceCall) (found bool) {
	syntax.WalkPre(call.ArgumentList, func(node any) bool {
		if e, ok := node.(ast.Expression); ok && slices.Contains(r.lock.keys, fingerprint(e)) {
			found = true
		}
		return !found
	})
	return found
}

// sentCommand reports whether a call may be one that sent a command on the lock's key in the trial.
func (r *workReader) sentCommand(call sourceCall) bool {
	return slices.Contains(r.section.LockLines, r.Line(call.LeftParenthesis)) && takesText(syntax.LastName(call.Callee))
}

// isOfLock reports whether a call has a role, or only computes an argument for one that has, as keyOf(id) does.
func (r *workReader) isOfLock(call sourceCall) bool {
	hasRole := func(node any) bool {
		outer, ok := node.(*ast.CallExpression)
		return ok && (r.lock.roles[outer] != noRole || r.lock.tried[outer]) && !r.builtIns.has(r.callAt[outer])
	}
	return r.lock.roles[call.CallExpression] != noRole || (!isAwaitedDirectly(call) && slices.ContainsFunc(local(call.ancestors), hasRole))
}

// callsOf returns the calls that some sites await. For Promise.all([withLock(key, fn)]) and the like, it
// returns the calls inside that have a callback, if there are any.
func (r *workReader) callsOf(sites ...siteNode) (calls []sourceCall) {
	for _, site := range sites {
		call, ok := syntax.Bare(site.expression).(*ast.CallExpression)
		if !ok {
			continue
		}

		withCallback := filter.All(r.calls, func(inner sourceCall) bool {
			isDirect := inner.isIn(call) && innermostFunction(inner.ancestors) == site.function()
			return isDirect && !r.builtIns.has(inner) && slices.ContainsFunc(withProperties(inner.ArgumentList), r.isFunction)
		})
		if syntax.Name(root(call)) == "Promise" && len(withCallback) > 0 {
			calls = append(calls, withCallback...)
		} else {
			calls = append(calls, r.callAt[call])
		}
	}
	return calls
}

func (r *workReader) isFunction(e ast.Expression) bool { return r.definition(e) != nil }

func traits(call sourceCall) vocabulary.Traits {
	return vocabulary.Command(syntax.LastName(call.Callee))
}

// isLike reports whether two calls do the same to some lock. A second withLock() does, whatever its
// arguments. A second redis.set() may store anything, so a command must have the same key or script, and
// a built-in such as Promise.all() the same first argument too.
func (c sourceCall) isLike(other sourceCall) bool {
	if syntax.Describe(c.CallExpression) != syntax.Describe(other.CallExpression) {
		return false
	}
	isCommand := traits(c) != 0 && !traits(c).Has(vocabulary.Library)
	if !isCommand && syntax.Name(root(c.Callee)) != "Promise" {
		return true
	}
	a, b := c.ArgumentList, other.ArgumentList
	return len(a) == len(b) && (len(a) == 0 || fingerprint(a[0]) == fingerprint(b[0]))
}

// isSameCall reports whether two expressions call the same function with the same arguments.
func isSameCall(a, b ast.Expression) bool {
	return syntax.Describe(a) == syntax.Describe(b) && fingerprint(a) == fingerprint(b)
}
