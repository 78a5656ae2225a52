package lesson

import (
	"io/fs"

	"lockstep/server/playground"
	"lockstep/sim/strictyaml"
)

// roundsIn returns the slug that a tree's playground file names as its rounds, or "". Package
// playground reports that file's mistakes.
func roundsIn(fsys fs.FS) string {
	if fsys == nil {
		return ""
	}
	root, err := strictyaml.ReadFile(fsys, playground.File)
	if err != nil {
		return ""
	}
	v, ok := root.Get("rounds")
	if !ok {
		return ""
	}
	slug, _ := v.Text()
	return slug
}

// Rounds returns the slug of the lesson that a first visit to the playground plays, or "".
func (c *Course) Rounds() string { return c.rounds }
