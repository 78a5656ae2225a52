package filecheck

import (
	"slices"
	"strings"

	"lockstep/server/checker/drivergen"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/server/javascript/bundle"
	"lockstep/server/javascript/coverage"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// checkCoverage accounts for the functions and calls that the paths of a plan did not run. For example,
// a DEL in a branch that no probe took may release another client's lock, so that requirement cannot pass.
func (c *checker) checkCoverage(plan *drivergen.Plan, o *Outcome) error {
	checked := o.Paths[slices.IndexFunc(o.Paths, func(p *Path) bool { return p.Report != nil })]
	marks, calls, err := c.unreachedMarks(checked.Program, o)
	if err != nil {
		return err
	}

	entries, err := c.checkOtherEntries(plan, marks, o)
	if err != nil {
		return err
	}
	if err := c.checkOtherCallers(plan, calls, o); err != nil {
		return err
	}
	if len(o.Paths) > len(plan.Paths) { // the added paths have reached more
		marks, calls, err = c.unreachedMarks(checked.Program, o)
		if err != nil {
			return err
		}
	}

	noteUnrunEntries(entries, marks, o)
	checkWatchdogs(marks, o)
	o.Unreached, err = c.findUnreached(checked, marks, o.Report)
	o.Scope = c.scopeOf(o, calls)

	// If the key may be only a marker, a call that overwrites it is likely to record the outcome.
	if !slices.ContainsFunc(o.Paths, func(p *Path) bool { return p.Marker == nil }) {
		for i := range o.Unreached {
			o.Unreached[i].Acquires = false
		}
	}
	return err
}

func positionOf(mark coverage.Mark) lockcheck.Position {
	return lockcheck.Position{File: mark.File, Line: mark.Line}
}

// findUnreached lists the calls on a lock's key that no path ran, and withdraws what the report
// says about the requirements that those calls may affect.
func (c *checker) findUnreached(checked *Path, marks []coverage.Mark, report *lockcheck.Report) ([]Unreached, error) {
	if !slices.ContainsFunc(report.Findings, lockcheck.Finding.SaysNeverReleased) { // otherwise an unreached release matters
		marks = slices.DeleteFunc(marks, c.job.Known.covers)
	}
	if i := unreachedLock(marks); i >= 0 {
		reason := lockcheck.NewText("unreached.lock", "line", positionOf(marks[i]))
		withdrawPasses(report, lockcheck.NewText("skip.other-lock", "reason", reason))
	}

	var unreached []Unreached
	list := func(at lockcheck.Position, text lockcheck.Text) {
		listed := slices.ContainsFunc(unreached, func(u Unreached) bool { return u.Position == at })
		if !listed && !c.job.Known.lists(at) {
			acquires := slices.ContainsFunc(marks, func(m coverage.Mark) bool { return positionOf(m) == at && acquiresLock(m) })
			unreached = append(unreached, Unreached{Position: at, Text: text, Acquires: acquires})
		}
	}
	note := func(at lockcheck.Position, text lockcheck.Text) {
		if at.File == trace.ProgramFile {
			addNote(report, at.Line, text)
		}
	}
	for _, mark := range marks {
		at := positionOf(mark)
		switch mark.Kind {
		case coverage.Cleanup:
			withdraw(report, requirements.ReleaseOnError, lockcheck.NewText("gap.risky-cleanup", "line", at))
		case coverage.ForcedRelease:
			note(at, lockcheck.NewText("unreached.forced"))
		case coverage.Data:
			note(at, lockcheck.NewText("unreached.data", "call", mark.Name+"()"))
		case coverage.Bypass:
			shown, err := c.demonstrateBypass(checked, &mark.Place, report)
			if err != nil {
				return nil, err
			}
			if !shown {
				list(at, lockcheck.NewText("unreached.bypass"))
				withdraw(report, requirements.FailClosed, lockcheck.NewText("skip.bypass", "line", at))
			}
		case coverage.Script:
			list(at, lockcheck.NewText("unreached.script"))
			withdrawAtRisk(report, mark, at)
		case coverage.Call:
			list(at, lockcheck.NewText("unreached", "call", mark.Name+"()"))
			withdrawAtRisk(report, mark, at)
		}
	}

	// A branch need not look like a bypass to be one. A caller's lock has had this run already.
	mayHideBypass := !c.job.Known.hasLocks() && slices.Contains(report.Passed, requirements.FailClosed)
	if mayHideBypass && strings.Contains(c.files.UserSource(), "env") {
		_, err := c.demonstrateBypass(checked, nil, report)
		return unreached, err
	}
	return unreached, nil
}

// unreachedMarks asks a program for the places that an outcome's evidence lacks, and for its calls of the lock.
// It fails if the evidence or the answer is incomplete, because code that never ran can change any verdict.
func (c *checker) unreachedMarks(program string, o *Outcome) (marks []coverage.Mark, calls []coverage.LockCall, err error) {
	incomplete := &lockcheck.RunError{File: trace.ProgramFile, Reason: lockcheck.NewText("run.unrecorded-calls")}
	if !o.Report.Evidence.HasAllCalls() {
		return nil, nil, incomplete
	}

	request := coverage.Request{Mode: coverage.Unreached, Evidence: o.Report.Evidence}
	for _, p := range o.Paths {
		if p.Report != nil {
			acquires := p.Report.Acquires
			request.Grants = append(request.Grants, coverage.Place{File: acquires.File, Line: acquires.Line})
			request.Renewers = append(request.Renewers, p.Renewer)
			request.Callees = append(request.Callees, p.callees()...)
		}
	}
	program, err = request.Program(program)
	if err != nil {
		return nil, nil, err
	}
	question := run.Run{Scenario: lockcheck.Scenario, Seed: 1, Params: []run.Param{
		{Name: "clients", Value: "[{id: A, work: {on: invoice-42, takes: 200ms}}]"},
		{Name: run.ProgramParam, Value: program},
	}}
	c.runs++

	// The answer comes before the program's first line runs.
	answered := false
	err = c.player.Play(c.ctx, &question, trace.Time(trace.Microsecond), func(events []trace.Event) {
		_, marks = coverage.Split(events)
		calls, answered = coverage.LockCalls(events)
	})
	if err == nil && !answered {
		return nil, nil, incomplete
	}
	return marks, calls, err
}

// demonstrateBypass runs a path without the address of Redis, and reports whether the client then works
// without a lock. If branch is not nil, the client must do so through that branch. The finding is only a
// warning, because production may always have the address.
func (c *checker) demonstrateBypass(p *Path, branch *coverage.Place, report *lockcheck.Report) (bool, error) {
	files, err := bundle.Decode(p.Program)
	if err != nil {
		return false, err
	}
	files.Unconfigured = true
	solo, err := c.playKeyless(p, files.Program())
	if solo == nil || !solo.Worked || (branch != nil && !slices.Contains(solo.Ran, *branch)) {
		return false, err
	}

	at, err := c.locateBypass(p, files.Program(), branch)
	if err != nil {
		return false, err
	}
	warning := lockcheck.NewWarning(requirements.FailClosed, "unconfigured", at, solo.Replay)
	addFinding(p.Report, warning)
	addFinding(report, warning)
	return true, nil
}

// locateBypass returns the line at which a variant of a path goes on without the lock: the given branch
// if there is one, or else the branch that runs show, or else the acquisition.
func (c *checker) locateBypass(p *Path, variant string, branch *coverage.Place) (lockcheck.Position, error) {
	if branch != nil {
		return lockcheck.Position{File: branch.File, Line: branch.Line}, nil
	}
	const runs = 2
	if c.runs+runs > c.budget {
		return p.Report.Acquires, nil
	}

	c.runs += runs
	at, err := lockcheck.LocateBypass(c.ctx, p.Program, variant, c.player)
	if at.Line == 0 || at.File == drivergen.File {
		at = p.Report.Acquires
	}
	if concernsProgram(err) {
		return at, nil
	}
	return at, err
}

// withdrawAtRisk withdraws what the report says about the requirements that unreached code may affect.
func withdrawAtRisk(report *lockcheck.Report, mark coverage.Mark, at lockcheck.Position) {
	reason := lockcheck.NewText("skip.unreached", "line", at)
	withdrawAbsences(report, mark.Effects, reason)
	for _, row := range atRisk {
		if mark.Direct && mark.Effects&row.effects != 0 {
			withdraw(report, row.id, reason)
		}
	}
}

// acquiringEffects are the effects of the calls that can violate mutual exclusion.
const acquiringEffects = coverage.Acquires | coverage.Overwrites

// acquiresLock reports whether an unreached call or script is a step in acquiring the lock.
func acquiresLock(mark coverage.Mark) bool {
	isCode := mark.Kind == coverage.Call || mark.Kind == coverage.Script
	return isCode && mark.Direct && mark.Effects&acquiringEffects != 0
}

// atRisk lists the requirements that a call can violate, and so cannot pass while it is unreached.
var atRisk = []struct {
	id      requirements.ID
	effects coverage.Effects
}{
	{requirements.MutualExclusion, acquiringEffects},
	{requirements.FailClosed, coverage.Acquires},
	{requirements.CrashRecovery, coverage.Acquires | coverage.Overwrites},
	{requirements.UniqueToken, coverage.Acquires},
	{requirements.OwnerOnlyRelease, coverage.Releases},
	{requirements.OwnerOnlyRenewal, coverage.Renews},
	{requirements.TTLBounded, coverage.Acquires | coverage.Renews},
}

// unreachedLock returns the index of a call that acquires a lock in the entry file, if another
// call there releases one, or else -1. A whole way of locking has then not been checked.
func unreachedLock(marks []coverage.Mark) int {
	const both = coverage.Acquires | coverage.Releases
	only := func(effect coverage.Effects) func(coverage.Mark) bool {
		return func(m coverage.Mark) bool { return m.File == trace.ProgramFile && m.Effects&both == effect }
	}
	if !slices.ContainsFunc(marks, only(coverage.Releases)) {
		return -1
	}
	return slices.IndexFunc(marks, only(coverage.Acquires))
}

// aboutExpiry lists the requirements that a call which sets a TTL can make applicable.
var aboutExpiry = []requirements.ID{
	requirements.OwnerOnlyRenewal, requirements.TimelyRenewal, requirements.RenewalStops, requirements.TTLCoversWork, requirements.TTLBounded,
}

// withdrawAbsences withdraws the claims that the lock lacks what a call with these effects may do.
func withdrawAbsences(r *lockcheck.Report, effects coverage.Effects, reason lockcheck.Text) {
	acquires := effects&coverage.Acquires != 0
	renews := effects&coverage.Renews != 0
	releases := effects&coverage.Releases != 0

	for _, f := range slices.Clone(r.Findings) {
		if releases && f.SaysNeverReleased() {
			withdrawFinding(r, f, reason)
			withdraw(r, requirements.OwnerOnlyRelease, reason)
			// Renewals rightly go on until the release.
			if i := indexOfFinding(r, requirements.RenewalStops); i >= 0 {
				withdrawFinding(r, r.Findings[i], reason)
			}
		}
	}

	// Without a renewal, this passes because waiters leave the key alone.
	if (acquires || renews) && !r.Lock.Renews {
		withdraw(r, requirements.OwnerOnlyRenewal, reason)
	}

	for _, id := range requirements.All {
		inapplicable := isInapplicable(r, id)
		lacksFeature := inapplicable || slices.Contains(r.Trivial, id)
		addsExpiry := renews && slices.Contains(aboutExpiry, id)
		addsRelease := releases && inapplicable && lockcheck.NeedsRelease(id)
		if lacksFeature && (acquires || addsExpiry || addsRelease) {
			withdraw(r, id, reason)
		}
	}
}
