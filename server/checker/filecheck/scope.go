package filecheck

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"lockstep/server/checker/drivergen"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/javascript/awaitsites"
	"lockstep/server/javascript/coverage"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// Scope says what a check has tested, and what it has not. No run can show that a key is the wrong one,
// but the author can see that lock:invoice:{req.params.id}:{req.id} differs between two requests.
type Scope struct {
	Calls []TestedCall
	Unrun []UnrunCall       // in the order of their lines
	Work  []awaitsites.Call // the entry file's calls under the lock and around it

	// Ran lists the calls in any file that ran and may ask for the lock. The check of an imported file
	// may have one of them as unrun.
	Ran []lockcheck.Position
}

// A Caller says whose code made a [TestedCall].
type Caller string

// The callers.
const (
	ByProgram   Caller = "program"
	ByGenerated Caller = "generated-driver"
	ByOwnDriver Caller = "own-driver"
)

// A TestedCall is a call of the lock that the probes made.
type TestedCall struct {
	Caller   Caller
	Line     int    // in the entry file; 0 for a driver's call, or if it is unknown
	Function string // what a generated driver calls, such as "withLock()"

	// Key has a name in braces for each made-up value, as in "lock:{req.params.id}". It is "" if the
	// driver chose all of it.
	Key string

	Lock       lockcheck.Lock
	AssumedTTL bool // Lockstep made up the TTL, or a value that may decide it
	HasWork    bool // [Scope.Work] names the call's work, or the program calls work() itself
	Renewed    bool // the code renews the lock without a driver's help
}

// An UnrunCall is a call of the lock in the entry file that no probe made.
type UnrunCall struct {
	Line     int
	Function string   // such as "withLock()"
	GivesKey bool     // some of its arguments go into the key
	Key      []string // the expressions that go into the key, as the source writes them; nil if they are unknown
	WholeKey bool     // the only one of them is the key
}

// scopeOf returns the scope of an outcome's paths. calls are the entry file's calls of the lock.
func (c *checker) scopeOf(o *Outcome, calls []coverage.LockCall) Scope {
	var scope Scope
	checked := filter.All(o.Paths, func(p *Path) bool { return p.Report != nil && p.Report.Lock.Key != "" })
	for _, p := range checked {
		if !p.addsNothingTo(checked) {
			scope.Calls = addMissing(scope.Calls, []TestedCall{p.testedCall(calls)}, TestedCall.sameAs)
		}
	}
	scope.Work = mergeWork(checked)
	slices.SortStableFunc(scope.Calls, func(a, b TestedCall) int { return cmp.Compare(a.Line, b.Line) })

	for _, at := range o.Report.Evidence.Called {
		scope.Ran = append(scope.Ran, lockcheck.Position{File: at.File, Line: at.Line})
	}
	scope.Unrun = c.unrunCalls(calls, o.Unreached)
	return scope
}

// mergeWork lists each call of some paths once. A call after one lock may be under the next, and is then
// listed as under the lock, unless one of the paths could not place it. Between two keys, the first path decides.
func mergeWork(paths []*Path) (work []awaitsites.Call) {
	sameCall := func(a, b awaitsites.Call) bool { return a.Line == b.Line && a.Offset == b.Offset }
	isUnplaced := func(call awaitsites.Call) bool { return call.Stage == awaitsites.Unplaced && !call.OtherKey }
	for _, p := range paths {
		work = addMissing(work, filter.All(p.Scope.Work, isUnplaced), sameCall)
	}
	for _, p := range paths {
		work = addMissing(work, p.Scope.Work, sameCall)
	}
	for _, p := range paths {
		work = addMissing(work, p.Scope.Outside, sameCall)
	}
	return work
}

func (t TestedCall) sameAs(other TestedCall) bool {
	return t.Line == other.Line && t.Function == other.Function && t.Key == other.Key
}

// caller says whose code calls the lock on a path.
func (p *Path) caller() Caller {
	switch {
	case p.Source == "" || p.Scope.Callers != nil:
		return ByProgram
	case p.Name == "":
		return ByOwnDriver
	}
	return ByGenerated
}

