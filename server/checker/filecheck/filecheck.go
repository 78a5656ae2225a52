// Package filecheck checks every lock in a file. It is the entry point of lockstep check and of
// the editor's Check.
//
// Package drivergen finds the paths through the file, and package lockcheck judges each of them.
// This package makes sure that the verdict on the file claims no more than those runs show.
//
// A driver has to guess what the code leaves open, such as an argument. That affects a verdict in
// these ways:
//   - A gap is something that the driver or a stand-in decided in place of the real program. The passes
//     that rest on it are withdrawn, which means that the report lists them as not checked.
//   - A reading is another plausible guess. An error that disappears under it is withdrawn too, or is
//     softened to a warning.
//
// The entry file is the one being checked, as opposed to the files that it imports.
package filecheck

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync/atomic"

	"lockstep/server/checker/drivergen"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/javascript/bundle"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// Player plays runs of [drivergen.Scenario] and [lockcheck.Scenario]. It must be safe for
// concurrent use.
type Player = lockcheck.Player

// DefaultMaxRuns is the usual value of [Job.MaxRuns].
const DefaultMaxRuns = 1000

// Job is a file to check.
type Job struct {
	Program string // a value for [run.ProgramParam]
	Driver  string // the user's own, or "" to generate drivers if the program needs them
	Permits int    // of a semaphore; 0 for a lock

	// These answer questions that the code leaves open. Each may be empty.
	Client           string // the Redis client package, as NAME or NAME@MAJOR
	Acquire, Release string // the names of the lock's functions

	Unrelated []string // see [drivergen.Options]
	Searched  bool     // see [drivergen.Options]
	Known     Known

	// Env holds environment variables. Their values become part of every program and replay in
	// the outcome.
	Env map[string]string

	// AsIs leaves the program's environment alone, so that its replays have the same program.
	// Otherwise it runs as in production; see [bundle.Bundle.Production].
	AsIs bool

	Workers int // concurrent runs; never affects the outcome

	// MaxRuns limits the runs that judge the paths, together. It is [DefaultMaxRuns] if 0. The
	// runs that prepare the drivers have a limit of their own.
	MaxRuns int
}

// Outcome is the result of checking a file.
type Outcome struct {
	// Report merges the reports of all paths. It has one finding for each requirement and
	// position, and it is nil if the check returned an error.
	Report *lockcheck.Report

	Paths     []*Path
	Refused   []*drivergen.Refusal // why some locks were not checked, although others were
	Unreached []Unreached
	Scope     Scope // zero if a finding ended the check

	// EntryNotes are the report's notes about the functions that acquire the lock and never ran.
	EntryNotes []lockcheck.Note

	// Crowded is set if some calls of the lock never ran because the check had no room for more paths.
	Crowded bool

	// OnlyArguments is set if the file could not be run, so that the report is only about the constants
	// that it passes to its lock.
	OnlyArguments bool
}

// A Path is one way through the file, with its driver and the driver's assumptions.
type Path struct {
	*drivergen.Result
	Report *lockcheck.Report // nil if the path could not be checked
	Err    error             // why not
}

// Unreached is a Redis call on a lock's key, or a branch that bypasses the lock, that ran in no probe.
type Unreached struct {
	lockcheck.Position
	Text     lockcheck.Text
	Acquires bool // it is a step in acquiring the lock, so it may let two clients in
}

// PathOf returns the path that produced a finding of the report.
func (o *Outcome) PathOf(f lockcheck.Finding) *Path {
	for _, p := range o.Paths {
		if p.Report != nil && slices.ContainsFunc(p.Report.Findings, f.SameAs) {
			return p
		}
	}
	return nil
}

// MainDriver returns the driver to show if there is room for only one: that of the first
// finding, or else the first path's. It returns nil if there is no path.
func (o *Outcome) MainDriver() *drivergen.Result {
	switch {
	case len(o.Paths) == 0:
		return nil
	case o.Report != nil && len(o.Report.Findings) > 0:
		return o.PathOf(o.Report.Findings[0]).Result
	}
	return o.Paths[0].Result
}

