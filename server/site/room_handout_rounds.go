package site

import (
	"context"
	"html"
	"html/template"
	"net/url"
	"slices"

	"lockstep/internal/picture/timechart"
	"lockstep/server/internal/course/rounds"
	"lockstep/server/lesson"
	"lockstep/web/draw"
	"lockstep/web/phrase"
)

// printRounds returns the question and the outcome of each challenge in a row, and the ending after the last round.
func (b *roomViewBuilder) printRounds(v *roomRequest, page *roomData, row *roomSlide) (pages []printedPage, err error) {
	scene := &v.scenes[row.Scene]
	l, first := b.content.challengeIn(v.lang, scene)
	if first == nil {
		return nil, nil
	}
	game := rounds.Of(l)
	challenges, all := challengesOn(scene, game, first), game.Challenges()
	for _, x := range challenges {
		printed, err := remember(&b.printed, printKey{v.lang, x}, func() ([]printedPage, error) { return b.printChallenge(v.r.Context(), v.lang, l, x) })
		if err != nil {
			return nil, err
		}
		for _, p := range printed {
			if p.Kind == "challenge" { // the round's title would give the answer away
				p.Title = challengeLabel(page.phrases, game, x, b.content.roundHeading(v, scene))
			} else if row.Round == nil { // a talk has its own heading for each round
				p.Title = game.Label(page.phrases, x) + " · " + game.RoundOf(x).Title
			}
			pages = append(pages, p)
		}
	}
	if !slices.Contains(challenges, all[len(all)-1]) {
		return pages, nil
	}
	ending, err := b.stage.endingView(v.r.Context(), page.view, game)
	if err != nil {
		return pages, err
	}
	last := printedPage{Kind: "ending", Title: l.Title, Text: ending.Text + ending.More}
	if game.Ending != "" {
		last.Title = l.Sections[len(l.Sections)-1].Title
	}
	if ending.Table != "" {
		address := page.Root + v.lang + "/rounds/" + url.PathEscape(l.Slug) + "/marks.svg"
		last.Picture = template.HTML(`<img src="` + html.EscapeString(address) + `" alt="` + html.EscapeString(page.Say("challenge.strips.table")) + `">`)
	}
	if last.Picture == "" && last.Text == "" { // its stories have their own pages
		return pages, nil
	}
	return append(pages, last), nil
}

// printChallenge returns a challenge as it is asked, and then as its author solved it.
func (b *roomViewBuilder) printChallenge(ctx context.Context, lang string, l *lesson.Lesson, x *lesson.Challenge) ([]printedPage, error) {
	say := b.content.phrases[lang]
	puzzle, err := b.content.puzzle(ctx, lang, x)
	if err != nil {
		return nil, err
	}
	played, err := b.runs.Trace(ctx, puzzle.Link)
	if err != nil {
		return nil, err
	}
	scene := lesson.Scene{ID: x.ID, Lang: x.Lang, Detail: x.Detail, Until: puzzle.Start + 1}
	question := printedPage{Kind: "challenge", SlidesOnly: true, Ask: x.Ask, Picture: pictureAt(l, scene, "asked", played.Events, puzzle.Start, say)}
	for _, moment := range x.Moments {
		question.Options = append(question.Options, pollText(moment.Name))
	}
	if len(question.Options) == 1 { // there is no choice of moment
		question.Options, question.Text = nil, question.Options[0]
	}
	for _, card := range puzzle.Cards {
		question.Options = append(question.Options, template.HTML("<b>"+html.EscapeString(card.Name)+"</b> <small>"+html.EscapeString(card.Text)+"</small>"))
	}
	options, err := b.content.ballotOptions(ctx, lang, x)
	if err != nil {
		return nil, err
	}
	for _, o := range options {
		if !o.isCard() && !slices.Contains(question.Signs, o.name) {
			question.Signs = append(question.Signs, o.name)
		}
	}
	outcome := printedPage{Kind: "outcome", Ask: x.Ask, Text: x.After}
	if i, err := b.content.winningOption(ctx, x, options); err != nil {
		return nil, err
	} else if i >= 0 && sameChange(&options[i].run, &x.Solved) { // the picture shows no other move
		outcome.Move = options[i].fullName()
	}
	outcome.Picture, err = b.printSolution(ctx, say, l, x)
	return []printedPage{question, outcome}, err
}

// printSolution draws the story of x's solution or, if it has none, its machines once it is decided.
func (b *roomViewBuilder) printSolution(ctx context.Context, say phrase.Catalog, l *lesson.Lesson, x *lesson.Challenge) (template.HTML, error) {
	result := rounds.Result{Challenge: x, Card: rounds.SolvingCard(x)}
	if x.Kind == lesson.ChallengeRepair {
		result.Round = say.Say("chart.story.before")
	}
	runs, err := b.stage.resultRuns(ctx, say, result)
	if err != nil {
		return "", err
	}
	if len(runs) > 0 {
		const width, margin, runHeight = 480, 150, 110
		story, o := &timechart.Story{Words: say, Runs: runs}, draw.Options{Lang: x.Lang, ID: "print-" + l.Slug + "-" + x.ID}
		return template.HTML(story.Picture(width, margin+len(runs)*runHeight, o).SVG()), nil
	}
	solved, err := b.runs.Trace(ctx, b.library.Link(&x.Solved))
	if err != nil {
		return "", err
	}
	decided := solved.Events[answerTo(say, x, &x.Solved, solved.Events).Seq].T
	return pictureAt(l, lesson.Scene{ID: x.ID, Lang: x.Lang, Detail: x.Detail, Until: decided + 1}, "solved", solved.Events, decided, say), nil
}
