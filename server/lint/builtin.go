package lint

import (
	"io/fs"

	"lockstep/server/lesson"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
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

// deferral postpones running the programs of trusted lessons (see isTrusted) until a checked
// link leads to their page.
func (c *checker) deferral() *lesson.Deferral {
	if !c.trustBuiltIn {
		return nil
	}
	return &lesson.Deferral{
		Slow: func(r *run.Run) bool { return c.library.CodeOf(r) != scenario.BuiltinCode },
		NewPlayer: func() (func(*run.Run) ([]trace.Event, error), func()) {
			engine := world.NewEngine()
			return lesson.Playing(c.library, engine), engine.Close
		},
	}
}
