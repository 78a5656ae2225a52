package room

import (
	"strconv"
	"strings"
)

// A room stores a quiz with several correct options as one yes-or-no question for each option:
// QUIZ/1, QUIZ/2 and so on. This file joins them into one poll, in which a choice has a bit for
// each option, and splits that poll again for the export.

// maxParts limits the options of such a quiz.
const maxParts = 9

// The options of a part.
const (
	applies = iota
	doesNotApply
)

// choices returns the number of different votes that the question accepts.
func (q *Question) choices() int {
	if len(q.Parts) > 0 {
		return 1 << len(q.Parts)
	}
	return len(q.Options)
}

// WholeQuestions returns the questions as a lecture asks them, with the parts of each quiz joined.
func (s *State) WholeQuestions() (whole []Question) {
	for rest := s.Questions; len(rest) > 0; {
		q, n := rest[0], 0
		id := strings.TrimSuffix(q.ID, "/1")
		for n < min(len(rest), maxParts) && strings.Contains(id, "/") && rest[n].ID == id+"/"+strconv.Itoa(n+1) {
			n++
		}
		if n > 1 {
			q = joinParts(id, rest[:n])
		}
		whole, rest = append(whole, q), rest[max(n, 1):]
	}
	return whole
}

// joinParts builds a quiz from its parts, each of which asks "QUESTION <br><q>OPTION</q>".
func joinParts(id string, parts []Question) Question {
	q := Question{ID: id, Scene: parts[0].Scene, Ask: make(Text)}
	var values []string
	for i, part := range parts {
		option := make(Text)
		for lang, text := range part.Ask {
			ask, quoted, _ := strings.Cut(text, "<br><q>")
			q.Ask[lang], option[lang] = strings.TrimSpace(ask), strings.TrimSuffix(quoted, "</q>")
		}
		q.Options, q.Feedback = append(q.Options, option), append(q.Feedback, part.Explanation)
		q.Parts = append(q.Parts, Question{ID: part.ID, Ask: part.Ask, Options: part.Options, Right: part.Right})
		if part.Right == applies {
			q.Right |= 1 << i
		}
		if part.Saved != nil && len(part.Saved.Values) > 0 {
			values = append(values, part.Saved.Values[applies])
		}
	}
	if len(values) == len(parts) {
		q.Saved = new(*parts[0].Saved)
		q.Saved.Values, q.Saved.Parts = values, 0
	}
	return q
}

// Split returns a yes-or-no poll for each option of a poll that accepts several, or else p alone.
func (p *Poll) Split() []*Poll {
	if len(p.Question.Parts) == 0 {
		return []*Poll{p}
	}
	var polls []*Poll
	votes := p.Votes()
	for i, q := range p.Question.Parts {
		part := &Poll{ID: p.ID, Question: q, Round: p.Round, Phase: p.Phase}
		for _, v := range votes {
			choice := doesNotApply
			if v.Choice&(1<<i) != 0 {
				choice = applies
			}
			part.setChoice(v.Round, v.Person, choice)
		}
		polls = append(polls, part)
	}
	return polls
}

// countsByOption turns the votes for each combination of options into the votes for each option,
// followed by the number of voters.
func countsByOption(combinations []int, options int) []int {
	counts := make([]int, options+1)
	for choice, n := range combinations {
		for i := range options {
			counts[i] += n * (choice >> i & 1)
		}
		counts[options] += n
	}
	return counts
}