// Check judges the locks in a file. The outcome is never nil: with an error, it has the paths
// that were prepared.
//
// The error is a [*drivergen.Refusal], a [*lockcheck.RunError], a [*run.ProgramError],
// [lockcheck.ErrTooManyRuns] or an error of the player.
func Check(ctx context.Context, job Job, player Player) (*Outcome, error) {
	files, err := bundle.Decode(job.Program)
	if err != nil {
		return &Outcome{}, err
	}
	files.Production = files.Production || !job.AsIs
	if len(job.Env) > 0 {
		files.Env = job.Env
	}

	c := &checker{ctx: ctx, job: job, files: files, player: player}
	c.budget = c.maxRuns() - 1 // one run is kept for [checker.unreachedMarks]
	outcome, err := c.checkLocks(files)
	if err == nil || isVerdictless(err) {
		err = c.checkCalls(files, outcome, err)
	}
	if err != nil {
		outcome.Report = nil
		return outcome, err
	}
	useCallersLease(outcome)
	if err := c.warnOfCallers(outcome); err != nil {
		outcome.Report = nil
		return outcome, err
	}
	outcome.Report.Runs = c.runs
	return outcome, nil
}

// A checker holds the state of one call of [Check].
type checker struct {
	ctx    context.Context
	job    Job
	files  *bundle.Bundle
	player Player

	runs   int // played so far
	budget int // the most runs that may be played

	// checkLocks leaves these for checkCalls, even if it fails.
	planned int                     // the number of paths in the plan
	futile  []*drivergen.FutileCall // the functions that seemed not to get a free lock

	asked []*drivergen.Text // the guesses about markers that have had their warning
}

// maxRuns returns the job's limit on runs.
func (c *checker) maxRuns() int { return cmp.Or(c.job.MaxRuns, DefaultMaxRuns) }

// checkLocks judges the locks that a driver can acquire.
func (c *checker) checkLocks(files *bundle.Bundle) (*Outcome, error) {
	outcome := &Outcome{}
	plan, err := c.prepare(files)
	if refusal, ok := errors.AsType[*drivergen.Refusal](err); ok {
		c.futile = refusal.Futile
	}
	if err != nil {
		return outcome, err
	}
	c.futile = plan.Futile
	c.planned = len(plan.Paths)

	outcome.Refused = plan.Refused
	for _, result := range plan.Paths {
		outcome.Paths = append(outcome.Paths, &Path{Result: result})
	}
	outcome.Report, err = c.checkPaths(outcome.Paths)
	if err != nil {
		return outcome, err
	}
	if !outcome.Report.Stopped { // otherwise the finding explains why calls did not run
		if err := c.checkCoverage(plan, outcome); err != nil {
			return outcome, err
		}
	}

	// Nothing passes while one of the file's paths or locks has no verdict.
	for _, p := range outcome.Paths {
		if p.Err != nil {
			withdrawPasses(outcome.Report, lockcheck.NewText("skip.path", "path", p.Name, "reason", c.reasonOf(p.Err)))
		}
	}
	for _, refusal := range plan.Refused {
		withdrawPasses(outcome.Report, lockcheck.NewText("skip.other-lock", "reason", refusal.Reason))
	}
	return outcome, nil
}

func (c *checker) prepare(files *bundle.Bundle) (*drivergen.Plan, error) {
	options := drivergen.Options{
		Own:       c.job.Driver,
		Permits:   c.job.Permits,
		Client:    c.job.Client,
		Acquire:   c.job.Acquire,
		Release:   c.job.Release,
		Unrelated: c.job.Unrelated,
		Searched:  c.job.Searched,
	}
	return drivergen.PrepareAll(c.ctx, files.Program(), options, c.player)
}

