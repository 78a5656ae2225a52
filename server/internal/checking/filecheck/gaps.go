package filecheck

import (
	"errors"
	"slices"

	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/program/driver"
)

// closeGaps withdraws the passes of a path that rest on what its driver made up. Where a run shows
// the harm of the other choice, it adds a warning.
func (c *checker) closeGaps(p *Path) error {
	r := p.Report
	if r.Stopped {
		return nil
	}
	for _, gap := range p.Gaps {
		at := lockcheck.Position{File: gap.File, Line: gap.Line}
		reason := lockcheck.NewText("gap."+string(gap.Kind), "name", gap.Subject, "line", at)
		var err error
		switch gap.Kind {
		case driver.TokenParameter:
			if slices.Contains(r.Passed, lockcheck.UniqueToken) {
				withdraw(r, lockcheck.UniqueToken, reason)
				r.NotChecked[slices.IndexFunc(r.NotChecked, func(s lockcheck.Skipped) bool { return s.ID == lockcheck.UniqueToken })].Inapplicable = true
			}
		case driver.UnknownToken:
			withdraw(r, lockcheck.UniqueToken, reason)
		case driver.SharedToken:
			withdraw(r, lockcheck.UniqueToken, reason)
			err = c.demonstrate(p, gap, lockcheck.UniqueToken)
			// The runs gave every request a token of its own, so they say nothing about two that share one.
			for _, id := range []lockcheck.ID{lockcheck.MutualExclusion, lockcheck.OwnerOnlyRelease, lockcheck.OwnerOnlyRenewal} {
				if hasFinding(r, lockcheck.UniqueToken) && !slices.Contains(r.Trivial, id) {
					withdraw(r, id, lockcheck.NewText("skip.caused", "id", lockcheck.UniqueToken))
				}
			}
		case driver.EarlyReturn:
			withdraw(r, lockcheck.ReleaseAfterWork, reason)
			err = c.demonstrate(p, gap, lockcheck.ReleaseAfterWork)
		case driver.DocumentedUnit:
			err = errors.Join(c.demonstrate(p, gap, lockcheck.TTLCoversWork), c.demonstrate(p, gap, lockcheck.TTLBounded))
		case driver.UnawaitedCall, driver.Uncommitted, driver.ParallelWork:
			withdraw(r, lockcheck.HoldUntilDone, reason)
		case driver.OwnerInKey:
			withdraw(r, lockcheck.MutualExclusion, reason)
		case driver.Heartbeat:
			if i := slices.IndexFunc(r.Findings, lockcheck.Finding.SaysCallsReenter); i >= 0 {
				withdrawFinding(r, r.Findings[i], reason)
			}
		case driver.SharedWatch:
			if r.Watch.Line > 0 {
				withdraw(r, lockcheck.OwnerOnlyRelease, lockcheck.NewText("gap.shared-watch", "line", r.Watch))
			}
		case driver.StandInPair, driver.PlainClient:
			withdraw(r, lockcheck.FailClosed, reason)
		case driver.ClosingHook:
			withdraw(r, lockcheck.ReleaseOnError, reason)
		case driver.Synchronous:
			for _, f := range slices.Clone(r.Findings) {
				if f.ID == lockcheck.TTLCoversWork {
					withdrawFinding(r, f, reason)
				}
			}
			for _, id := range []lockcheck.ID{lockcheck.HoldUntilDone, lockcheck.ReleaseAfterWork, lockcheck.ReleaseOnError, lockcheck.TTLCoversWork} {
				withdraw(r, id, reason)
			}
		case driver.UnknownTTL:
			for _, f := range slices.Clone(r.Findings) {
				if aboutTTL(f.ID) || f.ID == lockcheck.TimelyRenewal {
					withdrawFinding(r, f, reason)
				}
			}
			fallthrough
		case driver.AssumedTTL: // a wrong unit is a finding for any value
			reason = lockcheck.NewText("gap.unknown-ttl", "name", gap.Subject)
			fallthrough
		case driver.StandInTTL: // its findings are judged by the readings of the path
			withdraw(r, lockcheck.TTLCoversWork, reason)
			if withdraw(r, lockcheck.TTLBounded, reason); r.Lock.Renews {
				withdraw(r, lockcheck.TimelyRenewal, reason)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func aboutTTL(id lockcheck.ID) bool {
	return id == lockcheck.TTLBounded || id == lockcheck.TTLCoversWork
}

// demonstrate adds a warning if the other side of a gap violates a requirement. It is no error,
// because only the real data can show that it happens.
func (c *checker) demonstrate(p *Path, gap driver.Gap, id lockcheck.ID) error {
	if hasFinding(p.Report, id) {
		return nil
	}
	other, err := c.judge(p.Result, gap.Program, lockcheck.Options{Permits: c.job.Permits, Only: []lockcheck.ID{id}})
	var replay lockcheck.Replay
	if failed, ok := errors.AsType[*lockcheck.RunError](err); ok && gap.Kind == driver.EarlyReturn {
		replay = failed.Replay // the function returns before its work
	} else if concernsProgram(err) {
		return nil
	} else if err != nil {
		return err
	} else if i := slices.IndexFunc(other.Findings, func(f lockcheck.Finding) bool { return f.ID == id }); i >= 0 {
		replay = other.Findings[i].Replay
	} else {
		return nil
	}
	at := lockcheck.Position{File: gap.File, Line: gap.Line}
	addFinding(p.Report, lockcheck.NewWarning(id, string(gap.Kind), at, replay, "name", gap.Subject, "line", at))
	return nil
}
