package checkreport

import (
	"slices"

	"lockstep/server/checker/explore"
	"lockstep/server/checker/filecheck"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/server/javascript/awaitsites"
	"lockstep/sim/trace"
	"lockstep/sim/truncate"
)

// Guide is the lesson, with its anchor, that finds why work ran twice under a correct lock.
const Guide = explore.RemedyLesson + "#charged-twice"

// maxKeyLength is the number of characters after which a key is cut.
const maxKeyLength = 160

// TestedCall is a call of the lock that the check made. Its line is 0 if a driver made it.
type TestedCall struct {
	Position
	Caller   filecheck.Caller `json:"caller"`
	Function string           `json:"function,omitempty"` // what a generated driver calls

	Key        string         `json:"key"` // "" if the driver chose all of it
	TTL        trace.Duration `json:"ttl"` // 0 for none
	AssumedTTL bool           `json:"assumed_ttl,omitempty"`

	hasWork bool // see [filecheck.TestedCall]
	renewed bool
	permits bool // it acquires a permit of a semaphore
}

// UnrunCall is a call of the lock that the check never made.
type UnrunCall struct {
	Position
	Function string `json:"function"`

	// At most one of these is set. Both quote the source.
	Key      string   `json:"key,omitempty"`
	KeyParts []string `json:"key_parts,omitempty"` // the arguments from which the function builds the key

	Allowed bool `json:"allowed,omitempty"` // it gives the lock a key, and a comment accepts that it never ran

	givesKey bool
}

// preventsPass reports whether the call gives the lock a key, and no comment accepts it. The caller's own
// mistakes, such as an ignored result, show only if it runs.
func (c UnrunCall) preventsPass() bool { return c.givesKey && !c.Allowed }

// Work is one of the user's calls under the lock or around it.
type Work struct {
	Position
	Function  string `json:"function"`
	Unawaited bool   `json:"unawaited,omitempty"`

	relocks bool // it acquires the lock again
}

// addScope records what a pass has tested, and what it has not.
func (b *Builder) addScope(r *Result, scope filecheck.Scope) {
	inFile := func(line int) Position { return b.Locate(lockcheck.Position{File: trace.ProgramFile, Line: line}) }
	for _, at := range scope.Ran {
		r.ranCalls = append(r.ranCalls, b.Locate(at))
	}
	if !Passes(r) || len(scope.Calls) == 0 {
		return
	}

	r.Guide = Guide
	for _, call := range scope.Calls {
		r.TestedCalls = append(r.TestedCalls, TestedCall{
			Position:   inFile(call.Line),
			Caller:     call.Caller,
			Function:   call.Function,
			Key:        b.quoteKey(call.Key),
			TTL:        call.Lock.TTL,
			AssumedTTL: call.AssumedTTL,
			hasWork:    call.HasWork,
			renewed:    call.Renewed,
			permits:    call.Lock.Permits > 0,
		})
	}

	lines := b.lines(trace.ProgramFile)
	for _, call := range scope.Unrun {
		unrun := UnrunCall{Position: inFile(call.Line), Function: call.Function, givesKey: call.GivesKey}
		unrun.Allowed = call.GivesKey && allowingComment(lines, call.Line, requirements.MutualExclusion) != ""
		for _, part := range call.Key {
			unrun.KeyParts = append(unrun.KeyParts, b.quoteKey(part))
		}
		if call.WholeKey && len(call.Key) == 1 {
			unrun.Key = unrun.KeyParts[0]
			unrun.KeyParts = nil
		}
		r.UnrunCalls = append(r.UnrunCalls, unrun)
	}

	groups := map[awaitsites.Stage]*[]Work{
		awaitsites.Before:   &r.WorkBefore,
		awaitsites.Under:    &r.Work,
		awaitsites.After:    &r.WorkAfter,
		awaitsites.Refused:  &r.WorkRefused,
		awaitsites.Unplaced: &r.WorkUnplaced,
	}
	byLine := func(a, b awaitsites.Call) int { return a.Line - b.Line }
	for _, call := range slices.SortedStableFunc(slices.Values(scope.Work), byLine) {
		group := groups[call.Stage]
		if work := (Work{inFile(call.Line), call.Text, call.Unawaited, call.Relocks}); !slices.Contains(*group, work) {
			*group = append(*group, work)
		}
	}
}

// quoteKey hides the secrets in a key, and only then shortens it, so that no part of one shows.
func (b *Builder) quoteKey(key string) string { return truncate.Runes(b.Mask.Hide(key), maxKeyLength) }

// IsPass reports whether r is a pass that can say what it has tested. It may still have warnings, or
// requirements and calls that were not checked.
func (r *Result) IsPass() bool { return len(r.TestedCalls) > 0 }

// needsGuide reports whether r is the pass of a lock, as opposed to that of a semaphore.
func (r *Result) needsGuide() bool {
	return slices.ContainsFunc(r.TestedCalls, func(call TestedCall) bool { return !call.permits })
}
