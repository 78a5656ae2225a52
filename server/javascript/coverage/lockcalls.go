package coverage

import (
	"bytes"
	"cmp"
	"compress/flate"
	"encoding/base64"
	"encoding/json"
	"io"
	"slices"
	"strings"

	"lockstep/server/javascript/syntax"
	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/trace"
)

// A LockCall is a call in the entry file that asks for the lock, itself or through the lock's functions.
//
// The callers of a function such as withLock() share its Redis calls, so those do not show which of the
// callers ran. Each caller passes a key of its own, and two of them may disagree about it.
type LockCall struct {
	Place         // without its Nth
	Callee string // such as "this.locks.withLock"
	Depth  int    `json:",omitempty"` // the number of functions between the call and the command
	Ran    bool   `json:",omitempty"`
	Key    KeySource
}

const (
	// CallMarker is like [Marker], with an index into [Answer.Called].
	CallMarker = "<call>"

	// CallsLogLevel marks the Log events that carry the parts of [Answer.LockCalls].
	CallsLogLevel = "lock-calls"

	// maxCallDepth bounds [LockCall.Depth].
	maxCallDepth = 4

	// maxDecoded bounds the JSON of a list of calls.
	maxDecoded = 8 << 20
)

// calledPlace identifies a call in [Evidence.Called]. It has the name as written, because esbuild may
// number a name differently for each driver.
func (s *call) calledPlace() Place {
	return Place{File: s.File, Line: s.Line, Name: syntax.WrittenName(s.Name)}
}

// possibleLockCalls returns the calls that the runs watch, because they may turn out to be a [LockCall].
func (c *code) possibleLockCalls() []*call {
	mayAcquire := func(s *call) bool { return s.effects.Has(Acquires) || s.runsUnknownScript() || s.hasAcquiringName() }
	return c.followCallers(filter(c.calls, mayAcquire), anyCaller)
}

// hasAcquiringName reports whether a call is named like withLock(), which an installed package may define.
func (s *call) hasAcquiringName() bool {
	loadsModule := strings.HasPrefix(s.Name, "require_") || strings.HasPrefix(s.Name, "init_") // esbuild's
	hasOtherJob := vocabulary.Release.Matches(s.Name) || vocabulary.Renew.Matches(s.Name)
	return !loadsModule && !hasOtherJob && (vocabulary.Lock.Matches(s.Name) || vocabulary.Acquire.Matches(s.Name))
}

// markLockCalls makes the calls report that they ran.
func (c *code) markLockCalls(answer *Answer) {
	for _, s := range c.possibleLockCalls() {
		marker := markerCall(CallMarker, len(answer.Called), s.node.LeftParenthesis)
		answer.Called = append(answer.Called, encode(Mark{Called: new(s.calledPlace())}))
		answer.edits = append(answer.edits, func() { markCall(s.node, marker) })
	}
}

// A callSearch follows the callers of a lock, from the command that acquired it.
type callSearch struct {
	*lockUse
	request Request
	called  map[Place]bool

	watched   []*call                // the results of [code.possibleLockCalls]
	namesakes map[string][]*function // the functions that call anything, by written name
}

// A foundCall is a [LockCall] in any file.
type foundCall struct {
	*call
	depth int
	key   KeySource
}

// lockCalls returns the entry file's calls of the lock that a request describes, in the order of their lines.
func (c *code) lockCalls(r Request) (calls []LockCall) {
	search := c.newCallSearch(r)
	for _, found := range search.withCallersOf(search.firstCalls()) {
		if found.File == trace.ProgramFile {
			calls = append(calls, LockCall{
				Place:  found.calledPlace(),
				Callee: found.calleePath(),
				Depth:  found.depth,
				Ran:    search.called[found.calledPlace()],
				Key:    found.key,
			})
		}
	}
	slices.SortStableFunc(calls, func(a, b LockCall) int { return cmp.Compare(a.Line, b.Line) })
	return calls
}

func (c *code) newCallSearch(r Request) *callSearch {
	search := &callSearch{
		request:   r,
		called:    make(map[Place]bool),
		watched:   c.possibleLockCalls(),
		namesakes: make(map[string][]*function),
	}
	for _, place := range r.Called {
		search.called[place] = true
	}

	// Evidence.Ran lacks the sites in a statement that a driver replaces, such as app.post('/pay', handler).
	evidence := r.Evidence
	evidence.Ran = slices.Clone(evidence.Ran)
	for _, s := range search.watched {
		if search.called[s.calledPlace()] {
			evidence.Ran = append(evidence.Ran, s.Place)
		}
	}
	search.lockUse = c.newLockUse(evidence)

	for _, s := range c.calls {
		if name := syntax.WrittenName(s.in.name); !slices.Contains(search.namesakes[name], s.in) {
			search.namesakes[name] = append(search.namesakes[name], s.in)
		}
	}
	return search
}

