package playground

import (
	"cmp"
	"slices"

	"lockstep/sim/redis/resp"
	"lockstep/sim/trace"
	"lockstep/wasm/playground/paste"
	"lockstep/web/playground/consoleguide"
)

// Commands whose connection matters, even if it has no transaction, subscription or other database yet.
var (
	waitCommands  = []string{"WAIT", "WAITAOF"} // they wait only for the writes of their own connection
	stateCommands = []string{"MULTI", "WATCH", "SELECT"}
)

// withConnection returns a command between those that give it the connection that it has in its tutorial.
// The console has one connection to each node, while each call of redis-cli opens its own. So "redis-cli MULTI"
// is followed by QUIT, and "127.0.0.1:6379[1]> GET job" follows a SELECT.
//
// Every command is an action and an entry of the log, so QUIT is added only where it can change a reply.
// The returned commands need no further ones.
func (c *console) withConnection(command typedCommand) []typedCommand {
	nodes := c.nodesOf(command)
	needsNothing := !command.Connects && command.Database == ""
	if needsNothing || command.IsLocal() || len(nodes) == 0 {
		return []typedCommand{command}
	}

	l := c.playback.shown
	conn := consoleguide.ConnectionTo(trace.NodeID(nodes[0]), l.events[:l.player.Happened()])
	name := resp.Name(command.Args)

	var commands []typedCommand
	switch {
	case command.Connects && slices.Contains(waitCommands, name):
		commands = append(commands, command.sibling("QUIT").noted(c.phrases.Say("viewer.paste.wait")))
		conn = consoleguide.Connection{}
	case command.Connects && (conn.IsBusy() || conn.Database != ""):
		commands = append(commands, command.sibling("QUIT").noted(c.phrases.Say("viewer.paste.quit")))
		conn = consoleguide.Connection{}
	}

	inOtherDatabase := command.Database != "" && command.Database != cmp.Or(conn.Database, "0")
	if inOtherDatabase && !conn.IsBusy() {
		commands = append(commands, command.sibling("SELECT", command.Database).noted(c.phrases.Say("viewer.paste.select")))
	}

	own := command.sibling(command.Args...)
	own.notes.printed = command.notes.printed
	commands = append(commands, own)
	if command.Disconnects && slices.Contains(stateCommands, name) {
		commands = append(commands, command.sibling("QUIT").noted(c.phrases.Say("viewer.paste.quit")))
	}

	commands[0].notes.before = command.notes.before
	last := &commands[len(commands)-1].notes
	last.after = append(last.after, command.notes.after...)
	return commands
}

// sibling returns a command to the same node, which has no notes and takes the connection as it is.
func (t typedCommand) sibling(args ...string) typedCommand {
	t.Command = paste.Command{Line: t.Line, Node: t.Node, Args: args}
	t.notes = pasteNotes{}
	return t
}

// noted returns t with a note below its reply.
func (t typedCommand) noted(note string) typedCommand {
	t.notes.after = []string{note}
	return t
}
