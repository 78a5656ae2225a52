package tutor

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockstep/server/checker/checkreport"
	"lockstep/sim/causality"
	"lockstep/sim/invisible"
	"lockstep/sim/trace"
	"lockstep/sim/truncate"
	"lockstep/web/text/narrate"
	"lockstep/web/text/phrase"
	"lockstep/web/text/verdict"
	"lockstep/web/text/words"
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
	Nearest  bool `json:"nearest,omitempty"`  // the question is vague, or no hit has enough of its words

	// Inexact reports that a typed question has other keywords than the first hit's title and each
	// of its listed questions. The learner may then be looking for something else.
	Inexact bool `json:"-"`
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
	say = c.Wording(say)
	if c.Check != nil && (c.Selected == nil || c.Selected == outcome(c.Events, c.Check)) {
		return explainFailure(say, c)
	}
	return explainEvent(say, c)
}

// explainEvent lists the chain of causes that ends in the selected event, under that event's sentence.
func explainEvent(say phrase.Catalog, c *Context) Answer {
	target := c.Selected
	if target == nil {
		return Answer{Title: say.Say("ask.why.no-run")}
	}
	if target.Kind == trace.Start {
		return Answer{Title: say.Say("ask.why.start")}
	}

	chain, condition := causality.Chain(c.Events, target)
	steps, state := c.narrateChain(say, chain)
	answer := Answer{
		Note:     c.chainNote(say, chain, condition),
		Steps:    steps,
		Decisive: c.Check == nil && !c.Partial && target == decisive(c.Events),
	}
	if len(steps) > 0 {
		answer.Title = steps[len(steps)-1].Text
	}

	// If the write is the violation, which the title already states, one step stands for both.
	if n := len(chain); n > 1 && isViolatingWrite(chain[n-2], target) {
		answer.Steps = answer.Steps[:n-1]
		answer.Steps[n-2].Event = target.Seq
	}

	// One event's chain of causes does not show what prolonged a wait, or why work was skipped.
	if answer.Decisive {
		v := verdict.Judge(say, c.Events)
		if v.Outcome == trace.VerdictStuck || v.Outcome == trace.VerdictError {
			answer.Note = verdict.Join(say, v.Why, say.Say("ask.why.steps"))
		}
	}

	node := soleRedisNode(state)
	mentionsNode := func(s Step) bool { return strings.Contains(s.Text, node) }
	if node != "" && slices.ContainsFunc(answer.Steps, mentionsNode) {
		answer.Note = joinSentences(say, answer.Note, say.Say("ask.why.node", "node", node))
	}
	return answer
}

func isViolatingWrite(write, violation *trace.Event) bool {
	return violation.Kind == trace.Violation && write.Kind == trace.Write && write.Msg == violation.Msg
}

// narrateChain replays the run up to the selected event. It returns a step for each event of the
// chain, and the state after the selected event.
func (c *Context) narrateChain(say phrase.Catalog, chain []*trace.Event) ([]Step, *trace.State) {
	var steps []Step
	state := new(trace.State)
	for _, e := range c.Events[:c.Selected.Seq+1] {
		if slices.Contains(chain, e) {
			text := narrate.Event(say, state, e)
			if e.Kind == trace.Violation {
				text = invisible.Escape(narrate.Rule(say, e))
			}
			steps = append(steps, Step{
				Event:  e.Seq,
				Time:   words.Clocked(e.T),
				Text:   uuid.ReplaceAllString(text, "$1…"),
				Fault:  e.Kind == trace.Fault,
				Source: c.sourceLine(say, programLine(c.Events, e)),
			})
		}
		state.Apply(e)
	}
	return steps, state
}

// chainNote returns the text that introduces the selected event's chain of causes.
func (c *Context) chainNote(say phrase.Catalog, chain []*trace.Event, condition causality.Cause) string {
	target := c.Selected
	intro := say.Say("ask.why.steps")
	switch {
	case target.Kind == trace.Fault && target.By == trace.ByScenario:
		return say.Say("ask.why.scenario")
	case target.Kind == trace.Fault && strings.HasPrefix(target.By, trace.ByAction):
		return say.Say("ask.why.injected")
	case target.Kind == trace.Violation && c.Events[0].HasTraffic():
		if cause := verdict.ExplainViolation(say, c.Events, target).Cause; cause != "" {
			return joinSentences(say, cause, intro)
		}
	case condition.Kind != "":
		return joinSentences(say, verdict.Condition(say, c.Events, condition), intro)
	case len(chain) == 1:
		return say.Say("ask.why.no-cause")
	}
	return intro
}

func joinSentences(say phrase.Catalog, first, second string) string {
	return say.Say("sentence.and", "sentence", first, "more", second)
}

// sourceLine quotes line n of the program that ran, or returns "" if it has no such line.
func (c *Context) sourceLine(say phrase.Catalog, n int) string {
	program := c.Code
	if c.Run != nil {
		program = c.Run.Program()
	}
	line := checkreport.Excerpt(strings.Split(program, "\n"), n)
	if line == "" {
		return ""
	}
	code := invisible.Escape(truncate.Runes(line, maxSourceLine))
	return say.Say("ask.why.line", "n", strconv.Itoa(n), "code", code)
}

// soleRedisNode returns the id of a node that the simple picture labels only "Redis", or "".
func soleRedisNode(state *trace.State) string {
	if len(state.Nodes) != 1 {
		return ""
	}
	if role := state.Nodes[0].Role; role == trace.RoleConsensus || role == trace.RoleDatabase {
		return ""
	}
	return string(state.Nodes[0].ID)
}

// programLine returns the line of the learner's program that produced e, or 0.
func programLine(events []*trace.Event, e *trace.Event) int {
	if e.Kind == trace.Exec || e.Kind == trace.Read || e.Kind == trace.Write || e.Kind == trace.Result {
		e = causality.SendOf(events[:e.Seq], e.Msg)
	}
	if e == nil || e.File != trace.ProgramFile {
		return 0
	}
	return e.Line
}
