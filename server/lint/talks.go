package lint

import (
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
		switch err := t.Check(c.course); {
		case err == nil:
			c.checkTalkSize(t)
		case t.BuiltIn:
			c.warn(Problem{Text: "the built-in talk " + t.ID + " does not fit your lessons; replace it in " + talks.File + ": " + problemsOf(err)[0].Text})
		default:
			c.addAll(err)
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
