package site

import (
	"context"
	"html/template"
	"slices"
	"strings"

	"lockstep/server/internal/classroom/gradebook"
	"lockstep/server/internal/course/rounds"
	"lockstep/server/room"
)

// reportedVote is a member's first vote on a ballot. See web/static/room/class-votes.js.
type reportedVote struct {
	Round  string `json:"round"`  // names the room, the poll and its round
	Option string `json:"option"` // the option's English label
}

// voteGrader grades the votes that members report. It reads the course, and never a room.
type voteGrader struct{ content *roomContent }

// grade judges the reported votes. It omits those for moves that the course does not have.
func (g *voteGrader) grade(ctx context.Context, reported map[string]reportedVote) (votes []gradebook.Vote, _ error) {
	for name, vote := range reported {
		q, err := g.ballot(ctx, name)
		if err != nil {
			return nil, err
		} else if q == nil {
			continue
		}
		chosen := readOption(room.Text{"en": vote.Option}, "en")
		for i, text := range q.Options {
			if option := readOption(text, "en"); sameMove(option, chosen) {
				votes = append(votes, gradebook.Vote{Ballot: q.ID, Round: vote.Round, Move: option.fullName(), Right: i == q.Right})
			}
		}
	}
	return votes, nil
}

// ballot returns the question that a room asks about the challenge LESSON/ID, or nil if there is none.
func (g *voteGrader) ballot(ctx context.Context, name string) (*room.Question, error) {
	slug, id, _ := strings.Cut(name, "/")
	if l, ok := g.content.course.Lesson("en", slug); ok && l.IsRounds {
		if x, ok := l.Challenge(id); ok {
			return g.content.ballotQuestion(ctx, x)
		}
	}
	return nil, nil
}

// games returns the games in which any of some learners has voted.
func (g *voteGrader) games(ctx context.Context, lang string, records []*gradebook.Record) (games []gradebook.Game, _ error) {
	for _, slug := range gradebook.AnsweredLessons(records) {
		l, _ := g.content.course.Lesson(lang, slug)
		source := rounds.Of(l)
		if source == nil {
			continue
		}
		game := gradebook.Game{Lesson: &gradebook.Lesson{Lesson: l}}
		for _, x := range source.Challenges() {
			name := challengeName(x)
			if !slices.ContainsFunc(records, func(r *gradebook.Record) bool { return r.HasVoted(name) }) {
				continue
			}
			moves, err := g.translateMoves(ctx, lang, name)
			if err != nil {
				return nil, err
			}
			label := template.HTML(template.HTMLEscapeString(source.Label(g.content.phrases[lang], x)))
			question := &gradebook.Question{ID: x.ID, Lesson: game.Lesson, Text: label + " · " + x.Ask}
			game.Ballots = append(game.Ballots, gradebook.Ballot{Question: question, Moves: moves})
		}
		if len(game.Ballots) > 0 {
			games = append(games, game)
		}
	}
	return games, nil
}

// translateMoves returns the names of a ballot's moves in a language, by their English names.
func (g *voteGrader) translateMoves(ctx context.Context, lang, name string) (map[string]string, error) {
	q, err := g.ballot(ctx, name)
	if q == nil {
		return nil, err
	}
	moves := make(map[string]string)
	for _, text := range q.Options {
		moves[readOption(text, "en").fullName()] = readOption(text, lang).fullName()
	}
	return moves, nil
}
