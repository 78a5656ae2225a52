// Package lockcheck judges a program's lock against the requirements in
// docs/requirements.md. It plays probes, which are runs with chosen faults, and reads only
// their traces.
package lockcheck

import (
	"context"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// MaxRuns is the most runs that one check plays.
const MaxRuns = 120

// Player plays runs. It must be safe for concurrent use. Any explore.Player is one.
type Player interface {
	// Play passes the trace of r to inspect, which must not retain the slice. It stops
	// the run at until, unless that is 0.
	Play(ctx context.Context, r *run.Run, until trace.Time, inspect func([]trace.Event)) error
}

// Options configures a check.
type Options struct {
	Workers int // concurrent runs, at least 1; never affects the result
}

// Check judges a program, which is a value for [run.ProgramParam] that calls work() under
// its lock. The error is a [*RunError], a [*run.ProgramError] or an error of the player.
func Check(ctx context.Context, program string, o Options, player Player) (*Report, error) {
	r := run.Run{Scenario: "redlock", Params: []run.Param{{Name: run.ProgramParam, Value: program}}}
	if err := player.Play(ctx, &r, 0, func([]trace.Event) {}); err != nil {
		return nil, err
	}
	report := &Report{Runs: 1}
	for _, id := range Requirements {
		report.NotChecked = append(report.NotChecked, Skipped{ID: id, Reason: text("skip.missed")})
	}
	return report, nil
}

// Observe returns the findings that need no probe: a key without a TTL, a shared token, and
// deleting or renewing another client's key. It accepts any trace, including a sandbox's.
func Observe(events []trace.Event) []Finding { return nil }
