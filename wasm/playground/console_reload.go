package playground

import (
	"strings"

	"lockstep/wasm/playground/paste"
)

// A run holds only the commands that have been sent. What a reload would otherwise lose goes to session
// storage, one part on each line. The last part has a line for each waiting command.
const (
	keptContainer = iota
	keptServer
	keptSession
	keptQueue
	keptParts
)

// pasteKey stores the paste that a question holds, below its scenario's name. All scenarios share it, because
// the question may lead the visitor to another cluster.
const pasteKey = "lockstep-console"

// leave stores the session and the waiting commands for the next page load in this browser tab.
func (c *console) leave() {
	if !c.resumed { // what is stored still holds
		return
	}
	if c.sent != nil {
		c.address.write(false) // its run is still loading
	}

	var parts [keptParts]string
	parts[keptContainer] = c.place.Container
	parts[keptServer] = c.place.Server
	if c.terminal.session != "" {
		parts[keptSession] = c.session
	}
	parts[keptQueue] = strings.Join(c.waitingLines(), "\n")

	text := strings.Join(parts[:], "\n")
	isEmpty := strings.TrimSpace(text) == ""
	if !isEmpty || c.page.Kept(c.storageKey()) != "" {
		c.page.Keep(c.storageKey(), text)
	}

	transcript := strings.Join(c.question.transcript, "\n")
	if transcript != "" || c.keptPaste() != "" {
		c.page.Keep(pasteKey, c.history.defaultRun.Scenario+"\n"+transcript)
	}

	c.keepLocalEntries()
}

// waitingLines returns the lines that have not run yet, as they may be stored. The text of a paste may have a password
// anywhere, so only its redacted commands are kept, with a mark in the place of each other line.
func (c *console) waitingLines() (lines []string) {
	mark := func(skipped []paste.Omission) {
		for _, o := range skipped {
			lines = append(lines, o.Mark(c.phrases.Say("viewer.paste.dropped")))
		}
	}
	for _, command := range c.queue {
		if command.stop != nil {
			lines = append(lines, c.transcribe(command.stop.Unreached, command.selected)...)
			continue
		}
		mark(command.notes.skippedBefore)
		lines = append(lines, c.commandLine(command, true))
		mark(command.notes.skippedAfter)
	}

	if c.question.text == "" { // otherwise that text has taken its place
		lines = append(lines, c.transcribe(c.held, c.selected)...)
	}
	return lines
}

func (c *console) transcribe(source paste.Source, selected string) []string {
	return source.Transcript(promptName(c.phrases, selected), c.phrases.Say("viewer.paste.dropped"))
}

// keepLocalEntries stores the log's local entries, one on each line below logOwner. It stores none for a run without
// actions, because a new visit opens that run too.
func (c *console) keepLocalEntries() {
	local := c.terminal.local
	var lines []string
	if len(local) > 0 && len(c.history.current().Run.Actions) > 0 {
		lines = append(lines, c.logOwner())
		for _, e := range local[max(0, len(local)-maxLogEntries):] {
			lines = append(lines, e.encode())
		}
	}

	if len(lines) > 0 || c.page.Kept(c.logKey()) != "" {
		c.page.Keep(c.logKey(), strings.Join(lines, "\n"))
	}
}

// restoreLocalEntries returns the stored entries to the log, unless they belong to another one.
func (c *console) restoreLocalEntries() {
	owner, entries, _ := strings.Cut(c.page.Kept(c.logKey()), "\n")
	if owner != c.logOwner() {
		return
	}

	for text := range strings.SplitSeq(entries, "\n") {
		if e, ok := decodeLocalEntry(text); ok {
			c.terminal.addLocal(e)
		}
	}
	c.terminal.draw()
}

// logOwner identifies the log by its language and its run.
func (c *console) logOwner() string {
	return c.playback.figure.Scene().Lang + " " + c.history.current().Link
}

// keptPaste returns the stored paste if it is this scenario's, or if the page shows an empty cluster.
func (c *console) keptPaste() string {
	scenario, text, _ := strings.Cut(c.page.Kept(pasteKey), "\n")
	if scenario != c.history.defaultRun.Scenario && !c.playback.shown.isEmptyCluster() {
		return ""
	}
	return text
}

// resume restores what leave has stored, once the first run is drawn. The waiting commands return to the
// prompt, because the page may now show another run.
func (c *console) resume() {
	if c.resumed {
		return
	}
	c.resumed = true
	c.restoreLocalEntries()

	var parts [keptParts]string
	copy(parts[:], strings.SplitN(c.page.Kept(c.storageKey()), "\n", keptParts))

	if len(c.addresses()) > 0 { // a run without any has had no session
		c.place = paste.Place{Container: parts[keptContainer], Server: parts[keptServer]}
		c.session = parts[keptSession]
		c.moveToSession()
	}
	if waiting := strings.TrimSpace(parts[keptQueue] + "\n" + c.keptPaste()); waiting != "" {
		if !c.playback.shown.isEmptyCluster() {
			c.terminal.open("")
		}
		c.hold(paste.Source{}, waiting, c.phrases.Say("viewer.console.reloaded"))
	}
}

func (c *console) storageKey() string { return "lockstep-console-" + c.history.defaultRun.Scenario }

func (c *console) logKey() string { return "lockstep-log-" + c.history.defaultRun.Scenario }
