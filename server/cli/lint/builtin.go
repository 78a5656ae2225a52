package lint

import (
	"io/fs"
	"slices"

	"lockstep/server/course/lesson"
	"lockstep/server/playground"
	"lockstep/sim/run"
	"lockstep/sim/strictyaml"
	"lockstep/sim/trace"
	"lockstep/sim/world"
)

func exists(fsys fs.FS, file string) bool {
	_, err := fs.Stat(fsys, file)
	return err == nil
}

// isTrusted reports whether file is a built-in file that the user's files cannot affect.
func (c *checker) isTrusted(file string) bool {
	return c.trustBuiltIn && exists(c.folder.BuiltIn, file)
}

// movedLessons returns the lessons that the user's files make the rounds, or make an ordinary
// lesson again. That changes their pages, so a trusted lesson's link to them can break.
func (c *checker) movedLessons() []string {
	var builtIn string
	if root, err := strictyaml.ReadFile(c.folder.BuiltIn, playground.File); err == nil {
		if v, ok := root.Get("rounds"); ok {
			builtIn, _ = v.Text()
		}
	}
	if builtIn == c.course.Rounds() {
		return nil
	}
	return slices.DeleteFunc([]string{builtIn, c.course.Rounds()}, func(slug string) bool { return slug == "" })
}

// deferral postpones the runs of trusted lessons (see isTrusted) until a checked
// link leads to their page.
func (c *checker) deferral() *lesson.Deferral {
	if !c.trustBuiltIn {
		return nil
	}
	return &lesson.Deferral{
		Verify: true,
		NewPlayer: func() (func(*run.Run) ([]trace.Event, error), func()) {
			engine := world.NewEngine()
			return lesson.Playing(c.library, engine), engine.Close
		},
	}
}
