package stage

import (
	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/unseen"
	"lockstep/wasm/hands"
	"lockstep/web/words"
)

// maxConsoleEntries limits the console's log and command history.
const maxConsoleEntries = 50

// console holds the state of the dialog that sends Redis commands to a node.
type console struct {
	node         string
	entries      []*consoleEntry
	historyIndex int           // index of the entry in the input field; len(entries) for none
	pending      *consoleEntry // the entry that awaits its reply, or nil
	pendingLink  string        // link of the run that contains the reply
	pendingAt    trace.Time
	waitShown    bool // whether the "please wait" notice is displayed
}

// consoleEntry is a command and its reply.
type consoleEntry struct {
	node, line, reply string
}

func (s *Stage) openConsole(node string) {
	s.dialogs.open(Console)
	s.console.node = node
	s.view.SetText(ConsoleTitle, s.phrases.Say("viewer.console", "node", node))
	s.view.SetValue(ConsoleLine, "")
	s.console.historyIndex = len(s.console.entries)
	s.drawLog()
	s.view.Focus(ConsoleLine)
}

// submitCommand adds the typed command to the run as an action.
func (s *Stage) submitCommand(fields []Field) {
	c, line := &s.console, fieldValue(fields, "line")
	if line == "" || s.dialogs.current != Console {
		return
	}
	if s.playback.incoming != nil { // keep the input for another try
		c.waitShown = true
		s.view.SetText(ConsoleWait, s.phrases.Say("viewer.console.wait"))
		return
	}
	args, err := hands.ParseCommand(line)
	if err == nil {
		err = s.editor.addAction(run.Action{Verb: run.Command, Target: c.node, Args: args})
	}
	entry := &consoleEntry{node: c.node, line: line}
	c.add(entry)
	if err != nil {
		entry.reply = errorText(s.phrases, err)
	} else {
		c.pending, c.pendingLink, c.pendingAt = entry, s.history.current().Link, s.history.lastActionTime()
		s.editor.showNewBranch(&transition{at: c.pendingAt, happened: -1})
	}
	s.view.SetValue(ConsoleLine, "")
	s.drawLog()
}

// add appends an entry, dropping the oldest if the log is full.
func (c *console) add(t *consoleEntry) {
	if len(c.entries) == maxConsoleEntries {
		c.entries = c.entries[1:]
	}
	c.entries = append(c.entries, t)
	c.historyIndex = len(c.entries)
}

// updateConsole logs the pending command's reply once its run has loaded.
func (s *Stage) updateConsole() {
	c := &s.console
	if c.waitShown && s.playback.incoming == nil {
		c.waitShown = false
		s.view.SetText(ConsoleWait, "")
	}
	if c.pending == nil || s.playback.shown.link != c.pendingLink || !s.playback.shown.player.LoadedThrough(c.pendingAt) {
		return
	}
	if last := s.playback.shown.events[len(s.playback.shown.events)-1]; last.T < c.pendingAt {
		s.setReply(s.phrases.Say("viewer.console.ended", "t", words.Reading(s.phrases, trace.Local(last.T))))
		return
	}
	// Search backward, because an earlier command may have the same timestamp.
	for i := len(s.playback.shown.events) - 1; i >= 0 && s.playback.shown.events[i].T >= c.pendingAt; i-- {
		e := s.playback.shown.events[i]
		if e.T != c.pendingAt {
			continue
		}
		if e.Kind == trace.Exec && e.Who == trace.Operator {
			s.setReply(e.Reply)
			return
		}
		if e.Kind == trace.Fault && e.What == trace.WhatCommand && e.Why != "" {
			s.setReply(s.playback.shown.narration(s.phrases, s.playback.shown.player.StepOf(i)).Text)
			return
		}
	}
	s.setReply(s.phrases.Say("viewer.console.blocked"))
}

// setReply completes the pending entry, if any.
func (s *Stage) setReply(reply string) {
	if c := &s.console; c.pending != nil {
		c.pending.reply, c.pending = reply, nil
		s.drawLog()
	}
}

// drawLog shows the entries for the console's node.
func (s *Stage) drawLog() {
	var h html
	last := -1
	for _, l := range s.console.entries {
		if l.node != s.console.node {
			continue
		}
		last++
		h.write(`<li><code class="typed">%&gt; %</code><code class="reply">%</code></li>`, l.node, unseen.Escape(l.line), unseen.Escape(l.reply))
	}
	s.view.SetHTML(ConsoleLog, h)
	if last >= 0 {
		s.view.Show(ConsoleLog, last)
	}
}

// recallHistory puts the previous or next command in the input field.
func (s *Stage) recallHistory(older bool) {
	c := &s.console
	if older && c.historyIndex > 0 {
		c.historyIndex--
	} else if !older && c.historyIndex < len(c.entries) {
		c.historyIndex++
	}
	line := ""
	if c.historyIndex < len(c.entries) {
		line = c.entries[c.historyIndex].line
	}
	s.view.SetValue(ConsoleLine, line)
}
