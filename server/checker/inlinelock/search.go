// Package inlinelock finds the work of a function that holds a lock of its own: a route handler, a
// job, a decorator or the caller of an imported lock. It calls the function in trials, with
// stand-ins for its data and services, and sees what it awaits between acquiring and releasing.
//
// The package never parses or runs a program itself. Its result is the [Choices] that a driver
// states.
//
// The package uses these words:
//   - A stand-in is a made-up value for something that the check lacks, such as a request or a database.
//   - A trial is one run of the function. The holder is its first client. The rival arrives during the
//     holder's work, unless the trial is solo.
//   - A span is one evaluation of an await, and a candidate is a span that could be the work.
//   - A hold is the time for which a client has a key, and a section is what the client does meanwhile.
//   - A marker is a key that records something, such as a finished job, and is no lock.
//   - The entry file is the one being checked, as opposed to the files that it imports.
package inlinelock

import (
	"cmp"
	"errors"
	"slices"

	"lockstep/server/javascript/awaitsites"
	"lockstep/sim/analysis/history"
	"lockstep/sim/filter"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// MaxTrials is the most trials that one call of [Search] plays.
const MaxTrials = 16

// maxSoloTrials leaves some of [MaxTrials] for the trials with a rival.
const maxSoloTrials = 12

// maxKeylessTrials ends the search of a function that has created no key.
const maxKeylessTrials = 8

// maxBriefTrials replaces maxKeylessTrials under [Options.Brief].
const maxBriefTrials = 2

// Player plays a trial: the function's driver with the given choices, for a client A and a
// client B that arrives during A's work. It passes the trace to inspect.
type Player func(c Choices, inspect func([]trace.Event)) error

// Options configures a [Search].
type Options struct {
	Semaphore bool            // several clients may hold the lock
	Brief     bool            // give up unless the function creates a key in its first trials
	Script    bool            // it is the top-level code, which can call work() itself
	Assumed   map[string]bool // the outcomes of conditions to start with
	Except    []string        // the keys of locks that have already been found in the function

	// ReadWork returns the result of [awaitsites.ReadWork], which only a program worker can call.
	ReadWork func(awaitsites.Section) (*awaitsites.Work, error)
}

// Verdict says what a [Search] found.
type Verdict string

// The verdicts.
const (
	Found      Verdict = "found"
	NoKey      Verdict = "no-key"      // the function creates no key that could be a lock
	NotALock   Verdict = "not-a-lock"  // the key is a marker or data: it stays, or keeps nobody out
	NoWork     Verdict = "no-work"     // nothing is awaited while the key exists
	NoCall     Verdict = "no-call"     // an imported function holds the lock around a callback that shows no call
	Delegated  Verdict = "delegated"   // an imported function acquires the lock, works and releases it
	Failed     Verdict = "failed"      // the function failed, possibly because of a stand-in
	KeysDiffer Verdict = "keys-differ" // two clients used different keys
	Shared     Verdict = "shared"      // the key admits several clients on purpose
	Undecided  Verdict = "undecided"   // a stand-in decides whether the lock was acquired
	LostToken  Verdict = "lost-token"  // the token is undefined, possibly because of a stand-in
)

// Site is an await or a condition, for messages.
type Site struct {
	awaitsites.Place
	Text string
}

// A Leak is a condition on a stand-in whose other outcome leaves the lock unreleased.
type Leak struct {
	awaitsites.Place
	Choices Choices // with that outcome
}

// Result is the outcome of a [Search].
type Result struct {
	Verdict Verdict
	Choices Choices
	Key     string
	At      awaitsites.Place // the command that acquires the lock, or else what went wrong
	Error   string           // for Failed and NoKey, if there was one
	Lacks   string           // for NoKey: a stand-in that was called, and is named like a lock's function
	Guard   *Site            // the condition that ended the call before the lock or before any work, or nil

	// These describe the best trial of a lone client.
	TTL      trace.Duration // 0 or less if the key has none
	Commands int            // the Redis commands that the function sent
	Dropped  bool           // a client package ignored an option
	Unset    []string       // the environment variables that the program missed
	Stays    bool           // the function completed its work and kept the key, which is not named like a lock
	IsData   bool           // the key is a collection that is neither named nor released like a lock

	// These are set for Found.
	Work         Site
	OwnWork      []awaitsites.Call // the calls under the lock that are not a part of it, whether or not they ran
	OtherWork    []awaitsites.Call // the calls outside the lock
	Repeated     []awaitsites.Call // those of them that repeat a call under the lock after a refusal
	EarlyRead    *EarlyRead        // nil if there is none
	Value        string            // of the key
	CallLines    map[string]int    // for each key, the line of the entry file that asks for it
	KeyLine      int               // the call that gives each client a key of its own, or 0
	Nested       *NestedCall       // nil if there is none
	EarlierWork  *Reading          // if the release does not wait for the work: another call is the work
	Exclusive    bool              // the rival asked for the key and stayed out
	Separate     bool              // the call that acquires the lock does not run the work, as a wrapper would
	Abandoned    bool              // a wrapper awaits its callback, but the callback does not wait for the work
	Released     bool              // the holder deleted its key
	NoRelease    bool              // the function leaves the key to expire, or to its caller
	Others       []string          // the keys of other locks that the function holds at other times
	TTLSources   []string          // the stand-ins that may decide the TTL
	Outside      []Site            // what a refused client awaits too, and so was not taken for the work
	Unawaited    []Site            // calls that may be promises which outlive the lock
	UnknownCalls []Site            // with Choices.Before: the calls under the lock that may return a promise
	Uncommitted  *Site             // the await that releases the lock inside a transaction, or nil
	LostScript   *Site             // a stand-in that was sent as the script that releases the lock, or nil
	Parallel     *Site             // a Promise.all() that can reject while some of its tasks still run, or nil
	Leaks        []Leak
	SameToken    *Choices        // if the token is made only of stand-ins: the choices under which all clients agree on them
	OtherBranch  map[string]bool // the outcomes that avoid the branch in which the lock was acquired, or nil
	Skipped      []Site
	Guesses      []Site // the conditions that stand-ins decided
	Forced       []Site
	Readings     []Reading

	Callers  map[string][]Site // for each key, the awaits of the entry file that ask for it, outermost first
	StandIns map[string]string // the names of the stand-ins that became a text, by that text
}

type search struct {
	Options
	play   Player
	trials int
	key    string          // the lock's key, once the trials of a lone client are over
	seen   map[string]bool // the sites that any trial has reached
	guard  *note           // see [search.noteGuard]
}

// An attempt is a trial, with the choices that led to it and the lock that it showed.
type attempt struct {
	*trial
	Choices
	section    *section // nil if the holder created no key that could be a lock
	candidates []*span
	kind       likeness // of the candidates
}

// Search finds the work of one function. The error is the player's.
//
// Given a handler that runs SET NX, awaits db.save() and then runs DEL, it first plays solo trials until
// one gets through all three. It then makes db.save() the work, and plays a trial with a rival.
func Search(play Player, o Options) (*Result, error) {
	s := &search{Options: o, play: play, seen: make(map[string]bool)}
	solo, err := s.explore()
	if err != nil {
		return nil, err
	}

	r := newResult(solo)
	err = s.classify(solo, r)
	if err == nil && r.Verdict == Found && r.TTL > 0 {
		r.TTLSources, err = s.ttlSources(solo)
	}

	r.Choices.trial = false
	r.Choices.alone = false
	return r, err
}

// newResult returns a result that describes the best solo trial, with the verdict NoKey.
func newResult(solo *attempt) *Result {
	holder, lock := solo.holder, solo.section
	own := filter.All(holder.commands, func(c *command) bool {
		failedWhileLoading := holder.started == 0 && c.failed != "" && c.File != trace.ProgramFile
		return c.sent > holder.started && !failedWhileLoading
	})
	r := &Result{Verdict: NoKey, Choices: solo.Choices, Commands: len(own), Dropped: holder.dropped, Unset: holder.unset}
	if lock == nil {
		return r
	}

	worked := solo.finished() && len(solo.candidates) > 0
	keepsCollection := history.IsCollection(lock.Value) && lock.release == nil
	r.TTL = lock.PTTL
	r.Stays = worked && !solo.releases() && !lock.named
	r.IsData = keepsCollection && !lock.named && !slices.ContainsFunc(holder.holds(), (*hold).isExclusive)
	return r
}

// classify sets the verdict. It brings in a rival if the solo trial shows a possible lock around some work.
func (s *search) classify(solo *attempt, r *Result) error {
	if solo.section == nil {
		r.Error, r.At = solo.holder.error()
		r.Lacks = solo.holder.missingLock()
		if s.guard != nil {
			r.Guard = &Site{Place: s.guard.Condition.Place}
		}
		return nil
	}
	if len(solo.candidates) > 0 {
		if solo.finished() && !solo.releases() && !solo.mayKeep() {
			r.refuse(solo, NotALock)
			return nil
		}
		return s.contend(solo, r)
	}

	// No await looks like the work, so the work is synchronous, in an imported file, or absent.
	r.Guard = solo.section.earlyExit()
	if !s.Script && solo.finished() {
		if end := solo.section.synchronousEnd(); end != nil {
			solo.candidates = []*span{end}
			solo.Before = true
			return s.contend(solo, r)
		}
	}
	if solo.importedWork() != nil {
		r.refuseImported(solo.section)
		return nil
	}
	r.refuse(solo, NoWork)
	return nil
}

func (r *Result) setVerdict(verdict Verdict, key string, at awaitsites.Place) {
	r.Verdict = verdict
	r.Key = key
	r.At = at
}

// refuse gives a verdict about an attempt's key, unless an error explains what was seen.
func (r *Result) refuse(a *attempt, verdict Verdict) {
	r.setVerdict(verdict, a.section.Name, a.section.acquire.Place)

	message, at := a.holder.error()
	onlyStores := verdict == NoWork && !a.releases() && !a.section.named
	switch {
	case onlyStores && history.IsCollection(a.section.Value):
		r.Verdict = NotALock // it adds to a queue or a list, with or without an error
	case message != "" && (verdict == NoWork || verdict == NotALock):
		r.Verdict = Failed
		r.Error = message
		r.At = cmp.Or(at, r.At)
	case onlyStores:
		r.Verdict = NotALock
	case verdict == NoWork:
		r.At = a.section.request()
	}
}

// refuseImported gives a verdict about a lock under which only imported code awaits something. Awaiting
// a callback is no work of that code: () => promise returns what began before the lock.
func (r *Result) refuseImported(s *section) {
	work := filter.Last(s.spans, func(a *span) bool { return s.isImportedService(a) && !a.Callback })
	if work == nil {
		r.setVerdict(NoCall, s.Name, s.request())
		return
	}
	r.setVerdict(Delegated, s.Name, work.Place)
}

// try plays one trial, and finds the holder's lock in it. A program's error counts as the holder's failure.
func (s *search) try(c Choices, alone bool) (*attempt, error) {
	s.trials++
	c.trial = true
	c.alone = alone
	a := &attempt{trial: newTrial(), Choices: c}

	err := s.play(c, a.read)
	if stopped, ok := errors.AsType[*run.ProgramError](err); ok {
		a.holder.failure = stopped.Message
		a.holder.failedAt = awaitsites.Place{File: stopped.File, Line: stopped.Line}
		s.trials = max(s.trials, maxSoloTrials) // it may have used up a time limit
		err = nil
	}

	h := a.holder.lock(s.Except)
	if !alone { // the rival may release the key, so that it looks less like a lock
		h = cmp.Or(a.holder.holdOf(s.key), h)
	}
	if h != nil {
		a.section = newSection(a.holder, h)
		a.candidates, a.kind = a.section.candidates()
	}
	return a, err
}

func (a *attempt) releases() bool {
	return a.section != nil && a.section.released()
}

// importedWork returns the work under the attempt's lock if imported functions hold every lock
// around work of their own, or else nil.
func (a *attempt) importedWork() *span {
	for _, h := range a.holder.holds() {
		if h.rank() > 0 && newSection(a.holder, h).importedWork() == nil {
			return nil
		}
	}
	return a.section.importedWork()
}

// mayKeep reports whether a key that stays is a lock all the same.
func (a *attempt) mayKeep() bool {
	if !a.section.conditional {
		return false
	}
	if a.section.named {
		return true
	}
	n := len(a.candidates)
	return n > 0 && a.holder.triesToRelease(a.section.hold, a.candidates[n-1].began)
}

// finished reports whether the function ran to its end without an error.
func (a *attempt) finished() bool {
	message, _ := a.holder.error()
	return message == "" && len(a.holder.obstacles()) == 0
}

// mergesKeys reports whether a skipped call built several keys for one command. Its stand-in has the
// same value each time, so the lock would run with one key in place of them all.
func (a *attempt) mergesKeys() bool {
	var previous step
	for _, c := range a.holder.commands {
		skipped := filter.All(a.holder.spans, func(s *span) bool {
			return slices.Contains(a.Skipped, s.label) && previous < s.began && s.began < c.sent
		})
		for _, key := range c.created {
			for _, name := range a.holder.standInsIn(key.Name) {
				if len(filter.All(skipped, func(s *span) bool { return s.Text == name })) > 1 {
					return true
				}
			}
		}
		previous = c.sent
	}
	return false
}

// progress measures how far the holder got. A higher score is further.
func (a *attempt) progress() int {
	held := a.section != nil
	return score(held, a.releases(), len(a.candidates) > 0, a.kind > trivial, held && a.finished())
}

// score reads its arguments as a binary number, so that each outweighs all that follow it.
func score(signs ...bool) int {
	total := 0
	for _, sign := range signs {
		total *= 2
		if sign {
			total++
		}
	}
	return total
}

// done reports whether no other choice could show more.
func (a *attempt) done() bool {
	if a.section == nil || len(a.candidates) == 0 {
		return false
	}

	obstacles := a.holder.obstacles()
	hasOpenChoices := len(obstacles) > 0 || len(a.holder.notesOf(awaitsites.Guessed)) > 0
	if a.kind <= trivial && hasOpenChoices {
		return false
	}
	if a.releases() {
		return !slices.ContainsFunc(obstacles, func(o *span) bool { return a.section.covers(o.began) })
	}
	return a.finished() && !a.section.named // deleting a marker after a bad result does not make it a lock
}
