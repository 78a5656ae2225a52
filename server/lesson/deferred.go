package lesson

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"sync"

	_ "lockstep/server/internal/program" // registers the interpreter for the program files in scenes
	"lockstep/sim/run"
)

// errDeferred means that a run is postponed until [Lesson.Played] is called.
var errDeferred = errors.New("the run is played when the lesson is first needed")

// deferredLesson is a lesson, in all its languages, with runs that Load did not simulate.
type deferredLesson struct {
	loader *loader

	mu       sync.Mutex
	versions []*Lesson
	played   map[*Lesson]*Lesson // nil until the runs have been simulated; failures are not cached
}

// Deferred reports whether some of the lesson's runs have been postponed; see [Lesson.Played].
func (l *Lesson) Deferred() bool { return l.deferred != nil }

// Played returns the lesson with what [Options.Defer] left out: the pictures, the predictions'
// correct answers, and perhaps highlighting and glossary links. The first call simulates the
// runs. If that fails, it returns l and the error.
func (l *Lesson) Played() (*Lesson, error) {
	d := l.deferred
	if d == nil {
		return l, nil
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.played == nil {
		if err := d.play(); err != nil {
			return l, err
		}
	}
	return d.played[l], nil
}

// fork returns a loader that shares no mutable state with ld, for use after Load has returned.
func (ld *loader) fork(traces *traceCache) *loader {
	fork := *ld
	fork.course, fork.imageURLs, fork.traces = &Course{images: make(map[string]image)}, maps.Clone(ld.imageURLs), traces
	return &fork
}

// play renders the lesson again in every language.
func (d *deferredLesson) play() error {
	play, done := d.loader.options.Defer.NewPlayer()
	defer done()
	ld := d.loader.fork(&traceCache{play: play, linted: true})
	played := make(map[*Lesson]*Lesson)
	for _, l := range d.versions {
		ld.traces.begin(l.Slug)
		doc := readDocument(ld.options.BuiltIn, l.File)
		doc.lesson.Slug, doc.lesson.IsRounds, doc.lesson.Talk = l.Slug, l.IsRounds, l.Talk
		if err := ld.render(ld.fsys, doc); err != nil {
			return fmt.Errorf("cannot play lesson %s: %w", l.Slug, err)
		}
		doc.lesson.Part, doc.lesson.Translations = l.Part, l.Translations
		if l.Talk == nil {
			doc.lesson.LiveDemo, doc.lesson.LiveDemos = l.LiveDemo, l.LiveDemos
		}
		played[l] = doc.lesson
	}
	d.played = played
	return nil
}

// mayDefer reports whether a lesson is a built-in file, which lint has already checked.
func (ld *loader) mayDefer(l *Lesson) bool {
	return ld.options.Defer != nil && ld.isBuiltIn(l.File) && isCopyOf(ld.options.BuiltIn, l)
}

// isCopyOf reports whether a lesson was read from an unchanged file of builtIn.
func isCopyOf(builtIn fs.FS, l *Lesson) bool {
	text, err := fs.ReadFile(builtIn, l.File)
	return err == nil && digestOf(text) == l.Digest
}

// changedLessons returns the slugs of the lessons that have a version which is not a built-in file.
func (ld *loader) changedLessons(docs []*document) map[string]bool {
	changed := make(map[string]bool)
	for _, d := range docs {
		if d.err != nil || !ld.mayDefer(d.lesson) {
			changed[d.lesson.Slug] = true
		}
	}
	return changed
}

// parseLater postpones parsing a built-in lesson until it is looked up, and its runs until it is played.
func (ld *loader) parseLater(d *document) {
	ld.markDeferred(d.lesson)
	d.lesson.parse = sync.OnceFunc(func() {
		fork := ld.fork(&traceCache{slow: func(*run.Run) bool { return true }})
		fork.textOnly = true
		_ = fork.render(fork.fsys, d) // Played renders the lesson again, and returns any error
	})
}

// markDeferred records that some of a lesson's runs were not simulated.
func (ld *loader) markDeferred(l *Lesson) {
	if ld.deferred[l.Slug] == nil {
		ld.deferred[l.Slug] = &deferredLesson{loader: ld}
	}
	l.deferred = ld.deferred[l.Slug]
	l.deferred.versions = append(l.deferred.versions, l)
}
