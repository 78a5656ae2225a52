// Package retired keeps the right answers of the questions that the built-in lessons no longer ask.
// Marks are computed from saved answers, so a learner who answered such a question would otherwise
// lose its mark. When you remove a released question, add it to questions.tsv, and keep its id in
// the lesson as an anchor.
package retired

import (
	_ "embed"
	"slices"
	"strings"

	"lockstep/server/lesson"
)

//go:embed questions.tsv
var table string

// Blocks returns a lesson's retired questions, as folded quizzes without any text. It leaves out
// those that the lesson still has, as an author's copy of an earlier version does.
func Blocks(l *lesson.Lesson) (blocks []lesson.Block) {
	for line := range strings.Lines(table) {
		row, ok := strings.CutPrefix(line, l.Slug+"\t")
		if !ok {
			continue
		}
		fields := strings.Split(row, "\t")
		q := &lesson.Quiz{ID: fields[0], Kind: fields[1]}
		if slices.ContainsFunc(l.Blocks, func(b lesson.Block) bool { return b.ID == q.ID }) {
			continue
		}
		q.Edition, q.FormerEditions, _ = strings.Cut(fields[2], " ")
		q.OptionIDs = fields[3]
		for id := range strings.FieldsSeq(q.OptionIDs) {
			q.Answers = append(q.Answers, lesson.Answer{ID: id, Right: slices.Contains(strings.Fields(fields[4]), id)})
		}
		blocks = append(blocks, lesson.Block{Kind: "quiz", ID: q.ID, Folded: true, Part: q})
	}
	return blocks
}
