package filecheck

import (
	"errors"
	"slices"
	"strings"

	"lockstep/server/checker/drivergen"
	"lockstep/server/checker/inlinelock"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/server/javascript/jsscan"
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
)

// A doubt is an error that may result from a guess of Lockstep's instead of from the code.
type doubt struct {
	finding  lockcheck.Finding
	question interface{ In(phrase.Catalog) string }
	refusal  error // what the check returns if no other error stands
}

// findDoubts returns the errors of a path that depend on a stand-in, or that disappear under one
// of its readings. It withdraws the warnings that depend on a stand-in, on a guessed TTL or on a
// leader that ignores the loss of its lock.
func (c *checker) findDoubts(p *Path) ([]doubt, error) {
	var doubts []doubt
	var standing []lockcheck.Finding // those that a reading may still clear
	for _, f := range slices.Clone(p.Report.Findings) {
		if !c.job.Known.IsNew(f) { // it appeared without this file's guesses
			continue
		}
		question, at, restsOnStandIn := c.standInBehind(p, f)
		switch {
		case restsOnStandIn && f.Severity == lockcheck.Error:
			refusal := &lockcheck.RunError{Position: at, Reason: question, Replay: f.Replay}
			doubts = append(doubts, doubt{f, question, refusal})
		case restsOnStandIn:
			withdrawFinding(p.Report, f, question)
		case f.Severity == lockcheck.Error || warningMayRestOnGuess(f):
			standing = append(standing, f)
		}
	}

	cleared, err := c.tryReadings(p, standing)
	if err != nil {
		return nil, err
	}
	return append(doubts, cleared...), nil
}

// standInBehind reports whether a finding depends on a made-up value. If so, it also returns the
// question for the user, and the position that the question is about.
func (c *checker) standInBehind(p *Path, f lockcheck.Finding) (question lockcheck.Text, at lockcheck.Position, ok bool) {
	if f.Doubt != nil {
		return lockcheck.NewText("doubt.skipped", "name", f.Doubt.Subject), f.Doubt.Position, true
	}

	token := f.SharedToken()
	isDriversOption := c.job.Driver == "" && len(token) > 1 && strings.Contains(p.Source, ": "+jsscan.Quote(token))
	switch {
	case isDriversOption:
		return lockcheck.NewText("gap.unknown-token", "name", token), f.Position, true
	case tokenIsAbsent(p, token):
		return lockcheck.NewText("doubt.token", "token", token), f.Position, true
	}
	return lockcheck.Text{}, lockcheck.Position{}, false
}

// tryReadings plays a path's readings until no finding stands. If a finding disappears, it is withdrawn
// where that leaves the path with a verdict, and is otherwise returned as a doubt.
func (c *checker) tryReadings(p *Path, standing []lockcheck.Finding) ([]doubt, error) {
	var doubts []doubt
	for _, reading := range p.Readings {
		if len(standing) == 0 {
			break
		}
		clears, err := c.tryReading(p, reading, standing)
		if err != nil {
			return nil, err
		}

		for _, f := range standing {
			if !clears(f) {
				continue
			}
			keepsVerdict := f.Severity != lockcheck.Error || f.Key != "" // the client's other locks have been judged
			if keepsVerdict {
				withdrawFinding(p.Report, f, lockcheck.NewText("skip.guess", "question", reading.Question))
				continue
			}
			refusal := &drivergen.Refusal{
				Kind:   drivergen.CannotDrive,
				File:   f.File,
				Line:   f.Line,
				Reason: reading.Question,
				Source: p.Source,
			}
			doubts = append(doubts, doubt{f, reading.Question, refusal})
		}
		standing = slices.DeleteFunc(standing, clears)
	}
	return doubts, nil
}

func warningMayRestOnGuess(f lockcheck.Finding) bool {
	return aboutTTL(f.ID) || f.ID == requirements.OwnerOnlyRenewal || f.SaysNeverReleased() || f.SaysWatchdogQuits()
}

// tokenIsAbsent reports whether a token is made from undefined, in a program that read an unset
// variable or got invented arguments. In production, that value may differ for each client.
func tokenIsAbsent(p *Path, token string) bool {
	isUnset := func(a lockcheck.Assumption) bool { return a.Kind == trace.NoteUnset }
	readUnset := slices.ContainsFunc(p.Report.Assumptions, isUnset)
	inventsArguments := strings.Contains(p.Source, inlinelock.Variable+".standIn(")
	return strings.Contains(token, "undefined") && (readUnset || inventsArguments)
}

// A findingTest reports whether a finding has some property.
type findingTest = func(lockcheck.Finding) bool

// tryReading checks the requirements of some findings under a reading. The test that it returns
// reports whether a finding has disappeared.
func (c *checker) tryReading(p *Path, reading drivergen.Reading, findings []lockcheck.Finding) (findingTest, error) {
	o := lockcheck.Options{Permits: c.job.Permits}
	for _, f := range findings {
		o.Only = append(o.Only, f.ID)
	}

	report, err := c.judge(p.Result, reading.Program, o)
	switch {
	case errors.Is(err, lockcheck.ErrTooManyRuns), err == nil && report.OutOfRuns: // nothing rules the reading out
		withdrawPasses(p.Report, c.reasonOf(lockcheck.ErrTooManyRuns))
		return func(lockcheck.Finding) bool { return true }, nil
	case concernsProgram(err): // a reading under which the lock does not run is not plausible
		return func(lockcheck.Finding) bool { return false }, nil
	case err != nil:
		return nil, err
	}
	return func(f lockcheck.Finding) bool { return isGoneFrom(report, f) }, nil
}

// isGoneFrom reports whether a finding is absent from another report, or is an error that has become a
// warning there. A finding that another error hides has not gone.
func isGoneFrom(r *lockcheck.Report, f lockcheck.Finding) bool {
	remains := errorAbout(r, f.ID) != nil || (f.Severity != lockcheck.Error && hasFinding(r, f.ID))
	hidden := slices.ContainsFunc(r.NotChecked, func(s lockcheck.Skipped) bool {
		return s.ID == f.ID && errorAbout(r, s.Cause) != nil
	})
	return !remains && !hidden
}
