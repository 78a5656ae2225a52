package site

import (
	"slices"
	"strconv"
)

// signpost is a link from the home page to a built-in lesson. Its ID selects a phrase and, for
// a symptom, a picture.
type signpost struct{ ID, Slug string }

// symptoms are production problems, each with the lesson that explains it.
var symptoms = []signpost{
	{"twice", "run-once"},
	{"oversold", "one-node-is-not-enough"},
	{"stuck", "stuck-locks"},
	{"stale", "cache-aside"},
	{"stampede", "cache-stampede"},
}

// shortPath lists the lessons to read first.
var shortPath = []signpost{
	{"race", "why-a-distributed-lock"},
	{"acquire", "the-first-lock"},
	{"release", "releasing-safely"},
	{"pause", "fencing"},
}

// signpostEntry is a signpost with its lesson.
type signpostEntry struct {
	ID     string
	Lesson lessonEntry
}

// resolveSignposts returns the signposts whose lessons are in the course.
func resolveSignposts(signposts []signpost, course []lessonEntry) (found []signpostEntry) {
	for _, s := range signposts {
		if i := slices.IndexFunc(course, func(e lessonEntry) bool { return e.Slug == s.Slug }); i >= 0 {
			found = append(found, signpostEntry{s.ID, course[i]})
		}
	}
	return found
}

// Symptoms returns the symptoms that this course explains.
func (v *view) Symptoms() []signpostEntry { return resolveSignposts(symptoms, v.Course) }

// lessonPath is a sequence of lessons.
type lessonPath []signpostEntry

// ShortPath returns the lessons to read first, or nil if the course lacks any of them.
func (v *view) ShortPath() lessonPath {
	if path := resolveSignposts(shortPath, v.Course); len(path) == len(shortPath) {
		return path
	}
	return nil
}

// Minutes returns the path's reading time, rounded to the nearest ten minutes.
func (p lessonPath) Minutes() string {
	total := 0
	for _, step := range p {
		total += step.Lesson.Minutes
	}
	return strconv.Itoa(max(10, (total+5)/10*10))
}
