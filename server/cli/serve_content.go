package cli

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"strings"

	"lockstep/lessons"
	"lockstep/server/course/exercise"
	"lockstep/server/course/glossary"
	"lockstep/server/course/lesson"
	"lockstep/server/course/pitfalls"
	"lockstep/server/course/talks"
	"lockstep/server/course/userfiles"
	"lockstep/server/playground"
	"lockstep/server/runs/editions"
	"lockstep/sim/lock"
	"lockstep/sim/matrix"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/sim/world"
	"lockstep/web/text/phrase"
	"lockstep/web/text/phrasefiles"
)

// content is everything read from the lessons folder. It is immutable once served.
type content struct {
	tree     fs.FS // the user's files over the built-in ones
	library  *scenario.Library
	matrix   *matrix.Matrix
	phrases  map[string]phrase.Catalog
	glossary *glossary.Glossary
	course   *lesson.Course
	pitfalls *pitfalls.List
	groups   []playground.Group
	talks    []*talks.Talk

	version  string   // identifies this load; empty unless the server reloads
	problems []string // "PATH:LINE: text" for each mistake in the user's files
}

// loadContent loads the server's content.
func (c *serveCommand) loadContent(log *slog.Logger) (*content, error) {
	return c.loadContentFrom(c.contentData(), log)
}

// loadContentFrom loads everything that is valid and logs the rest. Each step builds on the earlier
// ones: lessons play scenarios and use phrases, and talks list the slides of lessons.
func (c *serveCommand) loadContentFrom(data dataFlag, log *slog.Logger) (*content, error) {
	l, err := data.loader()
	if err != nil {
		return nil, err
	}
	loaded := new(content)
	if c.reloads() {
		loaded.version = rand.Text()
	}

	if err := loaded.loadYAML(l); err != nil {
		return nil, err
	}
	loaded.tree = l.tree() // now without the invalid files
	loaded.reportSkipped(l, log)

	loaded.loadGroups(l.data)
	if err := loaded.loadCourse(l, c.NoPrograms, log); err != nil {
		return nil, err
	}
	loaded.loadTalks(l.data, log)
	loaded.warnOfReplacedScenarios(l, log)

	// Programs are disabled only after loading, so that lessons with programs still open.
	if c.NoPrograms {
		loaded.library.SetProgramRunner(nil)
	} else {
		loaded.library.SetProgramRunner(visitorWorkers)
		if c.Watch {
			loaded.verifyPrograms(l.data)
		}
	}

	for i, problem := range loaded.problems {
		loaded.problems[i] = l.explainUnknown(problem)
		log.Warn("problem in a content file", "err", loaded.problems[i])
	}
	return loaded, nil
}

// reportSkipped records the files that the loader skipped, and logs the phrases that are not used.
func (c *content) reportSkipped(l *dataLoader, log *slog.Logger) {
	for _, file := range l.skipped {
		c.report(l.data, file.err.Error())
	}
	for _, text := range phrasefiles.Skipped(c.tree) {
		log.Warn("phrase is not used", "err", l.data.onDisk(text))
	}
}

func (c *content) warnOfReplacedScenarios(l *dataLoader, log *slog.Logger) {
	if l.user == nil {
		return
	}
	for _, r := range userfiles.ReplacedScenarios(l.user, c.library, c.course) {
		log.Warn("scenario replaces a built-in one", "file", l.data.realPath(r.File), "reason", r.Text)
	}
}

// report records one problem per line, with the file's path on disk.
func (c *content) report(data dataFlag, problems string) {
	for line := range strings.SplitSeq(problems, "\n") {
		c.problems = append(c.problems, data.onDisk(line))
	}
}

// onDisk escapes a line of the form FILE:TEXT, and gives the file its path on disk.
func (d dataFlag) onDisk(line string) string {
	file, _, _ := strings.Cut(line, ":")
	return escape(d.realPath(file) + line[len(file):])
}

// loadYAML loads the scenarios, the matrix, the phrases, the glossary and the pitfalls.
func (c *content) loadYAML(l *dataLoader) (err error) {
	if c.library, c.matrix, err = l.loadScenarios(); err != nil {
		return err
	}
	return errors.Join(
		l.load(func(tree fs.FS) (err error) {
			c.phrases, err = lessons.Catalogs(tree)
			return err
		}, "phrases"),
		l.load(func(tree fs.FS) (err error) {
			c.glossary, err = glossary.Load(tree)
			return err
		}, glossary.File),
		l.load(func(tree fs.FS) (err error) {
			c.pitfalls, err = pitfalls.Load(tree, c.library)
			return err
		}, pitfalls.Folder),
	)
}

