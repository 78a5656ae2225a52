// The browser client compares programs and copies them between links, but never reads one. Its
// build therefore keeps them compressed, and leaves out compress/flate, which links fmt, os and
// time. The server validates each program when it receives the link.

//go:build viewer

package run

import (
	"slices"
	"strings"
)

// compressedPrefix marks a program that is still compressed. It is invalid UTF-8, so no source
// code starts with it.
const compressedPrefix = "\xff"

// compresses reports whether the run's link has the compressed form.
func (r *Run) compresses() bool {
	return slices.ContainsFunc(r.Params, func(p Param) bool { return p.IsProgram() && strings.HasPrefix(p.Value, compressedPrefix) })
}

// inflatePrograms only marks the programs as compressed.
func (r *Run) inflatePrograms() bool {
	for i := range r.Params {
		if p := &r.Params[i]; p.IsProgram() {
			p.Value = compressedPrefix + p.Value
		}
	}
	return true
}

// deflate returns the bytes that a program had in its link, and reports whether they are compressed.
func deflate(program string) (string, bool) { return strings.CutPrefix(program, compressedPrefix) }
