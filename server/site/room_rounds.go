package site

import (
	"context"
	"html"
	"html/template"
	"net/url"
	"slices"

	"lockstep/server/internal/course/deck"
	"lockstep/server/internal/course/rounds"
	"lockstep/server/lesson"
	"lockstep/server/room"
)

// roundsTopic presents a game. Challenges that share a page also share a scene, because the room's
// run says which of them is being played. Each choice of a move is a question.
func (c *roomContent) roundsTopic(game *rounds.Game) (topic room.Topic) {
	topic.Slide = deck.TitleID
	for _, page := range game.Pages() {
		x := page[0]
		scene := room.Scene{Slug: x.Run.Scenario, Lesson: x.Slug, Of: x.ID, Run: c.library.Link(&x.Run)}
		if p, err := c.puzzle(context.Background(), x.Lang, x); err == nil { // the room's page reports an error
			scene.Start = p.Start
		}
		for _, x := range page {
			if q, err := c.ballotQuestion(context.Background(), x); err != nil {
				c.log.Error("site: cannot list the moves of a challenge", "lesson", x.Slug, "challenge", x.ID, "err", err)
			} else if q != nil {
				q.Scene = len(topic.Scenes)
				topic.Questions = append(topic.Questions, *q)
			}
		}
		topic.Scenes = append(topic.Scenes, scene)
	}
	return topic
}

// printEnding returns the handout's page for the rounds, or nil if scene is not their last.
func (b *roomViewBuilder) printEnding(v *roomRequest, page *view, scene *room.Scene) (*printedFigure, error) {
	l, x := b.content.challengeIn(v.lang, scene)
	if x == nil {
		return nil, nil
	}
	game := rounds.Of(l)
	if pages := game.Pages(); !slices.Contains(pages[len(pages)-1], x) {
		return nil, nil
	}
	ending, err := b.stage.endingView(v.r.Context(), page, game)
	if err != nil {
		return nil, err
	}
	printed := &printedFigure{Story: ending.Text}
	if ending.Table != "" {
		address := page.Root + v.lang + "/rounds/" + url.PathEscape(l.Slug) + "/table.svg"
		printed.Picture = template.HTML(`<img src="` + html.EscapeString(address) + `" alt="` + html.EscapeString(page.Say("challenge.strips.table")) + `">`)
	}
	for _, story := range ending.Stories {
		printed.Picture += story.Picture
	}
	return printed, nil
}

// puzzle returns a challenge as its page offers it.
func (c *roomContent) puzzle(ctx context.Context, lang string, x *lesson.Challenge) (*puzzleView, error) {
	definition, err := c.library.Resolve(&x.Run)
	if err != nil {
		return nil, err
	}
	knobs, err := challengeKnobs(definition, x)
	if err != nil {
		return nil, err
	}
	return c.stage.puzzleView(ctx, c.phrases[lang], x, knobs)
}

// challengeIn returns the rounds and the challenge that a room's scene opens with. Both are nil
// for any other scene, and if the challenge has changed since the room was opened.
func (c *roomContent) challengeIn(lang string, scene *room.Scene) (*lesson.Lesson, *lesson.Challenge) {
	if l, ok := c.course.Lesson(lang, scene.Lesson); ok && l.IsRounds {
		if x, ok := l.Challenge(scene.Of); ok && sameRun(c.library.Link(&x.Run), scene.Run) {
			return l, x
		}
	}
	return nil, nil
}
