package lint

import (
	"slices"

	"lockstep/server/internal/course/rounds"
	"lockstep/server/lesson"
	"lockstep/server/playground"
	"lockstep/web/phrase"
)

// checkRounds verifies that the lesson which the playground opens with can be played as rounds.
func (c *checker) checkRounds() {
	lang, slug := phrase.Languages[0], c.course.Rounds()
	if slug == "" {
		return
	}
	game := rounds.Front(c.course, lang)
	if game == nil {
		if !c.anyFailedToLoad(lang) {
			c.addf(playground.File, 1, "rounds: %q is not a lesson with challenges; name its file without .%s.md", slug, lang)
		}
		return
	}
	l, startedBy, tableIn := game.Lesson, make(map[string]string), ""
	for _, b := range l.Blocks {
		x, ok := b.Part.(*lesson.Challenge)
		if !ok {
			c.addf(l.File, b.Line, "the rounds show only challenges; move this block to a lesson")
			continue
		}
		if other := startedBy[x.Run.Link()]; other != "" { // a link or a room tells them apart by their runs
			c.addf(l.File, b.Line, "this challenge starts from the same run as %s; give it another seed", other)
		}
		startedBy[x.Run.Link()] = x.ID
		if all := game.Challenges(); x.Notes.Table != "" && x != all[len(all)-1] {
			c.addf(l.File, b.Line, "the table follows the last challenge; move notes.table to %s", all[len(all)-1].ID)
		}
		if x.Control != nil && x.Control.Table != nil {
			if tableIn != "" {
				c.addf(l.File, b.Line, "the rounds end with one table, which %s already describes; merge the two", tableIn)
			}
			tableIn = x.ID
		}
	}
	c.checkRoundPages(game)
	for _, lang := range phrase.Languages {
		if game := rounds.Front(c.course, lang); game != nil && game.Lesson.Lang == lang && len(game.Omitted) > 0 {
			c.advise(Problem{File: game.Lesson.File, Text: "the rounds do not show the text at " + lineList(game.Omitted) + "; move it into a challenge's ask or after, or into a last section without challenges"})
		}
	}
}

// checkRoundPages warns about a repair whose cards cannot appear on the page of its break.
func (c *checker) checkRoundPages(game *rounds.Game) {
	for _, round := range game.Rounds {
		for i, x := range round.Challenges[1:] {
			previous := round.Challenges[i]
			repairsPrevious := previous.Kind == lesson.ChallengeBreak && len(x.Cards) > 0
			if !repairsPrevious || slices.Contains(game.PageOf(x), previous) {
				continue
			}
			blocks := game.Lesson.Blocks
			line := blocks[slices.IndexFunc(blocks, func(b lesson.Block) bool { return b.ID == x.ID })].Line
			c.warn(Problem{File: game.Lesson.File, Line: line, Text: "this repair opens on another page, so " + previous.ID +
				" ends without its cards; give both the same scenario and detail and no knobs, and put the fault in the repair's params"})
		}
	}
}

// pages returns the course's pages, its talks and its rounds.
func (c *checker) pages(lang string) []*lesson.Lesson {
	pages := c.withTalks(lang)
	if game := rounds.Front(c.course, lang); game != nil {
		pages = append(pages, game.Lesson)
	}
	return pages
}
