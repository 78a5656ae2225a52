package narrate

import (
	"lockstep/sim/trace"
	"lockstep/web/text/phrase"
	"lockstep/web/text/words"
)

// Note returns the text of the note that e carries, or "" if it carries none.
func Note(c phrase.Catalog, e *trace.Event) string {
	n, ok := e.Note()
	if !ok {
		return ""
	}
	return escapeInvisible(c.Say("note.at", "line", words.SourceLine(e.File, e.Line), "note", NoteText(c, n)))
}

// NoteText returns what a note says, without its line.
func NoteText(c phrase.Catalog, n trace.Note) string {
	if n.Kind == trace.NoteReplaced && n.Call == moduleNotFound {
		return c.Say("note.replaced.missing", "subject", oneLine(n.Subject))
	}

	text := c.Say("note."+n.Kind, "client", n.Client, "call", n.Call, "subject", oneLine(n.Subject))
	if n.Instead != "" {
		text = c.Say("sentence.and", "sentence", text, "more", c.Say("note.instead", "code", n.Instead))
	}
	return text
}

// moduleNotFound is the reason for a stand-in whose module is merely absent. That is the usual case,
// so it is not shown as an error.
const moduleNotFound = "MODULE_NOT_FOUND"
