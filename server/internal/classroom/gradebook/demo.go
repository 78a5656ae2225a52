package gradebook

import (
	"html/template"
	"strconv"

	"lockstep/server/internal/course/livedemo"
	"lockstep/web/answer"
	"lockstep/web/phrase"
)

// AddDemos adds the predictions of each lesson's live demos. Only a room can ask one, so it counts
// in its lesson only for the learners who have answered it.
func (o *Outline) AddDemos(c phrase.Catalog) *Outline {
	text := func(key string) string { return template.HTMLEscapeString(c.Say(key)) }
	for _, l := range o.Lessons {
		for _, name := range l.LiveDemos {
			demo, _ := livedemo.Find(name)
			if demo.Prediction == "" {
				continue
			}
			question, options := livedemo.Ask(demo.Prediction)
			rubric := answer.Rubric{Kind: answer.Single, Correct: strconv.Itoa(demo.Right), Edition: demo.Prediction}
			for _, key := range options {
				rubric.Options = append(rubric.Options, text(key))
			}
			q := &Question{Rubric: rubric, ID: livedemo.QuestionID(l.LiveDemos, name), Optional: true, Lesson: l, Text: template.HTML(text(question))}
			l.extra, o.Questions = append(l.extra, q), append(o.Questions, q)
		}
	}
	return o
}

// questionsOf returns the questions of a lesson that count for the learner.
func (r *Record) questionsOf(l *Lesson) []*Question {
	questions := l.Questions
	for _, q := range l.extra {
		if given, _ := r.answerTo(q); given != "" {
			questions = append([]*Question{q}, questions...)
		}
	}
	return questions
}
