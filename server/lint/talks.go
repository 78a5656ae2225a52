package lint

import (
	"cmp"
	"io/fs"
	"slices"

	"lockstep/server/internal/course/talks"
	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

// checkTalks verifies that a room can open each talk.
func (c *checker) checkTalks() {
	var builtIn fs.FS
	if c.folder != nil {
		builtIn = c.folder.BuiltIn
	}
	list, err := talks.Load(builtIn, c.tree, c.course)
	c.addAll(err)
	for _, t := range list {
		if t.BuiltIn && c.trustBuiltIn || slices.ContainsFunc(t.Parts, func(p talks.Part) bool { return c.failedToLoad(p.Lesson, phrase.Languages[0]) }) {
			continue
		}
		switch err, warnings := t.Check(c.course), t.Warnings(c.course); {
		case err == nil && warnings == nil:
		case t.BuiltIn:
			c.warn(Problem{Text: "the built-in talk " + t.ID + " does not fit your lessons; replace it in " + talks.File + ": " + problemsOf(cmp.Or(err, warnings))[0].Text})
		case err != nil:
			c.addAll(err)
		default:
			for _, p := range problemsOf(warnings) {
				c.warn(p)
			}
		}
	}
}

// withTalks returns the course's pages and the files that are talks.
func (c *checker) withTalks(lang string) []*lesson.Lesson {
	pages := c.course.Pages(lang)
	for _, version := range c.course.Talks() {
		if l, _ := c.course.Lesson(lang, version.Slug); l == version {
			pages = append(pages, l)
		}
	}
	return pages
}
