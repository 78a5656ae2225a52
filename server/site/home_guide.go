package site

import (
	"slices"

	"lockstep/server/course/lesson"
)

// signpost links the home page to a built-in lesson, and to a heading in that lesson or another.
// Its ID selects a phrase and a picture.
type signpost struct {
	ID                  string
	Slug, Heading       string // Heading is empty if the whole lesson explains the symptom
	FixSlug, FixHeading string
}

// symptoms are production problems, each with the lesson that explains it and the section that fixes it.
var symptoms = []signpost{
	{
		ID:         "charged",
		Slug:       "locks-and-idempotency",
		Heading:    "charged-twice",
		FixSlug:    "locks-and-idempotency",
		FixHeading: "payment-row",
	},
	{ID: "twice", Slug: "run-once", Heading: "q-ran-twice", FixSlug: "run-once", FixHeading: "keep-the-key"},
	{ID: "oversold", Slug: "database-locks", Heading: "q-oversold", FixSlug: "database-locks", FixHeading: "conditional-update"},
	{ID: "stuck", Slug: "stuck-locks", FixSlug: "stuck-locks", FixHeading: "find"},
	{ID: "stale", Slug: "cache-aside", FixSlug: "cache-aside", FixHeading: "lease"},
	{ID: "stampede", Slug: "cache-stampede", FixSlug: "cache-stampede", FixHeading: "promise"},
}

// Address returns the address of the explanation, relative to /LANG/.
func (s signpost) Address() string {
	if s.Heading == "" {
		return "lesson/" + s.Slug
	}
	return "lesson/" + s.Slug + "#" + s.Heading
}

// signpostEntry is a signpost with its lesson.
type signpostEntry struct {
	signpost
	Lesson lessonEntry
	HasFix bool // an author's course may lack that section
}

// symptomEntries returns the symptoms that the listed lessons of a course explain.
func symptomEntries(course *lesson.Course, lang string, listed []lessonEntry) (found []signpostEntry) {
	for _, s := range symptoms {
		i := slices.IndexFunc(listed, func(e lessonEntry) bool { return e.Slug == s.Slug })
		if i < 0 {
			continue
		}

		if !hasHeading(course, lang, s.Slug, s.Heading) {
			s.Heading = "" // an author has replaced the lesson
		}
		found = append(found, signpostEntry{s, listed[i], hasHeading(course, lang, s.FixSlug, s.FixHeading)})
	}
	return found
}

func hasHeading(course *lesson.Course, lang, slug, id string) bool {
	l, ok := course.Lesson(lang, slug)
	return ok && slices.ContainsFunc(l.Headings, func(h lesson.Heading) bool { return h.ID == id })
}
