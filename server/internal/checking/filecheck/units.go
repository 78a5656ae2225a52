package filecheck

import (
	"time"

	"lockstep/server/internal/checking/lockcheck"
	"lockstep/server/internal/program/bundle"
	"lockstep/server/internal/program/driver"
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
		if f.Library() || f.Name == driver.File {
			continue
		}
		line, meant := outline.Misread(f.Source, time.Duration(ttl/trace.Millisecond)*time.Millisecond)
		if line == 0 {
			continue
		}
		id, described := lockcheck.TTLCoversWork, trace.Duration(meant.Milliseconds())*trace.Millisecond
		if described < ttl {
			id = lockcheck.TTLBounded
		}
		at := lockcheck.Position{File: f.Name, Line: line}
		withdraw(p.Report, id, lockcheck.NewText("gap.misread-ttl", "line", at, "described", described, "ttl", ttl))
	}
	return nil
}
