package playground

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/trace"
)

// A localEntry is an entry of the log that is no command of the run, such as "$ sleep 5". It is in no link, so
// session storage keeps it for a reload.
type localEntry struct {
	at    trace.Time
	after *run.Action // it leaves the log and returns with this action, unless that is nil
	lines []logLine
	notes pasteNotes // around the lines; never stored, because they may quote a password
}

// logLocally adds a command that no node gets to the log, with a remark in place of a reply.
func (c *console) logLocally(command typedCommand, at trace.Time, after *run.Action, remark string) {
	typed := c.commandLine(command, true)
	if command.IsSleep {
		typed = "$ " + typed
	}
	lines := []logLine{{classTyped, typed}, {classRemark, remark}}
	c.terminal.addLocal(localEntry{at: at, after: after, lines: lines, notes: command.notes})
}

// addLocal adds an entry, in place of any later ones.
func (t *terminal) addLocal(e localEntry) {
	t.forgetLocalAfter(e.at)
	t.local = append(t.local, e)
}

// forgetLocalAfter drops the entries of a future that a new command replaces.
func (t *terminal) forgetLocalAfter(at trace.Time) {
	t.local = slices.DeleteFunc(t.local, func(e localEntry) bool { return e.at > at })
	t.source = logSource{} // makes the next draw read the log again
}

// localEntries returns the entries that belong in a run's log at the playhead.
func (t *terminal) localEntries(l *loadedRun) (entries []localEntry) {
	for _, e := range t.local {
		reached := e.at <= l.player.Reached()+1 || l.player.AtEnd() // a stop has the time that the next command would get
		if reached && l.hasAction(e.after) {
			entries = append(entries, e)
		}
	}
	return entries
}

// logUntil logs the commands and the local entries up to a time, in their order.
func (r *logReader) logUntil(t trace.Time, placeholder logLine) {
	for ; len(r.local) > 0 && r.local[0].at <= t; r.local = r.local[1:] {
		r.sendUntil(r.local[0].at-1, placeholder)
		r.log = append(r.log, logEntry{text: r.local[0].notes.around(r.local[0].lines)})
	}
	r.sendUntil(t, placeholder)
}

// An encoded localEntry is one line with these fields between tabs. Each logLine follows, as its class and its text.
const (
	encodedTime       = iota
	encodedActionTime // this field and the next two are empty if the entry follows no action
	encodedVerb
	encodedTarget
	encodedFields
)

// encode returns e without its notes. Its lines have no tab or line break, because a command is logged with escapes.
func (e localEntry) encode() string {
	fields := make([]string, encodedFields)
	fields[encodedTime] = strconv.FormatInt(int64(e.at), 10)
	if e.after != nil {
		fields[encodedActionTime] = strconv.FormatInt(int64(e.after.At), 10)
		fields[encodedVerb] = strconv.Itoa(int(e.after.Verb))
		fields[encodedTarget] = e.after.Target
	}
	for _, line := range e.lines {
		fields = append(fields, line.class, line.text)
	}
	return strings.Join(fields, "\t")
}

// decodeLocalEntry reverses encode, and reports whether text is an entry.
func decodeLocalEntry(text string) (localEntry, bool) {
	fields := strings.Split(text, "\t")
	at, err := strconv.ParseInt(fields[encodedTime], 10, 64)
	if err != nil || len(fields) < encodedFields {
		return localEntry{}, false
	}

	e := localEntry{at: trace.Time(at)}
	if fields[encodedActionTime] != "" {
		actionTime, timeErr := strconv.ParseInt(fields[encodedActionTime], 10, 64)
		verb, verbErr := strconv.Atoi(fields[encodedVerb])
		if timeErr != nil || verbErr != nil {
			return localEntry{}, false
		}
		e.after = &run.Action{At: trace.Time(actionTime), Verb: run.Verb(verb), Target: fields[encodedTarget]}
	}
	for rest := fields[encodedFields:]; len(rest) >= 2; rest = rest[2:] {
		e.lines = append(e.lines, logLine{class: rest[0], text: rest[1]})
	}
	return e, true
}
