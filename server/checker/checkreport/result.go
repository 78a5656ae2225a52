// Package checkreport writes the results of lockstep check as text, JSON or SARIF.
package checkreport

import (
	"fmt"
	"path/filepath"
	"slices"

	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/sim/filter"
	"lockstep/sim/trace"
)

// Result is the check of one file, in one language. It is also the JSON format.
type Result struct {
	File       string            `json:"file"`
	Findings   []Finding         `json:"findings"`
	Passed     []requirements.ID `json:"passed"`
	Trivial    []requirements.ID `json:"trivial"` // passed requirements that concern a feature the lock lacks
	NotChecked []NotChecked      `json:"not_checked"`
	Limits     []Limit           `json:"limits"`
	Notes      []Note            `json:"notes"`
	Driver     *Driver           `json:"driver"` // nil if the program calls work() itself
	Runs       int               `json:"runs"`
	Error      *Note             `json:"error,omitempty"` // why the lock could not be checked

	// Acquisitions is how often a MONITOR log shows the lock being acquired. It is 0 for other checks.
	Acquisitions int `json:"acquisitions,omitempty"`
	// Anchor is where SARIF places a finding without a source line, if File is a command.
	Anchor string `json:"-"`

	// NotTried lists the probes without which a command has passed some requirements.
	NotTried []NotTried `json:"not_tried,omitempty"`
	// UncheckedCode lists the Redis calls that never ran, and the locks that could not be driven
	// although another in the file was.
	UncheckedCode []UncheckedCode `json:"unchecked_code,omitempty"`
	// Drivers lists every driver, if there are several. Driver is then that of the first finding.
	Drivers []*Driver `json:"drivers,omitempty"`
	// StandIns lists the missing modules, functions and variables that the runs met.
	StandIns []Note `json:"stand_ins,omitempty"`
	// ReplacedWork names the user's own work, with its lines, for each lock whose driver replaced it.
	ReplacedWork []string `json:"replaced_work,omitempty"`
	// These say what a pass has tested, and what it has not. They are set together; see [Result.IsPass].
	TestedCalls  []TestedCall `json:"tested_calls,omitempty"`
	UnrunCalls   []UnrunCall  `json:"unrun_calls,omitempty"`
	Work         []Work       `json:"work,omitempty"` // under the lock
	WorkBefore   []Work       `json:"work_before,omitempty"`
	WorkAfter    []Work       `json:"work_after,omitempty"`
	WorkRefused  []Work       `json:"work_refused,omitempty"`
	WorkUnplaced []Work       `json:"work_unplaced,omitempty"`
	Guide        string       `json:"guide,omitempty"`

	// Caveats are the assumptions on which the verdict may depend.
	Caveats []string `json:"caveats,omitempty"`

	// Tolerated is set if the command does not fail when the file is unanswered. That applies to a
	// found file that may have no lock of its own.
	Tolerated bool `json:"tolerated,omitempty"`
	// Dismissed is set if a search only suspected the file, and its runs showed no lock.
	Dismissed bool `json:"dismissed,omitempty"`
	// Found is set if a search of a folder chose the file.
	Found bool `json:"-"`
	// OwnsLock is set if the user named the file, or a search chose it for a lock of its own.
	OwnsLock bool `json:"-"`
	// Caller is set if the search chose it because it uses the lock of another file.
	Caller bool `json:"-"`
	// HasCallers is set if the search chose another file because it uses this one's lock.
	HasCallers bool `json:"-"`
	// NoLock is set if its runs showed a marker, a cache or no key at all.
	NoLock bool `json:"-"`
	// Crowded is as in [filecheck.Outcome].
	Crowded bool `json:"-"`

	ranCalls   []Position // see [filecheck.Scope.Ran]
	entryNotes []Note     // see [filecheck.Outcome.EntryNotes]
}

// Position is a line of a file on disk. Line is 0 if it is unknown.
type Position struct {
	File string `json:"file"`
	Line int    `json:"line"`
}

func (p Position) String() string {
	if p.Line == 0 {
		return p.File
	}
	return fmt.Sprintf("%s:%d", p.File, p.Line)
}

func (p Position) cleaned() Position { return Position{filepath.Clean(p.File), p.Line} }

// Replay opens a run. Link is empty if the user asked for none, or the run is too large for one.
type Replay struct {
	Link string     `json:"link"`
	At   trace.Time `json:"at"`
}

// Finding is a violated requirement.
type Finding struct {
	ID       requirements.ID    `json:"id"`
	Severity lockcheck.Severity `json:"severity"`
	Position
	Message string `json:"message"`
	Detail  string `json:"detail"`
	Fix     string `json:"fix"`
	Lesson  string `json:"lesson"`
	Allowed bool   `json:"allowed,omitempty"`
	Replay

	// Commands show what happened if the clients were real processes.
	Commands []string `json:"commands,omitempty"`

	excerpt  string // its source line
	comment  string // the comment that allows it, if there is one
	repeated bool   // another result reports it
}

// NotChecked is a requirement that neither passed nor failed.
type NotChecked struct {
	ID           requirements.ID `json:"id"`
	Reason       string          `json:"reason"`
	Inapplicable bool            `json:"inapplicable,omitempty"`

	blocked bool // a finding kept it from being checked
	excused bool // --allow names it, or only an accepted warning kept it from being checked
}

func (n NotChecked) applies() bool { return !n.Inapplicable }

// NotTried is a probe that was not played.
type NotTried struct {
	Probe     lockcheck.ProbeID `json:"probe"`
	Situation string            `json:"situation"`
	IDs       []requirements.ID `json:"ids"` // the requirements that passed without it
}

