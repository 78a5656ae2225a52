package site

import "slices"

// signpost is a link from the home page to a built-in lesson. Its ID selects a phrase and
// a picture.
type signpost struct{ ID, Slug string }

// symptoms are production problems, each with the lesson that explains it.
var symptoms = []signpost{
	{"twice", "run-once"},
	{"oversold", "one-node-is-not-enough"},
	{"stuck", "stuck-locks"},
	{"stale", "cache-aside"},
	{"stampede", "cache-stampede"},
}

// signpostEntry is a signpost with its lesson.
type signpostEntry struct {
	ID     string
	Lesson lessonEntry
}

// Symptoms returns the symptoms that this course explains.
func (v *homeData) Symptoms() (found []signpostEntry) {
	for _, s := range symptoms {
		if i := slices.IndexFunc(v.Course, func(e lessonEntry) bool { return e.Slug == s.Slug }); i >= 0 {
			found = append(found, signpostEntry{s.ID, v.Course[i]})
		}
	}
	return found
}
