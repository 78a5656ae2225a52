package tutor

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"lockstep/server/internal/course/grading"
	"lockstep/server/internal/course/moves"
	"lockstep/server/lesson"
	"lockstep/server/runs"
	"lockstep/sim/because"
	"lockstep/sim/goal"
	"lockstep/sim/run"
	"lockstep/sim/scenario"
	"lockstep/sim/trace"
	"lockstep/web/narrate"
	"lockstep/web/phrase"
	"lockstep/web/words"
)

// Context describes the screen that a Request refers to, without spoilers. The built-in answer and
// the model both work from it.
type Context struct {
	Lang                                   string
	LessonTitle, SectionTitle, SectionText string
	Reading                                string // the prose in view

	Task  *Task      // nil if the screen shows none
	Check *Check     // nil if none has failed
	Goal  *goal.Goal // what the challenge or the failed check requires of the run; may be nil
	Code  string

	// Run, Setup, Events and Selected are nil if the request has no run.
	Run      *run.Run
	Setup    []string
	Events   []*trace.Event
	Selected *trace.Event
	Partial  bool // Events stops at the playhead, because the learner has yet to predict or change the rest
}

// TaskIsOpen reports whether a full answer would spoil a task.
func (c *Context) TaskIsOpen() bool {
	if c.Task == nil { // the page of an earlier release reports only a failed check
		return c.Check != nil
	}
	return c.Task.Open
}

// A Resolver turns requests in one language into their Context.
type Resolver struct {
	Lang    string
	Phrases phrase.Catalog
	Library *scenario.Library
	Runs    interface {
		Trace(ctx context.Context, link string) (runs.Trace, error)
	}
}

// Resolve finds the section, task, run and event that a request refers to. l is the request's
// lesson, or nil.
func (v Resolver) Resolve(ctx context.Context, r Request, l *lesson.Lesson) (*Context, error) {
	c := &Context{Lang: v.Lang, Code: r.Code, Check: r.Check}
	if r.Task != nil {
		c.Task = new(*r.Task)
	}
	if !r.Hidden || !r.InView { // the text beside an open prediction can state its answer
		c.Reading = r.Reading
	}
	if l != nil {
		c.readLesson(l, r)
	}
	if r.Run != "" && (!r.Hidden || r.Event != nil) {
		if err := v.play(ctx, c, r); err != nil {
			return nil, err
		}
	}
	if l == nil {
		return c, nil
	}
	if x, ok := l.Challenge(r.Section); ok {
		return c, v.addChallenge(ctx, c, x)
	}
	c.Goal = v.goalOfCheck(c, l, r.Section)
	return c, nil
}

func (c *Context) readLesson(l *lesson.Lesson, r Request) {
	c.LessonTitle = l.Title
	switch section := FindSection(l, r.Section); {
	case section.task == "":
		c.SectionTitle, c.SectionText = section.Title, section.Text(r.Answered)
	case c.Task == nil: // the page of an earlier release names only the block
		c.Task = &Task{Kind: section.task, Open: true, Text: section.Title + "\n" + section.Text(nil)}
	}
	// A quiz in a section without prose is about the whole lesson.
	if c.SectionText == "" && c.Task != nil && c.Task.Kind == Quiz {
		if summary := FindSection(l, summaryID); summary.ID == summaryID {
			c.SectionTitle, c.SectionText = summary.Title, summary.Text(r.Answered)
		}
	}
}

func (v Resolver) play(ctx context.Context, c *Context, r Request) error {
	linked, err := run.Parse(r.Run)
	if err != nil {
		return err
	}
	c.Run = v.Library.Pin(linked)
	c.Code = cmp.Or(c.Code, c.Run.Program())
	played, err := v.Runs.Trace(ctx, v.Library.Link(c.Run))
	if err != nil {
		return err
	}
	c.Events = because.Pointers(played.Events)
	awaitsMove := c.Check == nil && c.TaskIsOpen() && c.Task.Kind == Challenge
	if r.Hidden || awaitsMove {
		r.Event = cmp.Or(r.Event, new(0))
		if c.Partial = *r.Event >= 0 && *r.Event < len(c.Events)-1; c.Partial {
			c.Events = c.Events[:*r.Event+1]
		}
	}
	c.Setup = describeSetup(v.Phrases, v.Library, c.Run, r.Hidden)
	c.Selected, err = r.Select(c.Events)
	return err
}

// addChallenge adds the rules of a challenge to its task, with the taps that it offers and the
// ones that the learner has made.
func (v Resolver) addChallenge(ctx context.Context, c *Context, x *lesson.Challenge) error {
	c.Goal = x.Goal
	c.Task.Rules = []string{v.Phrases.Say("ask.task.goal", "text", strings.Join(x.GoalSentences(), " "))}
	if len(x.Moments) > 0 {
		played, err := v.Runs.Trace(ctx, v.Library.Link(&x.Run))
		if err != nil {
			return err
		}
		var taps []Choice
		for _, m := range moves.First(v.Phrases, x, played.Events) {
			if m.IsTap() {
				taps = append(taps, Choice{Text: v.Phrases.Say("branch.at", "what", m.Name, "t", words.Clocked(m.At))})
			}
		}
		c.Task.Choices = slices.Concat(taps, c.Task.Choices)
	} else if len(x.Allow) > 0 {
		var allowed []string
		for _, verb := range x.Allow {
			allowed = append(allowed, v.Phrases.Say("lesson.do."+verb.String()))
		}
		c.Task.Rules = append(c.Task.Rules, v.Phrases.Say("ask.task.allowed", "faults", words.List(v.Phrases, allowed)))
	}
	if c.Run != nil && c.Run.Scenario == x.Run.Scenario && len(c.Run.Actions) > len(x.Run.Actions) && len(x.Solved.Actions) > 0 {
		c.Task.Answer = words.List(v.Phrases, describeFaults(v.Phrases, c.Run.Actions[len(x.Run.Actions):]))
	}
	return nil
}

// goalOfCheck returns the goal of the exercise's check that played c's run, or nil.
func (v Resolver) goalOfCheck(c *Context, l *lesson.Lesson, id string) *goal.Goal {
	for _, block := range l.Blocks {
		x, ok := block.Part.(*lesson.Exercise)
		if !ok || x.ID != id || c.Run == nil || c.Check == nil {
			continue
		}
		for _, check := range x.Checks {
			played := grading.WithProgram(check.Run, c.Run.Program())
			if check.Sweep != nil { // it adds a fault of its own
				played.Actions = c.Run.Actions
			}
			if check.Goal != nil && v.Library.Link(&played) == v.Library.Link(c.Run) {
				return check.Goal
			}
		}
	}
	return nil
}

func describeFaults(say phrase.Catalog, faults []run.Action) (texts []string) {
	for _, fault := range faults {
		texts = append(texts, narrate.Changed(say, &run.Run{}, &run.Run{Actions: []run.Action{fault}}))
	}
	return texts
}
