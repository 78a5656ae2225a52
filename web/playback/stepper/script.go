package stepper

import (
	"slices"

	"lockstep/sim/trace"
)

// A ScriptPane is the state of the JavaScript listing at a waypoint. That listing has the service that
// calls the lock too, so a client can stand at two lines: at "await acquire(…)", and inside acquire.
type ScriptPane struct {
	Traits    []Trait
	Functions []Function // those in view
	Marks     []Mark     // first those of the client that has moved last, from its innermost call outward
	Values    []Value    // of that client, in the function in which it is
	Notes     []Note
	Highest   string // the highest fencing token that the resource has issued or seen, in words
}

// A Function is a part of the JavaScript listing.
type Function string

// The functions, in the order of the listing.
const (
	ServiceFunction Function = "service"
	AcquireFunction Function = "acquire"
	CheckFunction   Function = "check"
	ReleaseFunction Function = "release"
)

// The lines of the service, besides ObtainFence and CheckLock. The other functions have the blocks of the Go listing.
const (
	CallAcquire      Block = "call-acquire"
	RetryLater       Block = "retry-later"
	StopBeforeRead   Block = "stop-before-read"
	ReadStatus       Block = "read-status"
	IfUnpaid         Block = "if-unpaid"
	StopBeforeCharge Block = "stop-before-charge"
	Charge           Block = "charge"
	CallRelease      Block = "call-release"
	Returned         Block = "returned"
)

// A Mark is a client's badge at a line.
type Mark struct {
	Position
	Paused bool
}

// A Note says what a line of the service has returned to a client, such as "unpaid". Unlike a [Value],
// it stays while another client runs.
type Note struct {
	Position
	Text   string
	Damage bool // it tells of a second charge
}

// A Trait is a property of a run that adds or changes lines of the JavaScript listing.
type Trait string

// The traits.
const (
	ChargesInvoice Trait = "invoice"       // the listed service describes every client
	Fenced         Trait = "fenced"        // the service gets a fencing token after the lock
	FencedRead     Trait = "fenced-read"   // the read carries that token too
	Checked        Trait = "checked"       // the resource checks it
	DatabaseCounts Trait = "db-counts"     // the resource issues it
	TokensRepeat   Trait = "tokens-repeat" // a counter in Redis issues it, so two clients may get the same one
	StopsAtExpiry  Trait = "stops"         // the client checks its lock's validity during the work
	HasDeadline    Trait = "deadline"      // Fenced or StopsAtExpiry, which both need the end of that validity
	Parallel       Trait = "parallel"      // the client asks all nodes at once, and not one after the other
)

// Traits returns the traits of the code that a client runs. client is its index in the Start event.
func Traits(events []*trace.Event, client int) []Trait {
	c := &events[0].Clients[client]
	traits := clientTraits(events, c)
	runsOtherService := func(other trace.ClientInfo) bool {
		return !runsListedService(events, &other) || !slices.Equal(clientTraits(events, &other), traits)
	}
	if !slices.ContainsFunc(events[0].Clients, runsOtherService) {
		traits = append(traits, ChargesInvoice)
	}
	if asksInParallel(events, string(c.ID)) {
		traits = append(traits, Parallel)
	}
	return traits
}

// asksInParallel reports whether a client sends its second request before its first has had a reply or
// timed out. The Start event does not say.
func asksInParallel(events []*trace.Event, client string) bool {
	waiting := false
	for _, e := range events {
		endsWait := e.Kind == trace.Deliver || e.Kind == trace.Timeout || e.What == trace.WhatCrash
		switch {
		case e.Kind == trace.Send && e.From == client:
			if waiting {
				return true
			}
			waiting = true
		case e.Who == client && waiting && endsWait:
			return false
		}
	}
	return false
}

// clientTraits returns the traits of one client's service.
func clientTraits(events []*trace.Event, c *trace.ClientInfo) (traits []Trait) {
	if c.Stops {
		traits = append(traits, StopsAtExpiry)
	}
	if c.Stops || c.Fence != "" {
		traits = append(traits, HasDeadline)
	}
	if c.Fence == "" {
		return traits
	}

	traits = append(traits, Fenced)
	switch c.Fence {
	case trace.FenceResource:
		traits = append(traits, DatabaseCounts)
	case trace.FenceRedis:
		traits = append(traits, TokensRepeat)
	}
	if resourceOf(events[0], c).Guard == "fencing" {
		traits = append(traits, Checked)
	}

	// The Start event does not say whether reads carry the token, and a client may never get to its read.
	readsWithoutToken := func(e *trace.Event) bool { return e.Kind == trace.Read && e.Fence == 0 && e.Who != trace.Operator }
	if !slices.ContainsFunc(events, readsWithoutToken) {
		traits = append(traits, FencedRead)
	}
	return traits
}

// runsListedService reports whether a client charges an unpaid invoice, under a lock that it does not renew.
func runsListedService(events []*trace.Event, c *trace.ClientInfo) bool {
	onlyReads := func(e *trace.Event) bool { return e.Kind == trace.Enter && e.Who == string(c.ID) && e.Shared }
	return resourceOf(events[0], c).Kind == "ledger" && c.Watchdog == 0 && !slices.ContainsFunc(events, onlyReads)
}

// resourceOf returns a client's resource, or the zero value if it has none.
func resourceOf(start *trace.Event, c *trace.ClientInfo) trace.ResourceInfo {
	for _, r := range start.Resources {
		if r.ID == c.Resource {
			return r
		}
	}
	return trace.ResourceInfo{}
}

// FirstScriptPane returns the JavaScript listing before any client has started.
func FirstScriptPane(events []*trace.Event) ScriptPane {
	traits := Traits(events, 0)
	return ScriptPane{Traits: traits, Functions: functionsAt("", traits)}
}

// functionsAt returns the functions in view while the current client is at a line of the service. The
// resource's check stays from the read on, so that its highest token does.
func functionsAt(line Block, traits []Trait) (functions []Function) {
	if slices.Contains(traits, ChargesInvoice) {
		functions = append(functions, ServiceFunction)
	}

	acquiring := line == "" || line == CallAcquire || line == RetryLater
	releasing := line == CallRelease || line == Returned
	showsCheck := !acquiring && slices.Contains(traits, Checked)
	if showsCheck {
		functions = append(functions, CheckFunction)
	}
	switch {
	case releasing:
		functions = append(functions, ReleaseFunction)
	case !showsCheck:
		functions = append(functions, AcquireFunction)
	}
	return functions
}
