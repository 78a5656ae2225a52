package filecheck

import (
	"time"

	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/program/bundle"
	"lockstep/server/internal/program/outline"
	"lockstep/sim/trace"
)

// doubtUnit withdraws a pass of the TTL if the source describes that number in another unit. It
// adds no finding, because no run can show whether the description or the code is wrong.
func doubtUnit(p *Path) error {
	ttl := p.Report.Lock.TTL
	if ttl == 0 || p.Report.Stopped {
		return nil
	}
	files, err := bundle.Decode(p.Program)
	if err != nil {
		return err
	}
	for _, f := range files.Files {
		if f.Library() {
			continue
		}
		if f.Name == trace.ProgramFile {
			f.Source = files.UserSource()
		}
		if line := outline.SecondsAsMilliseconds(f.Source, time.Duration(ttl/trace.Millisecond)*time.Millisecond); line > 0 {
			at := lockcheck.Position{File: f.Name, Line: line}
			withdraw(p.Report, lockcheck.TTLCoversWork, lockcheck.NewText("gap.misread-ttl", "line", at, "described", 1000*ttl, "ttl", ttl))
		}
	}
	return nil
}
