// Package coverage finds out which of a program's Redis calls and branches ran.
//
// A [Request] travels in the program's bundle. The worker that compiles the program passes its
// syntax tree to [Read], and the run's trace carries the answer in Log events. Those events are
// the only difference from a run without the request.
//
// A site is a call that may write to Redis. The entry file is [trace.ProgramFile].
package coverage

import (
	"encoding/json"
	"slices"

	"lockstep/server/javascript/bundle"
	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/trace"
)

// LogLevel marks the Log events that carry a [Mark], as JSON.
const LogLevel = "coverage"

// A Mode selects the result of a [Request].
type Mode string

// The modes.
const (
	Calls     Mode = "calls"     // a mark when a call that may write to Redis, or a bypass, first runs
	Branches  Mode = "branches"  // a mark when a branch of a function that uses Redis first runs
	Unreached Mode = "unreached" // a mark at the start for each call on the lock that the evidence lacks
)

// A Request asks a run for marks.
type Request struct {
	Mode Mode
	Evidence

	Grants   []Place  `json:",omitempty"` // the lines that acquired a lock
	Renewers []string `json:",omitempty"` // the functions with which drivers renewed one
	Callees  []string `json:",omitempty"` // what the entry file was calling when it acquired one, as in [LockCall]
}

// Evidence holds the observations from a check's runs.
type Evidence struct {
	Ran     []Place  `json:",omitempty"` // the calls that ran
	Called  []Place  `json:",omitempty"` // the calls that ran, among those that may be a [LockCall]
	OnLock  []Place  `json:",omitempty"` // the lines that sent a command on a lock's key
	Keys    []string `json:",omitempty"` // the keys of those commands
	Scripts []string `json:",omitempty"` // the [ScriptHash] of each script that was sent
}

// Add merges other evidence into e.
func (e *Evidence) Add(other Evidence) {
	e.Ran = union(e.Ran, other.Ran)
	e.Called = union(e.Called, other.Called)
	e.OnLock = union(e.OnLock, other.OnLock)
	e.Keys = union(e.Keys, other.Keys)
	e.Scripts = union(e.Scripts, other.Scripts)
}

// HasAllCalls reports whether the lists of calls had room for every call that ran.
func (e *Evidence) HasAllCalls() bool { return len(e.Ran) < MaxEvidence && len(e.Called) < MaxEvidence }

// MaxEvidence bounds each list of an [Evidence], because a program can invent keys without end. It is also
// the most marks that one process reports through each marker.
const MaxEvidence = 500

func union[T comparable](list, more []T) []T {
	for _, item := range more {
		if len(list) < MaxEvidence && !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}

// A Place identifies a call or a branch, whichever driver the program has.
type Place struct {
	File string // as in [trace.Event]
	Line int
	Name string `json:",omitempty"` // of the called function or method
	Nth  int    `json:",omitempty"` // among the places with the same line and name
}

// Effects is a set of things that a call may do to a lock.
type Effects = vocabulary.Traits

// The effects.
const (
	Acquires   = vocabulary.Acquires
	Renews     = vocabulary.Renews
	Releases   = vocabulary.Releases
	Overwrites = vocabulary.Overwrites // it may replace or remove a rival's key on the way to acquiring
)

// A Kind says what is at an unreached place.
type Kind uint8

// The kinds.
const (
	Call          Kind = iota // a call that may write to Redis
	Script                    // a script that a call may choose
	ForcedRelease             // an operator's way to delete the key, which the lock's own code does not use
	Data                      // a call that resembles the lock's, but seems to store something else
	Bypass                    // a branch that goes on when Redis is unavailable
	Cleanup                   // a call whose failure would skip the release
	Entry                     // a function that may acquire the lock, whether or not it ran; it has no place
	Watchdog                  // a call with which such a function renews repeatedly, whether or not it ran
)

// A Mark reports a place.
type Mark struct {
	Place

	// Returned is set, without a place, when the client's calls have ended. It is only for [Calls].
	Returned bool `json:",omitempty"`

	// Called is set, in place of the mark's own place, for [Evidence.Called]. It is only for [Calls].
	Called *Place `json:",omitempty"`

	// These are set only for [Unreached].
	Effects  Effects `json:",omitempty"`
	Direct   bool    `json:",omitempty"` // it is on a lock's key, in the entry file or in a function that used the lock
	Kind     Kind    `json:",omitempty"`
	Function string  `json:",omitempty"` // of an [Entry] or a [Watchdog]
	Ran      bool    `json:",omitempty"` // each [Entry] of that name asked for the lock in the runs

	Who    string `json:"-"` // the client
	Before int    `json:"-"` // the index of the next event that is not a mark
}

// Program returns a program parameter whose runs answer the request.
func (r Request) Program(program string) (string, error) {
	files, err := bundle.Decode(program)
	if err != nil {
		return "", err
	}
	if files.Coverage, err = json.Marshal(r); err != nil {
		return "", err
	}
	return files.Program(), nil
}

// Split separates a trace's marks from its other events. It returns copies of those, numbered
// as in a run without a request.
func Split(events []trace.Event) (rest []trace.Event, marks []Mark) {
	rest = make([]trace.Event, 0, len(events))
	for i := range events {
		e := &events[i]
		if e.Kind != trace.Log || e.What != LogLevel {
			rest = append(rest, *e)
			rest[len(rest)-1].Seq = len(rest) - 1
			continue
		}

		mark := Mark{Who: e.Who, Before: len(rest)}
		if json.Unmarshal([]byte(e.Detail), &mark) == nil {
			marks = append(marks, mark)
		}
	}
	return rest, marks
}
