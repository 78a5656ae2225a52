package trace

import "strings"

// LevelNote is the level of a Log event that Lockstep wrote about a program. Its Detail is
// a [Note], not console output.
const LevelNote = "note"

// NoteTimer is the kind of a [Note] that says that a timer fires. Its Subject is the delay.
const NoteTimer = "timer"

// The kinds of a [Note] about the process.
const (
	NoteIdle        = "idle"    // the process was stopped, because only an unrelated timer kept it alive
	NoteEnvironment = "env"     // it failed after reading unset environment variables, which Subject lists
	NoteConnect     = "connect" // it never connected its node-redis client
)

// The kinds of a [Note] about what a run assumes in place of the program's surroundings.
const (
	NoteUnset    = "unset"    // the program read the environment variable Subject, which is not set
	NoteReplaced = "replaced" // a stand-in replaces the module Subject or a part of it; Call says why
	NoteSkipped  = "skipped"  // the program called the stand-in Subject, which did nothing
	NoteDefault  = "default"  // the value of the stand-in Subject was assumed to be Call
)

// Assumed reports whether the note is about an unset variable or a stand-in.
func (n Note) Assumed() bool {
	return n.Kind == NoteUnset || n.Kind == NoteReplaced || n.Kind == NoteSkipped || n.Kind == NoteDefault
}

// Note is Lockstep's remark about a line, usually that a Redis client dropped or garbled part
// of a call, as the real package does.
type Note struct {
	Kind    string // "option", "argument", "callback", "object" or one of the constants
	Client  string // "node-redis" or "ioredis"
	Call    string // such as "set()"
	Subject string // the options or arguments concerned
	Instead string // code that has the intended effect; may be empty
}

// Dropped reports whether the note is about a call that a Redis client dropped or garbled in part.
func (n Note) Dropped() bool {
	return n.Kind == "option" || n.Kind == "argument" || n.Kind == "callback" || n.Kind == "object"
}

// maxNoteField keeps a note well below the size at which an event's Detail is cut.
const maxNoteField = 120

// String returns the note as an event's Detail: its fields, separated by "|".
func (n Note) String() string {
	fields := []string{n.Kind, n.Client, n.Call, n.Subject, n.Instead}
	for i, field := range fields {
		if len(field) > maxNoteField {
			field = strings.ToValidUTF8(field[:maxNoteField], "") + "..."
		}
		fields[i] = strings.ReplaceAll(field, "|", "¦")
	}
	return strings.Join(fields, "|")
}

// Note returns the note that e carries, and reports whether it carries one.
func (e *Event) Note() (Note, bool) {
	if e.Kind != Log || e.What != LevelNote {
		return Note{}, false
	}
	f := strings.Split(e.Detail, "|")
	if len(f) != 5 {
		return Note{}, false
	}
	return Note{Kind: f[0], Client: f[1], Call: f[2], Subject: f[3], Instead: f[4]}, true
}
