package filecheck

import (
	"path/filepath"
	"slices"
	"strings"

	"lockstep/server/checker/lockcheck"
	"lockstep/server/checker/requirements"
	"lockstep/server/javascript/coverage"
	"lockstep/sim/trace"
)

// Known holds what the checks of a project's locks have shown, so that the check of a caller does not
// repeat it. Its files are named as in the caller's program, such as "../lib/lock.js".
type Known struct {
	probed     []lockcheck.Position // see [lockcheck.Options.Probed]
	ran        []lockcheck.Position // the places that those checks ran
	unreached  []lockcheck.Position // the places that they listed as [Unreached]
	takesToken []lockcheck.Position // the commands of the locks that leave the token to their callers
	findings   []lockcheck.Finding
}

// Add records the outcome for a lock's file. lock and caller are the real paths of the two files.
func (k *Known) Add(outcome *Outcome, lock, caller string) {
	rebase := func(file string, line int) lockcheck.Position {
		name, _ := filepath.Rel(filepath.Dir(caller), PathOnDisk(lock, file)) // on another volume, it matches no import
		name = filepath.ToSlash(name)
		if !strings.HasPrefix(name, "../") {
			name = "./" + name
		}
		return lockcheck.Position{File: name, Line: line}
	}

	for _, p := range outcome.Paths {
		if p.Report == nil {
			continue
		}
		var commands []lockcheck.Position
		for _, at := range p.Report.Evidence.OnLock {
			commands = append(commands, rebase(at.File, at.Line))
		}
		if isInapplicable(p.Report, requirements.UniqueToken) {
			k.takesToken = append(k.takesToken, commands...)
		}
		guessed := p.Marker != nil || p.Flag != nil || len(p.Purposes) > 0 // a caller may settle the guess
		if p.Report.ProbedFully() && !guessed {
			k.probed = append(k.probed, commands...)
		}
	}

	for _, at := range outcome.Report.Evidence.Ran {
		k.ran = append(k.ran, rebase(at.File, at.Line))
	}
	for _, at := range outcome.Unreached {
		k.unreached = append(k.unreached, rebase(at.File, at.Line))
	}
	for _, f := range outcome.Report.Findings {
		f.Position = rebase(f.File, f.Line)
		k.findings = append(k.findings, f)
	}
}

// hasLocks reports whether a lock's code has already run, so that the file is checked as its caller.
func (k *Known) hasLocks() bool { return k.ran != nil }

// PathOnDisk returns the path of one of a program's files, given that of its entry file.
func PathOnDisk(entry, file string) string {
	if !trace.IsImportedFile(file) {
		return entry
	}
	return filepath.Join(filepath.Dir(entry), filepath.FromSlash(file))
}

// IsNew reports whether a finding is absent from the locks' own checks, or was milder there.
func (k *Known) IsNew(f lockcheck.Finding) bool {
	return !slices.ContainsFunc(k.findings, func(known lockcheck.Finding) bool {
		return known.SameAs(f) && (known.Severity == f.Severity || known.Severity == lockcheck.Error)
	})
}

// has reports whether the locks' own checks have a finding about a requirement.
func (k *Known) has(id requirements.ID) bool {
	return slices.ContainsFunc(k.findings, func(f lockcheck.Finding) bool { return f.ID == id })
}

// covers reports whether the locks' own checks ran a place that a caller's runs did not reach.
func (k *Known) covers(mark coverage.Mark) bool {
	at := lockcheck.Position{File: mark.File, Line: mark.Line}
	return slices.Contains(k.ran, at) && !slices.Contains(k.unreached, at)
}

// lists reports whether the result of a lock already shows a line, so that its callers need not.
func (k *Known) lists(at lockcheck.Position) bool {
	isThere := func(f lockcheck.Finding) bool { return f.Position == at }
	return slices.Contains(k.unreached, at) || slices.ContainsFunc(k.findings, isThere)
}
