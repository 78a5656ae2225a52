package site

import (
	"slices"

	"lockstep/server/lesson"
)

// signpost links the home page to a built-in lesson, and to a heading in that lesson or another.
// Its ID selects a phrase and a picture.
type signpost struct{ ID, Slug, FixSlug, FixHeading string }

// symptoms are production problems, each with the lesson that explains it and the section that fixes it.
var symptoms = []signpost{
	{"twice", "run-once", "run-once", "keep-the-key"},
	{"oversold", "one-node-is-not-enough", "database-locks", "conditional-update"},
	{"stuck", "stuck-locks", "stuck-locks", "find"},
	{"stale", "cache-aside", "cache-aside", "lease"},
	{"stampede", "cache-stampede", "cache-stampede", "promise"},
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
		if i := slices.IndexFunc(listed, func(e lessonEntry) bool { return e.Slug == s.Slug }); i >= 0 {
			fix, ok := course.Lesson(lang, s.FixSlug)
			hasFix := ok && slices.ContainsFunc(fix.Headings, func(h lesson.Heading) bool { return h.ID == s.FixHeading })
			found = append(found, signpostEntry{s, listed[i], hasFix})
		}
	}
	return found
}
