package site

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/server/internal/classroom/gradebook"
	"lockstep/server/lesson"
	"lockstep/server/room"
)

// withSavedAnswers records in each of a lesson's polls how a vote is saved in the voter's own
// progress. A poll on an ordering quiz asks only for the first step, so it is not saved.
func withSavedAnswers(l *lesson.Lesson, polls []room.Question) []room.Question {
	questions := gradebook.NewOutline([]*lesson.Lesson{l}).Questions
	required := requiredQuestions(l)
	for i, poll := range polls {
		id, suffix, _ := strings.Cut(strings.TrimPrefix(poll.ID, l.Slug+"/"), "/")
		index := slices.IndexFunc(questions, func(q *gradebook.Question) bool { return q.ID == id })
		if index < 0 || questions[index].Kind == lesson.QuizOrder {
			continue
		}
		q := questions[index]
		saved := &room.SavedAnswer{Lesson: l.Slug, Question: id, Edition: q.Edition, Values: q.OptionIDs, Required: required, Joiner: " "}
		if len(q.OptionIDs) == 0 {
			saved.Joiner = ""
			for n := range q.Options {
				saved.Values = append(saved.Values, strconv.Itoa(n))
			}
		}
		switch q.Kind {
		case lesson.QuizMultiple: // one yes-or-no poll per option, numbered from 1
			n, _ := strconv.Atoi(suffix)
			saved.Parts, saved.Part, saved.Values = len(q.Options), n-1, []string{saved.Values[n-1], ""}
		case lesson.QuizNumber: // without the unit, which depends on the language
			for _, option := range poll.Options {
				digits, _, _ := strings.Cut(stripTags(option["en"]), " ")
				saved.Values = append(saved.Values, digits)
			}
		}
		polls[i].Saved = saved
	}
	return polls
}

// requiredQuestions returns the IDs of the questions that complete a lesson.
func requiredQuestions(l *lesson.Lesson) (ids []string) {
	for _, q := range gradebook.NewOutline([]*lesson.Lesson{l}).Questions {
		if !q.Optional {
			ids = append(ids, q.ID)
		}
	}
	return ids
}