// firstCalls returns the calls that acquired the lock in the runs, and those that call the same method
// of the same object in the same file to acquire one.
func (u *callSearch) firstCalls() (found []foundCall) {
	type method struct{ file, callee string }
	acquiring := make(map[method]bool)
	watched := filter(u.watched, func(s *call) bool { return s.effects != 0 || s.hasAcquiringName() })
	for _, s := range watched {
		if u.wasGranted(s) {
			acquiring[method{s.File, s.calleePath()}] = true
		}
	}

	for _, s := range watched {
		acquires := (s.effects.Has(Acquires) && !u.setsFlag(s)) || s.effects == 0
		if u.wasGranted(s) || (acquires && acquiring[method{s.File, s.calleePath()}]) {
			found = append(found, foundCall{call: s, key: u.keyOfCommand(s)})
		}
	}
	return found
}

// wasGranted reports whether a call acquired the lock in the runs, and is not inside a general wrapper
// such as cache.set(), whose other callers store other things.
func (u *callSearch) wasGranted(s *call) bool {
	if !u.called[s.calledPlace()] {
		return false
	}
	isPackageCall := s.effects == 0 && len(u.namesakes[syntax.WrittenName(s.Name)]) == 0
	if isPackageCall {
		return slices.ContainsFunc(u.request.Grants, s.spans) && slices.Contains(u.request.Callees, s.calleePath())
	}
	return s.effects != 0 && u.acquiresLock(s, u.request.Grants)
}

// withCallersOf adds the calls of the function that has one of the first calls. It goes on to their
// callers for as long as a function's arguments go into the key.
func (u *callSearch) withCallersOf(found []foundCall) []foundCall {
	var first []*call
	described := make(map[*call]foundCall)
	for _, each := range found {
		first = append(first, each.call)
		described[each.call] = each
	}

	u.followCallers(first, func(s, outer *call) bool {
		inner := described[s]
		isOtherCommand := inner.depth == 0 && !u.called[inner.calledPlace()]
		if isOtherCommand || inner.depth == maxCallDepth || !u.callsFunction(outer, inner.in) {
			return false
		}
		key := inner.parametersInKey()
		if inner.depth > 0 && len(key.Arguments) == 0 {
			return false
		}

		described[outer] = foundCall{call: outer, depth: inner.depth + 1, key: key.passedBy(outer)}
		found = append(found, described[outer])
		return true
	})
	return found
}

// callsFunction reports whether a call that has a function's name is a call of that function. It leaves out
// a call such as pool.acquire(), for which only the name says so.
func (u *callSearch) callsFunction(s *call, f *function) bool {
	isUnique := len(u.namesakes[syntax.WrittenName(f.name)]) == 1
	receiver, name := s.target()
	switch receiver {
	case "":
		return !s.scope.isParameter(name) && (isUnique || slices.Equal(u.functions[name], []*function{f}))
	case "this":
		return s.in.class == f.class && (isUnique || f.class != nil)
	}

	if slices.Contains(u.request.Callees, s.calleePath()) {
		return true
	}
	object, _ := s.scope.lookup(receiver)
	onLock := vocabulary.Locking.Matches(receiver + " " + syntax.Describe(object.Expression))
	hasOwnName := len(vocabulary.Words(s.Name)) > 1 && s.hasAcquiringName()
	return isUnique && (onLock || hasOwnName)
}

// encodeLockCalls returns the calls as compressed text, because the size of a trace is limited.
func encodeLockCalls(calls []LockCall) string {
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.BestSpeed) // the level is valid
	_ = json.NewEncoder(w).Encode(calls)              // every field can be encoded, and a buffer cannot fail
	_ = w.Close()
	return base64.StdEncoding.EncodeToString(packed.Bytes())
}

// LockCalls returns the calls that one client has logged in answer to an [Unreached] request. They
// end the answer, so ok reports whether all of the answer arrived.
func LockCalls(events []trace.Event) (calls []LockCall, ok bool) {
	var text strings.Builder
	for i := range events {
		if e := &events[i]; e.Kind == trace.Log && e.What == CallsLogLevel {
			text.WriteString(e.Detail)
		}
	}
	unpacked := flate.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(text.String())))
	if json.NewDecoder(io.LimitReader(unpacked, maxDecoded)).Decode(&calls) != nil {
		return nil, false
	}
	return calls, true
}
