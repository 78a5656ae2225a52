package drivergen

import (
	"slices"
	"strings"

	"lockstep/server/javascript/outline"
	"lockstep/sim/trace"
	"lockstep/web/text/narrate"
	"lockstep/web/text/phrase"
)

// Reading is another plausible answer to a question that the code leaves open. An error that
// disappears under a Reading rests on a guess.
type Reading struct {
	Question Text   // a full message, which says how to settle the question
	Program  string // replaces [Result.Program]
}

// NestedCall is a call that a driver skips, because it would wait for its caller's lock.
type NestedCall struct {
	Line    int
	TTL     trace.Duration // of that lock
	Program string         // replaces [Result.Program] to make the call
}

// Remark is a message about a line of the program's entry file.
type Remark struct {
	Line int
	Text Text
}

// Result is a program that is ready to run.
type Result struct {
	// Program is a value for [run.ProgramParam]. It includes the driver, so links replay it.
	Program string
	// Source is the driver, or "" if the program calls work() itself and is unchanged.
	Source string
	// Runs is the number of runs played.
	Runs int

	// Name tells the paths of a file apart, in code: "withLock()" or "acquire() + extend()". It
	// is "" if the driver was not generated.
	Name string
	// Function is a generated driver's acquire function, or nil.
	Function *outline.Function
	// Wrapper is set if the callback of Function is the work.
	Wrapper bool
	// Renewer names the function with which the driver itself renews the lock, or is "".
	Renewer string

	// Assumptions are the guesses behind a generated driver. Show them with Source.
	Assumptions []Text
	// Caveats are what even a short report must show. For a generated driver, they are also among
	// the Assumptions.
	Caveats []Text
	// ReplacedWork names the user's own work, which the driver and its stand-ins replace. It is nil
	// if the code is only a lock.
	ReplacedWork *Text
	// Scope tells the user's own call, key and work from those that the driver made up.
	Scope Scope
	// KeyLine is the line of the call that gives each client a key of its own, or 0.
	KeyLine int
	// EarlyRead points at a call before the lock whose result may be stale under it, or is nil.
	EarlyRead *Remark
	// Gaps are the guesses that favor the lock.
	Gaps []Gap
	// Readings are the alternatives to the guesses.
	Readings []Reading

	// An error that rests on one of these guesses is still worth a warning. Each may be nil.
	EarlierWork  *Reading        // has another call as the work
	LongerTTL    *Reading        // passes another TTL than the one that the driver made up
	StricterTest *Reading        // takes fewer of the acquire function's results for success
	Purposes     []Reading       // each omits a call of a function that may not be a part of the lock
	Marker       *Text           // asks whether the key is a lock at all
	Flag         *Text           // like Marker, for a key that may not even be meant to keep a second writer out
	Guesses      map[Aspect]Text // a question about each aspect whose errors are only warnings

	// These run the lock with less help from the driver. Each is nil if the driver gives no such help.
	Cold      *ColdStart  // without the start-up
	AsWritten *Reading    // without definitions of the names that the file forgot to declare
	Nested    *NestedCall // with a call that asks for the lock while its caller holds it

	// NoRelease is set if the code has no release function, so release cannot be judged.
	NoRelease bool
	// KeepsKey is set if nothing deleted the key, so acquiring it again may be meant to renew it.
	KeepsKey bool
	// OneConnection is set if calls for other keys, which the driver does not make, may share the connection.
	OneConnection bool
	// ReadSide is the identifier that shows the code to be a read-write lock, or "". The
	// program does not necessarily start readers.
	ReadSide string

	// CallLines gives the line of the entry file that asks for each key, if that file has the work.
	CallLines map[string]int
	// WorkLine is the line of the work, if the entry file does it between its own calls that acquire
	// and release, or starts it in a callback without waiting. Otherwise it is 0.
	WorkLine int
	// FailureLine is where that work throws in a probe.
	FailureLine int
}

// Reaches reports whether [Result.Function] has a name, or may call a function that does.
func (r *Result) Reaches(name string) bool {
	return r.Function != nil && (r.Function.Name == name || reaches(r.Function, name))
}

// Kind classifies a [Refusal].
type Kind string

// The kinds of [Refusal].
const (
	NoLock      Kind = "no-lock"      // nothing in the program looks like a lock
	NoWork      Kind = "no-work"      // the program awaits nothing while it holds its key
	Missing     Kind = "missing"      // the lock depends on an import or a name that is missing
	Handler     Kind = "handler"      // the program is a request handler
	CannotDrive Kind = "cannot-drive" // no driver worked, or the result would rest on a guess
)

// Refusal explains why a program has no driver. It is not a finding about the lock.
type Refusal struct {
	Kind   Kind
	File   string // as in [trace.Event]
	Line   int    // 0 if unknown
	Reason Text
	Source string // the closest driver, for the user to correct, or ""

	// BeforeLock is set if a business function failed on made-up data before it got to any lock.
	BeforeLock bool
	// KeysDiffer is set if two clients locked different keys, and so did not compete.
	KeysDiffer bool
	// Futile is as in [Plan].
	Futile []*FutileCall

	function string // the function that could not be driven, or ""
	failure  string // the error with which a stand-in ended the trial, or ""
	inCode   bool   // the problem is in the user's code, so no driver would help
}

func (r *Refusal) Error() string { return "cannot generate a driver: " + string(r.Kind) }

// Text is a message that can be rendered in any language. It may quote the program, so
// escape it like any user input.
type Text struct {
	key  string
	args []string    // alternating names and values
	note *trace.Note // fills {note}

	unset []string // environment variables that may explain a failure; each adds a sentence

	caveat bool
}

func text(key string, args ...string) Text { return Text{key: "driver." + key, args: args} }

func caveat(key string, args ...string) Text {
	t := text(key, args...)
	t.caveat = true
	return t
}

// In renders the message.
func (t Text) In(c phrase.Catalog) string { return t.Quoting(c, strings.Clone) }

// Quoting is like [Text.In], but passes each string that the message quotes through a function.
func (t Text) Quoting(c phrase.Catalog, quote func(string) string) string {
	args := slices.Clone(t.args)
	if t.note != nil {
		args = append([]string{"note", narrate.NoteText(c, *t.note)}, args...)
	}
	for i := 1; i < len(args); i += 2 {
		args[i] = quote(args[i])
	}

	message := c.Say(t.key, args...)
	for _, name := range t.unset {
		message += " " + c.Say("check.run.unset", "name", name)
	}
	return message
}
