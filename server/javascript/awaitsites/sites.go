// Package awaitsites finds the places at which a driver can intervene in a program without changing
// its lines: the awaits that can become the work, the conditions that a stand-in may decide,
// and the functions that only a framework calls. [Mark] and [Survey] take a syntax tree, so
// they belong in a program worker. Everything else is plain data.
//
// A site's label is its line, such as "12", followed by ".2" for the second site of its kind
// on that line. A label in an imported file starts with the file's name, as in "./lock.js:12".
package awaitsites

import (
	"strconv"
	"strings"

	"lockstep/sim/trace"
)

const (
	// Module is the module through which a driver uses the sites.
	Module = "lockstep/inline"

	// Marker is the global object whose methods marked code calls. No identifier can shadow it.
	Marker = "<inline>"

	// LogLevel marks the Log events of a trial. Each holds a part of a JSON list of [Record]
	// values in base64, and the last part of a list ends with [EndOfList].
	LogLevel  = "inline"
	EndOfList = "."

	// Method labels the method to which a driver applies a decorator.
	Method = "method"

	// plainSuffix ends the label of a call that is not awaited.
	plainSuffix = "()"
)

// Place is where a site is.
type Place struct {
	File string `json:",omitempty"` // as in [trace.Event]
	Line int    `json:",omitempty"`
}

// Await is an expression that is awaited, or that starts a promise chain, or a returned call.
type Await struct {
	Place
	Text        string `json:",omitempty"` // such as db.invoices.create()
	Returned    bool   `json:",omitempty"` // it is returned without await, so it may not be a promise
	Detached    bool   `json:",omitempty"` // it is not even returned, like a middleware's call of next()
	Callback    bool   `json:",omitempty"` // it is a call of a parameter
	Plain       bool   `json:",omitempty"` // it is any other call, which can be skipped but is never the work
	Discarded   bool   `json:",omitempty"` // it is a plain call whose result is not used
	Spawns      bool   `json:",omitempty"` // it is a call of forEach with an async function
	Protected   bool   `json:",omitempty"` // it is in a try block
	Caught      bool   `json:",omitempty"` // its function swallows its errors
	Pausable    bool   `json:",omitempty"` // it may release a lock, so a driver can add work before it
	InCatch     bool   `json:",omitempty"`
	InFinally   bool   `json:",omitempty"`
	Uncommitted bool   `json:",omitempty"` // it is in the callback of a database transaction
	Function    int    `json:",omitempty"` // identifies the function that it is in
	Branch      int    `json:",omitempty"` // identifies the innermost branch of that function, if it is in one
	Twins       []Twin `json:",omitempty"`
}

// Twin is another [Await] with the same expression in the same function or method.
type Twin struct {
	Label   string
	InCatch bool `json:",omitempty"`
}

// Condition is a value that is tested, or a comparison.
type Condition struct {
	Place
	// Steered says that Usual and Wary are set. Usual is the outcome that leads on to the bulk of
	// the function, and Wary is the one that leaves it or skips a block.
	Steered bool `json:",omitempty"`
	Usual   bool `json:",omitempty"`
	Wary    bool `json:",omitempty"`

	Exits      bool `json:",omitempty"` // it is a part of a test that may leave the function or the loop
	Guard      bool `json:",omitempty"` // any outcome but the usual one leaves the function or the loop
	Throws     bool `json:",omitempty"` // it leaves with an error, or ends the process
	Default    bool `json:",omitempty"` // it only chooses between a value and its default
	Connection bool `json:",omitempty"` // it mentions the state of a connection
	InCatch    bool `json:",omitempty"` // it is a test of an if or a switch statement in a catch block
	Loop       int  `json:",omitempty"` // identifies the loop that it may end
	BlockEnd   int  `json:",omitempty"` // the last line of the block that runs if its if statement is true
}

// Table holds the sites of a program, by label.
type Table struct {
	Awaits     map[string]*Await
	Conditions map[string]*Condition
}

// The kinds of [Record].
const (
	Started   = "started"   // the driver is about to call the function
	Began     = "began"     // an await's expression is about to be evaluated
	Evaluated = "evaluated" // Text is "stand-in", "callback" (a stand-in that got one), "promise" or "value"
	Settled   = "settled"   // Text is the error, if there was one
	Guessed   = "guessed"   // a stand-in decided a condition; Text holds the other operand
	Informed  = "informed"  // that stand-in came from the awaited call whose label is Text
	Diverted  = "diverted"  // a condition had another outcome than the usual one, without a stand-in
	Called    = "called"    // Label is the name of a stand-in, and Text the style of its Redis command, if it is one
	Awaited   = "awaited"   // the result of a stand-in was awaited
	Converted = "converted" // Label is the name of a stand-in, Text its number, and Outcome is set for arithmetic
	Copied    = "copied"    // the keys of a stand-in were listed, as for a copy
	Listened  = "listened"  // the function waits for the end of a response
	Scheduled = "scheduled" // it set a timer
	Handed    = "handed"    // the function returned a function, or an object that has one
	Rejected  = "rejected"  // the function threw the error in Text
)

// Record is something that happened during a trial. The first record of a site describes it.
type Record struct {
	Kind      string
	Label     string     `json:",omitempty"`
	Text      string     `json:",omitempty"`
	Outcome   bool       `json:",omitempty"`
	Await     *Await     `json:",omitempty"`
	Condition *Condition `json:",omitempty"`
}

// labeler numbers the sites of one kind.
type labeler map[Place]int

func (l labeler) next(at Place) string {
	l[at]++
	label := strconv.Itoa(at.Line)
	if at.File != trace.ProgramFile {
		label = at.File + ":" + label
	}
	if l[at] > 1 {
		label += "." + strconv.Itoa(l[at])
	}
	return label
}

// PlaceOf returns the place that a label names.
func PlaceOf(label string) Place {
	place := Place{File: trace.ProgramFile}
	if colon := strings.LastIndex(label, ":"); colon >= 0 {
		place.File, label = label[:colon], label[colon+1:]
	}
	line, _, _ := strings.Cut(strings.TrimSuffix(label, plainSuffix), ".")
	place.Line, _ = strconv.Atoi(line) // 0 for Method
	return place
}