// checkPaths judges each path and merges the reports. It fails if no path can be checked, or if
// the only errors rest on guesses.
func (c *checker) checkPaths(paths []*Path) (*lockcheck.Report, error) {
	var reports []*lockcheck.Report
	var refusal error // that of the first doubt
	for _, p := range paths {
		p.Report, p.Err = c.judge(p.Result, p.Program, lockcheck.Options{Permits: c.job.Permits, Coverage: true})
		if concernsProgram(p.Err) {
			continue
		}
		if p.Err != nil {
			return nil, p.Err
		}

		doubts, err := c.refine(p)
		if err != nil {
			return nil, err
		}
		if refusal == nil && len(doubts) > 0 {
			refusal = doubts[0].refusal
		}
		reports = append(reports, p.Report)
	}
	if len(reports) == 0 {
		return nil, paths[0].Err
	}

	merged := merge(reports)
	if slices.ContainsFunc(paths, func(p *Path) bool { return errors.Is(p.Err, lockcheck.ErrTooManyRuns) }) {
		markOutOfRuns(merged)
	}
	if refusal != nil && !merged.HasErrors() {
		return nil, refusal
	}
	return merged, nil
}

// refine corrects a path's report for the guesses of its driver. It returns the doubts, whose errors it
// has withdrawn.
func (c *checker) refine(p *Path) ([]doubt, error) {
	nameGuessedRenewal(p)
	steps := []func(*Path) error{c.tryStricterTest, c.tryEarlierWork, c.tryLongerTTL, c.tryWithoutGuessedCalls, c.closeGaps}
	for _, step := range steps {
		if err := step(p); err != nil {
			return nil, err
		}
	}
	softenGuesses(p)

	if c.job.Driver == "" {
		leaveDriver(p.Report)
		pointAtCaller(p)
		c.pointAtCall(p)
		c.pointAtToken(p)
	}

	doubts, err := c.findDoubts(p)
	if err != nil {
		return nil, err
	}
	for _, d := range doubts {
		withdrawFinding(p.Report, d.finding, lockcheck.NewText("skip.guess", "question", d.question))
	}
	c.allowForMarker(p)

	// These run what the driver skips, or run without the driver's help.
	for _, step := range []func(*Path) error{c.checkNestedCall, c.checkColdStart, c.checkAsWritten} {
		if err := step(p); err != nil {
			return nil, err
		}
	}
	return doubts, nil
}

// judge checks a program that has the driver of a path, or a reading of it.
func (c *checker) judge(path *drivergen.Result, program string, o lockcheck.Options) (*lockcheck.Report, error) {
	if c.runs >= c.budget {
		return nil, lockcheck.ErrTooManyRuns
	}

	o.Workers = c.job.Workers
	o.MaxRuns = c.budget - c.runs
	o.Budget = c.maxRuns()
	o.NoRelease = path.NoRelease
	o.ReadSide = path.ReadSide
	o.Probed = c.job.Known.probed
	o.MadeUp = slices.Sorted(maps.Keys(path.Scope.MadeUp))
	player := &countingPlayer{Player: c.player}
	report, err := lockcheck.Check(c.ctx, program, o, player)
	c.runs += int(player.runs.Load())
	return report, err
}

// countingPlayer counts runs, including those of a check that ends without a report.
type countingPlayer struct {
	Player
	runs atomic.Int64
}

func (p *countingPlayer) Play(ctx context.Context, r *run.Run, until trace.Time, inspect func([]trace.Event)) error {
	p.runs.Add(1)
	return p.Player.Play(ctx, r, until, inspect)
}

// concernsProgram reports whether an error of [lockcheck.Check] leaves other programs worth checking.
func concernsProgram(err error) bool {
	return errors.Is(err, lockcheck.ErrTooManyRuns) ||
		errors.As(err, new(*lockcheck.RunError)) ||
		errors.As(err, new(*run.ProgramError))
}

// reasonOf words an error for which [concernsProgram] is true.
func (c *checker) reasonOf(err error) lockcheck.Text {
	if failed, ok := errors.AsType[*lockcheck.RunError](err); ok {
		return failed.Reason
	}
	if broken, ok := errors.AsType[*run.ProgramError](err); ok {
		return lockcheck.NewText("run.exception", "error", broken.Message)
	}
	return lockcheck.NewText("skip.runs", "max", c.maxRuns())
}
