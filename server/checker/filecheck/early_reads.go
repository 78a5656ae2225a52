package filecheck

import (
	"slices"

	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// warnOfEarlyReads adds a warning for each read before the lock whose result may be stale under it. Such
// a read makes work run twice although the lock is correct, so it leads a report that has no error.
func (c *checker) warnOfEarlyReads(o *Outcome) error {
	var warnings []lockcheck.Finding
	for _, p := range o.Paths {
		if p.EarlyRead == nil || p.Report == nil {
			continue
		}

		params := []run.Param{{Name: run.ProgramParam, Value: p.Program}}
		replay := lockcheck.Replay{Run: run.Run{Scenario: lockcheck.Scenario, Params: params}}
		solo, err := c.playSolo(p.Program)
		if err != nil {
			return err
		}
		if solo != nil {
			replay = solo.Replay
		}

		at := lockcheck.Position{File: trace.ProgramFile, Line: p.EarlyRead.Line}
		warning := lockcheck.NewWarning(requirements.ReadBeforeLock, "stale", at, replay, "read", p.EarlyRead.Text)
		if !slices.ContainsFunc(warnings, warning.SameAs) {
			warnings = append(warnings, warning)
			p.Report.Findings = append(p.Report.Findings, warning)
		}
	}

	if o.Report.HasErrors() {
		o.Report.Findings = slices.Concat(o.Report.Findings, warnings)
	} else {
		o.Report.Findings = slices.Concat(warnings, o.Report.Findings)
	}
	return nil
}
