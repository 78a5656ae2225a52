package site

import (
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/classroom/gradebook"
	"lockstep/server/course/lesson"
)

// scoreView is the data for the score shown at the end of a part of the course.
// web/static/part-score/grade.js compares it with the answers that the browser has saved.
type scoreView struct {
	Lessons string // JSON: []scoredLesson
}

type scoredLesson struct {
	Slug      string           `json:"slug"`
	Number    int              `json:"number"`
	Questions []scoredQuestion `json:"questions,omitempty"`
}

type scoredQuestion struct {
	ID       string   `json:"id"`
	Kind     string   `json:"kind"`
	Optional bool     `json:"optional,omitempty"`
	Editions []string `json:"editions"`          // the question's versions whose saved answers still count
	Options  []string `json:"options,omitempty"` // option ids; empty if answers are saved as indexes
	Right    []string `json:"right"`             // the correct answer: option ids or indexes, or a number
	Topic    string   `json:"topic"`
	URL      string   `json:"url"` // the topic's URL, relative to a lesson page
}

// scoreAfter returns the score of l's part if l is its last lesson and it has questions.
func (lp *lessonPages) scoreAfter(lang string, l *lesson.Lesson) *scoreView {
	members, first := lp.partEndedBy(lang, l)
	var lessons []scoredLesson
	questions := 0
	for i, member := range members {
		scored := scoredLesson{Slug: member.Slug, Number: first + i}
		for _, b := range slices.Concat(member.Blocks, gradebook.RetiredBlocks(member)) {
			if q, ok := lp.scoredQuestion(lang, member, b); ok {
				scored.Questions = append(scored.Questions, q)
				questions++
			}
		}
		lessons = append(lessons, scored)
	}

	if questions == 0 {
		return nil
	}
	encoded, _ := json.Marshal(lessons) // strings and numbers always encode
	return &scoreView{Lessons: string(encoded)}
}

// PartFinishedTitle returns the score's heading for a learner who has completed the lesson's part.
func (v *lessonData) PartFinishedTitle() string {
	part := v.LessonPart()
	if part.Number != "" && v.HasSeveralParts() {
		return v.Say("site.score.finished.numbered", "n", part.Number, "part", part.Title)
	}
	return v.Say("site.score.finished", "part", part.Title)
}

// playPredictions finds the right answers that the score after l needs, if l has one. A page is
// cached, so it must not be built without them.
func (lp *lessonPages) playPredictions(lang string, l *lesson.Lesson) error {
	members, _ := lp.partEndedBy(lang, l)
	for _, member := range members {
		for _, b := range member.Blocks {
			if p, ok := b.Part.(*lesson.Predict); ok {
				if _, err := p.RightAnswer(); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// partEndedBy returns the lessons of l's part and the number of the first, if l is the last of them.
func (lp *lessonPages) partEndedBy(lang string, l *lesson.Lesson) (members []*lesson.Lesson, first int) {
	all := lp.course.Listings(lang)
	end := slices.IndexFunc(all, func(other lesson.Listing) bool { return other.Slug == l.Slug }) + 1
	isNumbered := end > 0
	if !isNumbered || (end < len(all) && all[end].Part == l.Part) {
		return nil, 0
	}

	start := slices.IndexFunc(all, func(other lesson.Listing) bool { return other.Part == l.Part })
	return lp.course.Parsed(lang, all[start:end]), start + 1
}

// scoredQuestion describes a block for the score. It reports false unless the block is a prediction or a quiz.
func (lp *lessonPages) scoredQuestion(lang string, l *lesson.Lesson, b lesson.Block) (scoredQuestion, bool) {
	q := scoredQuestion{ID: b.ID, Kind: lesson.QuizSingle, Optional: b.Folded}
	q.URL = (&url.URL{Path: l.Slug, Fragment: b.Below}).String()

	var answers []lesson.Answer
	var identity lesson.Identity
	switch x := b.Part.(type) {
	case *lesson.Predict:
		answers = slices.Clone(x.Answers)
		identity = x.Identity
		q.Editions = []string{x.Edition}
		right, err := x.RightAnswer()
		if err != nil {
			lp.log.Error("site: cannot mark a prediction", "lesson", l.Slug, "err", err)
		}
		for i := range answers {
			answers[i].Right = i == right
		}
	case *lesson.Quiz:
		answers = x.Answers
		identity = x.Identity
		q.Editions = []string{x.Edition}
		q.Kind = x.Kind
		if x.Kind == lesson.QuizNumber {
			q.Right = []string{strconv.FormatUint(x.Number, 10)}
		}
		if x.Review != "" {
			q.URL = x.Review
		}
	default:
		return q, false
	}

	q.Editions = append(q.Editions, strings.Fields(identity.FormerEditions)...)
	q.Options = strings.Fields(identity.OptionIDs)
	for i, a := range answers {
		if a.ID == "" {
			a.ID = strconv.Itoa(i)
		}
		if a.Right || q.Kind == lesson.QuizOrder {
			q.Right = append(q.Right, a.ID)
		}
	}
	q.Topic = lp.topicAt(lang, l, q.URL)
	return q, true
}

// topicAt returns the name of the lesson and heading that a link in the given lesson leads to.
func (lp *lessonPages) topicAt(lang string, from *lesson.Lesson, link string) string {
	to, err := url.Parse(link)
	if err != nil {
		return from.Title
	}
	l, ok := lp.course.Lesson(lang, to.Path)
	if !ok {
		l = from
	}
	if i := slices.IndexFunc(l.Headings, func(h lesson.Heading) bool { return h.ID == to.Fragment }); i >= 0 {
		return l.Title + " › " + l.Headings[i].Text
	}
	return l.Title
}
