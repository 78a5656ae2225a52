package evidence

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/because"
	"lockstep/sim/trace"
	"lockstep/sim/unseen"
	"lockstep/web/phrase"
	"lockstep/web/words"
)

// A Line describes a command and its repeats in the reader's language.
type Line struct {
	Seq     int // the event of the first command
	Time    string
	Route   string // the client and the nodes
	Source  string // the line of the program; empty for a built-in lock or the console
	Command string
	Reply   string
	Note    string // that it removed a TTL, how often it was repeated, or that the client did not have the reply
}

// Limits on the text of a line, in characters.
const (
	maxKey     = 48
	maxArg     = 16
	maxCommand = 100
	maxReply   = 64
)

func describe(say phrase.Catalog, events []*trace.Event, g *group) Line {
	c := g.first()
	e, who, nodes := c.event(), c.Who, nodeNames(say, events, g)
	if who == trace.Operator {
		who = say.Say("verdict.evidence.console")
	}
	l := Line{
		Seq: e.Seq, Time: words.Clocked(e.T), Route: unseen.Escape(who) + " → " + strings.Join(nodes, say.Say("list.comma")),
		Command: commandText(c), Reply: shorten(c.reply(), maxReply),
	}
	if st := c.statement; st.line > 0 {
		l.Source = say.Say("verdict.evidence.line", "line", unseen.Escape(words.SourceLine(st.file, st.line)))
	}
	if c.result == nil {
		l.Reply = say.Say("verdict.evidence.unanswered")
	}
	var notes []string
	if c.removedTTL() {
		notes = append(notes, say.Say("verdict.evidence.ttl-removed"))
	}
	if c.result != nil && c.result != e {
		notes = append(notes, say.Say("verdict.evidence.later", "t", words.Clocked(c.result.T)))
	}
	if c.discarded() {
		notes = append(notes, say.Say("verdict.evidence.discarded", "who", unseen.Escape(who)))
	}
	if len(g.commands) > len(nodes) {
		notes = append(notes, say.Say("verdict.evidence.repeated", "n", strconv.Itoa(len(g.commands)), "t", words.Clocked(g.last().event().T)))
	} else if e.Reply != "" && len(g.commands) == 1 && c.Sent != nil && c.Replied == nil {
		notes = append(notes, say.Say("verdict.evidence.undelivered"))
	}
	l.Note = strings.Join(notes, say.Say("list.comma"))
	return l
}

// nodeNames returns the nodes of a group, and marks those that were replicas when it began.
func nodeNames(say phrase.Catalog, events []*trace.Event, g *group) (names []string) {
	state := because.StateBefore(events, g.first().event())
	for i := range state.Nodes {
		switch n := &state.Nodes[i]; {
		case !slices.ContainsFunc(g.commands, func(c *command) bool { return c.Node == n.ID }):
		case n.Role == trace.RoleReplica:
			names = append(names, say.Say("verdict.evidence.replica", "node", string(n.ID)))
		default:
			names = append(names, string(n.ID))
		}
	}
	return names
}

// commandText returns a command with its long arguments shortened, and without a script's source.
func commandText(c *command) string {
	parts, args := []string{c.Name}, c.event().Cmd[1:]
	if c.Script != "" {
		parts, args = append(parts, "…"), args[2:]
	}
	for _, arg := range args {
		limit := maxArg
		if slices.Contains(c.keys, arg) {
			limit = maxKey
		}
		text := truncate(arg, limit)
		if text == "" || strings.Contains(text, " ") {
			text = `"` + text + `"`
		}
		parts = append(parts, text)
	}
	return shorten(strings.Join(parts, " "), maxCommand)
}

// shorten makes text from a program or a node fit on one line, with no control characters.
func shorten(text string, limit int) string {
	return unseen.Escape(truncate(strings.Join(strings.Fields(text), " "), limit))
}

func truncate(text string, limit int) string {
	if runes := []rune(text); len(runes) > limit {
		return string(runes[:limit-1]) + "…"
	}
	return text
}
