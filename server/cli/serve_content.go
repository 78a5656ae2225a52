package cli

import (
	"io/fs"
	"log/slog"

	"lockstep/lessons"
	"lockstep/server/glossary"
	"lockstep/server/habits"
	"lockstep/server/lesson"
	"lockstep/server/playground"
	"lockstep/sim/lock"
	"lockstep/sim/matrix"
	"lockstep/sim/scenario"
	"lockstep/sim/world"
	"lockstep/web/phrase"
)

// content is everything read from the lessons folder. It is immutable once served.
type content struct {
	tree     fs.FS // the user's files over the built-in ones
	library  *scenario.Library
	matrix   *matrix.Matrix
	phrases  map[string]phrase.Catalog
	glossary *glossary.Glossary
	course   *lesson.Course

	pitfalls    *habits.List // nil if pitfallsErr is set
	pitfallsErr error
	groups      []playground.Group
	groupsErr   error
}

func (c *serveCommand) loadContent(log *slog.Logger) (loaded *content, err error) {
	loaded = new(content)
	if loaded.tree, err = c.tree(); err != nil {
		return nil, err
	}
	if loaded.library, loaded.matrix, err = c.scenarios(); err != nil {
		return nil, err
	}
	if loaded.phrases, err = lessons.Catalogs(loaded.tree); err != nil {
		return nil, c.blame(err)
	}
	if loaded.glossary, err = glossary.Load(loaded.tree); err != nil {
		return nil, c.blame(err)
	}
	if err := c.loadCourse(loaded, log); err != nil {
		return nil, c.blame(err)
	}
	if c.NoPrograms {
		loaded.library.SetProgramRunner(nil) // after loading, so that a lesson that uses one still opens
	}
	if loaded.pitfalls, loaded.pitfallsErr = habits.Load(loaded.tree, loaded.library); loaded.pitfallsErr != nil {
		log.Warn("cannot load library pitfalls", "err", c.blame(loaded.pitfallsErr))
	}
	if loaded.groups, loaded.groupsErr = playground.Groups(loaded.tree, loaded.library); loaded.groupsErr != nil {
		log.Warn("invalid playground scenario list", "err", c.blame(loaded.groupsErr))
	}
	return loaded, nil
}

// loadCourse renders the lessons.
func (c *serveCommand) loadCourse(loaded *content, log *slog.Logger) (err error) {
	engine := world.NewEngine()
	defer engine.Close()
	loaded.course, err = lesson.Load(loaded.tree, lesson.Options{
		Phrases: loaded.phrases, Glossary: loaded.glossary, Source: lock.Source,
		Play: lesson.Playing(loaded.library, engine), Link: loaded.library.Link, NoPrograms: c.NoPrograms,
	})
	if err != nil {
		return err
	}
	for _, text := range loaded.course.Disagreements() {
		log.Warn("lesson translation is missing or inconsistent", "lesson", text)
	}
	return nil
}
