package gradebook

import (
	"html/template"
	"strconv"

	"lockstep/server/internal/course/livedemo"
	"lockstep/web/answer"
	"lockstep/web/phrase"
)

// AddDemos adds the prediction of each lesson's live demo. Only a room can ask it, so it counts
// in its lesson only for the learners who have answered it.
func (o *Outline) AddDemos(c phrase.Catalog) *Outline {
	text := func(key string) string { return template.HTMLEscapeString(c.Say(key)) }
	for _, l := range o.Lessons {
		demo, _ := livedemo.Find(l.LiveDemo)
		if demo.Prediction == "" {
			continue
		}
		question, options := livedemo.Ask(demo.Prediction)
		rubric := answer.Rubric{Kind: answer.Single, Correct: strconv.Itoa(demo.Right), Edition: demo.Prediction}
		for _, key := range options {
			rubric.Options = append(rubric.Options, text(key))
		}
		l.demo = &Question{Rubric: rubric, ID: livedemo.QuestionID, Optional: true, Lesson: l, Text: template.HTML(text(question))}
		o.Questions = append(o.Questions, l.demo)
	}
	return o
}

// questionsOf returns the questions of a lesson that count for the learner.
func (r *Record) questionsOf(l *Lesson) []*Question {
	if l.demo != nil {
		if given, _ := r.answerTo(l.demo); given != "" {
			return append([]*Question{l.demo}, l.Questions...)
		}
	}
	return l.Questions
}