// loadGroups keeps the valid groups of the playground's list, or the built-in list if there are none.
func (c *content) loadGroups(data dataFlag) {
	var err error
	if c.groups, err = playground.Groups(c.tree, c.library); err == nil {
		return
	}
	c.report(data, err.Error())

	// The scenarios that no valid group lists form a last group, which has no ID.
	hasValidGroup := len(c.groups) > 0 && c.groups[0].ID != ""
	if !hasValidGroup {
		c.groups, _ = playground.Groups(lessons.FS, c.library) // the library has every built-in id
	}
}

// loadTalks keeps the talks that a room can open. The tests have checked the built-in ones.
func (c *content) loadTalks(data dataFlag, log *slog.Logger) {
	list, problems := talks.Load(lessons.FS, c.tree, c.course)
	for _, t := range list {
		if t.BuiltIn {
			c.talks = append(c.talks, t)
			continue
		}

		// A talk with a mistake is still offered if it can be opened.
		if err := t.Check(c.course); err != nil {
			problems = errors.Join(problems, err)
			if t.CheckOpens(c.course) != nil {
				continue
			}
		}
		if gone := t.Warnings(c.course); gone != nil {
			log.Warn("talk names slides that were removed", "talk", t.ID, "err", escape(gone.Error()))
		}
		c.talks = append(c.talks, t)
	}

	if problems != nil {
		c.report(data, problems.Error())
	}
}

// loadCourse renders the lessons.
func (c *content) loadCourse(l *dataLoader, noPrograms bool, log *slog.Logger) (err error) {
	data := l.data
	engine := world.NewEngine()
	defer engine.Close()

	c.course, err = lesson.Load(c.tree, lesson.Options{
		Phrases:    c.phrases,
		Glossary:   c.glossary,
		Source:     lock.Source,
		BuiltIn:    lessons.FS,
		Play:       lesson.Playing(c.library, engine),
		Link:       c.library.Link,
		NoPrograms: noPrograms,
		Defer:      c.deferral(l),
	})
	if c.course == nil {
		return data.attributeError(err)
	}
	if err != nil {
		c.report(data, err.Error())
	}

	for _, w := range c.course.Warnings() {
		if w.Broken {
			c.report(data, w.String())
		} else {
			log.Warn("lesson may not appear as intended", "file", data.realPath(w.File), "line", w.Line, "reason", w.Text)
		}
	}
	for _, text := range c.course.Disagreements() {
		log.Warn("lesson translation is missing or inconsistent", "lesson", text)
	}
	return nil
}

// deferral postpones work on the built-in lessons, to speed up start-up and reloads.
//
// If the user's files only add to the course, they cannot break a built-in lesson, so all of its
// runs wait. If they replace a file, the runs are played at once to reveal the author's mistakes,
// except for the slow ones: those of unchanged scenarios that run programs.
func (c *content) deferral(l *dataLoader) *lesson.Deferral {
	newPlayer := func() (play func(*run.Run) ([]trace.Event, error), done func()) {
		engine := world.NewEngine()
		return lesson.Playing(c.library, engine), engine.Close
	}
	if l.user == nil || l.data.userFiles().OnlyAdds(l.builtIn) {
		return &lesson.Deferral{NewPlayer: newPlayer}
	}

	runsBuiltInProgram := func(r *run.Run) bool {
		s, ok := c.library.Get(r.Scenario)
		return ok && len(s.ProgramFiles()) > 0 && editions.IsBuiltin(s)
	}
	return &lesson.Deferral{NewPlayer: newPlayer, Slow: runsBuiltInProgram}
}

// verifyPrograms runs the samples and exercises of the user's own lessons, as lint does.
func (c *content) verifyPrograms(data dataFlag) {
	engine := world.NewEngine()
	defer engine.Close()
	for _, l := range c.course.Lessons(phrase.Languages[0]) {
		if !l.Custom {
			continue
		}
		for _, b := range l.Blocks {
			if err := exercise.NewGrader(c.library, 1).Verify(lesson.Playing(c.library, engine), b); err != nil {
				c.report(data, fmt.Sprintf("%s:%d: %s", l.File, b.Line, escape(err.Error())))
			}
		}
	}
}
