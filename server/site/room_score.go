package site

import (
	"encoding/json"
	"slices"
	"time"

	"lockstep/server/room"
	"lockstep/server/rooms"
)

// roomScore is how a browser and its class have voted in the rounds. See web/static/room/score.js.
type roomScore struct {
	Choices []scoredChoice `json:"choices"`
	Voters  int            `json:"voters"`  // those who have voted on any choice
	Average float64        `json:"average"` // of their right first votes
}

// scoredChoice is one choice of the rounds. It has only its challenge until a vote on it has ended.
type scoredChoice struct {
	Challenge string `json:"challenge"`
	Solution  string `json:"solution,omitempty"`
	Vote      string `json:"vote,omitempty"` // the browser's first
	Right     bool   `json:"right,omitempty"`
	Again     bool   `json:"again,omitempty"` // the browser has voted again since
}

// endedBallot is a copy of a poll, which can be read outside its room.
type endedBallot struct {
	question string
	votes    []room.Vote // those of the first round come first
}

// serveScore serves the score of the browser that asks. Only its cookie says who that is.
func (a *roomActions) serveScore(v *roomRequest) {
	var ballots []endedBallot
	person := 0
	err := v.room.Inspect(v.r.Context(), func(r *room.Room, now time.Time) {
		if id := rooms.PersonID(v.r); id != "" {
			person = r.PersonOf(r.NameOf(id))
		}
		for _, p := range r.Polls()[r.State(now).Rehearsed:] {
			if p != r.Poll() && !p.Withdrawn && isBallot(&p.Question) {
				ballots = append(ballots, endedBallot{p.Question.ID, p.Votes()})
			}
		}
	})
	if err != nil {
		a.forms.serveReconnecting(v)
		return
	}
	questions := slices.DeleteFunc(slices.Clone(v.questions), func(q room.Question) bool {
		return !v.scenes[v.topic].SameTopic(v.scenes[q.Scene]) || !isBallot(&q)
	})
	v.w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(v.w).Encode(scoreOf(v.lang, person, questions, ballots))
}

// scoreOf scores each person's first vote on each question. Person 0 has none.
func scoreOf(lang string, person int, questions []room.Question, ballots []endedBallot) roomScore {
	score := roomScore{Choices: []scoredChoice{}}
	lastVoted, right := make(map[int]int), 0 // by person, the number of the last question with their vote
	for i, q := range questions {
		choice := scoredChoice{Challenge: q.ID}
		for _, b := range ballots {
			if b.question != q.ID {
				continue
			}
			choice.Solution = readOption(q.Options[q.Right], lang).fullName()
			for _, vote := range b.votes {
				isFirst := lastVoted[vote.Person] != i+1
				lastVoted[vote.Person] = i + 1
				if isFirst && vote.Choice == q.Right {
					right++
				}
				if vote.Person == person && isFirst {
					choice.Vote, choice.Right = readOption(q.Options[vote.Choice], lang).fullName(), vote.Choice == q.Right
				} else if vote.Person == person {
					choice.Again = true
				}
			}
		}
		score.Choices = append(score.Choices, choice)
	}
	if score.Voters = len(lastVoted); score.Voters > 0 {
		score.Average = float64(right) / float64(score.Voters)
	}
	return score
}
