package lesson

import (
	"fmt"
	"io/fs"
	"maps"
	"runtime"
	"sync"

	"golang.org/x/sync/errgroup"

	_ "lockstep/server/javascript" // registers the interpreter for the program files in scenes
	"lockstep/sim/run"
)

// deferredLesson is a lesson, in all its languages, with runs that Load did not simulate.
//
// Simulating the whole course would slow the server's start, so [Options.Defer] lets a built-in
// lesson be completed in stages:
//
//  1. Load reads only its front matter.
//  2. The first lookup, such as [Course.Lesson], parses its text in place, without simulating.
//  3. [Lesson.Played] simulates its runs and renders it again, as a new Lesson.
//
// If [Deferral.Slow] is set, Load itself renders the lesson without the slow runs, and only the
// third stage waits.
type deferredLesson struct {
	loader *loader

	mu       sync.Mutex
	versions []*Lesson           // one for each language
	played   map[*Lesson]*Lesson // by version; nil until the runs have been simulated without error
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
		played, err := d.playAll()
		if err != nil {
			return l, err
		}
		d.played = played
	}
	return d.played[l], nil
}

// playAll renders every version again, with all its runs, and returns the results by version.
func (d *deferredLesson) playAll() (map[*Lesson]*Lesson, error) {
	play, done := d.loader.options.Defer.NewPlayer()
	defer done()

	ld := d.loader.fork()
	traces := &traceSource{cache: newTraceCache(play), isLinted: true}

	played := make(map[*Lesson]*Lesson)
	for _, version := range d.versions {
		complete, err := ld.renderAgain(version, traces)
		if err != nil {
			return nil, fmt.Errorf("cannot play lesson %s: %w", version.Slug, err)
		}
		played[version] = complete
	}
	return played, nil
}

// renderAgain reads and renders the built-in file of a loaded lesson. What Load derived from other
// files, such as the list of translations, is copied from that lesson.
func (ld *loader) renderAgain(loaded *Lesson, traces *traceSource) (*Lesson, error) {
	doc := readDocument(ld.options.BuiltIn, loaded.File)
	l := doc.lesson
	l.Slug = loaded.Slug
	l.IsRounds = loaded.IsRounds
	l.Talk = loaded.Talk

	if err := ld.render(doc, renderOptions{fsys: ld.fsys, traces: traces}); err != nil {
		return nil, err
	}

	l.Part = loaded.Part
	l.Translations = loaded.Translations
	l.inheritLiveDemos(loaded)
	return l, nil
}

// fork returns a loader for rendering after Load has returned, when several goroutines may render
// at once. It has its own course and image addresses, because rendering writes to those. The
// samples stay shared, and are safe for concurrent use.
func (ld *loader) fork() *loader {
	fork := *ld
	fork.course = &Course{images: make(map[string]image)}
	fork.imageURLs = maps.Clone(ld.imageURLs)
	return &fork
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
		// An error can wait: Played renders the lesson again, and returns it.
		_ = ld.fork().render(d, renderOptions{fsys: ld.fsys, traces: noTraces(), textOnly: true, noTerms: true})
	})
}

// verifyBuiltIn parses the built-in lessons in parallel, if [Deferral.Verify] is set. It returns the
// error of each, or nil.
func (ld *loader) verifyBuiltIn(docs []*document) map[*document]error {
	if ld.options.Defer == nil || !ld.options.Defer.Verify {
		return nil
	}

	results := make(map[*document]error)
	var mu sync.Mutex
	var parsing errgroup.Group
	parsing.SetLimit(runtime.GOMAXPROCS(0))
	for _, d := range docs {
		if !ld.mayDefer(d.lesson) {
			continue
		}
		parsing.Go(func() error {
			err := ld.fork().render(d, renderOptions{fsys: ld.fsys, traces: noTraces(), textOnly: true})
			mu.Lock()
			defer mu.Unlock()
			results[d] = err
			return nil
		})
	}
	parsing.Wait()
	return results
}

// noTraces returns a source that postpones every run.
func noTraces() *traceSource {
	return &traceSource{shouldDefer: func(*run.Run) bool { return true }}
}

// markDeferred records that some of a lesson's runs were not simulated.
func (ld *loader) markDeferred(l *Lesson) {
	if ld.deferred[l.Slug] == nil {
		ld.deferred[l.Slug] = &deferredLesson{loader: ld}
	}
	l.deferred = ld.deferred[l.Slug]
	l.deferred.versions = append(l.deferred.versions, l)
}
