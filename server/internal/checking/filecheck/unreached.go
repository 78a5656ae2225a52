package filecheck

import (
	"slices"

	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/program/coverage"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// findUnreached lists the calls on a lock's key that no path ran, and withdraws what the report
// says about the requirements that those calls may affect.
func (c *checker) findUnreached(paths []*Path, report *lockcheck.Report) (unreached []Unreached, err error) {
	checked := paths[slices.IndexFunc(paths, func(p *Path) bool { return p.Report != nil })]
	program, err := coverage.Request{Mode: coverage.Unreached, Evidence: report.Evidence}.Program(checked.Program)
	if err != nil {
		return nil, err
	}
	question := run.Run{Scenario: lockcheck.Scenario, Seed: 1, Params: []run.Param{
		{Name: "clients", Value: "[{id: A, work: {on: invoice-42, takes: 200ms}}]"}, {Name: run.ProgramParam, Value: program},
	}}
	var marks []coverage.Mark
	c.runs++
	// The answer comes before the program's first line runs.
	if err := c.player.Play(c.ctx, &question, trace.Time(trace.Microsecond), func(events []trace.Event) { _, marks = coverage.Split(events) }); err != nil {
		return nil, err
	}
	if i := unreachedLock(marks); i >= 0 {
		at := lockcheck.Position{File: marks[i].File, Line: marks[i].Line}
		withdrawPasses(report, lockcheck.NewText("skip.other-lock", "reason", lockcheck.NewText("unreached.lock", "line", at)))
	}
	for _, mark := range marks {
		at := lockcheck.Position{File: mark.File, Line: mark.Line}
		if mark.Cleanup {
			withdraw(report, lockcheck.ReleaseOnError, lockcheck.NewText("gap.risky-cleanup", "line", at))
			continue
		}
		if mark.Bypass {
			unreached = append(unreached, Unreached{at, lockcheck.NewText("unreached.bypass")})
			withdraw(report, lockcheck.FailClosed, lockcheck.NewText("skip.bypass", "line", at))
			continue
		}
		if !slices.ContainsFunc(unreached, func(u Unreached) bool { return u.Position == at }) {
			unreached = append(unreached, Unreached{at, lockcheck.NewText("unreached", "call", mark.Name+"()")})
		}
		reason := lockcheck.NewText("skip.unreached", "line", at)
		withdrawAbsences(report, mark.Effects, reason)
		for _, row := range atRisk {
			if mark.Direct && mark.Effects&row.effects != 0 {
				withdraw(report, row.id, reason)
			}
		}
	}
	return unreached, nil
}

// atRisk lists the requirements that a call can violate, and so cannot pass while it is unreached.
var atRisk = []struct {
	id      lockcheck.ID
	effects coverage.Effects
}{
	{lockcheck.MutualExclusion, coverage.Acquires | coverage.Overwrites},
	{lockcheck.FailClosed, coverage.Acquires},
	{lockcheck.CrashRecovery, coverage.Acquires | coverage.Overwrites},
	{lockcheck.UniqueToken, coverage.Acquires},
	{lockcheck.OwnerOnlyRelease, coverage.Releases},
	{lockcheck.OwnerOnlyRenewal, coverage.Renews},
	{lockcheck.TTLBounded, coverage.Acquires | coverage.Renews},
}

// unreachedLock returns the index of a call that acquires a lock in the entry file, if another
// call there releases one, or else -1. A whole way of locking has then not been checked.
func unreachedLock(marks []coverage.Mark) int {
	does := func(effect, not coverage.Effects) func(coverage.Mark) bool {
		return func(m coverage.Mark) bool { return m.File == trace.ProgramFile && m.Effects&(effect|not) == effect }
	}
	if !slices.ContainsFunc(marks, does(coverage.Releases, coverage.Acquires)) {
		return -1
	}
	return slices.IndexFunc(marks, does(coverage.Acquires, coverage.Releases))
}

// aboutExpiry lists the requirements that a call which sets a TTL can make applicable.
var aboutExpiry = []lockcheck.ID{
	lockcheck.OwnerOnlyRenewal, lockcheck.TimelyRenewal, lockcheck.RenewalStops, lockcheck.TTLCoversWork, lockcheck.TTLBounded,
}

// withdrawAbsences withdraws the claims that the lock lacks what a call with these effects may do.
func withdrawAbsences(r *lockcheck.Report, effects coverage.Effects, reason lockcheck.Text) {
	for _, f := range slices.Clone(r.Findings) {
		if effects&coverage.Releases != 0 && f.SaysNeverReleased() {
			withdrawFinding(r, f, reason)
			withdraw(r, lockcheck.OwnerOnlyRelease, reason)
			// Renewals rightly go on until the release.
			if i := slices.IndexFunc(r.Findings, func(f lockcheck.Finding) bool { return f.ID == lockcheck.RenewalStops }); i >= 0 {
				withdrawFinding(r, r.Findings[i], reason)
			}
		}
	}
	// Without a renewal, this passes because waiters leave the key alone.
	if effects&(coverage.Acquires|coverage.Renews) != 0 && !r.Lock.Renews {
		withdraw(r, lockcheck.OwnerOnlyRenewal, reason)
	}
	for _, id := range lockcheck.Requirements {
		trivial := slices.Contains(r.Trivial, id)
		inapplicable := slices.ContainsFunc(r.NotChecked, func(s lockcheck.Skipped) bool { return s.ID == id && s.Inapplicable })
		provided := effects&coverage.Acquires != 0 ||
			effects&coverage.Renews != 0 && slices.Contains(aboutExpiry, id) ||
			effects&coverage.Releases != 0 && inapplicable && id.NeedsRelease()
		if (trivial || inapplicable) && provided {
			withdraw(r, id, reason)
		}
	}
}
