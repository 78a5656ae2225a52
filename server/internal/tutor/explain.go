package tutor

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/because"
	"lockstep/sim/trace"
	"lockstep/sim/unseen"
	"lockstep/web/narrate"
	"lockstep/web/phrase"
	"lockstep/web/verdict"
	"lockstep/web/words"
)

const maxSourceLine = 120 // characters

// uuid matches the usual lock token of a program, which would fill two lines of the panel.
var uuid = regexp.MustCompile(`\b([0-9a-f]{4})[0-9a-f]{4}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b`)

// Answer is a chain of events, a list of search results, both, or only a message.
type Answer struct {
	Title string `json:"title"`
	Note  string `json:"note,omitempty"`
	Steps []Step `json:"steps,omitempty"`
	Hits  []Hit  `json:"hits,omitempty"`

	Source    string `json:"source,omitempty"`    // the line that a failed check blames, with its number
	HitsTitle string `json:"hitsTitle,omitempty"` // introduces hits that follow an explanation

	// Screen is the description that a model gets too. Only an answer about the screen has it.
	Screen []string `json:"screen,omitempty"`

	Decisive bool `json:"decisive,omitempty"` // the chain explains the outcome of the run
	Nearest  bool `json:"nearest,omitempty"`  // no section answers the question, and the hits only come closest
}

// Step is one event of a chain.
type Step struct {
	Event  int    `json:"event"`
	Time   string `json:"time"`
	Text   string `json:"text"`
	Fault  bool   `json:"fault,omitempty"`
	Source string `json:"source,omitempty"` // the line of the learner's program, with its number
}

// Explain answers "Why did this happen?" for the selected event.
func Explain(say phrase.Catalog, c *Context) Answer {
	if c.Check != nil && (c.Selected == nil || c.Selected == outcome(c.Events, c.Check)) {
		return explainFailure(say, c)
	}
	return explainEvent(say, c)
}

func explainEvent(say phrase.Catalog, c *Context) Answer {
	target := c.Selected
	if target == nil {
		return Answer{Title: say.Say("ask.why.no-run")}
	}
	if target.Kind == trace.Start {
		return Answer{Title: say.Say("ask.why.start")}
	}
	answer := Answer{Note: say.Say("ask.why.steps"), Decisive: c.Check == nil && !c.Partial && target == decisive(c.Events)}
	chain, condition := because.Chain(c.Events, target)
	var state trace.State
	for _, e := range c.Events[:target.Seq+1] {
		if slices.Contains(chain, e) {
			step := Step{Event: e.Seq, Time: words.Clocked(e.T), Text: narrate.Event(say, &state, e), Fault: e.Kind == trace.Fault}
			if e.Kind == trace.Violation {
				step.Text = unseen.Escape(narrate.Rule(say, e))
			}
			step.Text = uuid.ReplaceAllString(step.Text, "$1…")
			step.Source = c.sourceLine(say, programLine(c.Events, e))
			answer.Steps, answer.Title = append(answer.Steps, step), step.Text
		}
		state.Apply(e)
	}
	if n := len(chain); n > 1 && target.Kind == trace.Violation && chain[n-2].Kind == trace.Write && chain[n-2].Msg == target.Msg {
		// The write is the violation, which the title already states.
		answer.Steps = answer.Steps[:n-1]
		answer.Steps[n-2].Event = target.Seq
	}
	switch {
	case target.Kind == trace.Fault && target.By == trace.ByScenario:
		answer.Note = say.Say("ask.why.scenario")
	case target.Kind == trace.Fault && strings.HasPrefix(target.By, trace.ByAction):
		answer.Note = say.Say("ask.why.injected")
	case target.Kind == trace.Violation && c.Events[0].HasTraffic():
		if cause := verdict.ExplainViolation(say, c.Events, target).Cause; cause != "" {
			answer.Note = say.Say("sentence.and", "sentence", cause, "more", answer.Note)
		}
	case condition.Kind != "":
		answer.Note = say.Say("sentence.and", "sentence", verdict.Condition(say, c.Events, condition), "more", answer.Note)
	case len(chain) == 1:
		answer.Note = say.Say("ask.why.no-cause")
	}
	if answer.Decisive {
		// One event's chain of causes does not show what prolonged a wait, or why work was
		// skipped.
		if v := verdict.Judge(say, c.Events); v.Outcome == trace.VerdictStuck || v.Outcome == trace.VerdictError {
			answer.Note = verdict.Join(say, v.Why, say.Say("ask.why.steps"))
		}
	}
	if node := soleRedisNode(&state); node != "" && slices.ContainsFunc(answer.Steps, func(s Step) bool { return strings.Contains(s.Text, node) }) {
		answer.Note = say.Say("sentence.and", "sentence", answer.Note, "more", say.Say("ask.why.node", "node", node))
	}
	return answer
}

// sourceLine quotes line n of the program that ran, or returns "" if it has no such line.
func (c *Context) sourceLine(say phrase.Catalog, n int) string {
	program := c.Code
	if c.Run != nil {
		program = c.Run.Program()
	}
	lines := strings.Split(program, "\n")
	if n < 1 || n > len(lines) || lines[n-1] == "" {
		return ""
	}
	code := unseen.Escape(truncate(strings.TrimSpace(lines[n-1]), maxSourceLine))
	return say.Say("ask.why.line", "n", strconv.Itoa(n), "code", code)
}

// soleRedisNode returns the id of a node that the simple picture labels only "Redis", or "".
func soleRedisNode(state *trace.State) string {
	if len(state.Nodes) != 1 || state.Nodes[0].Role == trace.RoleConsensus || state.Nodes[0].Role == trace.RoleDatabase {
		return ""
	}
	return string(state.Nodes[0].ID)
}

// programLine returns the line of the learner's program that produced e, or 0.
func programLine(events []*trace.Event, e *trace.Event) int {
	if e.Kind == trace.Exec || e.Kind == trace.Read || e.Kind == trace.Write || e.Kind == trace.Result {
		e = because.SendOf(events[:e.Seq], e.Msg)
	}
	if e == nil || e.File != trace.ProgramFile {
		return 0
	}
	return e.Line
}

func truncate(text string, limit int) string {
	if runes := []rune(text); len(runes) > limit {
		return string(runes[:limit]) + "…"
	}
	return text
}
