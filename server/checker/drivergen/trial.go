package drivergen

import (
	"lockstep/server/javascript/awaitsites"
	"lockstep/sim/trace"
)

// position is a line of the program or its driver.
type position = awaitsites.Place

func positionOf(e *trace.Event) position {
	if e == nil {
		return position{}
	}
	return position{File: e.File, Line: e.Line}
}

// diagnostic is a message that the program logged or received during a trial, with its position.
type diagnostic struct {
	position
	text string
}

// misusedCall is a call whose arguments the Redis client package partly ignored or misread.
type misusedCall struct {
	position
	trace.Note
}

// skippedCall is a call of a stand-in, which did nothing.
type skippedCall struct {
	diagnostic
	early bool // the call came before the critical section
}

// trial records a run of a driver with two clients. The holder is the first to write a key or,
// failing that, to enter the critical section. The other client is the rival.
//
// A correct mutex has entered, held and released set, and overlapped unset.
type trial struct {
	// What the holder did.
	entered       bool     // entered the critical section
	held          bool     // had a key on entry, or when a pair's acquire function returned
	released      bool     // gave the key up
	releasedEarly bool     // gave it up before the work had ended
	sentLater     bool     // sent a command for any key after the work
	touched       bool     // sent a command for the lock's key after the work
	usedKey       bool     // that command had it as a key, and not only among its arguments
	presented     bool     // included the key's value in such a command
	unconditional bool     // its first command set the key without NX
	commands      int      // the number of commands that used a key or failed
	acquired      position // of the command that wrote the key

	// What the rival did.
	overlapped   bool // two critical sections overlapped
	keysDiffer   bool // wrote another key than the holder
	rivalJoined  bool // changed the key while the holder had it
	rivalRefused bool // ended an attempt without changing the key
	rivalEntered bool
	rivalExited  bool
	rivalThrew   bool

	// The lock's key.
	key    string // "" if the holder wrote none
	value  string
	ttl    trace.Duration // 0 or less if the key has none
	shared bool           // the key is a counter or a collection
	nodes  []trace.NodeID // those on which the holder stored the key
	dialed int            // the most nodes to which a client connected

	// The holder's other keys.
	keys     []string // every key that the holder used
	counters []string // the other keys that it set to 1 before its work had ended
	entries  string   // the contents of the collections that it joined before it got the key

	// These follow the driver's call of a function that may renew the lock, or else the entry.
	extendedTo  trace.Duration // the TTL that the call gave the key at once, or 0
	rewritten   bool           // the call gave the key another value
	renews      bool           // the holder extends the key later
	overwritten bool           // a command such as SET, which also stores a value, extended the key

	// The values that the driver reported.
	result           shape // the holder's result
	rivalResult      shape // the rival's result while the lock was held
	callback, second shape // the arguments of a wrapper's callback
	renewed          shape // the result of the function that may renew the lock
	admitted         int   // see forCrowd

	// What went wrong.
	failure  *diagnostic  // the error that ended a process
	unsent   *diagnostic  // the first error with which the holder's client rejected a command itself
	errors   []diagnostic // errors that the holder logged or received from Redis
	rejected []string     // the arguments of the first command that Redis answered with an error
	dropped  []misusedCall
	unset    []string // the environment variables that the program missed

	// What the stand-ins did.
	metStandIn bool        // a module failed to load, or a stand-in was called or needed
	needed     *diagnostic // the error with which a stand-in ended any client
	skipped    []skippedCall
	defaulted  []string // the stand-ins that were taken for undefined
}

// plausibleTTL reports whether the key's TTL is in a range that the author could have
// intended.
func (t *trial) plausibleTTL() bool { return isPlausible(t.ttl) }

func isPlausible(ttl trace.Duration) bool { return ttl >= trace.Second/2 && ttl < 1000*trace.Second }

// releasedAfterWork reports whether the holder kept its key until the work had ended, and no longer.
func (t *trial) releasedAfterWork() bool { return t.released && !t.releasedEarly }

// workedUnderLock reports whether the holder entered the critical section with a key.
func (t *trial) workedUnderLock() bool { return t.entered && t.held }

// problem returns the first thing that went wrong, or "".
func (t *trial) problem() string {
	switch {
	case t.failure != nil:
		return t.failure.text
	case len(t.errors) > 0:
		return t.errors[0].text
	}
	return ""
}

// neededName returns the stand-in whose value a client needed, or "".
func (t *trial) neededName() string {
	if t.needed == nil {
		return ""
	}
	return missingValueError.FindStringSubmatch(t.needed.text)[1]
}
