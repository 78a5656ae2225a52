package filecheck

import (
	"cmp"
	"reflect"
	"slices"

	"lockstep/server/checker/drivergen"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/sim/filter"
)

// tryStricterTest checks a path again if a client worked after what may have been a refusal.
func (c *checker) tryStricterTest(p *Path) error {
	return c.checkAgain(p, requirements.MutualExclusion, p.StricterTest)
}

// tryEarlierWork checks a path again with another call as its work, if the release did not wait for the
// first choice.
func (c *checker) tryEarlierWork(p *Path) error {
	return c.checkAgain(p, requirements.HoldUntilDone, p.EarlierWork)
}

// checkAgain turns an error into a warning if it disappears under a reading, which may be nil. That
// error had ended the check, so the other results come from the reading.
func (c *checker) checkAgain(p *Path, id requirements.ID, reading *drivergen.Reading) error {
	finding := errorAbout(p.Report, id)
	if finding == nil || reading == nil {
		return nil
	}
	other, err := c.judge(p.Result, reading.Program, lockcheck.Options{Permits: c.job.Permits, Coverage: true})
	if concernsProgram(err) {
		return nil
	}
	if err != nil || hasFinding(other, id) {
		return err
	}
	soften(finding, reading.Question)
	addFinding(other, *finding)
	p.Report = other
	return nil
}

// tryLongerTTL turns a late renewal into a warning if it is in time for another TTL than the driver's.
func (c *checker) tryLongerTTL(p *Path) error {
	late := errorAbout(p.Report, requirements.TimelyRenewal)
	if late == nil || p.LongerTTL == nil {
		return nil
	}

	options := lockcheck.Options{Permits: c.job.Permits, Only: []requirements.ID{late.ID}}
	other, err := c.judge(p.Result, p.LongerTTL.Program, options)
	if concernsProgram(err) {
		return nil
	}
	if err == nil && other.Lock.Renews && slices.Contains(other.Passed, late.ID) {
		soften(late, p.LongerTTL.Question)
	}
	return err
}

// tryWithoutGuessedCalls turns an error into a warning if it disappears once the driver stops calling a
// function whose purpose it guessed. A real caller of that function has a path of its own, where it stays.
func (c *checker) tryWithoutGuessedCalls(p *Path) error {
	for _, reading := range p.Purposes {
		errs := filter.All(p.Report.Findings, func(f lockcheck.Finding) bool { return f.Severity == lockcheck.Error })
		if len(errs) == 0 {
			break
		}
		clears, err := c.tryReading(p, reading, errs)
		if err != nil {
			return err
		}
		for _, f := range filter.All(errs, clears) {
			soften(&p.Report.Findings[slices.IndexFunc(p.Report.Findings, f.SameAs)], reading.Question)
		}
	}
	return nil
}

// allowForMarker reduces the findings about a key that may be a marker to one warning, and leaves the
// other requirements unchecked. A marker must still admit only one client, but a flag need not.
func (c *checker) allowForMarker(p *Path) {
	question := cmp.Or(p.Flag, p.Marker)
	if question == nil {
		return
	}
	findings := slices.Clone(p.Report.Findings)
	errorsFirst := func(a, b lockcheck.Finding) int { return cmp.Compare(a.Severity, b.Severity) }
	slices.SortStableFunc(findings, errorsFirst)

	sameQuestion := func(asked *drivergen.Text) bool { return reflect.DeepEqual(asked, question) }
	for _, f := range findings {
		if p.Flag == nil && f.ID == requirements.MutualExclusion && f.Severity == lockcheck.Error {
			continue
		}
		if slices.ContainsFunc(c.asked, sameQuestion) {
			withdrawFinding(p.Report, f, lockcheck.NewText("skip.guess", "question", *question))
		} else {
			c.asked = append(c.asked, question)
			i := slices.IndexFunc(p.Report.Findings, f.SameAs)
			soften(&p.Report.Findings[i], *question)
		}
	}
}

// nameGuessedRenewal adds the guess to a probe's own warning about a renewal, whose timer may be only the driver's.
func nameGuessedRenewal(p *Path) {
	question, isGuessed := p.Guesses[drivergen.Renewal]
	for i, f := range p.Report.Findings {
		if isGuessed && f.Severity == lockcheck.Warning && slices.Contains(restsOn[drivergen.Renewal], f.ID) {
			soften(&p.Report.Findings[i], question)
		}
	}
}

// softenGuesses turns the errors that rest on one of [drivergen.Result.Guesses] into warnings.
func softenGuesses(p *Path) {
	for aspect, question := range p.Guesses {
		for _, id := range restsOn[aspect] {
			if f := errorAbout(p.Report, id); f != nil {
				soften(f, question)
			}
		}
	}
}

// soften turns an error into a warning that names its guess, and says how to settle it.
func soften(f *lockcheck.Finding, question drivergen.Text) {
	f.Severity = lockcheck.Warning
	f.Fix = lockcheck.NewText("doubt.warning", "fix", f.Fix, "question", question)
}

// errorAbout returns a report's error about a requirement, or nil.
func errorAbout(r *lockcheck.Report, id requirements.ID) *lockcheck.Finding {
	for i, f := range r.Findings {
		if f.ID == id && f.Severity == lockcheck.Error {
			return &r.Findings[i]
		}
	}
	return nil
}
