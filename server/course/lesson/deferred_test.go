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

func TestListingsMatchTheParsedLessons(t *testing.T) {
	course, err := lesson.Load(lessons.FS, lesson.Options{Source: lock.Source, BuiltIn: lessons.FS, Defer: &lesson.Deferral{}})
	if err != nil {
		t.Fatal(err)
	}
	listed := course.Listings("zh")
	if len(listed) == 0 {
		t.Fatal("no lesson is listed")
	}

	for i, l := range course.Lessons("zh") {
		want := lesson.Listing{Slug: l.Slug, Title: l.Title, Part: l.Part, PartName: l.PartName, TextLang: "zh"}
		if listed[i] != want {
			t.Errorf("lesson %d is listed as %+v, want %+v", i+1, listed[i], want)
		}
	}
}