// addsNothingTo reports whether a generated driver makes a path's call, although another of the paths gets
// to the same command through a call of the user's.
func (p *Path) addsNothingTo(paths []*Path) bool {
	return p.caller() == ByGenerated && slices.ContainsFunc(paths, func(other *Path) bool {
		return other.caller() == ByProgram && other.Report.Acquires == p.Report.Acquires
	})
}

// callees returns what the entry file is calling when it asks for a path's lock, outermost first.
func (p *Path) callees() (names []string) {
	for _, site := range p.Scope.Callers[p.Report.Lock.Key] {
		names = append(names, strings.TrimSuffix(site.Text, "()"))
	}
	return names
}

func (p *Path) testedCall(calls []coverage.LockCall) TestedCall {
	lock := p.Report.Lock
	guessesTTL := slices.ContainsFunc(p.Gaps, func(gap drivergen.Gap) bool { return gap.Decides == drivergen.TTL })
	call := TestedCall{
		Caller:     p.caller(),
		Key:        namedKey(lock.Key, p.Scope.MadeUp),
		Lock:       lock,
		AssumedTTL: guessesTTL || (lock.TTL > 0 && lock.TTL == p.Scope.TTL),
		HasWork:    p.Source == "" || len(p.Scope.Work) > 0,
		Renewed:    lock.Renews && p.Renewer == "",
	}

	switch call.Caller {
	case ByProgram:
		call.Line = p.callLine(calls)
	case ByGenerated:
		call.Function, _, _ = strings.Cut(p.Name, " ") // "acquire() + extend()" is a call of acquire()
		if _, isMadeUp := p.Scope.MadeUp[lock.Key]; isMadeUp {
			call.Key = ""
		}
	}
	return call
}

// callLine returns the line of the entry file that asks for a path's lock, or 0. If withLock() sends the
// command, that is the line which calls withLock().
func (p *Path) callLine(calls []coverage.LockCall) int {
	callers := p.Scope.Callers[p.Report.Lock.Key]
	for i, site := range callers {
		isLockCall := slices.ContainsFunc(calls, func(call coverage.LockCall) bool { return call.Callee+"()" == site.Text })
		if isLockCall || i == len(callers)-1 {
			return site.Line
		}
	}

	// No trial has watched the awaits of a program that calls work() itself.
	ran := filter.All(calls, func(call coverage.LockCall) bool { return slices.Contains(p.Report.Evidence.Called, call.Place) })
	slices.SortStableFunc(ran, func(a, b coverage.LockCall) int { return cmp.Compare(b.Depth, a.Depth) })
	if len(ran) == 1 || (len(ran) > 1 && ran[0].Depth > ran[1].Depth) {
		return ran[0].Line
	}
	if p.Report.Acquires.File == trace.ProgramFile {
		return p.Report.Acquires.Line
	}
	return 0
}

// namedKey replaces each made-up text in a key with its name, so that lock:41553 becomes lock:{req.params.id}.
func namedKey(key string, names map[string]string) string {
	texts := slices.Sorted(maps.Keys(names))
	slices.SortStableFunc(texts, func(a, b string) int { return len(b) - len(a) }) // one may contain another

	var pairs []string
	for _, text := range texts {
		pairs = append(pairs, text, "{"+names[text]+"}")
	}
	return strings.NewReplacer(pairs...).Replace(key)
}

// unrunCalls returns the calls that did not run, except on the lines that are listed as unreached.
func (c *checker) unrunCalls(calls []coverage.LockCall, unreached []Unreached) (unrun []UnrunCall) {
	calls = filter.All(calls, func(call coverage.LockCall) bool {
		at := lockcheck.Position{File: call.File, Line: call.Line}
		return !call.Ran && !slices.ContainsFunc(unreached, func(u Unreached) bool { return u.Position == at })
	})
	if len(calls) == 0 {
		return nil
	}

	source := newCallSource(c.files.Files[0].Source)
	for _, call := range calls {
		unrun = append(unrun, source.describe(call))
	}
	return unrun
}
