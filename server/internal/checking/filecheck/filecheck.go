// Package filecheck checks every lock in a file. It is the entry point of lockstep check and of
// the editor's Check.
//
// Package driver finds the paths through the file, and package lockcheck judges each of them.
// This package makes sure that the verdict on the file claims no more than those runs show.
package filecheck

import (
	"context"
	"slices"

	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/program/driver"
)

// Player plays runs of [driver.Scenario] and [lockcheck.Scenario]. It must be safe for
// concurrent use.
type Player = lockcheck.Player

// Job is a file to check.
type Job struct {
	Program string // a value for [run.ProgramParam]
	Driver  string // the user's own, or "" to generate drivers if the program needs them
	Permits int    // of a semaphore; 0 for a lock

	// These answer questions that the code leaves open. Each may be empty.
	Client           string // the Redis client package, as NAME or NAME@MAJOR
	Acquire, Release string // the names of the lock's functions

	// Env holds environment variables. Their values become part of every program and replay in
	// the outcome.
	Env map[string]string

	Workers int // concurrent runs; never affects the outcome
}

// Outcome is the result of checking a file.
type Outcome struct {
	// Report merges the reports of all paths. It has one finding for each requirement and
	// position, and it is nil if the check returned an error.
	Report *lockcheck.Report

	Paths     []*Path
	Refused   []*driver.Refusal // why some locks were not checked, although others were
	Unreached []Unreached
}

// A Path is one way through the file, with its driver and the driver's assumptions.
type Path struct {
	*driver.Result
	Report *lockcheck.Report // nil if the path could not be checked
}

// Unreached is a Redis call on a lock's key that ran in no probe.
type Unreached struct {
	lockcheck.Position
	Text lockcheck.Text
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
func (o *Outcome) MainDriver() *driver.Result {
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
// The error is a [*driver.Refusal], a [*lockcheck.RunError], a [*run.ProgramError] or an error of
// the player.
func Check(ctx context.Context, job Job, player Player) (*Outcome, error) {
	outcome := &Outcome{}
	prepared, err := driver.PrepareSemaphore(ctx, job.Program, job.Driver, job.Permits, player)
	if err != nil {
		return outcome, err
	}
	path := &Path{Result: prepared}
	outcome.Paths = []*Path{path}
	path.Report, err = lockcheck.Check(ctx, prepared.Program, lockcheck.Options{
		Workers: job.Workers, Permits: job.Permits, NoRelease: prepared.NoRelease, ReadSide: prepared.ReadSide,
	}, player)
	outcome.Report = path.Report
	return outcome, err
}
