package lint

import (
	"cmp"
	"io/fs"
	"slices"

	"lockstep/server/internal/course/talks"
	"lockstep/server/room"
	"lockstep/web/phrase"
)

// checkTalks verifies that a room can open each talk.
func (c *checker) checkTalks() {
	var builtIn fs.FS
	if c.folder != nil {
		builtIn = c.folder.BuiltIn
	}
	list, err := talks.Load(builtIn, c.tree)
	c.addAll(err)
	for _, t := range list {
		if t.BuiltIn && c.trustBuiltIn || slices.ContainsFunc(t.Parts, func(p talks.Part) bool { return c.failedToLoad(p.Lesson, phrase.Languages[0]) }) {
			continue
		}
		switch err, warnings := t.Check(c.course), t.Warnings(c.course); {
		case err == nil && warnings == nil:
			c.checkTalkSize(t)
		case t.BuiltIn:
			c.warn(Problem{Text: "the built-in talk " + t.ID + " does not fit your lessons; replace it in " + talks.File + ": " + problemsOf(cmp.Or(err, warnings))[0].Text})
		case err != nil:
			c.addAll(err)
		default:
			c.checkTalkSize(t)
			for _, p := range problemsOf(warnings) {
				c.warn(p)
			}
		}
	}
}

func (c *checker) checkTalkSize(t *talks.Talk) {
	scenes := 0
	for _, p := range t.Parts {
		l, _ := c.course.Lesson(phrase.Languages[0], p.Lesson)
		scenes += max(len(l.Scenes), 1)
	}
	if scenes > room.MaxScenes {
		c.addAll(t.Errorf("a room holds at most %d scenes, and these lessons have %d; split the talk", room.MaxScenes, scenes))
	}
}