// Limit is a failure that defeats any lease-based lock.
type Limit struct {
	ID      string `json:"id"`
	Message string `json:"message"`
	Lesson  string `json:"lesson,omitempty"` // the slug of the lesson that teaches the remedy
	Replay
}

// Note is a remark about a line.
type Note struct {
	Position
	Message string `json:"message"`
}

// UncheckedCode is a line that no run checked.
type UncheckedCode struct {
	Note
	Acquires bool `json:"acquires,omitempty"` // it is a step in acquiring the lock
	Allowed  bool `json:"allowed,omitempty"`  // it acquires the lock, and a comment accepts that it never ran
}

// Driver is the code that calls a module's lock functions.
type Driver struct {
	Name        string   `json:"name,omitempty"` // the path through the file, if there are several
	Source      string   `json:"source"`
	Assumptions []string `json:"assumptions"`

	own bool // the user wrote it
}

// Empty returns a result for the file, with no findings or passed requirements.
func Empty(file string) *Result {
	// The slices are not nil, so that JSON shows them as [].
	return &Result{
		File:       file,
		Findings:   []Finding{},
		Passed:     []requirements.ID{},
		Trivial:    []requirements.ID{},
		NotChecked: []NotChecked{},
		Limits:     []Limit{},
		Notes:      []Note{},
	}
}

// Fails reports whether r has an error that is not allowed.
func (r *Result) Fails() bool {
	return slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Severity == lockcheck.Error && !f.Allowed })
}

// Unanswered reports whether the check gave no verdict: it could not run the lock, or it found no
// error and no requirement passed. A log is answered without a pass.
func (r *Result) Unanswered() bool {
	isError := func(f Finding) bool { return f.Severity == lockcheck.Error }
	return r.Error != nil || (r.Acquisitions == 0 && len(r.Passed) == len(r.Trivial) && !slices.ContainsFunc(r.Findings, isError))
}

// UnrunAcquisitions returns the lines that keep r from passing: they acquire the file's lock, never
// ran, and are not allowed. There are none if r fails or is unanswered anyway.
func (r *Result) UnrunAcquisitions() []UncheckedCode {
	if !r.OwnsLock || r.Fails() || r.Unanswered() {
		return nil
	}
	return filter.All(r.UncheckedCode, func(c UncheckedCode) bool { return c.Acquires && !c.Allowed })
}

// Passes reports whether some result has a verdict, and none fails or has an acquisition that never ran.
// It is also false if there are [MissedCalls].
func Passes(results ...*Result) bool {
	answered := func(r *Result) bool { return !r.Unanswered() }
	objects := func(r *Result) bool { return r.Fails() || len(r.UnrunAcquisitions()) > 0 }
	return slices.ContainsFunc(results, answered) && !slices.ContainsFunc(results, objects) && len(MissedCalls(results...)) == 0
}

// MissedCalls returns the calls in named files that give the lock a key, ran in no file's check, and are
// not allowed.
func MissedCalls(results ...*Result) []UnrunCall {
	return callsFromOtherFiles(results).missed(filter.All(results, func(r *Result) bool { return !r.Found })...)
}

// Incomplete reports whether some code, a call that gives the lock a key, or a requirement that applies,
// was not checked.
func (r *Result) Incomplete() bool {
	return r.hasGaps() || slices.ContainsFunc(r.UnrunCalls, UnrunCall.preventsPass)
}

// hasGaps is like [Result.Incomplete], but ignores the calls, which another file's check may make.
func (r *Result) hasGaps() bool {
	return r.Error != nil || len(r.UncheckedCode) > 0 || slices.ContainsFunc(r.NotChecked, NotChecked.applies)
}

// FailStrictly reports whether some result is incomplete, apart from what the user has excused and the
// calls that another file's check has made.
func FailStrictly(results ...*Result) bool {
	return slices.ContainsFunc(results, (*Result).hasUnexcusedGaps) || len(callsFromOtherFiles(results).missed(results...)) > 0
}

func (r *Result) hasUnexcusedGaps() bool {
	required := func(n NotChecked) bool { return !n.Inapplicable && !n.excused }
	return r.Error != nil || len(r.UncheckedCode) > 0 || slices.ContainsFunc(r.NotChecked, required)
}

// acceptsWarning reports whether a requirement has findings, all of which are allowed warnings.
func (r *Result) acceptsWarning(id requirements.ID) bool {
	about := slices.DeleteFunc(slices.Clone(r.Findings), func(f Finding) bool { return f.ID != id })
	return len(about) > 0 && !slices.ContainsFunc(about, func(f Finding) bool { return !f.Allowed || f.Severity == lockcheck.Error })
}

// Blocked reports whether r fails, and its findings kept other requirements from being checked.
func (r *Result) Blocked() bool {
	return r.Fails() && slices.ContainsFunc(r.NotChecked, func(n NotChecked) bool { return n.blocked })
}

// Deferred reports whether text lists r only after the other results, with [Text.Refusals].
func (r *Result) Deferred() bool { return r.Found && r.Error != nil && r.Tolerated }

// Repeats makes text and SARIF report a finding only once when several files import its line.
// The zero value has seen no finding.
type Repeats struct {
	seen map[findingKey]lockcheck.Severity
}

type findingKey struct {
	id requirements.ID
	at Position
}

// Mark marks the findings of r that an earlier result has reported. An error does not repeat a warning.
func (s *Repeats) Mark(r *Result) {
	if s.seen == nil {
		s.seen = make(map[findingKey]lockcheck.Severity)
	}
	for i := range r.Findings {
		f := &r.Findings[i]
		key := findingKey{f.ID, f.cleaned()}
		earlier, ok := s.seen[key]
		f.repeated = ok && (earlier == lockcheck.Error || earlier == f.Severity)
		if !f.repeated {
			s.seen[key] = f.Severity
		}
	}
}
