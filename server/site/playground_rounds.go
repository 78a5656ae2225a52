package site

import (
	"slices"
	"strings"

	"lockstep/server/internal/course/rounds"
	"lockstep/server/lesson"
	"lockstep/web/phrase"
)

// roundsEntry lets a page lead to the first unsolved challenge of the rounds.
type roundsEntry struct {
	First string // SLUG/ID
	All   string // the same for every challenge, separated by spaces
}

// newRoundsEntry returns nil if the playground has no rounds.
func newRoundsEntry(course *lesson.Course, lang string) *roundsEntry {
	game := rounds.Front(course, lang)
	if game == nil {
		return nil
	}
	return entryOf(game.Challenges())
}

func entryOf(challenges []*lesson.Challenge) *roundsEntry {
	var names []string
	for _, x := range challenges {
		names = append(names, x.Slug+"/"+x.ID)
	}
	return &roundsEntry{names[0], strings.Join(names, " ")}
}

// puzzleTrail places a lesson's challenge among the puzzles that end the rounds.
type puzzleTrail struct {
	Title  string
	Next   string // SLUG/ID; empty after the last
	Rounds *lesson.Lesson
}

// newPuzzleTrail returns nil if the ending does not link to the named challenge.
func newPuzzleTrail(course *lesson.Course, lang, name string) *puzzleTrail {
	game := rounds.Front(course, lang)
	if game == nil {
		return nil
	}
	puzzles := append(game.Puzzles(course, lang), rounds.Puzzle{})
	i := slices.IndexFunc(puzzles, func(p rounds.Puzzle) bool { return p.Name == name })
	if i < 0 {
		return nil
	}
	return &puzzleTrail{puzzles[i].Title, puzzles[i+1].Name, game.Lesson}
}

// challengeGroup is a section of the scenario list that holds rounds or challenges.
type challengeGroup struct {
	ID, Title, About, Solved string
	Lessons                  string // relative URL of the folder of lessons
	ByGoal                   bool   // an entry is named after its goal, because a lesson can have several
	Entries                  []challengeEntry
}

type challengeEntry struct {
	roundsEntry
	Title, Summary, Lang string
}

func (g *challengeGroup) add(title string, challenges ...*lesson.Challenge) {
	first := challenges[0]
	g.Entries = append(g.Entries, challengeEntry{*entryOf(challenges), title, stripTags(string(first.Ask)), first.Lang})
}

// addChallenges lists the rounds and the lessons' challenges.
func (x *playgroundView) addChallenges(course *lesson.Course, lang string, say phrase.Catalog, lessons string) {
	group := func(id, title, about string) challengeGroup {
		return challengeGroup{ID: id, Title: title, About: about, Solved: say.Say("challenge.kind.solved"), Lessons: lessons}
	}
	if game := rounds.Front(course, lang); game != nil {
		x.Rounds = group("all-rounds", game.Lesson.Title, game.Lesson.Summary)
		for _, round := range game.Rounds {
			x.Rounds.add(game.Label(say, round.Challenges[0])+" · "+round.Title, round.Challenges...)
		}
	}
	x.Challenges = group("all-challenges", say.Say("site.nav.challenges"), say.Say("challenge.list.about"))
	x.Challenges.ByGoal = true
	for _, l := range course.Lessons(lang) {
		for _, challenge := range challengesOf(l) {
			x.Challenges.add(say.Say("challenge.kind."+challenge.Kind)+" · "+l.Title, challenge)
		}
	}
}
