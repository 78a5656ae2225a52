package lesson_test

import (
	"errors"
	"slices"
	"testing"

	"lockstep/lessons"
	"lockstep/server/course/glossary"
	"lockstep/server/course/lesson"
	"lockstep/sim/lock"
)

func TestPostponedMarkupKeepsTheTerms(t *testing.T) {
	terms, termsErr := glossary.Load(lessons.FS)
	phrases, phrasesErr := lessons.Catalogs(lessons.FS)
	course, err := lesson.Load(lessons.FS, lesson.Options{
		Phrases:  phrases,
		Source:   lock.Source,
		Glossary: terms,
		BuiltIn:  lessons.FS,
		Defer:    &lesson.Deferral{Verify: true},
	})
	if err := errors.Join(termsErr, phrasesErr, err); err != nil {
		t.Fatal(err)
	}

	// A page without runs must be rendered again too, or it would never be highlighted.
	for _, l := range course.Pages("en") {
		if !l.Deferred() {
			t.Errorf("%s is not deferred", l.File)
		}
	}
	if l, _ := course.Lesson("en", "fencing"); !slices.Contains(l.Terms, "ttl") {
		t.Errorf("the terms of fencing are %q, want ttl among them", l.Terms)
	}
}
