package site

import (
	"encoding/json"
	"net/url"
	"strconv"

	"lockstep/server/course/lesson"
	"lockstep/server/course/rounds"
)

// courseStep is a step on the way through the course: the overview, the rounds or a numbered
// lesson. It is the CourseStep of web/static/progress/progress.d.ts.
type courseStep struct {
	Slug       string   `json:"slug,omitempty"`
	Title      string   `json:"title"`
	Lang       string   `json:"lang,omitempty"` // of the title, if it differs from the page's
	Kind       string   `json:"kind"`           // such as "Lesson 3"
	Label      string   `json:"label"`          // for a button that leads here
	Resume     string   `json:"resume,omitempty"`
	Href       string   `json:"href"`
	Challenges []string `json:"challenges,omitempty"` // ids; the rounds are done once all are solved
	Length     string   `json:"-"`
}

// Introduction returns the steps before lesson 1, which do not count toward completing the course.
func (v *View) Introduction() (steps []courseStep) {
	if l, ok := v.course.Lesson(v.Lang, lesson.OverviewSlug); ok {
		steps = append(steps, courseStep{
			Slug:   l.Slug,
			Title:  l.Title,
			Lang:   l.TextLang,
			Href:   v.lessonURL(l.Slug),
			Kind:   v.Say("site.step.overview"),
			Label:  v.Say("site.home.start"),
			Resume: v.Say("site.step.overview.continue"),
			Length: v.Say("site.home.minutes", "n", strconv.Itoa(l.Minutes())),
		})
	}

	if game := rounds.Front(v.course, v.Lang); game != nil {
		l := game.Lesson
		length := v.Say("site.step.rounds.length", "n", strconv.Itoa(len(game.Rounds)))
		step := courseStep{
			Slug:   l.Slug,
			Title:  l.Title,
			Lang:   l.TextLang,
			Href:   v.lessonURL(l.Slug),
			Kind:   v.Say("site.step.rounds"),
			Label:  v.Say("site.step.rounds.play", "title", l.Title),
			Length: length,
		}
		for _, challenge := range game.Challenges() {
			step.Challenges = append(step.Challenges, challenge.ID)
		}
		steps = append(steps, step)
	}
	return steps
}

// CourseSteps returns the value of a link's data-next-step attribute. The browser then points
// the link at the learner's next step, or at the playground once every lesson is completed.
func (v *View) CourseSteps() string {
	course := struct {
		Introduction []courseStep `json:"introduction,omitempty"`
		Lessons      []courseStep `json:"lessons,omitempty"`
		End          courseStep   `json:"end"`
	}{
		Introduction: v.Introduction(),
		End: courseStep{
			Title: v.Say("guide.playground"),
			Kind:  v.Say("site.step.complete"),
			Label: v.Say("site.home.finished"),
			Href:  v.Root + v.Lang + "/play?free",
		},
	}
	for _, e := range lessonEntries(v.course, v.Phrases, v.Lang) {
		step := courseStep{
			Slug:  e.Slug,
			Title: e.Title,
			Lang:  e.Lang,
			Href:  v.lessonURL(e.Slug),
			Kind:  v.Say("site.lesson", "n", e.Number),
			Label: v.Say("site.home.continue", "n", e.Number),
		}
		if len(course.Introduction)+len(course.Lessons) == 0 {
			step.Resume = step.Label
			step.Label = v.Say("site.home.start")
		}
		course.Lessons = append(course.Lessons, step)
	}

	encoded, _ := json.Marshal(course) // strings always encode
	return string(encoded)
}

func (v *View) lessonURL(slug string) string {
	return v.Root + v.Lang + "/lesson/" + url.PathEscape(slug)
}
