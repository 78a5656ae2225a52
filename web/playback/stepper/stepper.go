// Package stepper divides a run of Redlock into waypoints, one for each press of the Step button.
//
// There is a waypoint after each step of the first attempt, after each node's reply to it, and otherwise
// at the run's beats. It has a caption, and says which lines of the lock's source have run and what their
// variables hold. Package sourcepane, in the server, labels the source with the same names. It also has a
// JavaScript version, with the service that calls the lock: see [ScriptPane].
package stepper

import (
	"slices"

	"lockstep/sim/trace"
)

// LockFile is the file in sim/lock whose lines the waypoints name.
const LockFile = "redlock.go"

// Scenarios lists the scenarios of the stepper's tabs, in their order.
var Scenarios = [...]string{"redlock-steps", "redlock-steps-pause", "redlock-steps-fencing", "redlock-steps-clock"}

// A Block is a group of source lines that run together.
type Block string

// The blocks of LockFile.
const (
	Outside        Block = "" // the client is in its own code
	ReadClock      Block = "read-clock"
	AskNodes       Block = "ask-nodes"
	ReadClockAgain Block = "read-clock-again"
	Decide         Block = "decide"
	Unlock         Block = "unlock"
	Hold           Block = "hold"
	Release        Block = "release"
	ObtainFence    Block = "obtain-fence" // after acquire has returned
	CheckLock      Block = "check-lock"   // after the fencing token has come
)

// The resource's counter of fencing tokens, and the cases of its check. Each has a [Slot] of the same name.
const (
	IssueToken  Block = "issue-token"
	HigherToken Block = "higher-token"
	LowerToken  Block = "lower-token"
	RivalsToken Block = "rivals-token"
	SameToken   Block = "same-token"
)

var checkBlocks = []Block{IssueToken, HigherToken, LowerToken, RivalsToken, SameToken}

// A Slot is the place for a value beside a source line.
type Slot string

// The slots of LockFile.
const (
	Quorum   Slot = "quorum"
	Start    Slot = "start"
	Replies  Slot = "replies"
	Now      Slot = "now"
	Elapsed  Slot = "elapsed"
	Votes    Slot = "votes"
	Validity Slot = "validity"
	OK       Slot = "ok"
	Fence    Slot = "fence"
)

// A Value is the text in a slot.
type Value struct {
	Slot Slot
	Text string
}

// A Position says where a client is in the source.
type Position struct {
	Client int // its index in the Start event
	Block  Block
}

// A Waypoint is the outcome of one press.
type Waypoint struct {
	Opens         int        // the first event that the caption describes, such as the Send of a request
	Seq           int        // the last event that has happened
	Lead, Result  string     // the two sentences of the caption; Lead may be empty
	Positions     []Position // of the clients that have started, first the one that has moved last
	Values        []Value    // of that client
	PauseEnd      int        // the index of the next waypoint at which a client that is paused here has resumed; 0 if none
	BeforeFaults  bool       // no fault has happened yet, besides those that set the scenario up
	CanWriteFirst bool       // a paused client would send its charge if it resumed, and nobody has charged yet
	Script        ScriptPane

	assignments []assignment // of an attempt that takes this one press
}

// Toward returns what to show on the way from w to the next waypoint: its lead and its lines, but
// nothing that gives its result away. happened is the number of events that have been played.
func (w Waypoint) Toward(next Waypoint, happened int) Waypoint {
	sameAttempt := len(w.Positions) > 0 && len(next.Positions) > 0 &&
		w.Positions[0].Client == next.Positions[0].Client && next.Positions[0].Block != ReadClock
	valuesUnderway := func(from, to []Value) []Value {
		switch {
		case len(to) == 0:
			return nil
		case len(next.assignments) > 0:
			return valuesAfter(next.assignments, happened)
		case sameAttempt:
			return from
		}
		return nil
	}

	next.Result = ""
	next.Values = valuesUnderway(w.Values, next.Values)
	next.Script.Values = valuesUnderway(w.Script.Values, next.Script.Values)
	next.Script.Notes = w.Script.Notes
	next.Script.Highest = w.Script.Highest
	return next
}

// Offered reports whether every client of a run executes LockFile. The Start event does not list a
// lock's quirks, but the simulator runs another file for them.
func Offered(events []*trace.Event) bool {
	if len(events) == 0 || len(events[0].Clients) == 0 {
		return false
	}
	hasOtherLock := func(c trace.ClientInfo) bool {
		return c.Lock != trace.LockRedlock || c.Profile != "" || len(c.Nodes) < 2
	}
	runsOtherFile := func(e *trace.Event) bool { return e.Phase == trace.PhaseReadClock && e.File != LockFile }
	return !slices.ContainsFunc(events[0].Clients, hasOtherLock) && !slices.ContainsFunc(events, runsOtherFile)
}
