package stage

import (
	"slices"

	"lockstep/sim/run"
	"lockstep/sim/trace"
	"lockstep/sim/unseen"
	"lockstep/wasm/hands"
	"lockstep/web/phrase"
	"lockstep/web/words"
)

// maxConsoleEntries limits the console's log and command history.
const maxConsoleEntries = 50

// console is the dialog that sends Redis commands to a node. Each command becomes an action of
// the run, and its reply is read from the run's events.
type console struct {
	view     View
	phrases  phrase.Catalog
	playback *playback
	history  *history
	dialogs  *dialogs
	editor   *editor

	node        string
	entries     []*consoleEntry
	recalled    int           // index of the entry in the input field; len(entries) for none
	pending     *consoleEntry // the entry that awaits its reply, or nil
	pendingLink string        // link of the run that contains the reply
	pendingAt   trace.Time
	waitShown   bool // whether the "please wait" notice is displayed
}

// consoleEntry is a command and its reply.
type consoleEntry struct {
	node, line, reply string
	cleared           bool // it is no longer in the log, but can be recalled
}

func (c *console) open(node string) {
	c.dialogs.open(Console)
	c.node = node
	c.view.SetText(ConsoleTitle, c.phrases.Say("viewer.console", "node", node))
	c.view.SetValue(ConsoleLine, "")
	c.view.SetText(ConsoleWait, "")
	c.recalled = len(c.entries)
	c.drawLog()
	c.view.Focus(ConsoleLine)
}

// submit adds the typed command to the run as an action.
func (c *console) submit(line string) {
	if line == "" || c.dialogs.current != Console {
		return
	}
	if c.playback.incoming != nil { // keep the input for another try
		c.waitShown = true
		c.view.SetText(ConsoleWait, c.phrases.Say("viewer.console.wait"))
		return
	}
	args, err := hands.ParseCommand(line)
	if err == nil {
		err = c.editor.addAction(run.Action{Verb: run.Command, Target: c.node, Args: args})
	}
	entry := &consoleEntry{node: c.node, line: line}
	c.add(entry)
	if err != nil {
		entry.reply = errorText(c.phrases, err)
	} else {
		c.pending, c.pendingLink, c.pendingAt = entry, c.history.current().Link, c.history.lastActionTime()
		c.editor.showNewBranch(&transition{at: c.pendingAt, happened: -1})
	}
	c.view.SetValue(ConsoleLine, "")
	c.view.SetText(ConsoleWait, "")
	c.drawLog()
}

// add appends an entry, dropping the oldest if the log is full.
func (c *console) add(entry *consoleEntry) {
	if len(c.entries) == maxConsoleEntries {
		c.entries = c.entries[1:]
	}
	c.entries = append(c.entries, entry)
	c.recalled = len(c.entries)
}

// clearLog empties the log, and keeps the command history.
func (c *console) clearLog() {
	for _, entry := range c.entries {
		entry.cleared = true
	}
}

// update logs the pending command's reply once its run has loaded.
func (c *console) update() {
	if c.waitShown && c.playback.incoming == nil {
		c.waitShown = false
		c.view.SetText(ConsoleWait, "")
	}
	if l := c.playback.shown; c.pending != nil && l.link == c.pendingLink && l.player.LoadedThrough(c.pendingAt) {
		c.setReply(c.replyIn(l))
		if l.endsWithFreeWrite() {
			c.view.SetText(ConsoleWait, c.phrases.Say("viewer.challenge.free"))
		}
	}
}

// endsWithFreeWrite reports whether the last action is a write that a challenge did not count.
func (l *loadedRun) endsWithFreeWrite() bool {
	last := l.run.Actions[len(l.run.Actions)-1]
	return l.puzzle != nil && !last.ReadOnly() && !slices.ContainsFunc(l.moves().Actions, func(a run.Action) bool { return a.At == last.At })
}

// replyIn returns the pending command's reply in run l, or the reason that there is none.
func (c *console) replyIn(l *loadedRun) string {
	if last := l.events[len(l.events)-1]; last.T < c.pendingAt {
		return c.phrases.Say("viewer.console.ended", "t", words.Reading(c.phrases, trace.Local(last.T)))
	}
	// Search backward, because an earlier command may have the same timestamp.
	for i := len(l.events) - 1; i >= 0 && l.events[i].T >= c.pendingAt; i-- {
		switch e := l.events[i]; {
		case e.T != c.pendingAt:
		case e.Kind == trace.Exec && e.Who == trace.Operator:
			return e.Reply
		case e.Kind == trace.Fault && e.What == trace.WhatCommand && e.Why != "":
			return l.narration(c.phrases, l.player.StepOf(i)).Text
		}
	}
	return c.phrases.Say("viewer.console.blocked")
}

// setReply completes the pending entry, if any.
func (c *console) setReply(reply string) {
	if c.pending != nil {
		c.pending.reply, c.pending = reply, nil
		c.drawLog()
	}
}

// drawLog shows the entries for the console's node.
func (c *console) drawLog() {
	var h html
	last := -1
	for _, l := range c.entries {
		if l.node != c.node || l.cleared {
			continue
		}
		last++
		h.write(`<li><code class="typed">%&gt; %</code><code class="reply">%</code></li>`, l.node, unseen.Escape(l.line), unseen.Escape(l.reply))
	}
	c.view.SetHTML(ConsoleLog, h)
	if last >= 0 {
		c.view.Show(ConsoleLog, last)
	}
}

// recall puts the previous or next command in the input field.
func (c *console) recall(older bool) {
	if older && c.recalled > 0 {
		c.recalled--
	} else if !older && c.recalled < len(c.entries) {
		c.recalled++
	}
	line := ""
	if c.recalled < len(c.entries) {
		line = c.entries[c.recalled].line
	}
	c.view.SetValue(ConsoleLine, line)
}
