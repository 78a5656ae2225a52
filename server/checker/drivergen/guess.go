package drivergen

import (
	"slices"

	"lockstep/server/javascript/outline"
)

// surroundings is the driver's set-up, which replaces the project's main program. The locks of a file
// usually need the same.
type surroundings struct {
	client      client
	connect     bool              // connect the program's own clients, and wait for them
	cold        bool              // leave those clients alone, so that connect only waits
	asWritten   bool              // leave undefined what the file forgot to declare
	setUp       bool              // first call the setup functions of the imported files
	initializer *outline.Function // a function of the file to call first, or nil
	env         map[string]string // expressions for environment variables
	madeUp      []string          // those among them that replace numbers in a configuration which cannot load

	ttlVariable string   // the made-up variable that is the TTL despite its name, or ""
	lenient     bool     // missing settings are unset where an imported file tests them
	absent      []string // those settings, once the trials are over
	noSettings  bool     // stand-ins replace the configuration files
	plainClient bool     // a plain client replaces the project's Redis module
}

// guess holds the assumptions of a driver that trials can correct. In the zero value, the writer goes by
// what the code suggests. A trial that fails changes a field, such as otherUnit after Redis has rejected a
// TTL, and the driver is written again.
type guess struct {
	surroundings

	// permits is the limit passed to a semaphore. Trials leave it at 0, which passes a limit
	// of 1, so that the second client is refused.
	permits   int
	semaphore bool

	// The arguments.
	roles     map[string]role   // by parameter, overriding roleOf
	data      []string          // the parameters that are only named like functions
	values    map[string]string // expressions for flags and modes, by parameter
	supply    bool              // pass the arguments that look optional, but have no default
	lists     bool              // the key is a list if it does not look like one, and the reverse
	addresses bool              // a list of nodes holds addresses if it looks like clients, and the reverse

	// The durations.
	overrideTTL bool // pass a TTL although it is optional
	otherUnit   bool // durations are not in the unit that the code suggests
	longTTL     bool // the code rejects the usual TTL as too short
	ampleTTL    bool // the TTL outlasts any usual interval of a watchdog

	// The life of a process.
	patient  bool // the trial lasts until a slow rival has given up
	lingers  bool // a subscription keeps a refused client alive, which would look like waiting
	abandons bool // a leader exits as soon as it learns that it has lost the lock
	oneCall  bool // a process never makes overlapping calls

	// The object whose functions are called.
	fakes       bool              // use stand-ins instead of the project's own services
	container   bool              // construct the object as the project's framework would
	inherited   bool              // an imported base class has a constructor, which gets stand-ins
	skipSetup   bool              // the object has run its own setup method
	configure   *outline.Function // another method to call first, or nil
	ownInstance bool              // each call constructs the object

	// The stand-ins.
	invented          string // the call of a missing function that returns a random text, or ""
	convertsTelemetry bool   // a stand-in that is named like a logger or a tracer may be data

	// The callback.
	callback *outline.Value // the work of a wrapper, or what receives the outcome of a pair
	done     string         // the parameters of the work, if it must call one named done when it ends

	// What earlier trials showed about the lock.
	fullKey string   // the key as Redis saw it
	leaseMs int      // its TTL
	result  shape    // the acquire function's result, or the first argument of a wrapper's callback
	test    string   // see successTest
	fence   string   // an expression for the value of a counter that the caller receives, or ""
	seeded  []string // the counters that a trial starts at counterSeed
	release heldCall
	renewal renewal

	// The sides of a read-write lock.
	reads  bool       // the target is the read side
	reader *candidate // the read side, if the target is the write side
}

// heldCall is a call that a driver makes while it holds the lock.
type heldCall struct {
	function *outline.Function
	code     string // "" if there is no call
}

// renewal is how a driver keeps the lock alive: with an extend function, or by starting a watchdog.
type renewal struct {
	heldCall
	everyMs  int      // the interval for an extend function, or 0 for a watchdog
	reassign bool     // the extend function returns the new lock
	stop     heldCall // stops the watchdog

	certainty certainty // that the function is meant for the lock

	futile  bool // the call extended nothing in its trial
	guessed bool // it failed, but its arguments may be misunderstood
	renamed bool // it works only with another name for the lock than the caller has
}

// makeUp sets an environment variable in place of a number that the project's configuration would give.
func (s *surroundings) makeUp(variable, value string) {
	s.env = with(s.env, variable, value)
	s.madeUp = append(slices.Clip(s.madeUp), variable)
}
