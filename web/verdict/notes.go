package verdict

import (
	"slices"
	"strings"

	"lockstep/sim/because"
	"lockstep/sim/trace"
	"lockstep/web/narrate"
	"lockstep/web/words"
)

// pointToNote mentions a note about a SET that was dropped in part, if a client
// overwrote a key. The user may have written the NX that the verdict asks for.
func (j *judge) pointToNote() {
	note := j.first(func(e *trace.Event) bool {
		n, _ := e.Note()
		return n.Dropped() && slices.ContainsFunc(j.causes, func(c because.Cause) bool {
			return c.Kind == because.Overwritten
		}) && strings.HasPrefix(strings.ToLower(n.Call), "set")
	})
	if note != nil {
		j.more(j.c.Say("note.see", "line", words.SourceLine(note.File, note.Line)))
	}
}

// explainedByNote repeats the note that gives the likely cause of a failure, and reports
// whether there is one.
func (j *judge) explainedByNote() bool {
	note := j.first(func(e *trace.Event) bool {
		n, _ := e.Note()
		return n.Kind == trace.NoteConnect || n.Kind == trace.NoteEnvironment
	})
	if note != nil {
		j.more(narrate.Note(j.c, note))
	}
	return note != nil
}
