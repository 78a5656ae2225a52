package filecheck

import (
	"slices"

	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/program/driver"
)

// tryEarlierWork checks a path again with another call as its work, if the release did not wait for the
// first choice. If the release waits for this one, the error becomes a warning. That error had ended
// the check, so the other results come from the second one.
func (c *checker) tryEarlierWork(p *Path) error {
	early := errorAbout(p.Report, lockcheck.HoldUntilDone)
	if early == nil || p.EarlierWork == nil {
		return nil
	}
	other, err := c.judge(p.Result, p.EarlierWork.Program, lockcheck.Options{Permits: c.job.Permits, Coverage: true})
	if concernsProgram(err) {
		return nil
	}
	if err != nil || hasFinding(other, early.ID) {
		return err
	}
	soften(early, p.EarlierWork.Question)
	addFinding(other, *early)
	p.Report = other
	return nil
}

// tryLongerTTL turns a late renewal into a warning if it is in time for another TTL than the driver's.
func (c *checker) tryLongerTTL(p *Path) error {
	late := errorAbout(p.Report, lockcheck.TimelyRenewal)
	if late == nil || p.LongerTTL == nil {
		return nil
	}
	other, err := c.judge(p.Result, p.LongerTTL.Program, lockcheck.Options{Permits: c.job.Permits, Only: []lockcheck.ID{late.ID}})
	if concernsProgram(err) {
		return nil
	}
	if err == nil && other.Lock.Renews && slices.Contains(other.Passed, late.ID) {
		soften(late, p.LongerTTL.Question)
	}
	return err
}

// allowForMarker turns the errors of a key that may be a marker into warnings. A marker must still
// admit only one client, but a flag need not.
func allowForMarker(p *Path) {
	for i, f := range p.Report.Findings {
		switch {
		case f.Severity != lockcheck.Error:
		case p.Flag != nil:
			soften(&p.Report.Findings[i], *p.Flag)
		case p.Marker != nil && f.ID != lockcheck.MutualExclusion:
			soften(&p.Report.Findings[i], *p.Marker)
		}
	}
}

// soften turns an error into a warning that names its guess, and says how to settle it.
func soften(f *lockcheck.Finding, question driver.Text) {
	f.Severity, f.Fix = lockcheck.Warning, lockcheck.NewText("doubt.warning", "fix", f.Fix, "question", question)
}

// errorAbout returns a report's error about a requirement, or nil.
func errorAbout(r *lockcheck.Report, id lockcheck.ID) *lockcheck.Finding {
	for i, f := range r.Findings {
		if f.ID == id && f.Severity == lockcheck.Error {
			return &r.Findings[i]
		}
	}
	return nil
}
