package playground

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/sim/redis/resp"
	"lockstep/wasm/playground/paste"
	"lockstep/web/text/rediscli"
)

// The console does not guess what a shell's line such as "docker stop redis-1" does. If a later command depends on it,
// the paste stops there, and its rest returns to the prompt as it was written. The visitor does that line in the
// picture, and presses Send. Undo, rewinding and an error stop a paste too.

// lastDependentLine returns the line of the last command that waits or asks a sentinel, as a tutorial does after it
// has stopped a node, or 0.
func (c *console) lastDependentLine(p paste.Paste, selected string) int {
	for _, command := range slices.Backward(p.Commands) {
		_, sleeps := command.SleepTime()
		if sleeps || resp.Is(command.Args, "WAIT") || c.asksSentinel(typedCommand{Command: command, selected: selected}) {
			return command.Line
		}
	}
	return 0
}

// stop ends the paste whose stop is first in the queue. Commands that were typed since then return below its rest.
func (c *console) stop() {
	first := c.queue[0]
	remark := logLine{classRemark, c.phrases.Say("viewer.paste.stop")}
	entry := localEntry{at: c.now() + 1, after: c.playback.shown.latestAction(), lines: []logLine{remark}, notes: first.notes}
	c.terminal.addLocal(entry)
	c.terminal.draw()

	c.queue = c.queue[1:]
	c.returnSkipped()
	c.hold(first.stop.Rest, strings.TrimSpace(first.stop.Rest.Text+"\n"+c.unanswered()), "")
	c.queue = nil

	key := "viewer.paste.stopped"
	if first.stop.At.Reason == paste.ShellSyntax {
		key = "viewer.paste.stopped.syntax"
	}
	c.stoppedAt = c.phrases.Say(key, "text", quoteLine(first.stop.At))
}

// abandon returns the unanswered commands, if any, to the prompt.
func (c *console) abandon(problem string) {
	text := c.unanswered()
	if text == "" {
		return
	}

	var unreached paste.Source
	if i := slices.IndexFunc(c.queue, func(command typedCommand) bool { return command.stop != nil }); i >= 0 {
		unreached = c.queue[i].stop.Unreached
	}
	c.returnSkipped()
	c.hold(unreached, text, problem)
	c.sent, c.queue = nil, nil
}

// hold returns text to the prompt, and remembers it for the next Send or a reload. The lines that it shares with
// original keep their meaning.
func (c *console) hold(original paste.Source, text, problem string) {
	p, _ := original.Reread(text, c.cluster(), c.place) // Send reports a mistake
	c.held = p.Source
	c.refuse(text, problem)
}

// forgetHeld drops the held text, which the visitor has deleted or has no use for.
func (c *console) forgetHeld() {
	c.held = paste.Source{}
	c.stoppedAt = ""
}

// returnSkipped has the log name the skipped lines between the queue's commands, whose notes will not reach it.
func (c *console) returnSkipped() {
	for _, command := range c.queue {
		if command.stop == nil {
			for _, o := range slices.Concat(command.notes.skippedBefore, command.notes.skippedAfter) {
				c.returned = append(c.returned, o.Text)
			}
		}
	}
}

// unanswered returns the commands that have no reply yet, one per line, and the text that a stop holds back. The
// commands get their nodes' prompts if any of them names a node, or would read as prose without one.
func (c *console) unanswered() string {
	commands := c.queue
	if c.sent != nil {
		commands = append([]typedCommand{*c.sent}, c.queue...)
	}
	withPrompts := slices.ContainsFunc(commands, typedCommand.needsPrompt)

	var lines []string
	for _, command := range commands {
		if command.stop != nil {
			lines = append(lines, command.stop.Unreached.Text)
		} else {
			lines = append(lines, c.commandLine(command, withPrompts))
		}
	}
	return strings.Join(lines, "\n")
}

func (t typedCommand) needsPrompt() bool {
	if t.IsSleep || t.stop != nil {
		return false
	}
	return t.Node != "" || paste.NeedsPrompt(rediscli.Command(t.Args...))
}

func (c *console) commandLine(command typedCommand, withPrompt bool) string {
	line := rediscli.Command(command.Args...)
	if !withPrompt || command.IsSleep {
		return line
	}
	return promptName(c.phrases, cmp.Or(c.promptTargets()[command.Node], command.selected, "redis")) + "> " + line
}
