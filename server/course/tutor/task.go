package tutor

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/web/text/phrase"
)

// Kinds of task.
const (
	Quiz       = "quiz"
	Prediction = "prediction"
	Challenge  = "challenge"
	Exercise   = "exercise"
	LockCheck  = "check" // the report on the learner's own lock
)

// Task is what the screen asks of the learner, and what they have done in it. The page reports only
// what it shows, so a Task has no answer key, unopened hint or sample solution.
type Task struct {
	Kind     string   `json:"kind"`
	Open     bool     `json:"open"`     // the learner has yet to solve it
	Text     string   `json:"text"`     // the question, goal or instructions
	Choices  []Choice `json:"choices"`  // options, cards, sliders or taps
	Answer   string   `json:"answer"`   // a typed number, an order of the options, or the learner's moves
	Feedback []string `json:"feedback"` // the reply to the attempt, or the result of every check
	Previous string   `json:"previous"` // the challenge that was just solved, whose result is still on screen

	Rules []string `json:"-"` // of a challenge, from its lesson
}

// Choice is one thing that the learner can pick.
type Choice struct {
	Text   string `json:"text"`
	Chosen bool   `json:"chosen"`
	Failed bool   `json:"failed"` // the page marks it as tried without success
}

// DescribeTask states the task and the learner's attempt, one fact per item.
func (c *Context) DescribeTask(say phrase.Catalog) []string {
	var lines []string
	add := func(key, text string) {
		if text != "" {
			lines = append(lines, say.Say(key, "text", text))
		}
	}

	task := cmp.Or(c.Task, &Task{})
	if slices.Contains([]string{Quiz, Prediction, Challenge, Exercise, LockCheck}, task.Kind) {
		add("ask.task."+task.Kind, task.Text)
	}
	lines = append(lines, task.Rules...)
	for _, choice := range task.Choices {
		switch {
		case choice.Chosen:
			add("ask.task.choice.chosen", choice.Text)
		case choice.Failed:
			add("ask.task.choice.failed", choice.Text)
		default:
			add("ask.task.choice", choice.Text)
		}
	}

	add("ask.task.answer", task.Answer)
	if task.Open && task.Kind != Exercise && !task.attempted() && c.Check == nil {
		lines = append(lines, say.Say("ask.task.untried"))
	}
	add("ask.task.previous", task.Previous)
	for _, text := range task.Feedback {
		add("ask.task.feedback", strings.ReplaceAll(text, "\n", "\n  "))
	}
	if c.Check != nil {
		add("ask.task.failure", c.Check.describe(say, strings.Join(lines, "\n")))
	}
	return lines
}

// describe states what happened, with those details of the check that the earlier text lacks.
func (c *Check) describe(say phrase.Catalog, earlier string) string {
	parts := []string{c.Name, c.Actual, c.Message, c.Cause}
	if c.Line > 0 {
		parts = append(parts, say.Say("editor.place", "n", strconv.Itoa(c.Line)))
	}
	parts = slices.DeleteFunc(parts, func(part string) bool {
		return part == "" || (part != c.Actual && strings.Contains(earlier, part))
	})
	return strings.Join(parts, " ")
}

func (t *Task) attempted() bool {
	return t.Answer != "" || slices.ContainsFunc(t.Choices, func(c Choice) bool { return c.Chosen })
}

// text returns everything that the page shows of the task.
func (t *Task) text() string {
	texts := append([]string{t.Text, t.Previous}, t.Feedback...)
	for _, choice := range t.Choices {
		texts = append(texts, choice.Text)
	}
	return strings.Join(texts, "\n")
}

// explainTask answers a question about a task that shows no failed run: with the page's reply to
// the attempt, or else with what to do next.
func explainTask(say phrase.Catalog, c *Context) Answer {
	task := c.Task
	switch {
	case task.Previous != "":
		return Answer{Title: task.Previous, Note: say.Say("ask.task."+Challenge, "text", task.Text)}
	case len(task.Feedback) > 0:
		return Answer{Title: task.Feedback[0], Note: strings.Join(task.Feedback[1:], "\n")}
	case !task.Open:
		return Answer{Title: task.Text}
	case task.Kind == Quiz || task.Kind == Prediction:
		return Answer{Title: task.Text, Note: say.Say("ask.task.answer-first")}
	}
	return Answer{Title: task.Text, Note: say.Say("ask.task.try-first")}
}
