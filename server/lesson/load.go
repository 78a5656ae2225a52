package lesson

import (
	"errors"
	"io/fs"
	"slices"
	"sync"

	"lockstep/sim/run"
)

// loader holds the state shared by the lessons of one call to Load.
type loader struct {
	fsys     fs.FS
	options  Options
	course   *Course
	traces   *traceCache
	samples  *sync.Map // complete samples by file, which blocks and translations share
	problems []error
	deferred map[string]*deferredLesson // by slug
	rounds   []string                   // their slugs; the built-in rounds stay out of the course when an author has others
	textOnly bool                       // leave out figures, highlighting and glossary links, which [Lesson.Played] adds

	targets    map[string]*document // by every path that a link may use
	assets     map[string]bool      // regular files that are neither hidden nor behind a symbolic link
	imageURLs  map[string]string    // by file
	imageBytes int
}

// Load reads, renders and draws every lesson of fsys. The error has one line per problem,
// starting with the file and line; the course then holds the remaining lessons.
func Load(fsys fs.FS, o Options) (*Course, error) {
	if o.Link == nil {
		o.Link = (*run.Run).Link
	}
	c := &Course{
		lessons: make(map[string]map[string]*Lesson), failed: make(map[string]bool),
		skipped: make(map[string]string), images: make(map[string]image), rounds: roundsIn(fsys),
	}
	ld := &loader{
		samples: new(sync.Map),
		fsys:    fsys, options: o, course: c, traces: &traceCache{play: o.Play}, deferred: make(map[string]*deferredLesson),
		targets: make(map[string]*document), assets: make(map[string]bool), imageURLs: make(map[string]string),
	}
	ld.rounds = []string{c.rounds, roundsIn(o.BuiltIn)}
	docs := ld.readAll(ld.discover())
	changed := ld.changedLessons(docs)
	for _, d := range docs {
		if o.Defer != nil && o.Defer.Slow == nil && !changed[d.lesson.Slug] {
			ld.parseLater(d)
			c.add(d.lesson)
			continue
		}
		ld.traces.begin(d.lesson.Slug)
		ld.traces.slow, ld.traces.skipped = nil, false
		if ld.mayDefer(d.lesson) {
			ld.traces.slow = o.Defer.Slow
		}
		if err := ld.render(fsys, d); err != nil {
			ld.traces.slow, ld.traces.skipped = nil, false
			file := d.lesson.File
			ld.fail(file, err)
			if !ld.isBuiltIn(file) {
				continue
			}
			d = readDocument(o.BuiltIn, file)
			d.lesson.IsRounds = slices.Contains(ld.rounds, d.lesson.Slug)
			ld.samples.Clear() // the built-in lesson shows the built-in samples, and the next one the author's
			err = ld.render(o.BuiltIn, d)
			ld.samples.Clear()
			if err != nil {
				continue
			}
		}
		l := d.lesson
		if ld.traces.skipped {
			ld.markDeferred(l)
		}
		c.add(l)
	}
	c.index()
	ld.traces = nil // free the traces, because deferred lessons keep a reference to the loader
	return c, errors.Join(ld.problems...)
}

func (c *Course) add(l *Lesson) {
	if c.lessons[l.Slug] == nil {
		c.lessons[l.Slug] = make(map[string]*Lesson)
	}
	c.lessons[l.Slug][l.Lang] = l
	c.warnings = append(c.warnings, l.warnings...)
}

func (ld *loader) fail(file string, err error) {
	ld.problems = append(ld.problems, err)
	ld.course.failed[file] = true
}
