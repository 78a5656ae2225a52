package site

import (
	"strings"

	"lockstep/server/checker/checkreport"
	"lockstep/server/checker/lockcheck"
	"lockstep/server/javascript/bundle"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
)

// sourceFiles finds the source code that a run executes.
type sourceFiles struct {
	library *scenario.Library
	builtin func(file string) (string, bool) // returns a built-in lock's source
}

// of returns a lookup for the source files of a run: its programs and the built-in locks.
func (sf *sourceFiles) of(r *run.Run) func(file string) (string, bool) {
	programs := sf.programsOf(r)
	return func(file string) (string, bool) {
		if source, ok := programs(file); ok {
			return source, true
		}
		return sf.builtin(file)
	}
}

// programsOf returns a lookup for a run's programs and the user's files that they import.
func (sf *sourceFiles) programsOf(r *run.Run) func(file string) (string, bool) {
	sources := make(map[string]string)
	for name, program := range sf.library.Programs(r) {
		b, err := bundle.Decode(program)
		if err != nil {
			continue // such a run also fails to simulate
		}
		sources[name] = b.Files[0].Source
		for _, f := range b.Files {
			if trace.IsImportedFile(f.Name) {
				sources[f.Name] = f.Source
			}
		}
	}
	return func(file string) (string, bool) {
		source, ok := sources[file]
		return source, ok
	}
}

// line returns a line of a run's program without its indentation or passwords, or "".
func (sf *sourceFiles) line(r *run.Run, at lockcheck.Position) string {
	source, _ := sf.of(r)(at.File)
	return checkreport.Excerpt(strings.Split(source, "\n"), at.Line)
}
