package site

import (
	"lockstep/server/internal/program/bundle"
	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// sourcesOf returns a lookup for the source files of a run: its programs, the user's files
// that they import, and the built-in locks.
func (s *Site) sourcesOf(r *run.Run) func(file string) (string, bool) {
	sources := make(map[string]string)
	for name, program := range s.config.Library.Programs(r) {
		b, err := bundle.Decode(program)
		if err != nil {
			continue // the run has no trace either
		}
		sources[name] = b.Files[0].Source
		for _, f := range b.Files {
			if trace.IsImportedFile(f.Name) {
				sources[f.Name] = f.Source
			}
		}
	}
	return func(file string) (string, bool) {
		if source, ok := sources[file]; ok {
			return source, true
		}
		return s.config.Source(file)
	}
}
