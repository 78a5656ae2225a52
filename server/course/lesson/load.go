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
	fsys    fs.FS
	options Options

	course   *Course
	problems []error
	deferred map[string]*deferredLesson // by slug

	// roundsSlugs names the lessons that are played as rounds: the author's choice and the built-in
	// one. The latter stays out of the course even when the author has chosen other rounds.
	roundsSlugs []string

	targets    map[string]*document // by every path that a link may use
	assets     map[string]bool      // regular files that are neither hidden nor behind a symbolic link
	samples    *sync.Map            // complete samples and their shown parts; see [shared]
	imageURLs  map[string]string    // by file
	imageBytes int
}

// Load reads, renders and draws every lesson of fsys. The error has one line per problem,
// starting with the file and line; the course then holds the remaining lessons.
func Load(fsys fs.FS, o Options) (*Course, error) {
	if o.Link == nil {
		o.Link = (*run.Run).Link
	}
	ld := newLoader(fsys, o)

	docs := ld.readAll(ld.discover())
	changed := ld.changedLessons(docs)
	defersParsing := o.Defer != nil && o.Defer.Slow == nil && !o.Defer.Verify
	verified := ld.verifyBuiltIn(docs)

	var cache *traceCache
	for i, d := range docs {
		slug := d.lesson.Slug
		if i == 0 || slug != docs[i-1].lesson.Slug { // the translations of a lesson are adjacent
			cache = newTraceCache(o.Play)
		}

		switch err, isParsed := verified[d]; {
		case err != nil:
			ld.reject(d.lesson, err, cache)
		case isParsed:
			ld.markDeferred(d.lesson)
			ld.course.add(d.lesson)
		case defersParsing && !changed[slug]:
			ld.parseLater(d)
			ld.course.add(d.lesson)
		default:
			ld.loadLesson(d, cache)
		}
	}

	ld.course.index()
	return ld.course, errors.Join(ld.problems...)
}

func newLoader(fsys fs.FS, o Options) *loader {
	course := &Course{
		lessons: make(map[string]map[string]*Lesson),
		failed:  make(map[string]bool),
		rounds:  roundsIn(fsys),
		skipped: make(map[string]string),
		images:  make(map[string]image),
	}
	return &loader{
		fsys:        fsys,
		options:     o,
		course:      course,
		deferred:    make(map[string]*deferredLesson),
		roundsSlugs: []string{course.rounds, roundsIn(o.BuiltIn)},
		targets:     make(map[string]*document),
		assets:      make(map[string]bool),
		samples:     new(sync.Map),
		imageURLs:   make(map[string]string),
	}
}

// loadLesson renders a document and adds its lesson to the course, or records why it cannot.
func (ld *loader) loadLesson(d *document, cache *traceCache) {
	l := d.lesson
	traces := &traceSource{cache: cache}
	if ld.mayDefer(l) {
		traces.shouldDefer = ld.options.Defer.Slow
	}

	if err := ld.render(d, renderOptions{fsys: ld.fsys, traces: traces}); err != nil {
		ld.reject(l, err, cache)
		return
	}

	if traces.hasDeferred {
		ld.markDeferred(l)
	}
	ld.course.add(l)
}

// reject records why a lesson cannot be loaded, and adds the built-in version of its file, if any.
func (ld *loader) reject(l *Lesson, err error, cache *traceCache) {
	ld.fail(l.File, err)
	if ld.isBuiltIn(l.File) {
		ld.fallBackToBuiltIn(l.File, cache)
	}
}

// fallBackToBuiltIn adds the built-in version of a file that failed to load. If that fails too,
// the course goes without the lesson, and only the first failure is reported.
func (ld *loader) fallBackToBuiltIn(file string, cache *traceCache) {
	builtIn := ld.options.BuiltIn
	d := readDocument(builtIn, file)
	d.lesson.IsRounds = slices.Contains(ld.roundsSlugs, d.lesson.Slug)

	// This lesson shows the built-in samples, while those before and after it show the author's.
	ld.samples.Clear()
	defer ld.samples.Clear()

	if err := ld.render(d, renderOptions{fsys: builtIn, traces: &traceSource{cache: cache}}); err == nil {
		ld.course.add(d.lesson)
	}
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
